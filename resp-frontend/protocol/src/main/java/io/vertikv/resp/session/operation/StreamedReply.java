package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.PagedRead;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.protocol.LongReply;
import io.vertikv.resp.session.PendingReply;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.Throttle;
import io.vertikv.resp.session.client.CloseReason;
import io.vertikv.resp.session.output.ReplyMemory;
import io.vertikv.resp.table.MultiBlock.Queued;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.ExpiryTime;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.route.LeaderChannel;
import io.vertikv.txn.route.wire.PortableOperation;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a reply that is too long to build. It takes a snapshot, and reads one page at a time at that timestamp, each when the one before it has gone to the
 * socket. Any leader can give any page, so the reply lasts through failovers and splits.
 *
 * <p>RESP puts the length first. If the first page does not tell it, the pages are read to count them before any is sent. A failure until then is an error
 * reply. After that the connection is closed, so the client never gets the announced length. On the session's loop.
 */
final class StreamedReply {
  /** The answer of a command whose pages were all sent. */
  static final RespReply SENT = new RespReply.Several(List.of());

  private static final Logger LOG = LoggerFactory.getLogger(StreamedReply.class);
  private static final int PAGE_BYTES_MAX = 256 << 10;
  /** How long the client may read nothing, and how long one page may be tried. */
  private static final long STALL_NANOS_MAX = TimeUnit.SECONDS.toNanos(60);
  private static final long WATCH_MILLIS = 1000;
  private static final long RETRY_MILLIS = 100;
  private static final byte[] START = new byte[0];
  private static final String NO_PAGE = Errors.text(new RegionFailure.Unavailable("no page was read in time"));

  private final Session session;
  private final Queued command;
  private final int protocol;
  private final ObjLongConsumer<RespReply> then;
  private final ReplyMemory memory;
  private final PagedRead.Assembly assembly;
  private final int pageBytes;
  /** Null until it has its timestamp. */
  private OpenTransaction snapshot;
  private long snapshotMillis;
  private Loop.Cancellable watch = () -> {};
  /** Of the page that is read next; null: all were read. */
  private byte[] position = START;
  private long length = PagedRead.UNKNOWN;
  private long sentLength;
  private long roomBytes;
  private long reservedBytes;
  private long askedNanos;
  private long ranNanos;
  private boolean headSent;
  private boolean waitsForClient;
  private boolean ended;

  /** @param then is told the command's answer once, and how many nanoseconds the leaders have worked on it */
  StreamedReply(PendingReply place, Args args, ObjLongConsumer<RespReply> then) {
    session = place.session;
    command = new Queued(place.route, args);
    protocol = place.protocol();
    this.then = then;
    memory = session.frontEnd().replyMemory();
    assembly = place.route.command.pages().assembly(session.frontEnd().replication().dialect());
    pageBytes = (int) Math.min(PAGE_BYTES_MAX, session.frontEnd().config().limits().outputBytesMax() / 4);
    roomBytes = 2L * pageBytes;
  }

  /** When all earlier replies of the connection have left. */
  void start() {
    if (isOver()) return;
    if (!reserve()) {
      fail(memory.refuse(roomBytes).text());
      return;
    }
    askedNanos = session.loop().nanoTime();
    watch = session.loop().schedule(WATCH_MILLIS, this::watch);
    OpenTransaction begun = session.frontLoop().begin();
    begun.readRange(RedisKeys.all(command.args().boundTo(session.frontEnd().databases().latest()).key(1)), ts -> {
      snapshot = begun;
      snapshotMillis = ExpiryTime.of(session.loop()).ofSnapshot(ts);
      if (ended) begun.rollBack();
      else nextPage();
    }, failure -> {
      if (!ended) fail(Errors.text(failure));
    });
  }

  /** False: there is no room, and nothing is reserved any more. */
  private boolean reserve() {
    long wanted = roomBytes + assembly.heldBytes();
    if (wanted > reservedBytes) reservedBytes = memory.grow(reservedBytes, wanted - reservedBytes) ? wanted : 0;
    return reservedBytes > 0;
  }

  private void nextPage() {
    waitsForClient = false;
    askedNanos = session.loop().nanoTime();
    ask();
  }

