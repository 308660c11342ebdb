package io.vertikv.search.command;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Category;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.json.value.JsonWork;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.search.cluster.IndexQueries;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Tx;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** The commands that change a database's {@link IndexCatalog}, each in one transaction. A user needs permission for an index's prefixes. */
final class DefinitionCommands {
  static final List<CommandSpec> TABLE = List.of(
      spec("FT.CREATE", -2).denyOom().syntax("index [option...] SCHEMA field...").doc(MODULE, "8.0.0",
          "O(1); each node then reads its keys in the background", "Creates an index of hashes or JSON documents."),
      spec("FT.ALTER", -5).denyOom().syntax("index [SKIPINITIALSCAN] SCHEMA ADD field...").doc(MODULE, "8.0.0",
          "O(1); each node then reads its keys in the background", "Adds fields to an index."),
      dropping("FT.DROPINDEX").syntax("index [DD]").doc(MODULE, "8.0.0",
          "O(1), or O(N) with DD and N documents", "Drops an index, and with DD deletes its documents."),
      dropping("FT.DROP").syntax("index [KEEPDOCS]").doc(MODULE, "8.0.0",
          "O(N) with N documents", "Drops an index, and without KEEPDOCS deletes its documents."),
      spec("FT.ALIASADD", 3).syntax("alias index").doc(MODULE, "8.0.0", "O(1)", "Gives an index a further name."),
      spec("FT.ALIASUPDATE", 3).syntax("alias index").doc(MODULE, "8.0.0", "O(1)",
          "Points an alias to an index, and creates the alias if needed."),
      spec("FT.ALIASDEL", 2).syntax("alias").doc(MODULE, "8.0.0", "O(1)", "Deletes an alias."));

  private final Supplier<IndexQueries> queries;

  DefinitionCommands(Supplier<IndexQueries> queries) { this.queries = queries; }

  private static CommandSpec spec(String name, int arity) {
    return CommandSpec.session(name, arity).with(CommandSpec.Flag.WRITE, CommandSpec.Flag.NOSCRIPT).in(Category.SEARCH)
        .needing(Feature.SEARCH, _ -> true);
  }

  private static CommandSpec dropping(String name) {
    return spec(name, -2).with(CommandSpec.Trait.FOLLOWS_BLOCK).in(Category.SEARCH, Category.DANGEROUS);
  }

  Map<String, SessionCommand> code() {
    return Map.of("FT.CREATE", DefinitionCommands::create, "FT.ALTER", DefinitionCommands::alter,
        "FT.DROPINDEX", (session, args) -> drop(session, args, hasOption(args, "DD")),
        "FT.DROP", (session, args) -> drop(session, args, !hasOption(args, "KEEPDOCS")),
        "FT.ALIASADD", (session, args) -> alias(session, args, false),
        "FT.ALIASUPDATE", (session, args) -> alias(session, args, true), "FT.ALIASDEL",
        DefinitionCommands::deleteAlias);
  }

  private static RespReply create(Session session, Args args) {
    String name = IndexCatalog.name(args, 1);
    List<Bytes> words = IndexCatalog.words(args, 2);
    return change(session, (tx, catalog) -> {
      if (catalog.find(name) != null) throw IndexCatalog.EXISTS;
      return catalog.with(checked(session, args, tx, IndexSpec.of(IndexCatalog.newId(tx), name, words)));
    });
  }

  private static RespReply alter(Session session, Args args) {
    String name = IndexCatalog.name(args, 1);
    List<Bytes> fields = IndexCatalog.addedFields(args);
    return change(session, (tx, catalog) -> catalog
        .with(checked(session, args, tx,
            existing(session, args, catalog, name).withFields(IndexCatalog.newId(tx), fields))));
  }

  private static RespReply alias(Session session, Args args, boolean replaces) {
    String alias = IndexCatalog.name(args, 1);
    String name = IndexCatalog.name(args, 2);
    return change(session, (_, catalog) -> {
      if (!catalog.indexes().containsKey(name))
        throw new CommandError("Unknown index name (or name is an alias itself)");
      if (catalog.aliases().containsKey(alias)) {
        if (!replaces) throw IndexCatalog.ALIAS_EXISTS;
        existing(session, args, catalog, alias);
      }
      return catalog.withAlias(alias, existing(session, args, catalog, name));
    });
  }

  private static RespReply deleteAlias(Session session, Args args) {
    String alias = IndexCatalog.name(args, 1);
    return change(session, (_, catalog) -> {
      if (!catalog.aliases().containsKey(alias)) throw IndexCatalog.NO_ALIAS;
      existing(session, args, catalog, alias);
      return catalog.withoutAlias(alias);
    });
  }

  /** An empty word stands for no option, as older clients send it. */
  private static boolean hasOption(Args args, String option) {
    if (args.count() > 3) throw Parse.wrongArity(args);
    if (args.count() == 3 && args.length(2) > 0 && !args.is(2, option)) throw new CommandError("Unknown argument");
    return args.count() == 3 && args.length(2) > 0;
  }

  private RespReply drop(Session session, Args args, boolean withDocuments) {
    String name = IndexCatalog.name(args, 1);
    if (!withDocuments) return change(session, (_, catalog) -> catalog.without(existing(session, args, catalog, name)));
    return SearchCommands.inTurn(session,
        then -> new DocumentRemoval(session, args, queries.get(), name, then).start());
  }

  private static RespReply change(Session session, BiFunction<Tx, IndexCatalog, IndexCatalog> change) {
    return SearchCommands.inTurn(session, then -> CatalogTransaction.change(session, change, then));
  }

  private static IndexSpec existing(Session session, Args args, IndexCatalog catalog, String name) {
    IndexSpec index = catalog.find(name);
    if (index == null) throw IndexCatalog.UNKNOWN_INDEX;
    if (!IndexQueries.permits(session, args, index, false)) throw IndexQueries.NOT_PERMITTED;
    return index;
  }

  private static IndexSpec checked(Session session, Args args, Tx tx, IndexSpec index) {
    if (!IndexQueries.permits(session, args, index, false)) throw IndexQueries.NOT_PERMITTED;
    FilterAndPathCheck.check(index, JsonWork.of(tx.execution()));
    return index;
  }
}
