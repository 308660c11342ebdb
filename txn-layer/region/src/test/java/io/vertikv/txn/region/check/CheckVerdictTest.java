package io.vertikv.txn.region.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.apply.CheckEntry;
import io.vertikv.txn.region.apply.CheckedKeys;
import io.vertikv.txn.region.apply.KeyPrefixes;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckVerdictTest {
  /**
   * One letter for each of the stores 1, 2, ...: a checksum, D for damage, S for the store's own records, - for no
   * answer.
   */
  private static CheckVerdict verdict(String letters, int voters) {
    SortedMap<Long, CheckAnswer> answers = new TreeMap<>();
    for (char letter : letters.toCharArray()) answers.put(answers.size() + 1L, new CheckAnswer(switch (letter) {
      case 'D' -> CheckAnswer.Kind.DAMAGED;
      case 'S' -> CheckAnswer.Kind.STORE_DAMAGED;
      case '-' -> CheckAnswer.Kind.FAILED;
      default -> CheckAnswer.Kind.CHECKSUM;
    }, "" + letter));
    return new CheckVerdict(answers, answers.headMap(voters + 1L).keySet());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      aaa   | 3 | false | []
      aa-   | 3 | false | []
      baa   | 3 | true  | [1]
      aDa   | 3 | true  | [2]
      aSa   | 3 | true  | []
      abc   | 3 | true  | []
      ab-   | 3 | true  | []
      aDD   | 3 | true  | []
      aD    | 2 | true  | []
      D     | 1 | true  | []
      aabb  | 4 | true  | []
      aab-- | 5 | true  | []
      abaDa | 5 | true  | [4, 2]
      ab    | 1 | true  | [2]
      ab-bb | 3 | true  | []
      """)
  void onlyAMajorityOfAllVotersMakesAReplicaTheOddOne(String answers, int voters, boolean fault, String odd) {
    assertEquals(fault, verdict(answers, voters).showsFault());
    assertEquals(odd, verdict(answers, voters).odd().toString());
  }

  @Test
  void theBytesOfRequestsAboutWrittenKeysStay() {
    KeyPrefixes rows = new KeyPrefixes(2, Bytes.of(new byte[]{1, 2, 3, 4}));
    CheckRequest read = new CheckRequest.Read(1, 2, 3, false, new CheckedKeys(rows, KeyPrefixes.NONE));
    String head = "1705" + "%016x".repeat(3).formatted(1, 2, 3);
    assertEquals(head + "020401020304" + "4000", HexFormat.of().formatHex(read.encode()));
    assertEquals(read, CheckRequest.decode(read.encode()));
    for (String malformed : List.of("020101", "000101", "4100"))
      assertThrows(MalformedBytes.class, () -> CheckRequest.decode(HexFormat.of().parseHex(head + malformed + "4000")));
    CheckRequest equal = new CheckRequest.Equal(1, 2, new RegionEpoch(3, 4), 5, false);
    assertEquals("1706" + "%016x".repeat(5).formatted(1, 2, 3, 4, 5), HexFormat.of().formatHex(equal.encode()));
    assertEquals(equal, CheckRequest.decode(equal.encode()));
  }

  @Test
  void theBytesOfRequestsAnswersAndTheEntryStay() {
    CheckRequest rows = new CheckRequest.Read(1, 2, 3, false, CheckedKeys.ALL);
    assertEquals("1703" + "%016x".repeat(3).formatted(1, 2, 3), HexFormat.of().formatHex(rows.encode()));
    assertEquals(rows, CheckRequest.decode(rows.encode()));
    CheckRequest equal = new CheckRequest.Equal(1, 2, new RegionEpoch(3, 4), 5, true);
    assertEquals("1704" + "%016x".repeat(5).formatted(1, 2, 3, 4, 5), HexFormat.of().formatHex(equal.encode()));
    assertEquals(equal, CheckRequest.decode(equal.encode()));
    CheckRequest read = new CheckRequest.Read(1, 2, 3, true, CheckedKeys.ALL);
    CheckRequest replace = new CheckRequest.Replace(1, 2, new RegionEpoch(3, 4), "x");
    String ids = "0000000000000001" + "0000000000000002" + "0000000000000003";
    assertEquals("1701" + ids, HexFormat.of().formatHex(read.encode()));
    assertEquals("1702" + ids + "0000000000000004" + "0178", HexFormat.of().formatHex(replace.encode()));
    assertEquals(read, CheckRequest.decode(read.encode()));
    assertEquals(replace, CheckRequest.decode(replace.encode()));
    assertEquals("[BEHIND, READING, CHECKSUM, DAMAGED, STORE_DAMAGED, QUARANTINED, FAILED, NOTED]",
        Arrays.toString(CheckAnswer.Kind.values()));
    assertEquals("01060178", HexFormat.of().formatHex(CheckAnswer.failed("x").encode()));
    assertEquals(CheckAnswer.ABSENT, CheckAnswer.decode(CheckAnswer.ABSENT.encode()));
    assertThrows(MalformedBytes.class, () -> CheckAnswer.decode(new byte[]{1, 8, 0}));
    assertThrows(MalformedBytes.class, () -> CheckRequest.decode(Arrays.copyOf(read.encode(), 27)));
    assertEquals("47", HexFormat.of().formatHex(CheckEntry.payload().bytes().array()));
  }
}
