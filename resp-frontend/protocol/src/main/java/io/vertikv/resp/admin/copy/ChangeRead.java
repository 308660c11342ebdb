package io.vertikv.resp.admin.copy;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.placement.timeline.Timeline;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.change.ChangeRecord;
import io.vertikv.resp.change.CommitCursor;
import io.vertikv.resp.feed.FeedPage;
import io.vertikv.resp.feed.StoreFeeds;
import io.vertikv.resp.session.Session;
import io.vertikv.store.loop.Backoff;
import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * One CHANGES. It takes a fresh timestamp, and reads pages ({@link FeedReading}) until it has reached that timestamp or the reply is full.
 * One page is the usual case. If the very next commit fits no page, it is a {@link LargeCommit}. Without any commit, BLOCK waits until a
 * store reports one.
 *
 * <p>A region that cannot be read fails nothing. The reply then has the commits and the position that were reached before.
 */
final class ChangeRead {
  /** For so long a call tries to reach its timestamp, and for so long it waits for any answer. BLOCK may extend both. */
  private static final long PATIENCE_MILLIS = 3_000;
  /** The timeline's confirmation may wait for the disks of other stores. */
  private static final long CONFIRM_MILLIS_MAX = 10_000;
  /** A new position costs an entry of the placement group. So BLOCK on an idle cluster repeats a position until it has this age. */
  private static final long IDLE_POSITION_MILLIS = 5_000;
  private static final long CHECK_MILLIS = 250;
  private static final long PAUSE_MILLIS_MIN = 2;
  private static final long PAUSE_MILLIS_MAX = 100;
  /** A reply with fewer commits is filled up to its COUNT. */
  private static final long EXACT_COUNT_MAX = 100;

  private enum State { READING, WAITING, CONFIRMING, OVER }

  private final RegionTour tour;
  private final Session session;
  private final Loop loop;
  private final FeedRequest request;
  private final long commitsMax;
  private final long bytesMax;
  private final long blockMillis;
  private final long beganNanos;
  /** The records of each commit, in the order of their regions. */
  private final NavigableMap<Long, List<byte[]>> commits = new TreeMap<>();
  private final Set<Long> favoured = new HashSet<>();
  private final Backoff backoff = new Backoff(PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX);
  private State state = State.READING;
  /** {@link #commits} is complete up to here. */
  private long reachedTs;
  private long bytes;
  /** When the present timestamp was asked for, in milliseconds since the call began, as are the next two. */
  private long lookedMillis;
  private long heardMillis;
  private long waitedSinceMillis;
  private boolean woken;
  /** A survey ends by itself. Giving up before that would waste its work, and on a busy cluster that of each later one. */
  private boolean surveying;
  private Loop.Cancellable timer = () -> {};
  private Loop.Cancellable watch = () -> {};

  ChangeRead(RegionTour tour, FeedRequest request, long commitsMax, long blockMillis) {
    this.tour = tour;
    this.request = request;
    this.commitsMax = commitsMax;
    this.blockMillis = blockMillis;
    session = tour.session();
    loop = session.loop();
    reachedTs = request.afterTs();
    bytesMax = bytesMax(session);
    beganNanos = loop.nanoTime();
  }

  /** Of the records in one reply. */
  static long bytesMax(Session session) {
    return Math.min(FeedPage.Limits.MAX.bytes(), session.frontEnd().config().limits().outputBytesMax() / 4);
  }

  void begin() {
    scheduleCheck();
    look();
  }

  private long elapsedMillis() { return TimeUnit.NANOSECONDS.toMillis(loop.nanoTime() - beganNanos); }

  private boolean mayBlock() { return commits.isEmpty() && elapsedMillis() < blockMillis && !session.isClosing(); }

  private void look() {
    state = State.READING;
    lookedMillis = elapsedMillis();
    heardMillis = lookedMillis;
    takeTimestamp();
  }

  private void takeTimestamp() {
    if (state != State.READING) return;
    tour.now().start(now -> {
      if (state != State.READING) return;
      if (now > reachedTs) read(now);
      // This history has issued no later timestamp.
      else if (now < reachedTs && request.timeline() != Timeline.UNKNOWN) end(RegionTour.OTHER_TIMELINE);
      else tour.at(reachedTs).start(_ -> loop.execute(this::takeTimestamp), this::failed);
    }, this::failed);
  }

  private void read(long untilTs) {
    FeedPage.Limits room = new FeedPage.Limits(commitsMax - commits.size(), bytesMax - bytes, bytesMax - bytes);
    surveying = true;
    new FeedReading(tour, new StoreFeeds.Wanted(reachedTs, untilTs, request.share(), room), this::heard).read(favoured)
        .start(found -> take(found, untilTs), this::failed);
  }

  private void heard() {
    surveying = false;
    heardMillis = elapsedMillis();
  }

