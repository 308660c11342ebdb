package io.vertikv.txn.fence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreMarkTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"'' | {\"restoring\":true} | ''", "{} | {\"restoring\":true} | ''",
      "{\"a\":1} | {\"restoring\":true,\"a\":1} | {\"a\":1}"})
  void theMarkChangesNoOtherFieldAlsoWhenRepeated(String role, String marked, String unmarked) {
    assertEquals(marked, RestoreMark.addedTo(role));
    assertEquals(marked, RestoreMark.addedTo(marked));
    assertEquals(unmarked, RestoreMark.removedFrom(marked));
    assertEquals(role, RestoreMark.removedFrom(role));
  }

  @Test
  void onlyTheCopyOfARedisMasterLeavesTheOtherKeySpacesWhole() {
    assertEquals(List.of(IncompleteCopy.OF_MASTER),
        Stream.of(IncompleteCopy.values()).filter(copy -> !copy.affectsAllKeySpaces()).toList());
  }
}
