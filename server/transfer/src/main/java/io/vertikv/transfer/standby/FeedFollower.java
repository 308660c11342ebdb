package io.vertikv.transfer.standby;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.transfer.copy.TimelinePosition;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Applies the primary's commits, and reads the next batch meanwhile. It may be called again after any failure. For one thread; blocks.
 *
 * <p>A standby that keeps up lets commits gather before it reads them. Otherwise it would apply ever smaller windows, at a log entry for each command,
 * and its readers would always find their keys held.
 */
final class FeedFollower implements Closeable {
  /** Records that the data will be incomplete until a timestamp of the primary, unless that is reached already. */
  @FunctionalInterface
  interface LoadMark {
    void until(long ts) throws IOException;
  }

  /** For {@link #advance}: no switchover waits for a timestamp. */
  static final long NO_GOAL = Long.MAX_VALUE;
  /** An idle standby stores its position so often, which keeps its lag small and lets the lease advance. */
  private static final long IDLE_MILLIS = 250;
  /** Commits gather for so many times as long as the last batch took to apply, within these limits. */
  private static final int GATHER_FACTOR = 3;
  private static final long GATHER_MILLIS_MIN = 5;
  private static final long GATHER_MILLIS_MAX = 600;
  /** With a greater lag nothing gathers, because a primary with low limits cuts its pages before they look full. */
  private static final long BEHIND_MILLIS = 2_000;
  private static final long SPARE_STEP_MILLIS = 50;

  private final StandbyNode node;
  private final FeedReader reader;
  private final AppliedFeed applied;
  private final LoadMark loading;
  /** Reads the batch that follows {@link #batch}. */
  private final Errand<FeedBatch> ahead;
  /** Has arrived, and is not yet applied to its end; null: none. */
  private FeedBatch batch;
  private long applyMillis;
  /** Of the last read ahead, without its pause. */
  private volatile long readMillis;
  private volatile boolean applying;

  FeedFollower(StandbyNode node, FeedReader reader, AppliedFeed applied, LoadMark loading) {
    this.node = node;
    this.reader = reader;
    this.applied = applied;
    this.loading = loading;
    ahead = new Errand<>(node.runtime(), "standby reader");
  }

  /** Applies the next commits. False: there were none. @param wantedTs is stored when it is reached, even without a commit */
  boolean advance(long wantedTs) throws IOException {
    FeedPosition position = applied.position();
    reader.applied(position.ts());
    if (batch == null && ahead.isPending()) batch = ahead.take();
    // A standby without sync = always may have lost commits that lie before the batch.
    if (batch != null && batch.afterTs() > position.ts()) discardBatches();
    if (batch == null) batch = reader.read(position.inFeed());
    boolean busy = !batch.isEmpty();
    long untilTs = batch.until().ts();
    if (busy) applyAndReadAhead(wantedTs == NO_GOAL);
    else if (untilTs >= wantedTs || Timestamps.millis(untilTs) - Timestamps.millis(position.ts()) >= IDLE_MILLIS)
      applied.apply(batch);
    dropBatch();
    return busy;
  }

  private void applyAndReadAhead(boolean mayGather) throws IOException {
    if (!ahead.isPending()) readAhead(batch.until(), mayGather ? gatherMillis() : 0);
    loading.until(batch.loadedAtTs());
    long beganNanos = node.runtime().nanoTime();
    applied.apply(batch);
    applying = false;
    applyMillis = TimeUnit.NANOSECONDS.toMillis(node.runtime().nanoTime() - beganNanos);
  }

  private long gatherMillis() {
    if (batch.full() || node.wallMillis() - Timestamps.millis(batch.until().ts()) > BEHIND_MILLIS) return 0;
    // Commits also gather while the next batch is read.
    return Math.max(GATHER_MILLIS_MIN, Math.min(GATHER_FACTOR * applyMillis, GATHER_MILLIS_MAX) - readMillis);
  }

  private void readAhead(TimelinePosition after, long pauseMillis) {
    // A batch that is read earlier only waits for the present one, and lacks the commits of that time.
    long spareMillis = batch.full() ? 0 : applyMillis - readMillis;
    applying = true;
    ahead.start(() -> {
      if (pauseMillis > 0) node.runtime().pause(pauseMillis);
      for (long paused = pauseMillis; applying
          && paused + SPARE_STEP_MILLIS <= spareMillis; paused += SPARE_STEP_MILLIS)
        node.runtime().pause(SPARE_STEP_MILLIS);
      long beganNanos = node.runtime().nanoTime();
      FeedBatch next = reader.read(after);
      readMillis = TimeUnit.NANOSECONDS.toMillis(node.runtime().nanoTime() - beganNanos);
      return next;
    });
  }

  private void dropBatch() throws IOException {
    FeedBatch done = batch;
    batch = null;
    if (done != null) done.close();
  }

  private void discardBatches() throws IOException {
    dropBatch();
    Optional<FeedBatch> unused = ahead.cancel();
    if (unused.isPresent()) unused.get().close();
  }

  @Override
  public void close() throws IOException {
    try (reader) {
      discardBatches();
    }
  }
}