  private void take(StoreFeeds.Found found, long untilTs) {
    if (state != State.READING) return;
    FeedPage page = found.page();
    boolean advanced = page.untilTs() > reachedTs;
    commits.putAll(page.records());
    bytes += page.bytes();
    reachedTs = page.untilTs();
    if (reachedTs == untilTs) {
      if (mayBlock()) awaitCommit();
      else conclude();
    } else if (!advanced && favoured.addAll(found.cramped())) {
      read(untilTs);
    } else if (!advanced && commits.isEmpty()) {
      stop();
      new LargeCommit(tour, request, reachedTs + 1).begin();
    } else if (!advanced || page.isFull() && !commits.isEmpty() || isNearlyFull() || !isPatient()) {
      conclude();
    } else {
      read(untilTs);
    }
  }

  /** The rest of such a reply is not worth another request to each store. */
  private boolean isNearlyFull() {
    return commits.size() >= Math.max(commitsMax * 3 / 4, Math.min(commitsMax, EXACT_COUNT_MAX))
        || bytes > bytesMax * 3 / 4;
  }

  private boolean isPatient() {
    return mayBlock() || elapsedMillis() - lookedMillis < PATIENCE_MILLIS && !session.isClosing();
  }

  private void failed(RespReply failure) {
    surveying = false;
    if (state != State.READING) return;
    if (!RegionTour.isPassing(failure)) end(failure);
    else if (isPatient()) loop.schedule(backoff.nextMillis(), this::takeTimestamp);
    else conclude();
  }

  /** Writes that this consumer does not get wake it too, such as those of other shares. So frequent wakings are paced. */
  private void awaitCommit() {
    state = State.WAITING;
    waitedSinceMillis = elapsedMillis();
    if (woken) watch = loop.schedule(backoff.nextMillis(), this::watchStores);
    else watchStores();
  }

  private void watchStores() {
    watch = tour.feeds().awaitCommit(reachedTs, () -> {
      woken = true;
      loop.execute(this::wake);
    });
  }

  private void wake() {
    if (state != State.WAITING) return;
    watch.cancel();
    if (elapsedMillis() - waitedSinceMillis > 2 * PAUSE_MILLIS_MAX) backoff.reset();
    look();
  }

  private void scheduleCheck() {
    long blockLeftMillis = blockMillis - elapsedMillis();
    timer = loop.schedule(blockLeftMillis > 0 ? Math.min(blockLeftMillis, CHECK_MILLIS) : CHECK_MILLIS, this::check);
  }

  /** Ends a wait that has lasted too long, or whose client has gone. */
  private void check() {
    scheduleCheck();
    if (mayBlock() && state != State.CONFIRMING) return;
    long silentMillis = elapsedMillis() - heardMillis;
    if (state == State.WAITING) {
      if (session.isClosing() || repeatsPosition()) end(request.unchanged());
      else wake();
    } else if (state == State.READING && !surveying && silentMillis >= PATIENCE_MILLIS) {
      conclude();
    } else if (state == State.CONFIRMING && silentMillis >= CONFIRM_MILLIS_MAX) {
      end(request.unchanged());
    }
  }

  private boolean repeatsPosition() {
    long ageMillis = Timestamps.millis(reachedTs) - Timestamps.millis(request.afterTs()) + elapsedMillis();
    boolean asksForId = request.withTimeline() && request.timeline() == Timeline.UNKNOWN;
    return !woken && !asksForId && ageMillis < IDLE_POSITION_MILLIS;
  }

  private void conclude() {
    if (reachedTs == request.afterTs()) {
      end(request.unchanged());
      return;
    }
    state = State.CONFIRMING;
    heardMillis = elapsedMillis();
    // A consumer may also go on from the timestamp of any commit.
    List<Long> reached = new ArrayList<>(commits.headMap(reachedTs).keySet());
    reached.add(reachedTs);
    tour.confirm(request.report(reached)).start(this::reply, failure -> end(request.unchangedIfPassing(failure)));
  }

  private void reply(long timeline) {
    List<RespReply> shown = new ArrayList<>(commits.size());
    commits.forEach((ts, records) -> shown
        .add(RespReply.array(RespReply.integer(ts), ChangeRecord.toReply(ts, records, request.share()))));
    end(request.reply(reachedTs, shown, CommitCursor.NONE, timeline));
  }

  private void end(RespReply reply) {
    if (state == State.OVER) return;
    stop();
    tour.reply(reply);
  }

  private void stop() {
    state = State.OVER;
    timer.cancel();
    watch.cancel();
  }

  static RespReply commit(long ts, List<WriteCommand> commands) {
    return RespReply.array(RespReply.integer(ts), commands(commands));
  }

  static RespReply commands(List<WriteCommand> commands) {
    return RespReply.array(commands.stream().map(WriteCommand::toReply).toList());
  }
}
