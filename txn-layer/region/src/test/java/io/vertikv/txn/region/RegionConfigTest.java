package io.vertikv.txn.region;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RegionConfigTest {
  private static RegionConfig config(int[] limits) {
    return new RegionConfig(limits[0], limits[1], limits[2], limits[3], limits[4], limits[5], 0, limits[6], limits[7],
        new RequestLimits(limits[8], limits[9], limits[10], limits[11]), limits[12], 0);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
  void aLimitBelowItsLeastValueIsRefused(int position) {
    int[] least = {0, 1, 1, 1, 1, 1, 0, 1, 1, 1, 1, 1, 1};
    assertEquals(1, config(least).batchBytesMax());
    least[position]--;
    assertThrows(IllegalArgumentException.class, () -> config(least));
  }
}
