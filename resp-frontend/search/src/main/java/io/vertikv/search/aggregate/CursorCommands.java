package io.vertikv.search.aggregate;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.resp.session.Session;
import io.vertikv.search.cluster.IndexQueries;
import io.vertikv.search.index.SearchMemory;
import io.vertikv.search.query.OptionWords;
import io.vertikv.search.read.ReadCommand;
import io.vertikv.search.text.Letters;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** FT.AGGREGATE and FT.CURSOR for the sessions of one node. Each is called on its session's loop, answers there, and does not throw. */
public final class CursorCommands {
  public static final CommandSpec SPEC = ReadCommand.spec("FT.CURSOR", -4)
      .syntax("<READ | DEL | GC> index cursor [COUNT count]")
      .doc(MODULE, "8.0.0", "O(N) with N rows read", "Reads the next rows of an aggregation, or deletes its cursor.");

  private static final RespReply DROPPED = RespReply.error("The index was dropped while the cursor was idle");

  private final IndexQueries queries;
  private final OpenCursors cursors;

  /** @param ids must differ between nodes, and between the starts of one */
  public CursorCommands(IndexQueries queries, SearchMemory memory, RandomGenerator ids) {
    this.queries = queries;
    this.cursors = new OpenCursors(memory, ids);
  }

  /** Any thread. */
  public void removeIdle(long nowNanos) { cursors.removeIdle(nowNanos); }

  public void aggregate(Session session, Args args, Consumer<RespReply> then) {
    AggregateCursor.Owner owner = ownerOf(session, args, 1);
    queries.run(session, args, session.protocol(), reply -> {
      CursorRows first = CursorRows.in(reply);
      then.accept(first == null ? reply : open(session, AggregateCursor.open(owner, args, first), first));
    });
  }

  private RespReply open(Session session, AggregateCursor cursor, CursorRows first) {
    try {
      RespReply page = pageOf(session, first.total(),
          first.rows().subList(0, first.rows().size() - cursor.unread().size()));
      long id = cursor.isAtEnd() ? 0 : cursors.add(cursor, session.loop().nanoTime());
      return RespReply.array(page, RespReply.integer(id));
    } catch (CommandError refusal) {
      return RespReply.error(refusal.text());
    }
  }

  public void cursor(Session session, Args args, Consumer<RespReply> then) {
    try {
      long id = args.integer(3, new CommandError("Bad cursor ID"));
      if (args.is(1, "READ")) read(session, args, id, then);
      else if (args.is(1, "DEL")) then.accept(delete(session, args, id));
      else if (args.is(1, "GC")) then.accept(RespReply.integer(cursors.removeIdle(session.loop().nanoTime())));
      else throw new CommandError("Unknown subcommand");
    } catch (CommandError refusal) {
      then.accept(RespReply.error(refusal.text()));
    }
  }

  private RespReply delete(Session session, Args args, long id) {
    if (!cursors.has(id, ownerOf(session, args, 2), session.loop().nanoTime()))
      throw new CommandError("Cursor does not exist");
    cursors.remove(id);
    return RespReply.OK;
  }

  private void read(Session session, Args args, long id, Consumer<RespReply> then) {
    OptionWords words = new OptionWords(args, 4);
    int count = words.skip("COUNT") ? Math.clamp(words.size("COUNT"), 0, Integer.MAX_VALUE) : 0;
    if (words.hasMore()) throw new CommandError("Unknown argument `" + Letters.shown(words.bytes("READ")) + "`");
    AggregateCursor found = cursors.beginRead(id, ownerOf(session, args, 2), session.loop().nanoTime());
    if (found == null) throw new CommandError("Cursor not found, id: " + id);
    new Read(session, args, id, count == 0 ? found : found.withPageRows(count), then).start();
  }

  /** One FT.CURSOR READ. If it fails and the index still exists, the cursor stays where it was, and the client can repeat it. */
  private final class Read {
    private final Session session;
    private final Args args;
    private final long id;
    private final AggregateCursor cursor;
    private final Consumer<RespReply> then;

    Read(Session session, Args args, long id, AggregateCursor cursor, Consumer<RespReply> then) {
      this.session = session;
      this.args = args;
      this.id = id;
      this.cursor = cursor;
      this.then = then;
    }

    void start() {
      if (cursor.command() != null)
        queries.runFor(session, args, cursor.nextQuery(), session.protocol(), this::queried);
      else queries.withCatalog(session, this::permission, this::checked);
    }

    private void queried(RespReply reply) {
      CursorRows page = CursorRows.in(reply);
      if (page == null) fail(reply.equals(RespReply.error(IndexCatalog.UNKNOWN_INDEX.text())) ? DROPPED : reply);
      else if (page.source().indexId() != cursor.source().indexId()) fail(DROPPED);
      else answer(page.total(), page.rows(), cursor.behind(page));
    }

    private RespReply permission(IndexCatalog catalog) {
      IndexSpec index = catalog.find(cursor.source().indexName());
      if (index == null || index.id() != cursor.source().indexId()) return DROPPED;
      return IndexQueries.permits(session, args, index, false)
          ? RespReply.OK
          : RespReply.error(IndexQueries.NOT_PERMITTED.text());
    }

    private void checked(RespReply permission) {
      if (permission.equals(RespReply.OK)) answer(cursor.total(), cursor.heldPage(), cursor.behindHeldPage());
      else fail(permission);
    }

    private void answer(long total, List<RespReply> rows, AggregateCursor next) {
      RespReply page;
      try {
        page = pageOf(session, total, rows);
      } catch (CommandError tooLarge) {
        fail(RespReply.error(tooLarge.text()));
        return;
      }
      if (next.isAtEnd()) cursors.remove(id);
      else cursors.endRead(id, next, session.loop().nanoTime());
      then.accept(RespReply.array(page, RespReply.integer(next.isAtEnd() ? 0 : id)));
    }

    private void fail(RespReply error) {
      if (error.equals(DROPPED)) cursors.remove(id);
      else cursors.endRead(id, cursor, session.loop().nanoTime());
      then.accept(error);
    }
  }

  /** @throws CommandError the reply would be refused. The cursor must then not pass these rows. */
  private static RespReply pageOf(Session session, long total, List<RespReply> rows) {
    RespReply page = AggregateReply.of(total, rows, session.protocol());
    long bytesMax = session.frontEnd().config().limits().outputBytesMax();
    if (RespEncoder.lengthUpTo(RespReply.array(page, RespReply.integer(Integer.MAX_VALUE)), bytesMax) > bytesMax)
      throw Errors.REPLY_TOO_LARGE;
    return page;
  }

  private static AggregateCursor.Owner ownerOf(Session session, Args args, int indexAt) {
    return new AggregateCursor.Owner(session.isInternal() ? "" : session.login().user().name(), session.db(),
        args.length(indexAt) > IndexCatalog.NAME_BYTES_MAX ? "" : args.text(indexAt));
  }
}
