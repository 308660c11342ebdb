package io.vertikv.search.text;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LettersTest {
  /** Too long forms of A, a, a zero and Ä; a surrogate; a number above the last code point; a stray byte. A binary tag may have them. */
  @ParameterizedTest
  @ValueSource(strings = {"e08181", "e081a1", "f0808080", "e08384", "eda080", "f4908080", "c3"})
  void bytesThatAreNoCharacterHaveNoCase(String hex) {
    byte[] bytes = HexFormat.of().parseHex(hex);
    assertArrayEquals(bytes, Letters.lower(bytes));
    assertArrayEquals(bytes, Letters.folded(bytes));
  }
}
