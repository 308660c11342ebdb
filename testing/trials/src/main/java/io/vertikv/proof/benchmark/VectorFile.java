package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.search.SearchWire;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The vectors of a file. The last ones are the queries, and are not stored. */
record VectorFile(List<float[]> stored, List<float[]> queries) {
  static final int NEIGHBOURS = 10;
  /** Distances that differ by less than this share are equal, since the server adds floats. */
  private static final double TOLERANCE = 1e-6;

  enum Metric {
    L2, IP, COSINE;

    double distance(float[] one, float[] other) {
      double product = 0;
      double squared = 0;
      double oneSquared = 0;
      double otherSquared = 0;
      for (int i = 0; i < one.length; i++) {
        double x = one[i];
        double y = other[i];
        product += x * y;
        squared += (x - y) * (x - y);
        oneSquared += x * x;
        otherSquared += y * y;
      }
      return switch (this) {
        case L2 -> squared;
        case IP -> -product;
        case COSINE -> product == 0 ? 0 : -product / Math.sqrt(oneSquared * otherSquared);
      };
    }
  }

  /** Reads the format fvecs: for each vector its dimensions and its floats, all in 32 bits and little-endian. */
  static VectorFile read(Path file, int queries) throws IOException {
    ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
    List<float[]> all = new ArrayList<>();
    while (in.hasRemaining()) {
      int dimensions = in.remaining() < Integer.BYTES ? 0 : in.getInt();
      if (dimensions < 1 || dimensions > in.remaining() / Float.BYTES
          || !all.isEmpty() && dimensions != all.getFirst().length)
        throw new TrialFailed(file + " is not in the format fvecs at vector " + all.size());
      float[] vector = new float[dimensions];
      for (int i = 0; i < dimensions; i++) vector[i] = in.getFloat();
      all.add(vector);
    }
    if (all.size() - NEIGHBOURS < queries)
      throw new TrialFailed(file + " has only " + all.size() + " vectors, for " + queries + " queries");
    return new VectorFile(all.subList(0, all.size() - queries), all.subList(all.size() - queries, all.size()));
  }

  int dimensions() {
    return stored.getFirst().length;
  }

  /** The share of ten keys or elements that are as near as the tenth neighbour. So of equal vectors, any may be found. */
  double recall(Metric metric, float[] query, List<String> found) {
    double[] distances = stored.stream().mapToDouble(vector -> metric.distance(query, vector)).toArray();
    double tenth = Arrays.stream(distances).sorted().toArray()[NEIGHBOURS - 1];
    return found.stream().map(SearchWire::numberOf).distinct()
        .filter(number -> distances[number] <= tenth + TOLERANCE * Math.abs(tenth)).count() / (double) NEIGHBOURS;
  }
}
