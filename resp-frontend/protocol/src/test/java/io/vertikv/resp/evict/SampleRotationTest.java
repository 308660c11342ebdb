package io.vertikv.resp.evict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SampleRotationTest {
  private final SampleRotation rotation = new SampleRotation();

  private static long sum(Map<Long, Long> quotas) { return quotas.values().stream().mapToLong(Long::longValue).sum(); }

  @ParameterizedTest
  @ValueSource(ints = {16, 10_000})
  void aSampleComesFromAsFewRegionsAmongAnyNumber(int regions) {
    for (long id = 1; id <= regions; id++) rotation.set(id, 1_000);
    Map<Long, Long> quotas = rotation.next(800.0 / (1_000L * regions));
    assertEquals(SampleRotation.REGIONS_MIN, quotas.size());
    assertEquals(800, sum(quotas), 1);
  }

  @Test
  void keysOfSmallAndLargeRegionsAreSampledEquallyOften() {
    for (long id = 1; id <= 300; id++) rotation.set(id, 10 * id);
    Map<Long, Long> sampled = new HashMap<>();
    for (int round = 0; round < 10_000; round++)
      rotation.next(0.002).forEach((id, keys) -> sampled.merge(id, keys, Long::sum));
    for (long id = 1; id <= 300; id++) assertEquals(20, sampled.get(id) / (10.0 * id), 3, "region " + id);
  }

  @Test
  void everySampleHasTheRegionWithMostKeys() {
    rotation.set(1, 1_000_000);
    for (long id = 2; id <= 1_000; id++) rotation.set(id, 3);
    for (int round = 0; round < 100; round++) assertEquals(1_000, rotation.next(0.001).get(1L), 1);
  }

  @Test
  void tinyRegionsYieldAFullSampleAtOnce() {
    for (long id = 1; id <= 10_000; id++) rotation.set(id, 1);
    assertEquals(4, sum(rotation.next(0.00045)));
    assertEquals(5_000, sum(rotation.next(0.5)));
  }

  @Test
  void aRegionWithoutEvictableKeysHasNoTurn() {
    rotation.set(1, 5);
    rotation.set(2, 5);
    rotation.set(2, 90);
    rotation.set(1, 0);
    assertEquals(Map.of(2L, 90L), rotation.next(1));
    assertTrue(rotation.next(0).isEmpty());
  }
}
