package io.vertikv.search.graph;

import org.apache.lucene.index.FilterMergePolicy;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.NoMergePolicy;
import org.apache.lucene.index.SegmentInfos;

/**
 * Merges one run of adjacent segments, so that documents stay in the order of their ids. A search visits every segment, and
 * a merge inserts all vectors but those of its largest segment again. So a merge must grow that segment by enough.
 */
final class SegmentRuns extends FilterMergePolicy {
  /** While a set is written, a merge multiplies its largest segment by so much. */
  private static final double BUSY_GROWTH = 4;
  private static final double QUIET_GROWTH = 1 + 1 / 16.0;
  /** A segment is rewritten once this share of it is deleted. */
  private static final int DELETED_SHARE = 3;

  /** @param vectors that the merged segment will have */
  record Run(int from, int until, long vectors) {}

  private Run next;

  SegmentRuns(Run run) {
    super(NoMergePolicy.INSTANCE);
    next = run;
  }

  /**
   * Null: no merge pays.
   *
   * @param live       the vectors of each segment, oldest first
   * @param stored     the same, with the deleted ones
   * @param vectorsMax of a merged segment
   */
  static Run choose(int[] live, int[] stored, long vectorsMax, boolean thorough) {
    for (int from = 0; from < live.length; from++) {
      Run best = null;
      long sum = 0;
      int largest = 0;
      for (int i = from; i < live.length && sum + live[i] <= vectorsMax; i++) {
        sum += live[i];
        largest = Math.max(largest, live[i]);
        boolean pays = i == from
            ? stored[i] - live[i] > stored[i] / DELETED_SHARE
            : sum >= largest * (thorough ? QUIET_GROWTH : BUSY_GROWTH);
        if (pays) best = new Run(from, i + 1, sum);
      }
      if (best != null) return best;
    }
    return null;
  }

  @Override
  public MergePolicy.MergeSpecification findMerges(MergeTrigger trigger, SegmentInfos segments,
      MergePolicy.MergeContext context) {
    if (next == null || trigger != MergeTrigger.EXPLICIT) return null;
    MergePolicy.MergeSpecification merges = new MergePolicy.MergeSpecification();
    merges.add(new MergePolicy.OneMerge(segments.asList().subList(next.from(), next.until())));
    next = null;
    return merges;
  }
}
