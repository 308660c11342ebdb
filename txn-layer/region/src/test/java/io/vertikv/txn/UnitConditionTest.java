package io.vertikv.txn;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitConditionTest {
  @ParameterizedTest
  @CsvSource({"BEGINS_WITH, , false", "BEGINS_WITH, a, false", "BEGINS_WITH, ac, false", "BEGINS_WITH, abc, true",
      "ABSENT_OR_BEGINS_WITH, , true", "ABSENT_OR_BEGINS_WITH, a, false", "EQUAL, abc, false"})
  void theStoredValueIsComparedWithAb(UnitCondition.Kind kind, String stored, boolean holds) {
    MapTx tx = new MapTx();
    if (stored != null) tx.put(bytes("k"), bytes(stored));
    assertEquals(holds, new UnitCondition(bytes("k"), kind, bytes("ab"), 0).holds(tx, null));
  }
}
