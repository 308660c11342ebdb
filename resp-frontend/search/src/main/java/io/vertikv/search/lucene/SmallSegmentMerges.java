package io.vertikv.search.lucene;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.lucene.index.FilterMergePolicy;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.index.SegmentInfos;

/**
 * Merges the small segments of an index after each commit. A segment takes tens of kilobytes of heap however little it holds, and Lucene's
 * own policy keeps eight, which is too much for a thousand indexes.
 */
final class SmallSegmentMerges extends FilterMergePolicy {
  /** Larger segments are left to Lucene's policy. */
  private static final long SMALL_BYTES_MAX = 16 << 20;
  /** Rewriting so much costs about as much as the commit. */
  private static final long TINY_BYTES_MAX = 128 << 10;
  /** A larger segment is rewritten only together with at least this share of its size, which bounds the work for each written byte. */
  private static final int GROWTH_SHARE = 4;

  private record Sized(SegmentCommitInfo segment, long bytes) {}

  SmallSegmentMerges(MergePolicy others) { super(others); }

  /** {@link IndexFiles} asks explicitly after an opening and a commit. */
  @Override
  public MergeSpecification findMerges(MergeTrigger trigger, SegmentInfos segments, MergeContext context)
      throws IOException {
    MergeSpecification usual = super.findMerges(trigger, segments, context);
    if (usual != null || trigger != MergeTrigger.EXPLICIT) return usual;
    List<SegmentCommitInfo> chosen = choose(segments, context);
    // A merge also takes in the files of changed deadlines, which cost as much as a segment.
    if (chosen.size() < 2 && chosen.stream().noneMatch(SegmentCommitInfo::hasFieldUpdates)) return null;
    MergeSpecification merges = new MergeSpecification();
    merges.add(new OneMerge(chosen));
    return merges;
  }

  private static List<SegmentCommitInfo> choose(SegmentInfos segments, MergeContext context) throws IOException {
    List<Sized> small = new ArrayList<>();
    for (SegmentCommitInfo segment : segments) {
      if (segment.sizeInBytes() <= SMALL_BYTES_MAX && !context.getMergingSegments().contains(segment))
        small.add(new Sized(segment, segment.sizeInBytes()));
    }
    small.sort(Comparator.comparingLong(Sized::bytes));
    int count = 0;
    long smallerBytes = 0;
    for (int i = 0; i < small.size(); i++) {
      if (small.get(i).bytes <= Math.max(TINY_BYTES_MAX, GROWTH_SHARE * smallerBytes)) count = i + 1;
      smallerBytes += small.get(i).bytes;
    }
    return small.stream().limit(count).map(Sized::segment).toList();
  }
}
