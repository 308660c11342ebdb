package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlobReferenceTest {
  private final BlobReference reference = new BlobReference();

  private boolean read(String hex) {
    byte[] value = HexFormat.of().parseHex(hex.replace(" ", ""));
    return reference.read(value, value.length);
  }

  @Test
  void aReferenceNamesItsFileOffsetAndSize() {
    assertTrue(read("01 07 8001 40 04"));
    assertEquals(List.of(7L, 128L, 64L), List.of(reference.file, reference.offset, reference.size));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "02 07 21 40 00", "01 00 21 40 00", "01 07 20 40 00", "01 07 21 00 00", "01 07 21 40 09",
      "01 07 21 40 00 00", "01 07 21 c0 00", "01 80808080808080808080 21 40 00"})
  void aValueOfAnotherFormIsNoReference(String hex) {
    assertFalse(read(hex));
  }
}
