package io.vertikv.search.lucene;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.index.VectorOptions;
import io.vertikv.search.index.SearchIndex;
import io.vertikv.search.index.SearchView;
import io.vertikv.search.match.BestHits;
import io.vertikv.search.match.SearchHit;
import io.vertikv.search.naive.NaiveStorage;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.search.query.VectorBlobs;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Graphs against the naive index, which compares all vectors. */
class NearestSearchTest {
  private static final int DOCUMENTS = 1500;

  @TempDir
  Path folder;
  private final Random random = new Random(1);

  /** Near a space of four dimensions, as embeddings are near a small one. */
  private float[] vector(int dimensions) {
    double[] weights = random.doubles(4, -1, 1).toArray();
    float[] vector = new float[dimensions];
    for (int i = 0; i < dimensions; i++) vector[i] = (float) (weights[i % 4] + random.nextGaussian() / 50);
    return vector;
  }

  @Test
  @Tag("slow")
  void graphsFindNearlyAllNeighboursWithAndWithoutFilters() {
    for (String kind : List.of("128 DISTANCE_METRIC COSINE", "8 DISTANCE_METRIC COSINE", "8 DISTANCE_METRIC L2",
        "8 DISTANCE_METRIC IP")) {
      int dimensions = Integer.parseInt(kind.substring(0, kind.indexOf(' ')));
      IndexFixture fixture = new IndexFixture(
          "SCHEMA n NUMERIC v VECTOR HNSW 10 EF_CONSTRUCTION 40 EF_RUNTIME 30 TYPE FLOAT32 DIM " + kind);
      try (LuceneStorage storage = new LuceneStorage(folder.resolve(kind), new IndexFixture.LimitedMemory(64 << 20));
          SearchIndex lucene = fixture.open(storage);
          SearchIndex naive = fixture.open(new NaiveStorage())) {
        for (int i = 0; i < DOCUMENTS; i++) fixture.write("HSET", "k" + i, "n", i, "v", vector(dimensions));
        lucene.commit(new byte[0]);
        for (int i = 0; i < 50; i++) fixture.write("HSET", "k" + 7 * i, "v", vector(dimensions));
        String radius = kind.endsWith("IP") ? "0" : kind.endsWith("L2") ? "0.3" : "0.02";
        for (String query : List.of("*=>[KNN 10 @v $b]", "@n>500=>[KNN 10 @v $b]", "@n<20=>[KNN 10 @v $b]",
            "@v:[VECTOR_RANGE " + radius + " $b]"))
          assertRecall(fixture, naive, lucene, query, dimensions);
      }
    }
  }

  private void assertRecall(IndexFixture fixture, SearchIndex naive, SearchIndex lucene, String query, int dimensions) {
    int right = 0;
    int found = 0;
    int wrong = 0;
    for (int i = 0; i < 20; i++) {
      Object[] options = {"PARAMS", 2, "b", vector(dimensions)};
      Set<String> expected = new HashSet<>(fixture.find(naive, query, options));
      right += expected.size();
      for (String name : fixture.find(lucene, query, options)) {
        if (expected.remove(name)) found++;
        else wrong++;
      }
    }
    assertTrue(right > 0 && found >= 0.97 * right && wrong <= 0.03 * right,
        query + " in " + fixture.definition.field("v") + ": " + found + " of " + right + ", and " + wrong + " others");
  }

  @Test
  void everyTypeOfNumberHasItsDistancesAtTheGreatestLength() {
    for (VectorOptions.NumberType type : VectorOptions.NumberType.values()) {
      String rest = " 6 TYPE " + type + " DIM 32768 DISTANCE_METRIC ";
      IndexFixture fixture = new IndexFixture(
          "SCHEMA v AS l VECTOR HNSW" + rest + "L2 v AS i VECTOR FLAT" + rest + "IP v AS c VECTOR HNSW" + rest
              + "COSINE");
      try (
          LuceneStorage storage = new LuceneStorage(folder.resolve(type.name()),
              new IndexFixture.LimitedMemory(64 << 20));
          SearchIndex index = fixture.open(storage)) {
        fixture.write("HSET", "k", "v", blob(type, 3, 4));
        fixture.write("HSET", "zeros", "v", blob(type, 0, 0));
        index.commit(new byte[0]);
        Map.of("l", 13.0, "i", -11.0, "c", 0.2).forEach((field, distance) -> {
          SearchQuery query = fixture.query("*=>[KNN 1 @" + field + " $b]", "PARAMS", 2, "b",
              blob(type, field.equals("l") ? 6 : 0, field.equals("l") ? 6 : 3));
          try (SearchView view = index.view()) {
            SearchHit hit = BestHits.of(fixture.definition, fixture.scope(view, IndexFixture.DATABASE), query,
                IndexFixture.byScore(query), 1).hits().getFirst();
            assertEquals(distance, hit.distances().getFirst(), 1e-6, type + " " + field);
          }
        });
      }
    }
  }

  /** All other numbers are 0. */
  private static byte[] blob(VectorOptions.NumberType type, double first, double last) {
    ByteBuffer blob = ByteBuffer.allocate(VectorOptions.DIMENSIONS_MAX * type.bytes()).order(ByteOrder.LITTLE_ENDIAN);
    VectorBlobs.write(type, first, blob);
    VectorBlobs.write(type, last, blob.position(blob.capacity() - type.bytes()));
    return blob.array();
  }
}
