package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.search.SearchWire;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Fashion-MNIST's images as vectors of 784 grey values, with the true neighbours of its test images by the cosine. */
final class FashionImages {
  static final int DIMENSIONS = 28 * 28;
  static final int IMAGES_MAX = 60_000;
  static final int NEIGHBOURS = 10;
  static final String STORED_FILE = "train-images-idx3-ubyte.gz";
  private static final String QUERY_FILE = "t10k-images-idx3-ubyte.gz";
  private static final int QUERIES = 500;
  private static final int MAGIC = 0x803;

  private final byte[][] stored;
  private final List<String> queries;
  private final List<Set<Integer>> neighbours;

  /** Compares every query with every stored image, which takes some seconds. */
  FashionImages(byte[][] stored, byte[][] queries) {
    this.stored = stored;
    this.queries = Stream.of(queries).map(FashionImages::blob).toList();
    double[] norms = Stream.of(stored).mapToDouble(image -> Math.sqrt(dot(image, image))).toArray();
    neighbours = Stream.of(queries).parallel().map(query -> nearest(query, norms)).toList();
  }

  /** @param count of the stored images */
  static FashionImages read(Path folder, int count) throws IOException {
    return new FashionImages(images(folder.resolve(STORED_FILE), count), images(folder.resolve(QUERY_FILE), QUERIES));
  }

  private static byte[][] images(Path file, int count) throws IOException {
    try (DataInputStream in = new DataInputStream(
        new BufferedInputStream(new GZIPInputStream(Files.newInputStream(file))))) {
      if (in.readInt() != MAGIC || in.readInt() < count || in.readInt() * in.readInt() != DIMENSIONS)
        throw new TrialFailed(file + " does not hold " + count + " images of " + DIMENSIONS + " pixels");
      byte[][] images = new byte[count][DIMENSIONS];
      for (byte[] image : images) in.readFully(image);
      return images;
    }
  }

  private Set<Integer> nearest(byte[] query, double[] norms) {
    double[] similarities = new double[stored.length];
    PriorityQueue<Integer> best = new PriorityQueue<>(Comparator.comparingDouble(image -> similarities[image]));
    for (int image = 0; image < stored.length; image++) {
      similarities[image] = dot(query, stored[image]) / norms[image];
      if (best.size() < NEIGHBOURS || similarities[image] > similarities[best.element()]) best.add(image);
      if (best.size() > NEIGHBOURS) best.remove();
    }
    return Set.copyOf(best);
  }

  private static int dot(byte[] left, byte[] right) {
    int sum = 0;
    for (int i = 0; i < left.length; i++) sum += Byte.toUnsignedInt(left[i]) * Byte.toUnsignedInt(right[i]);
    return sum;
  }

  private static String blob(byte[] image) {
    float[] vector = new float[image.length];
    for (int i = 0; i < vector.length; i++) vector[i] = Byte.toUnsignedInt(image[i]);
    return SearchWire.blob(vector);
  }

  int count() {
    return stored.length;
  }

  String stored(int image) {
    return blob(stored[image]);
  }

  List<String> queries() {
    return queries;
  }

  /** The share of a query's true neighbours that are among these keys or elements. */
  double recall(int query, List<String> found) {
    return found.stream().map(SearchWire::numberOf).distinct().filter(neighbours.get(query)::contains).count()
        / (double) NEIGHBOURS;
  }
}
