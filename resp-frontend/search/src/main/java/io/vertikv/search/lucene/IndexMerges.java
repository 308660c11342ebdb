package io.vertikv.search.lucene;

import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.index.VectorOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.MergeScheduler;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.TieredMergePolicy;
import org.apache.lucene.store.AlreadyClosedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the merges of one index on the {@link MergeThreads}. */
final class IndexMerges extends MergeScheduler {
  private static final Logger LOG = LoggerFactory.getLogger(IndexMerges.class);
  /** With the next, the most that a merge holds for a node of a graph, which has twice M links. */
  private static final int NODE_BYTES = 160;
  private static final int BYTES_PER_LINK = 16;
  /** A query searches the graph of each segment, so an index with graphs keeps fewer. */
  private static final int GRAPHS_PER_TIER = 2;
  /**
   * Smaller segments with graphs all count as one tier, so they are merged whenever that grows the largest by half.
   * A small graph costs a query nearly as much as a large one.
   */
  private static final int LOWEST_TIER_MIB = 1024;
  /** A segment up to this size is one file, which takes one mapping instead of a dozen. */
  private static final int COMPOUND_MIB_MAX = 64;
  private static final double MIB = 1 << 20;

  private final MergeThreads threads;
  private final List<VectorOptions> graphs;
  private final AtomicBoolean isQueued = new AtomicBoolean();
  private volatile MergeSource source;
  private volatile Runnable afterMerge = () -> {};

  IndexMerges(IndexSpec index, MergeThreads threads) {
    this.threads = threads;
    graphs = index.fields().stream().map(IndexField::vector)
        .filter(vector -> vector != null && vector.algorithm() == VectorOptions.Algorithm.HNSW).toList();
  }

  /** The task runs on the thread of the merge. */
  void afterEach(Runnable task) { afterMerge = task; }

  /** No merge makes a graph that is too large for the heap. */
  MergePolicy policy() {
    TieredMergePolicy policy = new TieredMergePolicy();
    policy.setNoCFSRatio(1);
    policy.setMaxCFSSegmentSizeMB(COMPOUND_MIB_MAX);
    for (VectorOptions graph : graphs) {
      double bytes = (double) threads.graphBytesMax() / nodeBytes(graph) * SegmentVectors.storedBytes(graph);
      policy.setSegmentsPerTier(GRAPHS_PER_TIER)
          .setMaxMergedSegmentMB(Math.min(policy.getMaxMergedSegmentMB(), bytes / MIB));
      policy.setFloorSegmentMB(Math.min(LOWEST_TIER_MIB, policy.getMaxMergedSegmentMB()));
    }
    return new SmallSegmentMerges(policy);
  }

  private static long nodeBytes(VectorOptions graph) { return NODE_BYTES + (long) BYTES_PER_LINK * graph.links(); }

  /** Lucene merges one field after the other. */
  private long heapBytes(MergePolicy.OneMerge merge) {
    long most = 0;
    for (VectorOptions graph : graphs) {
      long nodes = Math.min(merge.totalNumDocs(), merge.totalBytesSize() / SegmentVectors.storedBytes(graph));
      most = Math.max(most, nodes * nodeBytes(graph));
    }
    return Math.min(most, threads.graphBytesMax());
  }

  @Override
  public void merge(MergeSource given, MergeTrigger trigger) {
    source = given;
    schedule();
  }

  private void schedule() {
    if (!hasPending() || !isQueued.compareAndSet(false, true)) return;
    threads.execute(() -> {
      isQueued.set(false);
      if (runNext()) afterMerge.run();
    });
  }

  private boolean hasPending() {
    try {
      return source.hasPendingMerges();
    } catch (IllegalStateException failed) {
      LOG.debug("an index that has failed merges no more", failed);
      return false;
    }
  }

  /** Runs a merge on this thread. False: none was due, or it failed. */
  boolean runNext() {
    try {
      MergePolicy.OneMerge merge = source == null ? null : source.getNextMerge();
      if (merge == null) return false;
      schedule();
      return run(merge);
    } catch (MergePolicy.MergeAbortedException | AlreadyClosedException ended) {
      LOG.debug("a merge has ended with its index", ended);
    } catch (IOException | UncheckedIOException | IllegalStateException failure) {
      // The writer has closed itself, and reports the cause at its next use.
      LOG.warn("a merge of an index has failed: {}", failure.toString());
    }
    return false;
  }

  private boolean run(MergePolicy.OneMerge merge) throws IOException {
    long bytes = heapBytes(merge);
    boolean hasRoom = bytes == 0 || threads.take(bytes);
    // Lucene proposes it again after the next flush or merge.
    if (!hasRoom) merge.setAborted();
    try {
      source.merge(merge);
    } finally {
      if (hasRoom && bytes > 0) threads.giveBack(bytes);
    }
    schedule();
    return hasRoom;
  }

  /** The writer itself aborts its merges, and waits for them. */
  @Override
  public void close() {}
}
