package io.vertikv.search.vector;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.lucene.codecs.Codec;
import org.apache.lucene.codecs.perfield.PerFieldKnnVectorsFormat;
import org.apache.lucene.index.FieldInfo;
import org.apache.lucene.index.FieldInfos;
import org.apache.lucene.index.FilterMergePolicy;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.index.SegmentInfo;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.IOContext;

/** Adds to the merges of another policy: each segment with a graph in the {@link FirstGraphFormat} is rewritten. */
public final class OutdatedGraphs extends FilterMergePolicy {
  /** The names of those segments. They all exist at the first call, before which this is null. */
  private Set<String> outdated;

  public OutdatedGraphs(MergePolicy usual) {
    super(usual);
  }

  public static boolean areIn(FieldInfos fields) {
    for (FieldInfo field : fields) {
      String format = field.getAttribute(PerFieldKnnVectorsFormat.PER_FIELD_FORMAT_KEY);
      if (format != null && !format.equals(GroupedGraphFormat.NAME)) return true;
    }
    return false;
  }

  private static FieldInfos fieldsOf(SegmentInfo segment) throws IOException {
    Codec codec = segment.getCodec();
    try (Directory compound = segment.getUseCompoundFile()
        ? codec.compoundFormat().getCompoundReader(segment.dir, segment)
        : null) {
      return codec.fieldInfosFormat().read(compound == null ? segment.dir : compound, segment, "", IOContext.READONCE);
    }
  }

  /** Lucene calls it under the writer's lock. */
  @Override
  public MergeSpecification findMerges(MergeTrigger trigger, SegmentInfos segments, MergeContext context)
      throws IOException {
    if (outdated == null) {
      Set<String> names = new HashSet<>();
      for (SegmentCommitInfo segment : segments) if (areIn(fieldsOf(segment.info))) names.add(segment.info.name);
      outdated = names;
    }
    MergeSpecification usual = super.findMerges(trigger, segments, context);
    if (usual != null || !context.getMergingSegments().isEmpty()) return usual;
    // One at a time, so that the merges of new segments come in between.
    for (SegmentCommitInfo segment : segments) {
      if (!outdated.contains(segment.info.name)) continue;
      MergeSpecification rewrite = new MergeSpecification();
      rewrite.add(new OneMerge(List.of(segment)));
      return rewrite;
    }
    return null;
  }
}
