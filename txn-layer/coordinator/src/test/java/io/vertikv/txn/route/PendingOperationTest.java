package io.vertikv.txn.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionOperation;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingOperationTest {
  private static PendingOperation pending(Note note) { return new PendingOperation(note, null, 1, 0); }

  @Test
  void onlyAReadThatCanTravelAndWasNotTurnedDownHereMayGoToAnyReplica() {
    PendingOperation read = pending(Note.anywhere("a", null));
    assertTrue(read.anyReplica());
    read.leaderOnly = true;
    assertFalse(read.anyReplica());
    assertFalse(pending(Note.read("a")).anyReplica());
    assertFalse(pending(Note.bound(RegionOperation.Mode.READ, "a")).anyReplica());
    assertFalse(pending(Note.on(RegionOperation.Mode.WRITE, "a", null, 1, true)).anyReplica());
  }

  @Test
  void aReadOfThisStoresReplicaOvertakesNothing() {
    PendingOperation read = pending(Note.anywhere("a", null));
    read.here = true;
    assertFalse(read.wouldOvertake());
  }

  @Test
  void readsThatWaitForAnEarlierOperationLeaveOnceEachWithTheirLane() {
    Lane lane = new Lane();
    PendingOperation earlier = pending(Note.write("w"));
    earlier.number = 1;
    List<PendingOperation> waiting = List.of(pending(Note.anywhere("a", lane)), pending(Note.anywhere("b", lane)));
    ReplicaReads reads = new ReplicaReads();
    for (PendingOperation read : waiting) reads.add(read, 1, earlier, null);
    assertFalse(reads.isEmpty());
    assertEquals(waiting, reads.strand());
    assertTrue(reads.isEmpty());
  }
}
