package io.vertikv.transfer.standby;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.Applier;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.PastReader.Changes;
import io.vertikv.transfer.copy.PastReader.Commit;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.TimelinePosition;
import io.vertikv.transfer.copy.WindowSize;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Reads the primary's change feed in {@link FeedBatch}es, and keeps its lease. One thread at a time may read; blocks. */
final class FeedReader implements Closeable {
  /** The most that CHANGES allows. With many regions, nearly each write is a commit of its own. */
  private static final int PAGE_COMMITS = 10_000;
  /** A page of this size has probably been cut. */
  private static final long FULL_PAGE_BYTES = 2 << 20;
  /** A standby without {@code sync = always} may lose its last commits, and then needs them again. */
  private static final long KEPT_MILLIS = 60_000;

  private final ClusterLink primary;
  private final Path scratch;
  private final String leaseName;
  private final LeaseKeeper lease;
  /** The batch that is being read has a command that runs alone, such as a flush. */
  private boolean sawCommandAlone;

  FeedReader(PeerCluster peer, String leaseName, Path scratch) {
    this.leaseName = leaseName;
    this.scratch = scratch;
    primary = new ClusterLink(peer, Duration.ZERO);
    lease = LeaseKeeper.keep(peer, leaseName, 0);
  }

  /** Any thread. */
  void applied(long ts) {
    lease.release(Timestamps.of(Timestamps.millis(ts) - KEPT_MILLIS, 0));
  }

  FeedBatch read(TimelinePosition after) throws IOException {
    try {
      lease.check();
      return readPages(after);
    } catch (Refusal refusal) {
      // This node of the primary may be cut off from the others.
      primary.close();
      if (!refusal.is(ErrorKind.TOO_OLD) && !refusal.is(ErrorKind.NO_LEASE)) throw refusal;
      // An older copy of the primary's folders may also lack the lease.
      boolean rolledBack = refusal.is(ErrorKind.OTHER_TIMELINE) || !after.isInHistory(primary);
      throw new IOException((rolledBack
          ? "the primary is on another timeline: it has gone back to an earlier state, and may lack commits that this standby has"
          : "the primary has not kept the next changes (lease " + leaseName
              + "), or has given up writes by unsafe-recover")
          + ". The data stays as it is; to copy it anew, repeat ctl standby follow with --force", refusal);
    }
  }

  private FeedBatch readPages(TimelinePosition after) throws IOException {
    sawCommandAlone = false;
    List<Commit> commits = new ArrayList<>();
    Changes page = Changes.upTo(after);
    long bytes = 0;
    boolean full;
    do {
      page = next(page);
      if (page.endsWithinCommit()) return endWithLargeCommit(after, commits, page);
      commits.addAll(page.commits());
      long pageBytes = bytesOf(page);
      bytes += pageBytes;
      full = page.commits().size() >= PAGE_COMMITS || pageBytes >= FULL_PAGE_BYTES;
    } while (full && bytes < WindowSize.STANDBY_BYTES_MAX);
    return new FeedBatch(after.ts(), page.position(), commits, null, commits.isEmpty() ? 0 : checkSource(), full);
  }

  private FeedBatch endWithLargeCommit(TimelinePosition after, List<Commit> before, Changes first) throws IOException {
    CommitFile large = new CommitFile(scratch);
    try {
      large.add(first.commits().getFirst().commands());
      for (Changes page = first; page.endsWithinCommit();) {
        page = next(page);
        for (Commit more : page.commits()) large.add(more.commands());
      }
      TimelinePosition end = first.position().at(first.commits().getFirst().ts());
      return new FeedBatch(after.ts(), end, before, large, checkSource(), true);
    } catch (IOException | RuntimeException incomplete) {
      large.close();
      throw incomplete;
    }
  }

  private Changes next(Changes last) throws IOException {
    Changes page = PastReader.next(primary, last, "COUNT", PAGE_COMMITS);
    for (Commit commit : page.commits())
      for (WriteCommand command : commit.commands()) sawCommandAlone |= Applier.runsAlone(command);
    return page;
  }

  private static long bytesOf(Changes page) {
    long bytes = 0;
    for (Commit commit : page.commits()) for (WriteCommand command : commit.commands()) bytes += command.bytes();
    return bytes;
  }

  /** After the last page: checks that the commits may be repeated, and returns {@link CopyState#loadedAt}. */
  private long checkSource() throws IOException {
    // A cluster drops these leases before it erases itself for a copy, but a backup's lease may keep its feed readable.
    if (sawCommandAlone && LeaseKeeper.find(primary, leaseName).isEmpty())
      throw new Refusal(ErrorKind.NO_LEASE, leaseName);
    // Any commit may belong to a restore or a full sync, which is repeated only after it has finished.
    return CopyState.loadedAt(primary);
  }

  @Override
  public void close() throws IOException {
    lease.leave();
    primary.close();
  }
}
