package io.vertikv.resp.admin.copy;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.change.ChangeRecord;
import io.vertikv.resp.change.CommitCursor;
import io.vertikv.resp.change.CommitTask;
import io.vertikv.resp.session.Session;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Answers CHANGES with one commit that is too large to hold in memory, reading it page by page. A client with a cursor
 * gets one page. Any other client gets the whole commit, streamed as it takes it. On the session's loop.
 */
final class LargeCommit {
  private static final CommandError NEEDS_CURSOR = new CommandError(ErrorKind.LARGE_COMMIT,
      "the next commit exceeds the memory for replies on this connection: read it with CURSOR");
  private static final byte[] FIRST_KEY = new byte[0];

  private final RegionTour tour;
  private final Session session;
  private final FeedRequest request;
  private final long ts;
  /** The id for the reply, once the commit is on record. */
  private long timeline;
  /** Read and not yet sent. */
  private List<WriteCommand> commands = new ArrayList<>();
  /** Null: all were read. */
  private CommitCursor next;
  /** Of the whole commit, once it is measured. */
  private long count;
  private long bytes;

  LargeCommit(RegionTour tour, FeedRequest request, long ts) {
    this.request = request;
    this.tour = tour;
    this.ts = ts;
    session = tour.session();
  }

  /** All regions must have been read at the commit's timestamp or a later one. */
  void begin() {
    confirm(this::measure, this::failedToBegin);
  }

  /** Answers with a further page. */
  void resume(CommitCursor from) { confirm(() -> replyWithPage(from), tour::reply); }

  private void failedToBegin(RespReply failure) { tour.reply(request.unchangedIfPassing(failure)); }

  private void confirm(Runnable then, Consumer<RespReply> failed) {
    tour.confirm(request.report(List.of(ts))).start(id -> {
      timeline = id;
      then.run();
    }, failed);
  }

  private void measure() {
    List<byte[]> staged = new ArrayList<>();
    tour.all(() -> ts, new CommitTask.Measure(ts, request.share()), (measured, _) -> {
      List<RespReply> items = ((RespReply.Array) measured).items();
      count += ((RespReply.Int) items.get(0)).value();
      bytes += ((RespReply.Int) items.get(1)).value();
      staged.add(bytesOf(items.get(2)));
    }).start(_ -> {
      commands.addAll(ChangeRecord.decode(ts, staged, request.share()));
      count += commands.size();
      next = CommitCursor.before(ts, FIRST_KEY)
          .withStaged(staged.stream().mapToLong(record -> ChangeRecord.readCommands(record, _ -> {})).sum());
      if (count == 0) tour.reply(request.reply(ts, List.of(), CommitCursor.NONE, timeline));
      else if (request.withCursor()) replyWithPage(next);
      else if (session.takesStreams()) tour.stream(this::streamHead);
      else if (bytes <= session.frontEnd().config().limits().outputBytesMax()) replyWithAll();
      else tour.reply(RespReply.error(NEEDS_CURSOR.text()));
    }, this::failedToBegin);
  }

  private void replyWithPage(CommitCursor from) {
    next = from;
    readPage(() -> tour.reply(request.reply(next == null ? ts : ts - 1, List.of(ChangeRead.commit(ts, commands)),
        next == null ? CommitCursor.NONE : next.text(), timeline)));
  }

  private void replyWithAll() {
    if (next != null) readPage(this::replyWithAll);
    else tour.reply(request.reply(ts, List.of(ChangeRead.commit(ts, commands)), CommitCursor.NONE, timeline));
  }

  /** The reply is four arrays, each the second item of the one before. */
  private void streamHead() {
    RespReply timestamp = RespReply.array(RespReply.integer(ts));
    int items = request.withTimeline() ? 3 : 2;
    tour.writeItems(timestamp, items, true, () -> tour.writeItems(RespReply.array(List.of()), 1, true,
        () -> tour.writeItems(timestamp, 2, true, () -> streamCommands(true))));
  }

  private void streamCommands(boolean first) {
    long length = count;
    count -= commands.size();
    if (next == null ? count != 0 : count < 0) {
      tour.reply(RespReply.error(CommitCursor.OTHER_FORM.text()));
      return;
    }
    RespReply page = ChangeRead.commands(commands);
    commands = new ArrayList<>();
    tour.writeItems(page, length, first, next == null ? this::streamTail : () -> readPage(() -> streamCommands(false)));
  }

  private void streamTail() {
    if (!request.withTimeline()) tour.endStream();
    else tour.writeItems(RespReply.array(RespReply.bulk(TimelineIds.text(timeline))), 1, false, tour::endStream);
  }

  /** Goes on to the next regions while there is no record. */
  private void readPage(Runnable then) {
    CommitTask.Page task = new CommitTask.Page(next, ChangeRead.bytesMax(session) / 4, request.share());
    tour.one(next.position().log(), ts, task).start(page -> {
      List<RespReply> items = ((RespReply.Array) page.reply()).items();
      long staged = next.staged();
      for (RespReply record : items.subList(0, items.size() - 1))
        staged -= ChangeRecord.readCommands(bytesOf(record), commands::add);
      if (items.getLast() instanceof RespReply.Bulk cursor)
        next = CommitCursor.parse(new String(bytesOf(cursor), StandardCharsets.US_ASCII)).withStaged(staged);
      else next = page.end().length == 0 ? null : CommitCursor.before(ts, page.end()).withStaged(staged);
      if (next == null ? staged != 0 : staged < 0) tour.reply(RespReply.error(CommitCursor.OTHER_FORM.text()));
      else if (next != null && items.size() == 1) session.loop().execute(() -> readPage(then));
      else then.run();
    }, tour::reply);
  }

  static byte[] bytesOf(RespReply reply) {
    RespReply.Bulk bulk = (RespReply.Bulk) reply;
    return new Slice(bulk.array(), bulk.offset(), bulk.length()).toByteArray();
  }
}
