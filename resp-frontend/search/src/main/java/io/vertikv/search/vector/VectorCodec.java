package io.vertikv.search.vector;

import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.codecs.lucene104.Lucene104Codec;

/**
 * Lucene's codec with the {@link GroupedGraphFormat} for vector fields. A reader finds formats by their names, so only a writer
 * needs this codec.
 */
public final class VectorCodec extends Lucene104Codec {
  /** Lucene would advise a flag that {@link Kernels} makes needless. The field keeps the logger, and so its level. */
  private static final Logger ADVICE = Logger
      .getLogger("org.apache.lucene.internal.vectorization.VectorizationProvider");

  private final Function<String, KnnVectorsFormat> formats;

  /** @param formats gives a new {@link #hnsw} for the name of a vector field */
  public VectorCodec(Function<String, KnnVectorsFormat> formats) {
    this.formats = formats;
    prepare();
  }

  /** Call it before reading an index without having made a codec. */
  public static void prepare() {
    ADVICE.setLevel(Level.SEVERE);
  }

  /** A graph with M = {@code links}, for one field of floats or of {@link ScaledBytes}. */
  public static KnnVectorsFormat hnsw(int links, int buildEffort) {
    return hnsw(links, buildEffort, () -> false);
  }

  /** @param isCancelled once it is true, the merging of graphs ends with a {@code CancellationException} */
  public static KnnVectorsFormat hnsw(int links, int buildEffort, BooleanSupplier isCancelled) {
    return new GroupedGraphFormat(links, buildEffort, isCancelled);
  }

  @Override
  public KnnVectorsFormat getKnnVectorsFormatForField(String field) {
    return formats.apply(field);
  }
}
