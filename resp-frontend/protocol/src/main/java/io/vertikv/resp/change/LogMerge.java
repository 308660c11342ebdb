package io.vertikv.resp.change;

import io.vertikv.resp.feed.FeedPage;
import io.vertikv.resp.feed.KeyShare;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.txn.ChangePosition;
import io.vertikv.txn.Cursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Fills a page with the oldest changes of many regions. Blocks.
 *
 * <p>Thousands of open cursors would take too much memory, so only one is open at a time. The region with the oldest unread change is read
 * for a few commits, and for twice as many at its next turn. The merge ends when all unread changes lie after the page's end. Each region
 * then learns where its next change is, so the next page of a consumer that is far behind opens only the logs that contribute to it.
 */
public final class LogMerge {
  /** The logs of one region. */
  @FunctionalInterface
  public interface Source {
    /** As {@link io.vertikv.txn.change.ChangeLog#read}, at least up to the page's end. */
    Cursor open(long afterTs);

    /** A timestamp that is not after that of the first change after the given one. */
    default long nextAfter(long afterTs) {
      return afterTs + 1;
    }

    /** The merge has found no change between these timestamps, both excluded. */
    default void foundNone(long afterTs, long beforeTs) {}
  }

  /** Of the records that are read for one page. A small share may keep none of them. */
  static final long SCANNED_BYTES_MAX = 16 << 20;
  private static final long FIRST_TURN_COMMITS_MIN = 2;

  private static final class Reading {
    final Source source;
    /** The timestamps that were read, ascending. */
    final List<Long> seen = new ArrayList<>(0);
    long nextTs;
    long turnCommits;

    Reading(Source source, long nextTs, long turnCommits) {
      this.source = source;
      this.nextTs = nextTs;
      this.turnCommits = turnCommits;
    }
  }

  private final FeedPage page;
  private final long afterTs;
  private final KeyShare share;
  private long scannedBytes;
  private long oldestScannedTs = Long.MAX_VALUE;

  private LogMerge(FeedPage page, long afterTs, KeyShare share) {
    this.page = page;
    this.afterTs = afterTs;
    this.share = share;
  }

  /** The sources must be resolved up to the page's end. The page ends at {@code afterTs} only if the very next commit is too large. */
  public static void fill(FeedPage page, List<? extends Source> sources, long afterTs, KeyShare share) {
    if (!sources.isEmpty()) new LogMerge(page, afterTs, share).merge(sources);
  }

  private void merge(List<? extends Source> sources) {
    long turnCommits = Math.max(FIRST_TURN_COMMITS_MIN, page.limits().commits() / sources.size());
    PriorityQueue<Reading> oldestFirst = new PriorityQueue<>(Comparator.comparingLong(reading -> reading.nextTs));
    for (Source source : sources) oldestFirst.add(new Reading(source, source.nextAfter(afterTs), turnCommits));
    while (oldestFirst.element().nextTs <= page.untilTs()) {
      Reading oldest = oldestFirst.remove();
      if (scannedBytes > SCANNED_BYTES_MAX && oldest.nextTs > oldestScannedTs) page.endAt(oldest.nextTs - 1);
      else takeTurn(oldest);
      oldestFirst.add(oldest);
    }
    oldestFirst.forEach(this::reportGapAtEnd);
  }

  private void takeTurn(Reading reading) {
    long commitsLeft = reading.turnCommits;
    reading.turnCommits = Math.min(2 * reading.turnCommits, Integer.MAX_VALUE);
    byte[] log = null;
    long commitTs = 0;
    long commitBytes = 0;
    try (Cursor records = reading.source.open(reading.nextTs - 1)) {
      reading.nextTs = page.untilTs() + 1;
      while (records.next()) {
        ByteReader key = new ByteReader(records.key());
        long ts = key.u64();
        boolean turnIsOver = commitsLeft == 0 || commitTs != 0 && scannedBytes > SCANNED_BYTES_MAX;
        if (ts > page.untilTs() || ts != commitTs && turnIsOver) {
          reading.nextTs = ts;
          return;
        }
        if (ts != commitTs) {
          commitTs = ts;
          commitBytes = 0;
          commitsLeft--;
          reading.seen.add(ts);
          oldestScannedTs = Math.min(oldestScannedTs, ts);
        }
        byte[] recordsLog = ChangePosition.readFrom(key).log();
        if (!Arrays.equals(log, recordsLog)) log = recordsLog;
        byte[] record = records.value();
        scannedBytes += record.length;
        commitBytes += record.length;
        byte[] kept = ChangeRecord.partOf(record, share);
        if (commitBytes > SCANNED_BYTES_MAX) page.endAt(ts - 1);
        else if (kept != null) page.add(ts, log, kept);
      }
    }
  }

  private void reportGapAtEnd(Reading reading) {
    long lastTs = afterTs;
    for (long ts : reading.seen) {
      if (ts > page.untilTs()) {
        reading.source.foundNone(lastTs, ts);
        return;
      }
      lastTs = ts;
    }
    reading.source.foundNone(lastTs, reading.nextTs);
  }
}
