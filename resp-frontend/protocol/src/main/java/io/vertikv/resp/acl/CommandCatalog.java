package io.vertikv.resp.acl;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Category;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandSpec.Subject;
import io.vertikv.redis.command.KeySpec;
import io.vertikv.redis.command.KeyUse;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.command.MissingCommands;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.table.BoundCommands;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;

/** What rules say of the command table: commands by name and category, and what each does with which of its arguments. Immutable. */
public final class CommandCatalog {
  public static final List<String> CATEGORIES = Arrays.stream(Category.values()).map(Category::text).toList();
  /** Of Redis 8. No command here belongs to them, so a rule that names one changes nothing. */
  private static final List<String> EMPTY_CATEGORIES = List.of("array");
  static final int READ = 1;
  static final int WRITE = 2;

  /** @param access what it does with each of its keys; negative: that differs */
  record Line(Subject subject, int access, Keys keys) {}

  private final BoundCommands commands;
  private final Set<String> missing = MissingCommands.names();
  private final Map<String, BoundCommand> byName = new HashMap<>();
  private final Map<String, BitSet> byCategory = new HashMap<>();
  private final Line[] lines;
  private final BitSet writingKeys = new BitSet();

  public CommandCatalog(BoundCommands commands) {
    this.commands = commands;
    lines = new Line[commands.count()];
    for (String category : CATEGORIES) byCategory.put(category, new BitSet());
    for (String category : EMPTY_CATEGORIES) byCategory.put(category, new BitSet());
    for (int i = 0; i < lines.length; i++) {
      BoundCommand command = commands.at(i);
      byName.put(command.name, command);
      for (Category category : command.command.categories()) byCategory.get(category.text()).set(i);
      lines[i] = describe(command.command);
      writingKeys.set(i, command.command.is(CommandSpec.Flag.WRITE) && lines[i].subject == Subject.KEYS);
    }
  }

  private static Line describe(CommandSpec command) {
    Subject subject = command.subject();
    return switch (subject) {
      case NOTHING, CHANNEL, CHANNELS, CHANNEL_PATTERNS -> new Line(subject, 0, Keys.NONE);
      case ALL_KEYS, ALL_KEYS_OR_NAMED, BATCHED_COMMANDS ->
        new Line(subject, command.mayWrite() ? WRITE : READ, Keys.NONE);
      case REPLAYED_COMMANDS -> new Line(subject, READ | WRITE, Keys.NONE);
      case KEYS, LOCKED_KEYS -> {
        KeyUse use = command.useOfAllKeys();
        yield new Line(subject, use == null ? -1 : access(use), command.checkedKeys());
      }
    };
  }

  private static int access(KeyUse use) { return (use.reads() ? READ : 0) | (use.writes() ? WRITE : 0); }

  int count() { return lines.length; }

  Line line(BoundCommand command) { return lines[command.index]; }

  /** What the command does with the key at each position. */
  IntUnaryOperator access(BoundCommand command, Args args) {
    IntFunction<KeySpec> specs = command.command.keySpecsByPosition(args);
    return position -> access(specs.apply(position).use(args));
  }

  /** By its name in lower case, as {@code config|get}; null: there is none. */
  BoundCommand named(String name) {
    return byName.get(name);
  }

  /** Redis has it, and this server has not: rules that come from there may name it. */
  boolean isMissing(String name) {
    return missing.contains(name) || LaterCommands.contains(name);
  }

  /** Null: there is no such category. Not to be changed. */
  public BitSet inCategory(String category) {
    return byCategory.get(category);
  }

  /** The commands that write keys which they name. Not to be changed. */
  BitSet writingKeys() {
    return writingKeys;
  }

  public BoundCommand at(int index) { return commands.at(index); }

  /** What the arguments ask for; null: nothing that there is. */
  public BoundCommand find(Args args) {
    return commands.resolve(args);
  }
}
