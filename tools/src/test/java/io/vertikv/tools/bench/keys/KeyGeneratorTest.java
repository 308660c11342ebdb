package io.vertikv.tools.bench.keys;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.tools.bench.BenchPlan;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyGeneratorTest {
  private static final int DRAWS = 200_000;

  @Test
  void zipfFollowsItsLaw() {
    for (double exponent : new double[]{0.5, 0.99, 1.0, 1.5}) {
      int ranks = 1000;
      int[] seen = new int[ranks + 1];
      Zipf zipf = new Zipf(ranks, exponent, new SplittableRandom(7));
      for (int i = 0; i < DRAWS; i++) seen[(int) zipf.next()]++;
      double sum = IntStream.rangeClosed(1, ranks).mapToDouble(rank -> Math.pow(rank, -exponent)).sum();
      for (int rank : new int[]{1, 2, 3, 10, 100}) {
        double expected = DRAWS * Math.pow(rank, -exponent) / sum;
        double fiveSigma = 5 * Math.sqrt(expected);
        assertEquals(expected, seen[rank], fiveSigma, "exponent " + exponent + ", rank " + rank);
      }
    }
  }

  @Test
  void zipfKeepsItsFavouritesWhenTheyAreScattered() {
    int[] seen = draw(KeyGenerator.Kind.ZIPF, 1000);
    int[] ranked = IntStream.of(seen).sorted().toArray();
    assertTrue(ranked[999] > 10 * DRAWS / 1000, "the favourite was drawn " + ranked[999] + " times");
    assertEquals(ranked[999], seen[0], "rank 1 is key 0");
    assertTrue(seen[1] < ranked[998], "rank 2 is no neighbour of rank 1");
  }

  @Test
  void uniformPrefersNobody() {
    for (int count : draw(KeyGenerator.Kind.UNIFORM, 100))
      assertEquals(DRAWS / 100.0, count, 5 * Math.sqrt(DRAWS / 100.0));
  }

  @Test
  void connectionsDrawNothingFromEachOther() {
    BenchKeys space = new BenchKeys(1_000_000_000, 16, 1, 0.99);
    Set<Long> seen = new HashSet<>();
    for (SplittableRandom chance : KeyGenerator.chances(1, 50)) {
      KeyGenerator draw = KeyGenerator.of(KeyGenerator.Kind.UNIFORM, space, chance, 0, 1);
      for (int i = 0; i < 1000; i++) seen.add(draw.next());
    }
    assertTrue(seen.size() > 49_900, "50 connections drew " + seen.size() + " different keys in 50000 draws");
  }

  @Test
  void hotIsAlwaysTheSameKey() { assertEquals(DRAWS, draw(KeyGenerator.Kind.HOT, 10)[0]); }

  @Test
  void sequentialConnectionsTogetherMeetEveryKeyOnce() {
    BenchKeys space = new BenchKeys(103, 16, 1, 0.99);
    BenchPlan plan = new BenchPlan(10, 1, 0, 1, KeyGenerator.Kind.UNIFORM, space, 1, 0, 1, 0).filling();
    int[] seen = new int[103];
    for (int lane = 0; lane < plan.clients(); lane++) {
      KeyGenerator draw = KeyGenerator.of(plan.distribution(), space, new SplittableRandom(1), lane, plan.clients());
      for (long i = plan.requestsOf(lane); i > 0; i--) seen[(int) draw.next()]++;
    }
    assertArrayEquals(IntStream.generate(() -> 1).limit(103).toArray(), seen);
  }

  @Test
  void theSameSeedDrawsTheSameKeys() {
    for (KeyGenerator.Kind kind : KeyGenerator.Kind.values()) assertArrayEquals(draw(kind, 50), draw(kind, 50));
  }

  private static int[] draw(KeyGenerator.Kind kind, int keys) {
    int[] seen = new int[keys];
    KeyGenerator draw = KeyGenerator.of(kind, new BenchKeys(keys, 16, 1, 0.99), new SplittableRandom(11), 0, 1);
    for (int i = 0; i < DRAWS; i++) seen[(int) draw.next()]++;
    return seen;
  }
}
