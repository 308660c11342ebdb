package io.vertikv.search.vector;

import static org.apache.lucene.index.VectorSimilarityFunction.COSINE;
import static org.apache.lucene.index.VectorSimilarityFunction.DOT_PRODUCT;
import static org.apache.lucene.index.VectorSimilarityFunction.EUCLIDEAN;
import static org.apache.lucene.index.VectorSimilarityFunction.MAXIMUM_INNER_PRODUCT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.search.hnsw.NearestNodes;
import io.vertikv.search.vector.AwkwardVectors.Sample;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.lucene.document.KnnByteVectorField;
import org.apache.lucene.document.KnnFloatVectorField;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LogDocMergePolicy;
import org.apache.lucene.index.SerialMergeScheduler;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.apache.lucene.util.FixedBitSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The recall of graphs that were merged, with and without deletions. DOT_PRODUCT stands for the cosine of scaled bytes. */
class SegmentGraphTest {
  private static final int VECTORS = 4000;
  private static final int SEGMENTS = 4;

  private final List<String> misses = new ArrayList<>();
  private long comparisons;

  @Test
  void copiesHideNoNeighboursAndCostNoScan() throws IOException {
    for (AwkwardVectors kind : List.of(AwkwardVectors.REPEATS, AwkwardVectors.NEAR_REPEATS_IN_A_ROW,
        AwkwardVectors.PLACEHOLDER)) {
      long each = check(kind, EUCLIDEAN, 16, _ -> true);
      assertTrue(each < VECTORS / 5, kind + " takes " + each + " comparisons");
    }
    assertEquals(List.of(), misses);
  }

  @Test
  void aGroupOutlivesItsLinkedNode() throws IOException {
    check(AwkwardVectors.NEAR_REPEATS_IN_A_ROW, EUCLIDEAN, 16, number -> number % 40 > 0);
    check(AwkwardVectors.REPEATS_IN_A_ROW, DOT_PRODUCT, 128, number -> number % 40 > 19);
    assertEquals(List.of(), misses);
  }

  @Test
  void moreRoundedCopiesThanFitAreLeftToTheCaller() throws IOException {
    int count = NearestNodes.SURPLUS_MAX + 1000;
    float[] vector = {1, 2};
    try (var directory = new ByteBuffersDirectory();
        var writer = new IndexWriter(directory,
            new IndexWriterConfig(null).setCodec(new VectorCodec(_ -> VectorCodec.hnsw(16, 64))))) {
      for (int i = 0; i < count; i++) writer.addDocument(List.of(new KnnFloatVectorField("v", vector)));
      try (var reader = DirectoryReader.open(writer)) {
        LeafReader segment = reader.leaves().getFirst().reader();
        var request = new NearestNodes.Request(10, 10, 10, null, count, _ -> {});
        assertNull(SegmentGraph.nearest(segment, "v", VectorQuery.ofFloats(EUCLIDEAN, vector, true), request, _ -> {}));
        assertEquals(10,
            SegmentGraph.nearest(segment, "v", VectorQuery.ofFloats(EUCLIDEAN, vector, false), request,
                _ -> {}).length);
      }
    }
  }

  @Test
  @Tag("slow")
  void squaredDistancesOfAllKindsAreFound() throws IOException {
    checkAllKinds(EUCLIDEAN, 16);
  }

  @Test
  @Tag("slow")
  void innerProductsOfAllKindsAreFound() throws IOException {
    checkAllKinds(MAXIMUM_INNER_PRODUCT, 16);
  }

  @Test
  @Tag("slow")
  void cosinesOfAllKindsAreFound() throws IOException {
    checkAllKinds(COSINE, 16);
  }

  @Test
  @Tag("slow")
  void cosinesOfAllKindsAreFoundByScaledBytes() throws IOException {
    checkAllKinds(DOT_PRODUCT, 128);
  }

