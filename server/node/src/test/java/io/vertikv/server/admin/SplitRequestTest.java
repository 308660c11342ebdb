package io.vertikv.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SplitRequestTest {
  private static PlacementQuestion at(String parameter, String value) {
    return new PlacementQuestion(true, "split", Map.of(parameter, value));
  }

  /** The empty key is the least one. A first region without keys kept old settings, and a standby could never change its role again. */
  @Test
  void noRegionMayBeginAtTheLeastKeyButSuchABoundaryMayBeMerged() {
    assertThrows(IllegalArgumentException.class, () -> SplitRequest.allowedCuts(at("key", "")));
    assertEquals(1, MergeRequest.of(at("key", "")).boundaries().size());
  }

  /** The key 06S has slot 0. */
  @ParameterizedTest
  @CsvSource({"key, 06S", "slot, 1", "raw, ''", "tikv, ''", "even, 2"})
  void anyOtherPlaceIsAllowed(String parameter, String value) {
    assertEquals(1, SplitRequest.allowedCuts(at(parameter, value)).size());
  }
}