  private void ask() {
    if (isOver()) return;
    if (position == null) {
      end(SENT);
    } else if (reserve()) {
      PageRun page = new PageRun(snapshot.asOf(), position, pageBytes, roomBytes, command);
      session.frontLoop().submit(new PageRead(page.expiringAt(snapshotMillis)));
    } else {
      CommandError refusal = memory.refuse(roomBytes + assembly.heldBytes());
      // What the assembly holds must not wait uncounted.
      if (refusal == Errors.REPLIES_OVERLOAD && assembly.heldBytes() == 0) retry();
      else fail(refusal.text());
    }
  }

  private void retry() { session.loop().schedule(RETRY_MILLIS, this::ask); }

  private void take(PageRun.Result result) {
    switch (result) {
      case PageRun.Whole(RespReply.Failure(String text)) -> fail(text);
      case PageRun.Whole(RespReply reply) -> end(reply);
      case PageRun.NeedsRoom(long bytes) -> {
        roomBytes = bytes + pageBytes;
        ask();
      }
      case PageRun.OnePage(PagedRead.Page page) -> {
        if (length == PagedRead.UNKNOWN) measure(page);
        else send(page);
      }
    }
  }

  private void measure(PagedRead.Page page) {
    length = assembly.measure(page);
    if (length != PagedRead.UNKNOWN && position.length == 0) {
      send(page);
    } else {
      position = page.next() == null ? START : page.next();
      nextPage();
    }
  }

  private void send(PagedRead.Page page) {
    RespReply body = assembly.body(page);
    sentLength += PagedRead.lengthOf(body);
    // The client would take the next reply for the rest of this one, or the other way round.
    if (page.next() == null ? sentLength != length : sentLength > length) {
      fail(Errors.text(new RegionFailure.Defect("a reply of length " + length + " has " + sentLength)));
      return;
    }
    LongReply bytes = new LongReply(body, protocol, length, !headSent, page.next() == null);
    position = page.next();
    headSent = true;
    waitsForClient = true;
    session.delivery().writePage(bytes, this::pageWritten);
  }

  private void pageWritten() {
    Throttle throttle = session.login().throttle();
    if (throttle == null || position == null) nextPage();
    else throttle.awaitPage(this::nextPage);
  }

  private void watch() {
    watch = session.loop().schedule(WATCH_MILLIS, this::watch);
    long nowNanos = session.loop().nanoTime();
    if (waitsForClient && session.delivery().isStuck(STALL_NANOS_MAX, nowNanos))
      session.outputExceeded(CloseReason.UNREAD_STREAM);
    if (!isOver() && !waitsForClient && nowNanos - askedNanos > STALL_NANOS_MAX) fail(NO_PAGE);
  }

  /** Ends it if the client has disconnected. */
  private boolean isOver() {
    if (!ended && session.delivery().isMuted()) end(SENT);
    return ended;
  }

  private void fail(String error) { end(RespReply.error(error)); }

  private void end(RespReply answer) {
    ended = true;
    watch.cancel();
    memory.use(-reservedBytes);
    if (snapshot != null) snapshot.rollBack();
    if (headSent && !answer.equals(SENT)) {
      LOG.warn("the reply to {} of {} breaks off: {}", command.route().name, session.peerAddress(), answer);
      session.close(CloseReason.BROKEN_STREAM);
    }
    if (headSent) session.delivery().endPages();
    then.accept(answer, ranNanos);
  }

  /** In no lane: the timestamp gives the order. */
  private final class PageRead extends RunOperation<PageRun> implements PortableOperation {
    PageRead(PageRun run) { super(session.frontEnd(), session.loop(), run); }

    @Override
    public void writeTo(ByteWriter out) { run.writeTo(out); }

    @Override
    public void completed() {
      ranNanos += run.nanos();
      if (!isOver()) take(run.result());
    }

    @Override
    public void failed(RegionFailure failure) {
      if (isOver()) return;
      if (LeaderChannel.bounces(failure) || failure instanceof RegionFailure.Busy) retry();
      else fail(Errors.text(failure));
    }
  }
}
