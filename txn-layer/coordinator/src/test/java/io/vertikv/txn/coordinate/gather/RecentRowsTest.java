package io.vertikv.txn.coordinate.gather;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.Effects;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.coordinate.step.CommitPhase;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentRowsTest {
  private final RecentRows recent = new RecentRows();

  private static GatheredUnit unit(String name, long commitTs) {
    GatheredUnit unit = new GatheredUnit(Bytes.utf8(name).array());
    unit.setValue(new byte[1]);
    unit.setVersion(commitTs);
    unit.rows = new UnitRows();
    return unit;
  }

  @Test
  void aCarriedUnitGetsOnlyTheRowsOfItsOwnVersion() {
    recent.keep(unit("a", 5));
    assertNull(recent.take(unit("a", 6).carry()));
    recent.keep(unit("a", 5));
    assertNotNull(recent.take(unit("a", 5).carry()));
  }

  /** Neither commit has told its version yet. */
  @Test
  void aCarriedUnitDoesNotGetTheRowsThatAnEarlierCommitHasLeft() {
    Prewrite part = new Prewrite(new TransactionId(3, 4), new byte[1],
        TransactionRecord.prepared(new byte[0], List.of(), List.of(), Effects.NONE), List.of());
    List<CommitPhase.Part> commits = new CommitPhase(null, List.of(part, part), 7, () -> {}).parts();
    GatheredUnit earlier = unit("a", 0);
    earlier.writtenBy(commits.getFirst());
    GatheredUnit later = unit("a", 0);
    later.writtenBy(commits.getLast());
    recent.keep(earlier);
    assertNull(recent.take(later.carry()));
  }

  @Test
  void theOldestUnitsGoWhenTheMemoryIsFull() {
    for (int i = 0; i < 11_000; i++) recent.keep(unit("k" + i, 5));
    assertNull(recent.take(Bytes.utf8("k0"), 5));
    assertNotNull(recent.take(Bytes.utf8("k10999"), 5));
  }
}
