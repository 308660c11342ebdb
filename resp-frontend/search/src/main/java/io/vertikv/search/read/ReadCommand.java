package io.vertikv.search.read;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Category;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.store.version.Feature;

/**
 * A command that reads an index: the one that its first argument names, or that of the labels of time series.
 *
 * @param spec        made by {@link #spec(String, int)}
 * @param acceptsPart true: it runs on an index that is still being built, after a short wait
 */
public record ReadCommand(CommandSpec spec, Parser parser, boolean acceptsPart) {
  @FunctionalInterface
  public interface Parser {
    /** On a worker. @throws CommandError the arguments are wrong */
    IndexRead parse(IndexSpec index, Args args, QueryBudget budget);
  }

  public ReadCommand(CommandSpec spec, Parser parser) { this(spec, parser, false); }

  /** A line of the command table, still without syntax and doc. */
  public static CommandSpec spec(String name, int arity) {
    return spec(name, arity, Category.SEARCH, Feature.SEARCH);
  }

  public static CommandSpec spec(String name, int arity, Category category, Feature feature) {
    return CommandSpec.session(name, arity).with(CommandSpec.Flag.READONLY, CommandSpec.Flag.NOSCRIPT)
        .with(CommandSpec.Trait.FOLLOWS_BLOCK).in(category).needing(feature, _ -> true);
  }
}
