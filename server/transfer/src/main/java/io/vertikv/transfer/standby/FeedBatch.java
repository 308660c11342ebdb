package io.vertikv.transfer.standby;

import io.vertikv.transfer.copy.PastReader.Commit;
import io.vertikv.transfer.copy.TimelinePosition;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/**
 * All commits of the primary between two positions. A standby can apply them even if the primary is lost.
 *
 * @param large      the commit at {@code until}, which has come in pages and follows the others; null: there is none
 * @param loadedAtTs when the primary's last restore or full sync has ended
 * @param full       the primary probably has more commits already
 */
record FeedBatch(long afterTs, TimelinePosition until, List<Commit> commits, CommitFile large, long loadedAtTs,
    boolean full) implements Closeable {
  boolean isEmpty() { return commits.isEmpty() && large == null; }

  @Override
  public void close() throws IOException { if (large != null) large.close(); }
}
