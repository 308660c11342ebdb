package io.vertikv.store.bytes;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class OrderedBytesRefusalTest {
  @Test
  void aZeroThatIsNeitherEscapedNorTheEndIsRefused() {
    byte[] damaged = {'a', 0, 2, 0, 1};
    assertFalse(OrderedBytes.isWhole(damaged, 0));
    assertThrows(MalformedBytes.class, () -> OrderedBytes.unescape(damaged, 0));
  }

  @Test
  void nanHasNoPlaceInTheOrder() {
    assertThrows(IllegalArgumentException.class, () -> OrderedBytes.orderedDouble(Double.NaN));
  }
}
