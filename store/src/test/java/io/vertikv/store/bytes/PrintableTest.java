package io.vertikv.store.bytes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class PrintableTest {
  @Test
  void whatSteersATerminalIsEscapedAndItsNeighboursStay() {
    for (char control : new char[]{0x1b, 0x85, 0x2028, 0x202e, 0x2066, 0x2069})
      assertEquals("a\\u" + HexFormat.of().toHexDigits(control), Printable.line("a" + control));
    for (char plain : new char[]{0x2027, 0x202f, 0x2065, 0x206a})
      assertEquals("a" + plain, Printable.line("a" + plain));
  }

  @Test
  void onlyTextOfSeveralLinesKeepsLineFeedsAndTabs() {
    assertEquals("a\\tb\\r\\n", Printable.line("a\tb\r\n"));
    assertEquals("a\tb\\r\n", Printable.lines("a\tb\r\n"));
  }
}
