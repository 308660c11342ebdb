package io.vertikv.txn.ordered;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.client.tuple.Tuple;
import io.vertikv.store.bytes.KeyRange;
import java.util.List;
import org.junit.jupiter.api.Test;

class SqlRangeTest {
  @Test
  void aRangeOfTuplesHasTheBoundsThatClientsUse() {
    Tuple prefix = Tuple.of("sql", "catalog");
    KeyRange range = SqlRange.beginningWith("sql", "catalog");
    assertArrayEquals(prefix.pack().getBytes(), range.start());
    assertArrayEquals(prefix.packEnd().getBytes(), range.end());
  }

  @Test
  void theKeysOfTheSchemaAreThoseThatADropSets() {
    for (Tuple key : List.of(Tuple.of("sql", "version"), Tuple.of("sql", "changing"), Tuple.of("sql", "counter", 0L),
        Tuple.of("sql", "catalog", "t"), Tuple.of("sql", "garbage", 1L)))
      assertTrue(SqlRange.isOfSchema(key.toByteArray()), key::toString);
    for (Tuple key : List.of(Tuple.of("sql", "counter", 1L), Tuple.of("sql", 1L, 1L), Tuple.of("version")))
      assertFalse(SqlRange.isOfSchema(key.toByteArray()), key::toString);
  }
}
