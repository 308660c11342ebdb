package io.vertikv.store.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoundTripsTest {
  private static final String STORE_2 = "0000000000000002" + "00000064";
  private static final String STORE_7 = "0000000000000007" + "000003e8";

  @Test
  void theBytesStay() {
    RoundTrips trips = RoundTrips.of(new TreeMap<>(Map.of(7L, 1_000, 2L, 100)), Integer::intValue);
    ByteWriter out = new ByteWriter();
    trips.write(out);
    assertEquals("00000002" + STORE_2 + STORE_7, HexFormat.of().formatHex(out.toByteArray()));
    RoundTrips read = RoundTrips.read(new ByteReader(out.toByteArray()));
    assertEquals(trips, read);
    assertEquals(1_000, read.microsTo(7));
    assertFalse(read.has(3));
  }

  @ParameterizedTest
  @ValueSource(strings = {"7fffffff", "ffffffff", "00000002" + STORE_2, "00000002" + STORE_7 + STORE_2})
  void aDamagedTableIsRefused(String hex) {
    assertThrows(MalformedBytes.class, () -> RoundTrips.read(new ByteReader(HexFormat.of().parseHex(hex))));
  }

  @Test
  void tablesDifferByTheirStoresAndByTheirTimes() {
    RoundTrips trips = RoundTrips.of(new TreeMap<>(Map.of(2L, 100)), Integer::intValue);
    assertNotEquals(trips, null);
    assertNotEquals(trips, RoundTrips.of(new TreeMap<>(Map.of(3L, 100)), Integer::intValue));
    assertNotEquals(trips, RoundTrips.of(new TreeMap<>(Map.of(2L, 101)), Integer::intValue));
  }

  @Test
  void anEmptyAnswerToAProbeIsRefused() {
    assertThrows(MalformedBytes.class, () -> ProbeWire.decode(new byte[0], null));
  }
}