  /** A merge continues a graph that has lost a fifth, and builds anew one that has lost half. */
  private void checkAllKinds(VectorSimilarityFunction function, int dimensions) throws IOException {
    for (AwkwardVectors kind : AwkwardVectors.values()) {
      int deletedShare = kind.ordinal() % 2 == function.ordinal() % 2 ? 5 : 2;
      // An index keeps vectors without a direction outside of its graph.
      if (kind != AwkwardVectors.ZEROS || function != COSINE)
        check(kind, function, dimensions, number -> number % deletedShare > 0);
    }
    assertEquals(List.of(), misses);
  }

  /** Returns the comparisons of a query without a filter. */
  private long check(AwkwardVectors kind, VectorSimilarityFunction function, int dimensions, IntPredicate stays)
      throws IOException {
    Sample all = kind.sample(VECTORS, dimensions, 1);
    Sample live = new Sample(IntStream.range(0, VECTORS).filter(stays).mapToObj(i -> all.stored()[i])
        .toArray(float[][]::new), all.queries());
    try (var directory = new ByteBuffersDirectory();
        var writer = new IndexWriter(directory,
            new IndexWriterConfig(null).setCodec(new VectorCodec(_ -> VectorCodec.hnsw(16, 64)))
                .setMaxBufferedDocs(VECTORS / SEGMENTS).setMergePolicy(new LogDocMergePolicy())
                .setMergeScheduler(new SerialMergeScheduler()))) {
      for (int i = 0; i < VECTORS; i++)
        writer.addDocument(List.of(new NumericDocValuesField("stays", stays.test(i) ? 1 : 0), function == DOT_PRODUCT
            ? new KnnByteVectorField("v", ScaledBytes.of(all.stored()[i]), function)
            : new KnnFloatVectorField("v", all.stored()[i], function)));
      writer.deleteDocuments(NumericDocValuesField.newSlowExactQuery("stays", 0));
      writer.forceMerge(1);
      try (var reader = DirectoryReader.open(writer)) {
        LeafReader segment = reader.leaves().getFirst().reader();
        checkRecall(kind + " with a filter", segment, function, live, doc -> doc % 4 > 0);
        comparisons = 0;
        checkRecall(kind.name(), segment, function, live, _ -> true);
        return comparisons / all.queries().length;
      }
    }
  }

  private void checkRecall(String name, LeafReader segment, VectorSimilarityFunction function, Sample sample,
      IntPredicate filter) throws IOException {
    int[] accepted = IntStream.range(0, sample.stored().length).filter(filter).toArray();
    FixedBitSet bits = new FixedBitSet(sample.stored().length);
    for (int doc : accepted) bits.set(doc);
    var request = new NearestNodes.Request(10, NearestNodes.USUAL_EFFORT, NearestNodes.USUAL_EFFORT, bits,
        accepted.length, _ -> {});
    double sum = 0;
    for (float[] query : sample.queries()) {
      ScoreDoc[] hits = SegmentGraph.nearest(segment, "v",
          function == DOT_PRODUCT ? VectorQuery.scaled(query) : VectorQuery.ofFloats(function, query, false), request,
          count -> comparisons += count);
      assertTrue(Arrays.stream(hits).allMatch(hit -> bits.get(hit.doc)));
      double[] distances = Arrays.stream(sample.stored()).mapToDouble(each -> distance(function, query, each))
          .toArray();
      int[] found = Arrays.stream(hits).map(hit -> hit.doc).sorted(Comparator.comparingDouble(doc -> distances[doc]))
          .limit(10).mapToInt(doc -> doc).toArray();
      sum += Sample.recall(found, accepted, doc -> distances[doc]);
    }
    if (sum < 0.9 * sample.queries().length) misses.add(name + ": " + sum / sample.queries().length);
  }

  private static double distance(VectorSimilarityFunction function, float[] a, float[] b) {
    if (function == EUCLIDEAN) return Kernels.BEST.squareDistance(a, b);
    float product = Kernels.BEST.dot(a, b);
    return function == MAXIMUM_INNER_PRODUCT || product == 0
        ? -product
        : -(float) (product / Math.sqrt((double) Kernels.BEST.dot(a, a) * Kernels.BEST.dot(b, b)));
  }
}
