package io.vertikv.redis.sketch;

import static io.vertikv.redis.sketch.SketchKeys.bytes;
import static io.vertikv.redis.sketch.SketchKeys.items;
import static io.vertikv.redis.sketch.SketchKeys.number;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.reply.RespReply;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The estimates against exact counts and ranks. The manual states these bounds. */
class SketchErrorsTest {
  private static final int ITEMS = 5_000;
  private static final int OCCURRENCES = 50_000;

  private final SketchKeys keys = new SketchKeys();
  private final Random random = new Random(87);
  private final long[] counts = new long[ITEMS];

  /** The frequency of item n falls with 1 / n. */
  private List<Integer> skewedItems() {
    List<Integer> drawn = random.doubles(OCCURRENCES).mapToObj(each -> (int) Math.pow(ITEMS, each)).toList();
    for (int item : drawn) counts[item]++;
    return drawn;
  }

  @Test
  void countMinNeverUnderestimatesAndSeldomExceedsItsError() {
    keys.run("CMS.INITBYPROB k 0.002 0.01");
    keys.run("CMS.INCRBY k", skewedItems().stream().map(item -> List.of(item, 1)).toList());
    List<RespReply> estimates = items(keys.run("CMS.QUERY k", IntStream.range(0, ITEMS).boxed().toList()));
    long[] errors = IntStream.range(0, ITEMS).mapToLong(item -> number(estimates.get(item)) - counts[item]).toArray();
    assertTrue(Arrays.stream(errors).allMatch(error -> error >= 0));
    assertTrue(Arrays.stream(errors).filter(error -> error > OCCURRENCES / 500).count() <= ITEMS / 100);
  }

  @Test
  void topKFindsTheFrequentItemsAndNeverOverestimates() {
    keys.run("TOPK.RESERVE k 20 200 4 0.9");
    keys.run("TOPK.ADD k", skewedItems());
    List<RespReply> list = items(keys.run("TOPK.LIST k WITHCOUNT"));
    assertEquals(40, list.size());
    long twentieth = Arrays.stream(counts).sorted().toArray()[ITEMS - 20];
    for (int i = 0; i < list.size(); i += 2) {
      long exact = counts[Integer.parseInt(new String(bytes(list.get(i)), StandardCharsets.UTF_8))];
      long estimate = number(list.get(i + 1));
      assertTrue(estimate <= exact && estimate >= exact * 0.95 && exact >= twentieth * 0.95,
          estimate + " for " + exact);
    }
  }

  /** An occurrence lowers a count of 3 with probability 0.5^3, so it takes 8 + 4 + 2 on average to empty the bucket. */
  @Test
  void aLargeIncrementDecaysAsSingleOccurrencesWould() {
    int lists = 2_000;
    long spent = 0;
    for (int i = 0; i < lists; i++) {
      keys.runAll("DEL k, TOPK.RESERVE k 1 1 1 0.5, TOPK.INCRBY k old 3 new" + i + " 1000");
      spent += 1_001 - number(items(keys.run("TOPK.COUNT k new" + i)).getFirst());
    }
    assertEquals(14, (double) spent / lists, 0.6);
  }

  @ParameterizedTest
  @ValueSource(strings = {"uniform", "exponential", "ascending"})
  void aQuantileOfAMergedDigestIsWithinOnePercentOfItsRank(String kind) {
    double[] values = IntStream.range(0, OCCURRENCES).mapToDouble(i -> switch (kind) {
      case "uniform" -> random.nextDouble();
      case "exponential" -> random.nextExponential();
      default -> i;
    }).toArray();
    keys.runAll("TDIGEST.CREATE d0, TDIGEST.CREATE d1");
    for (int from = 0; from < values.length; from += 250)
      keys.run("TDIGEST.ADD d" + from / 250 % 2, Arrays.stream(values, from, from + 250).boxed().toList());
    keys.run("TDIGEST.MERGE all 2 d0 d1");
    Arrays.sort(values);
    for (double quantile : new double[]{0.001, 0.01, 0.1, 0.25, 0.5, 0.75, 0.9, 0.99, 0.999}) {
      double tolerance = quantile <= 0.01 || quantile >= 0.99 ? 0.001 : 0.01;
      int found = Arrays.binarySearch(values, estimate("TDIGEST.QUANTILE all", quantile));
      assertEquals(quantile, (double) Math.abs(found) / OCCURRENCES, tolerance);
      assertEquals(quantile, estimate("TDIGEST.CDF all", values[(int) (quantile * OCCURRENCES)]), tolerance);
    }
  }

  @Test
  void theLargestNumbersGiveFiniteCentroids() {
    keys.run("TDIGEST.CREATE k COMPRESSION 1");
    for (int i = 0; i < 50; i++) keys.run("TDIGEST.ADD k 1.7e308 -1.7e308");
    keys.run("RESTORE copy 0", bytes(keys.run("DUMP k")));
    assertTrue(Double.isFinite(estimate("TDIGEST.QUANTILE copy", 0.5)));
  }

  private double estimate(String command, double argument) {
    return ((RespReply.Decimal) items(keys.run(command, argument)).getFirst()).value();
  }
}
