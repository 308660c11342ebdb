package io.vertikv.sql.type;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EnumLabelsTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 74, 75})
  void aValueFitsAtAnyPositionAndNoRankChanges(int count) {
    SplittableRandom random = new SplittableRandom(count);
    EnumLabels labels = EnumLabels.of(IntStream.range(0, count).mapToObj(i -> "first " + i).toList(), () -> 0);
    for (int i = 0; i < 400; i++) {
      List<String> ranks = new ArrayList<>(ranks(labels));
      int size = ranks.size();
      // Repeats at one position use up the room there.
      int position = List.of(0, size, Math.min(1, size), Math.max(0, size - 1), random.nextInt(size + 1)).get(i % 5);
      labels = labels.inserted(position, 0, "later " + i);
      ranks.add(position, labels.named("later " + i).rank());
      assertEquals(ranks, ranks(labels));
      for (int at = 1; at <= size; at++) {
        EnumValue low = labels.values().get(at - 1);
        EnumValue high = labels.values().get(at);
        assertTrue(low.compareTo(high) < 0 && low.sortOrder() < high.sortOrder());
      }
    }
  }

  private static List<String> ranks(EnumLabels labels) {
    return labels.values().stream().map(EnumValue::rank).toList();
  }
}
