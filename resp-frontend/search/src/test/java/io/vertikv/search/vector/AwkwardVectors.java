package io.vertikv.search.vector;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.ToDoubleFunction;

/** Kinds of vectors that mislead a graph or its rounding. The queries are made like the stored vectors. */
public enum AwkwardVectors {
  /** Near a space of few dimensions, as embeddings are. */
  ORDINARY,
  /** All vectors are about equally far from each other. */
  NOISE,
  /** 40 copies of each vector. */
  REPEATS,
  /** The same, with all copies of a vector in a row. */
  REPEATS_IN_A_ROW,
  FEW_DISTINCT,
  ALL_EQUAL,
  NEAR_REPEATS,
  NEAR_REPEATS_IN_A_ROW,
  /** Three in ten are one vector, which lies in the middle of all others. */
  PLACEHOLDER,
  NEAR_PLACEHOLDER,
  /** Three in ten. */
  ZEROS,
  /** Noise, and one vector that is the nearest to all others. */
  ONE_CENTRE,
  DOMINANT_DIMENSION,
  /** All vectors have nearly the same direction. */
  FAR_FROM_ORIGIN,
  DIFFERENT_LENGTHS,
  TINY,
  TIGHT_CLUSTERS,
  CLUSTERS_IN_A_ROW,
  SORTED,
  /** Three ones among zeros, so that most distances are equal. */
  SPARSE;

  private static final int QUERIES = 20;
  private static final int LATENT_DIMENSIONS = 8;
  private static final int COPIES = 40;
  private static final int CLUSTER_SIZE = 300;

  public record Sample(float[][] stored, float[][] queries) {
    /**
     * The share of the results that are as near as the tenth of the candidates, so that ties count.
     *
     * @param found      positions of stored vectors
     * @param candidates the same
     */
    public static double recall(int[] found, int[] candidates, ToDoubleFunction<Integer> distance) {
      double tenth = Arrays.stream(candidates).mapToDouble(distance::applyAsDouble).sorted().toArray()[9];
      return Arrays.stream(found).distinct().filter(each -> distance.applyAsDouble(each) <= tenth).count() / 10.0;
    }
  }

  public Sample sample(int count, int dimensions, long seed) {
    Source source = new Source(count, dimensions, new Random(seed));
    float[][] stored = new float[count][];
    Arrays.setAll(stored, number -> vector(source, number));
    if (this == SORTED) Arrays.sort(stored, Comparator.comparingDouble(vector -> vector[0]));
    float[][] queries = new float[QUERIES][];
    // Half of the queries are beside the copies instead of on them.
    Arrays.setAll(queries, number -> {
      float[] query = vector(source, 1 + source.random.nextInt(count - 1));
      boolean isCopy = ordinal() >= REPEATS.ordinal() && ordinal() <= ZEROS.ordinal();
      return this == ZEROS || isCopy && number % 2 == 0 ? source.near(query, 0.3) : query;
    });
    return new Sample(stored, queries);
  }

  private float[] vector(Source source, int number) {
    Random random = source.random;
    boolean isSpecial = random.nextInt(10) < 3;
    return switch (this) {
      case ORDINARY, SORTED -> source.ordinary();
      case NOISE -> source.noise();
      case REPEATS -> source.centre(random.nextInt(source.count / COPIES));
      case REPEATS_IN_A_ROW -> source.centre(number / COPIES);
      case FEW_DISTINCT -> source.centre(random.nextInt(5));
      case ALL_EQUAL -> source.centre(0);
      case NEAR_REPEATS -> source.near(source.centre(random.nextInt(source.count / COPIES)), 0.01);
      case NEAR_REPEATS_IN_A_ROW -> source.near(source.centre(number / COPIES), 0.01);
      case PLACEHOLDER -> isSpecial ? source.of(_ -> 1.0) : source.shifted(source.ordinary(), 1);
      case NEAR_PLACEHOLDER -> source.shifted(isSpecial ? source.times(source.noise(), 0.01) : source.ordinary(), 1);
      case ZEROS -> isSpecial ? source.of(_ -> 0.0) : source.ordinary();
      case ONE_CENTRE -> number == 0 ? source.of(_ -> 1.0) : source.shifted(source.noise(), 1);
      case DOMINANT_DIMENSION -> source.of(i -> random.nextGaussian() + (i == 0 ? 100 : 0));
      case FAR_FROM_ORIGIN -> source.shifted(source.ordinary(), 30);
      case DIFFERENT_LENGTHS -> source.times(source.ordinary(), Math.pow(10, random.nextDouble(-2, 2)));
      case TINY -> source.times(source.ordinary(), 1e-5);
      case TIGHT_CLUSTERS -> source.near(source.centre(random.nextInt(source.count / CLUSTER_SIZE)), 0.15);
      case CLUSTERS_IN_A_ROW -> source.near(source.centre(number / CLUSTER_SIZE), 0.15);
      case SPARSE -> {
        float[] vector = new float[source.dimensions];
        for (int i = 0; i < 3; i++) vector[random.nextInt(vector.length)] = 1;
        yield vector;
      }
    };
  }

  private static final class Source {
    final int count;
    final int dimensions;
    final Random random;
    private final float[][] centres;
    private final float[][] axes = new float[LATENT_DIMENSIONS][];

    Source(int count, int dimensions, Random random) {
      this.count = count;
      this.dimensions = dimensions;
      this.random = random;
      centres = new float[count / COPIES + 1][];
      Arrays.setAll(centres, _ -> noise());
      Arrays.setAll(axes, _ -> noise());
    }

    float[] of(IntFunction<Double> component) {
      float[] vector = new float[dimensions];
      for (int i = 0; i < dimensions; i++) vector[i] = component.apply(i).floatValue();
      return vector;
    }

    float[] noise() { return of(_ -> random.nextGaussian()); }

    float[] centre(int number) { return centres[number]; }

    float[] near(float[] vector, double deviation) { return of(i -> vector[i] + deviation * random.nextGaussian()); }

    float[] times(float[] vector, double factor) { return of(i -> vector[i] * factor); }

    float[] shifted(float[] vector, double offset) { return of(i -> vector[i] + offset); }

    float[] ordinary() {
      float[] vector = times(noise(), 0.1);
      for (float[] axis : axes) {
        float weight = (float) (random.nextGaussian() / Math.sqrt(LATENT_DIMENSIONS));
        for (int i = 0; i < dimensions; i++) vector[i] += weight * axis[i];
      }
      return vector;
    }
  }
}
