package io.vertikv.resp.feed.store;

import io.vertikv.resp.change.LogMerge;
import io.vertikv.resp.feed.FeedPage;
import io.vertikv.resp.feed.StoreFeeds;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.loop.Backoff;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.ChangePosition;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.change.ChangeLog;
import io.vertikv.txn.region.LeaderLogs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A store's side of a {@link FeedSurvey}. Each loop resolves the timestamp in its own leaders. A quiet one costs a look at a few fields,
 * and stays idle. Then one worker merges the logs of the regions that have changed after the consumer's position.
 *
 * <p>The worker takes no snapshot of the engine, because a resolved part of a log can only disappear. It checks afterwards that each region
 * has kept what was read. A region that has not, or that cannot be resolved, is listed as skipped.
 */
public final class FeedServer implements RequestDispatcher.RequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(FeedServer.class);
  /** A region that is not resolved after this time reports an earlier timestamp, or is skipped. */
  static final long RESOLVE_MILLIS_MAX = 500;
  /**
   * The same for a leader that has no lease, or has resolved nothing new. In a busy store that is true of many leaders at once. Their visits
   * would wait for the same messages and batches, and only a few at a time.
   */
  static final long PROGRESS_MILLIS_MAX = 3_000;
  private static final long PAUSE_MILLIS_MAX = 16;
  /** The leaders that one task looks at: about a millisecond. */
  private static final int SLICE_LEADERS = 2048;

  /**
   * The store's parts.
   *
   * @param transport of the home loop, on which other stores' requests arrive
   * @param workers   may block
   */
  public record Environment(long store, Loop home, Transport transport, EngineReader engine, Executor workers) {}

  private final Environment environment;
  private final List<LoopFeed> loops;

  public FeedServer(Environment environment, List<LoopFeed> loops) {
    this.environment = environment;
    this.loops = loops;
  }

  long store() { return environment.store; }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    FeedQuery query;
    try {
      query = FeedQuery.decode(payload);
    } catch (MalformedBytes malformed) {
      LOG.warn("store {} sent a query for changes that cannot be decoded: {}", fromStore, malformed.getMessage());
      return;
    }
    answer(query, environment.home, found -> {
      answer.accept(found.encode());
      environment.transport.flush();
    });
  }

  /** Any thread. @param then runs later, on the caller's loop */
  void answer(FeedQuery query, Loop caller, Consumer<FeedAnswer> then) {
    FeedAnswer sum = FeedAnswer.empty(query);
    List<Changed> changed = new ArrayList<>();
    int[] missing = {loops.size()};
    Consumer<Pass> join = pass -> caller.execute(() -> {
      sum.add(pass.found, query);
      changed.addAll(pass.changed);
      if (--missing[0] > 0) return;
      if (changed.isEmpty() || sum.dropped) {
        then.accept(sum);
        return;
      }
      environment.workers.execute(() -> {
        read(query, changed, sum);
        caller.execute(() -> then.accept(sum));
      });
    });
    for (LoopFeed each : loops) each.loop().execute(() -> new Pass(query, each, join).run());
  }

  /** Blocks. */
  private void read(FeedQuery query, List<Changed> changed, FeedAnswer answer) {
    long afterTs = query.wanted().afterTs();
    List<Changed> lost = new ArrayList<>();
    try {
      LogMerge.fill(answer.page, changed, afterTs, query.wanted().share());
      for (Changed region : changed) {
        if (!region.led.logs.hasKept(region.range, afterTs)) lost.add(region);
        else if (region.gap != null) region.led.gap = region.gap;
      }
    } catch (EngineFailure | MalformedBytes damage) {
      // The visit of the damaged region meets the same failure, and takes the replica out of service.
      LOG.warn("the change logs of this store cannot be merged, so its regions are read one by one: {}",
          damage.toString());
      lost = changed;
    }
    if (lost.isEmpty()) return;
    for (Changed region : lost) answer.skip(region.section, region.range);
    List<KeyRange> ranges = lost.stream().map(region -> region.range)
        .sorted(Comparator.comparing(KeyRange::start, Arrays::compareUnsigned)).toList();
    FeedPage rest = FeedAnswer.empty(query).page;
    rest.add(answer.page, log -> FeedQuery.indexOf(log, ranges) < 0);
    answer.page = rest;
  }

  /** A resolved region whose logs must be read. */
  private final class Changed implements LogMerge.Source {
    final LoopFeed.Led led;
    final int section;
    final KeyRange range;
    private final List<byte[]> starts;
    private final long untilTs;
    /** What the merge has found. It is true only if the region has kept its logs meanwhile. */
    LoopFeed.Led.Gap gap;

    Changed(LoopFeed.Led led, int section, KeyRange range, long untilTs) {
      this.led = led;
      this.section = section;
      this.range = range;
      this.untilTs = untilTs;
      starts = led.logs.starts();
    }

    @Override
    public Cursor open(long afterTs) {
      return ChangeLog.read(environment.engine, starts, ChangePosition.before(range.start()), afterTs, untilTs);
    }

    @Override
    public long nextAfter(long afterTs) {
      LoopFeed.Led.Gap known = led.gap;
      return known.afterTs() <= afterTs ? Math.max(afterTs + 1, known.beforeTs()) : afterTs + 1;
    }

    @Override
    public void foundNone(long afterTs, long beforeTs) { gap = new LoopFeed.Led.Gap(afterTs, beforeTs); }
  }

  /** One loop's look at its leaders. It is repeated for those that are not resolved yet. */
  private final class Pass implements Runnable {
    final FeedAnswer found;
    final List<Changed> changed = new ArrayList<>();
    private final FeedQuery query;
    private final StoreFeeds.Wanted wanted;
    private final Loop loop;
    private final Consumer<Pass> then;
    private final long beganNanos;
    private final Backoff backoff = new Backoff(1, PAUSE_MILLIS_MAX);
    /** Unresolved leaders that have had a lease during this pass. Once is enough, because the query's timestamp was issued before. */
    private final Set<LoopFeed.Led> leased = new HashSet<>();
    private List<LoopFeed.Led> leaders;
    private List<LoopFeed.Led> unresolved = new ArrayList<>();
    private int next;

    Pass(FeedQuery query, LoopFeed feed, Consumer<Pass> then) {
      this.query = query;
      this.then = then;
      wanted = query.wanted();
      found = FeedAnswer.empty(query);
      loop = feed.loop();
      leaders = feed.leaders();
      beganNanos = loop.nanoTime();
    }

    /** The clock is read after the query's timestamp was issued, and no region changes within a task. So one reading serves a slice. */
    @Override
    public void run() {
      long nowNanos = loop.nanoTime();
      for (int end = Math.min(leaders.size(), next + SLICE_LEADERS); next < end; next++)
        if (!take(leaders.get(next), nowNanos)) unresolved.add(leaders.get(next));
      if (next < leaders.size()) {
        loop.executeAfterIo(this);
      } else if (unresolved.isEmpty()) {
        then.accept(this);
      } else {
        leaders = unresolved;
        unresolved = new ArrayList<>();
        next = 0;
        loop.schedule(backoff.nextMillis(), this);
      }
    }

    /** Returns false if the leader needs another look. */
    private boolean take(LoopFeed.Led led, long nowNanos) {
      LeaderLogs logs = led.logs;
      if (logs.hasEnded()) return true;
      KeyRange range = logs.range();
      int section = FeedQuery.indexOf(range.start(), query.sections());
      if (section < 0) return true;
      long waitedMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos - beganNanos);
      boolean mayWait = waitedMillis < RESOLVE_MILLIS_MAX;
      if (!logs.isSteady()) return !mayWait && skip(logs, section, range);
      boolean needed = wanted.share().needs(range);
      boolean readsRegion = needed || logs.rangeSinceTs() > wanted.afterTs();
      long resolvedTs = readsRegion ? Math.min(logs.resolve(wanted.untilTs()), wanted.untilTs()) : wanted.untilTs();
      boolean leads = logs.hasLease(nowNanos) || leased.contains(led);
      if (!leads || resolvedTs < wanted.untilTs()) {
        if (leads) leased.add(led);
        else logs.renewLease();
        if (mayWait) return false;
        // A visit proves the leadership by a round of messages.
        if (!leads || resolvedTs <= wanted.afterTs())
          return (!needed || waitedMillis >= PROGRESS_MILLIS_MAX) && skip(logs, section, range);
      }
      found.page.endAt(resolvedTs);
      if (readsRegion && wanted.readsLogs()) noteChanges(led, section, range, resolvedTs);
      if (needed) found.rangeSinceTs = Math.max(found.rangeSinceTs, logs.rangeSinceTs());
      found.digests[section] += logs.digest();
      return true;
    }

    private void noteChanges(LoopFeed.Led led, int section, KeyRange range, long resolvedTs) {
      if (led.logs.lastChangeTs() > wanted.afterTs()) changed.add(new Changed(led, section, range, resolvedTs));
      found.dropped |= led.logs.floorTs() > wanted.afterTs();
    }

    private boolean skip(LeaderLogs logs, int section, KeyRange range) {
      found.digests[section] += logs.digest();
      found.skip(section, range);
      return true;
    }
  }
}
