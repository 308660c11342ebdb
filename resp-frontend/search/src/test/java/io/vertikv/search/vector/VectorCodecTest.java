package io.vertikv.search.vector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.search.hnsw.NearestNodes;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.document.KnnFloatVectorField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.junit.jupiter.api.Test;

class VectorCodecTest {
  private final SplittableRandom random = new SplittableRandom(1);

  private float[] floats(int length) {
    float[] vector = new float[length];
    for (int i = 0; i < length; i++) vector[i] = random.nextFloat(-1, 1);
    return vector;
  }

  private byte[] bytes(int length) {
    byte[] vector = new byte[length];
    random.nextBytes(vector);
    return vector;
  }

  @Test
  void vectorsOfManyDimensionsAreFound() throws IOException {
    assertFindsItsVectors(VectorCodec.hnsw(16, 100), 20, 4096);
  }

  @Test
  void vectorsAreFoundInASegmentThatIsLargeEnoughForAGraph() throws IOException {
    assertFindsItsVectors(VectorCodec.hnsw(8, 40), 1000, 4);
  }

  private void assertFindsItsVectors(KnnVectorsFormat format, int count, int dimensions) throws IOException {
    float[][] vectors = new float[count][];
    try (var directory = new ByteBuffersDirectory()) {
      try (var writer = new IndexWriter(directory, new IndexWriterConfig().setCodec(new VectorCodec(_ -> format)))) {
        for (int i = 0; i < count; i++) {
          vectors[i] = floats(dimensions);
          writer.addDocument(List.of(new KnnFloatVectorField("v", vectors[i])));
        }
      }
      try (var reader = DirectoryReader.open(directory)) {
        for (int i = 0; i < count; i += 7) {
          var query = VectorQuery.ofFloats(VectorSimilarityFunction.EUCLIDEAN, vectors[i], false);
          var request = new NearestNodes.Request(1, 64, 64, null, count, _ -> {});
          assertEquals(i,
              SegmentGraph.nearest(reader.leaves().getFirst().reader(), "v", query, request, _ -> {})[0].doc);
        }
      }
    }
  }

  @Test
  void scaledBytesKeepTheCosine() {
    float[] a = floats(300);
    float[] b = floats(300);
    assertEquals(4 - 4 * VectorSimilarityFunction.COSINE.compare(a, b),
        ScaledBytes.squaredChord(ScaledBytes.of(a), ScaledBytes.of(b)), 4e-3);
    assertEquals(0, ScaledBytes.squaredChord(ScaledBytes.of(a), ScaledBytes.of(a)));
    assertEquals(2, ScaledBytes.squaredChord(ScaledBytes.of(a), ScaledBytes.of(new float[300])));
  }

  @Test
  void theVectorModuleLoadsLateAndAgreesWithPlainLoops() {
    assertTrue(VectorModule.load());
    Kernels simd = new SimdKernels();
    Kernels scalar = new ScalarKernels();
    for (int length = 1; length < 200; length++) {
      float[] a = floats(length);
      float[] b = floats(length);
      assertEquals(scalar.dot(a, b), simd.dot(a, b), 1e-4);
      assertEquals(scalar.squareDistance(a, b), simd.squareDistance(a, b), 1e-3);
      byte[] x = bytes(length + 4);
      byte[] y = bytes(length + 4);
      assertEquals(scalar.dot(x, y, length), simd.dot(x, y, length));
      Arrays.fill(x, Byte.MIN_VALUE);
      assertEquals(length * 128 * 128, simd.dot(x, x, length));
    }
  }
}
