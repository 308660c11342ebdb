package io.vertikv.txn.region;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.region.RegionEpoch;
import java.util.List;
import org.junit.jupiter.api.Test;

class WrittenRangesTest {
  private final WrittenRanges written = new WrittenRanges();

  private static RegionRoute route(int number, long leader) {
    KeyRange range = new KeyRange(new byte[]{(byte) number}, new byte[]{(byte) (number + 1)});
    return new RegionRoute(number, range, RegionEpoch.FIRST, leader, List.of());
  }

  private void write(int regions) {
    for (int i = 1; i <= regions; i++) written.in(route(i, 1));
  }

  @Test
  void eachRangeIsNotedOnceWhoeverLeadsIt() {
    written.in(route(1, 1));
    written.in(route(2, 1));
    written.in(route(1, 2));
    assertEquals(List.of(route(1, 0).range(), route(2, 0).range()), written.ranges(3));
  }

  @Test
  void beyondItsBoundItIsEverywhereUntilThatIsConfirmed() {
    write(WrittenRanges.REGIONS_MAX);
    assertEquals(WrittenRanges.REGIONS_MAX, written.ranges(3).size());
    write(WrittenRanges.REGIONS_MAX + 1);
    assertEquals(List.of(KeyRange.ALL), written.ranges(3));
    written.has(3);
    written.in(route(5, 1));
    assertEquals(List.of(route(5, 0).range()), written.ranges(3));
    assertEquals(3, written.copies(4), "what was forgotten may have no more");
    assertEquals(List.of(KeyRange.ALL), written.rangesWithForgotten());
  }

  @Test
  void whoeverWantsMoreThanWasConfirmedAsksEverywhereAgain() {
    written.anywhere();
    written.has(2);
    assertEquals(List.of(KeyRange.ALL), written.ranges(3));
    assertEquals(4, written.copies(4));
  }

  @Test
  void confirmingKnownRangesForgetsNothing() {
    write(1);
    written.has(2);
    assertEquals(List.of(route(1, 0).range()), written.ranges(3));
    assertEquals(3, written.copies(3));
  }
}
