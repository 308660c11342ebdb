package io.vertikv.store.bytes;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class CrcTest {
  @Test
  void theDigitsHaveTheCheckValueOfCastagnolisPolynomial() {
    assertEquals(0xE3069283, Crc.of("123456789".getBytes(US_ASCII)));
    assertEquals(0xE3069283, Crc.of("ab123456789c".getBytes(US_ASCII), 2, 9));
  }
}
