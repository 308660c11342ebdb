package io.vertikv.search.command;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Category;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.acl.Access;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.search.aggregate.AggregateRead;
import io.vertikv.search.aggregate.CursorCommands;
import io.vertikv.search.cluster.IndexQueries;
import io.vertikv.search.cluster.SearchNode;
import io.vertikv.search.hybrid.HybridSearch;
import io.vertikv.search.read.ReadCommand;
import io.vertikv.search.series.SeriesQueryCommands;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The table of the commands FT.* and of the queries by label, and their code for sessions. */
public final class SearchCommands {
  private static final List<ReadCommand> READS = List.of(
      AggregateRead.COMMAND,
      HybridSearch.COMMAND,
      DocumentSearch.COMMAND,
      TagValues.COMMAND,
      IndexInfo.COMMAND);

  private static final CommandSpec LIST = ReadCommand.spec("FT._LIST", 1).in(Category.SEARCH, Category.ADMIN)
      .doc(MODULE, "8.0.0", "O(N) with N indexes", "Lists the indexes of the database.");

  public static final List<CommandSpec> TABLE = Stream
      .of(DefinitionCommands.TABLE, READS.stream().map(ReadCommand::spec).toList(), List.of(LIST, CursorCommands.SPEC),
          SeriesQueryCommands.READS.stream().map(ReadCommand::spec).toList())
      .flatMap(List::stream).toList();

  private SearchCommands() {}

  /** The command that the first argument names, which is one of the table. */
  public static ReadCommand read(Args args) {
    for (ReadCommand command : READS) if (args.is(0, command.spec().name())) return command;
    for (ReadCommand command : SeriesQueryCommands.READS) if (args.is(0, command.spec().name())) return command;
    throw Errors.unknownCommand(args);
  }

  /** The {@link #TABLE} with the handlers of its commands on data. The suppliers are asked once the node is built. */
  public static List<CommandSpec> tableOf(Supplier<SearchNode> node, Supplier<Access> access) {
    DefinitionCommands definitions = new DefinitionCommands(node);
    return TABLE.stream().map(line -> definitions.bind(line, access)).toList();
  }

  /** Makes a client's FT._CREATEIFNX need room, as FT.CREATE does. A restore or a standby must get all definitions. */
  public static CommandSpec needingRoom(CommandSpec line, Supplier<SearchNode> node) {
    if (!line.name().equals(CatalogCommands.CREATE)) return line;
    return line.onData(line.keys(), (tx, args) -> {
      int before = IndexCatalog.sizeOf(tx.get(RedisKeys.catalog(args.db())));
      RespReply reply = line.handler().run(tx, args);
      int after = IndexCatalog.sizeOf(tx.get(RedisKeys.catalog(args.db())));
      if (args.isOfClient() && after > before) node.get().room().require(tx, args.db(), after);
      return reply;
    }, null);
  }

  /** The suppliers are asked once the node is built. */
  public static Map<String, SessionCommand> code(Supplier<SearchNode> node, Supplier<CursorCommands> cursors) {
    Supplier<IndexQueries> queries = () -> node.get().queries();
    Map<String, SessionCommand> code = new HashMap<>(new DefinitionCommands(node).code());
    for (ReadCommand command : READS)
      code.put(command.spec().name(),
          (session, args) -> inTurn(session, then -> queries.get().run(session, args, session.protocol(), then)));
    for (ReadCommand command : SeriesQueryCommands.READS)
      code.put(command.spec().name(), (session, args) -> {
        // A wrong query must not begin the build of an index.
        SeriesQueryCommands.check(args);
        return inTurn(session, then -> queries.get().runOnLabels(session, args, then));
      });
    code.put("FT.AGGREGATE", (session, args) -> inTurn(session, then -> cursors.get().aggregate(session, args, then)));
    code.put("FT.CURSOR", (session, args) -> inTurn(session, then -> cursors.get().cursor(session, args, then)));
    code.put("FT.HYBRID",
        (session, args) -> inTurn(session, then -> HybridSearch.run(queries.get(), session, args, then)));
    code.put(LIST.name(), (session, args) -> inTurn(session,
        then -> queries.get().withCatalog(session, catalog -> names(session, args, catalog), then)));
    return code;
  }

  /** Starts a session command when the earlier commands of its connection have their replies, so that it sees their writes. */
  public static RespReply inTurn(Session session, Consumer<Consumer<RespReply>> start) {
    if (session.state().transaction() != null) throw Errors.IN_TRANSACTION;
    long bytesMax = session.frontEnd().config().limits().outputBytesMax();
    return session.workLater(promise -> start.accept(reply -> promise.reply(
        RespEncoder.lengthUpTo(reply, bytesMax) > bytesMax ? RespReply.error(Errors.REPLY_TOO_LARGE.text()) : reply)));
  }

  private static RespReply names(Session session, Args args, IndexCatalog catalog) {
    return RespReply
        .set(catalog.indexes().values().stream().filter(index -> IndexQueries.permits(session, args, index, false))
            .map(index -> IndexInfo.text(index.name())).toList());
  }
}
