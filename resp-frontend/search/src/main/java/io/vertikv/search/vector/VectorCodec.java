package io.vertikv.search.vector;

import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.codecs.lucene104.Lucene104Codec;

/**
 * Lucene's codec with VertiKV's formats for vector fields. They take vectors of any length, and compute their scores by
 * {@link Kernels}. A reader finds the formats by their names, so only a writer needs this codec.
 */
public final class VectorCodec extends Lucene104Codec {
  /** Lucene would advise a flag that {@link Kernels} makes needless. The field keeps the logger, and so its level. */
  private static final Logger ADVICE = Logger
      .getLogger("org.apache.lucene.internal.vectorization.VectorizationProvider");

  private final Function<String, KnnVectorsFormat> formats;

  /** @param formats gives {@link #hnsw} or {@link #flat} for the name of a vector field */
  public VectorCodec(Function<String, KnnVectorsFormat> formats) {
    this.formats = formats;
    prepare();
  }

  /** Call it before reading an index without having made a codec. */
  public static void prepare() {
    ADVICE.setLevel(Level.SEVERE);
  }

  /** A graph with M = {@code links}. Values outside of Lucene's bounds are taken as the nearest bound. */
  public static KnnVectorsFormat hnsw(int links, int buildEffort) {
    return new GraphFormat.Plain(links, buildEffort, GraphFormat.SMALL_SEGMENTS);
  }

  /** No graph: a search for the nearest vectors compares all of them. */
  public static KnnVectorsFormat flat() {
    return new GraphFormat.Plain(1, 1, GraphFormat.ALL_SEGMENTS);
  }

  /** As {@link #hnsw}, for byte vectors that {@link ScaledBytes} made. The score is {@code (1 + cosine) / 2}. */
  public static KnnVectorsFormat scaledHnsw(int links, int buildEffort) {
    return scaledHnsw(links, buildEffort, () -> false);
  }

  /** @param isCancelled once it is true, the building of a graph ends with a {@code CancellationException} */
  public static KnnVectorsFormat scaledHnsw(int links, int buildEffort, BooleanSupplier isCancelled) {
    return new GraphFormat.Scaled(links, buildEffort, isCancelled);
  }

  @Override
  public KnnVectorsFormat getKnnVectorsFormatForField(String field) {
    return formats.apply(field);
  }
}
