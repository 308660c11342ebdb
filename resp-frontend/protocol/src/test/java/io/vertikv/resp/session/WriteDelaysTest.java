package io.vertikv.resp.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteDelaysTest {
  private final WriteDelays delays = new WriteDelays();
  private final List<String> resumed = new ArrayList<>();

  @Test
  void aWriterWaitsUntilNoSourceDelaysAnyOfItsKeys() {
    assertFalse(delays.isActive());
    delays.set("first", header -> header[0] == 1);
    delays.set("second", header -> header[0] == 2);

    assertFalse(delays.await(List.of(new byte[]{3}), () -> resumed.add("other")));
    assertTrue(delays.await(List.of(new byte[]{3}, new byte[]{1}), () -> resumed.add("one")));
    assertTrue(delays.await(List.of(new byte[]{1}, new byte[]{2}), () -> resumed.add("both")));
    delays.set("first", null);
    assertEquals(List.of("one"), resumed);
    delays.set("second", null);
    assertEquals(List.of("one", "both"), resumed);
    assertFalse(delays.isActive());
  }
}
