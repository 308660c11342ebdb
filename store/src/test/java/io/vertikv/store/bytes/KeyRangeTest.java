package io.vertikv.store.bytes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KeyRangeTest {
  private static final int KEYS = 12;

  @Test
  void whatIsLeftWithoutOthersIsWhatNoneOfThemHas() {
    Random random = new Random(5);
    for (int round = 0; round < 20_000; round++) {
      KeyRange whole = draw(random);
      List<KeyRange> others = new ArrayList<>();
      for (int i = random.nextInt(4); i > 0; i--) others.add(draw(random));
      List<KeyRange> left = whole.without(others);
      for (int i = 0; i < left.size(); i++) {
        assertTrue(!left.get(i).isEmpty());
        if (i > 0) assertTrue(Arrays.compareUnsigned(left.get(i - 1).end(), left.get(i).start()) <= 0);
      }
      for (byte key = 0; key < KEYS; key++) {
        byte[] at = {key};
        boolean wanted = whole.contains(at) && others.stream().noneMatch(other -> other.contains(at));
        assertEquals(wanted ? 1 : 0, left.stream().filter(piece -> piece.contains(at)).count(),
            () -> whole + " without " + others + " is " + left);
      }
    }
  }

  @Test
  void aListOfRangesKeepsItsStoredForm() {
    List<KeyRange> ranges = List.of(new KeyRange(new byte[]{1}, new byte[]{2, 3}), KeyRange.ALL);
    ByteWriter out = new ByteWriter();
    KeyRange.writeList(ranges, out);
    byte[] bytes = out.toByteArray();
    assertEquals("02" + "0101" + "020203" + "00" + "00", HexFormat.of().formatHex(bytes));
    assertEquals(ranges, KeyRange.readList(new ByteReader(bytes)));
    for (int length = 0; length < bytes.length; length++) {
      ByteReader truncated = new ByteReader(bytes, 0, length);
      assertThrows(MalformedBytes.class, () -> KeyRange.readList(truncated));
    }
  }

  /** Some are empty, some begin or end where the key space does. */
  private static KeyRange draw(Random random) {
    byte[] start = random.nextInt(5) == 0 ? new byte[0] : new byte[]{(byte) random.nextInt(KEYS)};
    byte[] end = random.nextInt(5) == 0 ? new byte[0] : new byte[]{(byte) random.nextInt(KEYS)};
    return new KeyRange(start, end);
  }
}
