package io.vertikv.search.vector;

import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.codecs.KnnVectorsWriter;
import org.apache.lucene.codecs.hnsw.DefaultFlatVectorScorer;
import org.apache.lucene.codecs.hnsw.FlatVectorsFormat;
import org.apache.lucene.codecs.lucene99.Lucene99FlatVectorsFormat;
import org.apache.lucene.index.SegmentReadState;
import org.apache.lucene.index.SegmentWriteState;

/**
 * One field's vectors in Lucene's flat files, and a {@link GraphFile}. Each segment records the name of its format, and
 * Lucene finds the class under that name through {@code META-INF/services}.
 */
public final class GroupedGraphFormat extends KnnVectorsFormat {
  static final String NAME = "VertikvGraph2";
  static final String EXTENSION = "vgr";
  static final int VERSION = 0;
  /** Its scorer is not used. */
  static final FlatVectorsFormat VECTORS = new Lucene99FlatVectorsFormat(DefaultFlatVectorScorer.INSTANCE);

  private final int links;
  private final int buildEffort;
  private final BooleanSupplier isCancelled;

  /** For reading, which needs no parameters. */
  public GroupedGraphFormat() {
    this(0, 0, () -> false);
  }

  GroupedGraphFormat(int links, int buildEffort, BooleanSupplier isCancelled) {
    super(NAME);
    this.links = links;
    this.buildEffort = buildEffort;
    this.isCancelled = isCancelled;
  }

  @Override
  public KnnVectorsWriter fieldsWriter(SegmentWriteState state) throws IOException {
    return new GraphFieldWriter(state, links, buildEffort, isCancelled);
  }

  @Override
  public KnnVectorsReader fieldsReader(SegmentReadState state) throws IOException {
    return GraphFieldReader.open(state);
  }

  /** The commands check the length of vectors. */
  @Override
  public int getMaxDimensions(String field) {
    return Integer.MAX_VALUE;
  }
}
