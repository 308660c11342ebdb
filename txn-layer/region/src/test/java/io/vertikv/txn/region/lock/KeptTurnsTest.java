package io.vertikv.txn.region.lock;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.batch.KeyState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The turn of a woken client that cannot take its element yet. */
class KeptTurnsTest {
  private final Turns turns = new Turns(new VirtualRegionLoop(), _ -> {}, _ -> {});
  private final KeyState state = new KeyState(bytes("q"), 0);
  private final LockableKey row = state;

  @Test
  void aSecondClientDoesNotTakeTheTurnOfTheFirst() {
    TestOperation first = get("q");
    TestOperation second = get("q");
    turns.keepFor(first, row);
    turns.keepFor(second, row);
    turns.ended(second);
    assertTrue(turns.isTaken(row.key));
    turns.ended(first);
    assertFalse(turns.isTaken(row.key));
  }

  @ParameterizedTest
  @EnumSource
  void onlyAPessimisticLockComesBeforeTheClient(UnitLock.Mode mode) {
    row.lock = new UnitLock(mode);
    turns.keepFor(get("q"), row);
    assertEquals(mode != UnitLock.Mode.LOCKED, turns.isTaken(row.key));
  }

  @ParameterizedTest
  @CsvSource({"NEWEST, 7", "BLIND, 0", "NONE, 0"})
  void anEvictedValueLeavesItsVersionOnlyIfThatWasKnown(KeyState.Knowledge knowledge, long version) {
    turns.keepFor(get("q"), row);
    state.knowledge = knowledge;
    state.commitTs = 7;
    state.leaves();
    assertEquals(version, state.evictedVersion());
  }
}
