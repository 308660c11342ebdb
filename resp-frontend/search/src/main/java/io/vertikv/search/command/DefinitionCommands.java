package io.vertikv.search.command;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Category;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.json.value.JsonWork;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.acl.Access;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.search.cluster.IndexQueries;
import io.vertikv.search.cluster.SearchNode;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Tx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The commands that change a database's {@link IndexCatalog}. A user needs permission for an index's prefixes.
 *
 * <p>They are commands on data, and so part of the transaction of their block or script. The session runs a command that deletes
 * documents, and all of them while a node of the cluster is too old to run them for another.
 */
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

  private static final CommandError DOCUMENTS_IN_SCRIPT = new CommandError(
      "ERR a script may drop an index, but not its documents");

  /** One run of a command. @param db as stored. @param permitted whether its user may read an index's keys */
  private record Call(Tx tx, int db, IndexCatalog catalog, Args args, Predicate<IndexSpec> permitted) {}

  private final Supplier<SearchNode> node;
  private final Map<String, Function<Call, IndexCatalog>> changes = Map.of("FT.CREATE", this::create,
      "FT.ALTER", DefinitionCommands::alter, "FT.DROPINDEX", DefinitionCommands::drop, "FT.DROP",
      DefinitionCommands::drop, "FT.ALIASADD", call -> alias(call, false), "FT.ALIASUPDATE", call -> alias(call, true),
      "FT.ALIASDEL", DefinitionCommands::deleteAlias);

  DefinitionCommands(Supplier<SearchNode> node) { this.node = node; }

  private static CommandSpec spec(String name, int arity) {
    return CommandSpec.session(name, arity).with(CommandSpec.Flag.WRITE).in(Category.SEARCH)
        .needing(Feature.SEARCH, _ -> true);
  }

  private static CommandSpec dropping(String name) {
    return spec(name, -2).with(CommandSpec.Trait.FOLLOWS_BLOCK).in(Category.SEARCH, Category.DANGEROUS);
  }

  /** The line of the table with its handler, if it is one of these commands. */
  CommandSpec bind(CommandSpec line, Supplier<Access> access) {
    Function<Call, IndexCatalog> change = changes.get(line.name());
    if (change == null) return line;
    return line.with(CommandSpec.Trait.CHECKS_KEYS).onData(CatalogCommands.CATALOG, (tx, args) -> {
      change.apply(new Call(tx, args.db(), IndexCatalog.read(tx, args.db()), args, permitted(access.get(), args)))
          .store(tx, args.db());
      return RespReply.OK;
    }, new CommandSpec.SessionForm(Feature.INDEX_DEFINITIONS_IN_BLOCKS, DefinitionCommands::deletesDocuments));
  }

  private static Predicate<IndexSpec> permitted(Access access, Args args) {
    return index -> !args.isRestricted() || access.userOf(args.caller()).mayUsePrefixes(access.catalog().find(args),
        args, index.prefixes().stream().map(Bytes::array).toList(), false);
  }

  Map<String, SessionCommand> code() {
    Map<String, SessionCommand> code = new HashMap<>();
    changes.forEach((name, change) -> code.put(name, (session, args) -> inSession(session, args, change)));
    return code;
  }

  private RespReply inSession(Session session, Args args, Function<Call, IndexCatalog> change) {
    if (deletesDocuments(args)) {
      String name = IndexCatalog.name(args, 1);
      return SearchCommands.inTurn(session,
          then -> new DocumentRemoval(session, args, node.get().queries(), name, then).start());
    }
    Predicate<IndexSpec> permitted = index -> IndexQueries.permits(session, args, index, false);
    return SearchCommands.inTurn(session, then -> CatalogTransaction.change(session,
        (tx, catalog) -> change.apply(new Call(tx, CatalogTransaction.database(session), catalog, args, permitted)),
        then));
  }

  private IndexCatalog create(Call call) {
    String name = IndexCatalog.name(call.args, 1);
    List<Bytes> words = IndexCatalog.words(call.args, 2);
    if (call.catalog.find(name) != null) throw IndexCatalog.EXISTS;
    IndexCatalog next = call.catalog.with(checked(call, IndexSpec.of(IndexCatalog.newId(call.tx), name, words)));
    node.get().room().require(call.tx, call.db, next.indexes().size());
    return next;
  }

  private static IndexCatalog alter(Call call) {
    String name = IndexCatalog.name(call.args, 1);
    List<Bytes> fields = IndexCatalog.addedFields(call.args);
    return call.catalog.with(checked(call, existing(call, name).withFields(IndexCatalog.newId(call.tx), fields)));
  }

  private static IndexCatalog alias(Call call, boolean replaces) {
    String alias = IndexCatalog.name(call.args, 1);
    String name = IndexCatalog.name(call.args, 2);
    if (!call.catalog.indexes().containsKey(name))
      throw new CommandError("Unknown index name (or name is an alias itself)");
    if (call.catalog.aliases().containsKey(alias)) {
      if (!replaces) throw IndexCatalog.ALIAS_EXISTS;
      existing(call, alias);
    }
    return call.catalog.withAlias(alias, existing(call, name));
  }

  private static IndexCatalog deleteAlias(Call call) {
    String alias = IndexCatalog.name(call.args, 1);
    if (!call.catalog.aliases().containsKey(alias)) throw IndexCatalog.NO_ALIAS;
    existing(call, alias);
    return call.catalog.withoutAlias(alias);
  }

  /** For arguments that are not checked yet. An empty word stands for no option, as older clients send it. */
  private static boolean deletesDocuments(Args args) {
    if (args.is(0, "FT.DROP")) return args.count() == 2 || args.count() == 3 && args.length(2) == 0;
    return args.is(0, "FT.DROPINDEX") && args.count() == 3 && args.is(2, "DD");
  }

  private static IndexCatalog drop(Call call) {
    Args args = call.args;
    if (args.count() > 3) throw Parse.wrongArity(args);
    if (deletesDocuments(args)) throw DOCUMENTS_IN_SCRIPT;
    if (args.count() == 3 && args.length(2) > 0 && !(args.is(0, "FT.DROP") && args.is(2, "KEEPDOCS")))
      throw new CommandError("Unknown argument");
    return call.catalog.without(existing(call, IndexCatalog.name(args, 1)));
  }

  private static IndexSpec existing(Call call, String name) {
    IndexSpec index = call.catalog.find(name);
    if (index == null) throw IndexCatalog.UNKNOWN_INDEX;
    if (!call.permitted.test(index)) throw IndexQueries.NOT_PERMITTED;
    return index;
  }

  private static IndexSpec checked(Call call, IndexSpec index) {
    if (!call.permitted.test(index)) throw IndexQueries.NOT_PERMITTED;
    FilterAndPathCheck.check(index, JsonWork.of(call.tx.execution()));
    return index;
  }
}
