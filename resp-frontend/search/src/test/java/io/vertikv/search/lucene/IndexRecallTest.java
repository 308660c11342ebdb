package io.vertikv.search.lucene;

import static io.vertikv.search.vector.AwkwardVectors.DOMINANT_DIMENSION;
import static io.vertikv.search.vector.AwkwardVectors.NEAR_REPEATS;
import static io.vertikv.search.vector.AwkwardVectors.PLACEHOLDER;
import static io.vertikv.search.vector.AwkwardVectors.REPEATS;
import static io.vertikv.search.vector.AwkwardVectors.ZEROS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.redis.index.VectorOptions.Metric;
import io.vertikv.redis.index.VectorOptions.NumberType;
import io.vertikv.search.index.SearchIndex;
import io.vertikv.search.query.VectorBlobs;
import io.vertikv.search.query.VectorProbe;
import io.vertikv.search.vector.AwkwardVectors;
import io.vertikv.search.vector.AwkwardVectors.Sample;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** KNN queries with the default effort find nine in ten of the nearest. */
class IndexRecallTest {
  private static final int DOCUMENTS = 2000;

  @TempDir
  Path folder;
  private final List<String> misses = new ArrayList<>();

  /** Vectors in an index of their own. */
  private final class Indexed {
    final NumberType type;
    final Sample sample;
    final byte[][] blobs;
    final IndexFixture fixture;
    final String name;

    Indexed(AwkwardVectors kind, NumberType type, Metric metric, int dimensions) {
      this.type = type;
      name = kind + "-" + type + "-" + metric + "-" + dimensions;
      sample = kind.sample(DOCUMENTS, dimensions, 2);
      blobs = Arrays.stream(sample.stored()).map(this::blob).toArray(byte[][]::new);
      fixture = new IndexFixture("SCHEMA n NUMERIC v VECTOR HNSW 8 EF_CONSTRUCTION 40 TYPE " + type + " DIM "
          + dimensions + " DISTANCE_METRIC " + metric);
    }

    byte[] blob(float[] vector) {
      ByteBuffer blob = ByteBuffer.allocate(vector.length * type.bytes()).order(ByteOrder.LITTLE_ENDIAN);
      for (float value : vector)
        VectorBlobs.write(type, type.bytes() > 1 ? value : 20 * value + (type == NumberType.UINT8 ? 128 : 0), blob);
      return blob.array();
    }

    void build() {
      try (LuceneStorage storage = new LuceneStorage(folder.resolve(name), new IndexFixture.LimitedMemory(64 << 20));
          SearchIndex index = fixture.open(storage)) {
        for (int i = 0; i < DOCUMENTS; i++) fixture.write("HSET", i, "n", i % 10, "v", blobs[i]);
        index.commit(new byte[0]);
        checkRecall(index);
      }
    }

    void checkRecall(SearchIndex index) {
      checkRecall(index, "*", IntStream.range(0, DOCUMENTS).toArray());
      checkRecall(index, "@n>0", IntStream.range(0, DOCUMENTS).filter(i -> i % 10 > 0).toArray());
    }

    void checkRecall(SearchIndex index, String filter, int[] accepted) {
      float[] scratch = new float[sample.stored()[0].length];
      double sum = 0;
      for (float[] query : sample.queries()) {
        VectorProbe probe = new VectorProbe(fixture.definition, 1, blob(query));
        int[] found = fixture.find(index, filter + "=>[KNN 10 @v $b]", "PARAMS", 2, "b", blob(query)).stream()
            .mapToInt(Integer::parseInt).toArray();
        sum += Sample.recall(found, accepted,
            i -> probe.distanceTo(blobs[i], 0, blobs[i].length, scratch, SegmentVectors.ARITHMETIC));
      }
      if (sum < 0.9 * sample.queries().length) misses.add(name + " " + filter + ": " + sum / sample.queries().length);
    }
  }

  @Test
  void theRoundingOfLongVectorsHidesNoNeighbours() {
    for (AwkwardVectors kind : List.of(NEAR_REPEATS, DOMINANT_DIMENSION))
      new Indexed(kind, NumberType.FLOAT32, Metric.COSINE, 128).build();
    assertEquals(List.of(), misses);
  }

  @Test
  @Tag("slow")
  void copiesHideNoNeighboursInAnyTypeOrMetric() {
    List<AwkwardVectors> kinds = List.of(REPEATS, PLACEHOLDER, NEAR_REPEATS, ZEROS);
    for (NumberType type : NumberType.values()) {
      for (Metric metric : Metric.values())
        new Indexed(kinds.get((type.ordinal() + metric.ordinal()) % kinds.size()), type, metric, 16).build();
      new Indexed(kinds.get(type.ordinal() % kinds.size()), type, Metric.COSINE, 128).build();
    }
    assertEquals(List.of(), misses);
  }
}
