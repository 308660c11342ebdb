package io.vertikv.txn.named;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.action.NamedLockStep;
import io.vertikv.txn.named.NamedLockRequest.Status;
import io.vertikv.txn.named.NamedLockRequest.Verb;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NamedLocksTest {
  private static final NamedLock SHARED = new NamedLock(1, 4);
  private static final NamedLock ALONE = new NamedLock(1, 6);
  private static final NamedLock OTHER = new NamedLock(2, 6);
  private static final NamedLock ENDS_LEASES = new NamedLock(0, 2);

  private final Set<Long> known = new HashSet<>();
  private NamedLocks<Long> locks = begun(NamedLocks.ofCluster(), 1);
  private long sequence;
  private long nanos;

  private static NamedLocks<Long> begun(NamedLocks<Long> table, long term) {
    table.begin(term, true, 0);
    return table;
  }

  private Status ask(long owner, Verb verb, NamedLock... wanted) {
    NamedLockRequest.Response response = locks
        .ask(new NamedLockRequest(owner, ++sequence, known.add(owner) ? 0 : 1, verb, List.of(wanted)), nanos, () -> 1);
    if (response == null) locks.park(owner);
    return response == null ? Status.AGAIN : response.status();
  }

  private List<Long> woken() {
    List<Long> owners = new ArrayList<>();
    locks.drainTo(owners);
    return owners;
  }

  @Test
  void conflictsAreMutual() {
    for (int a = 0; a < NamedLock.MODES; a++)
      for (int b = 0; b < a; b++) assertEquals(new NamedLock(0, a).excludes(b), new NamedLock(0, b).excludes(a));
  }

  @Test
  void aSharerDoesNotPassAWaitingWriter() {
    ask(1, Verb.WAIT, SHARED);
    ask(2, Verb.WAIT, ALONE);
    assertEquals(Status.AGAIN, ask(3, Verb.WAIT, SHARED));
    ask(1, Verb.KEEP);
    assertEquals(List.of(2L), woken());
  }

  @Test
  void aCycleThroughAQueueIsOpenedAndOneOfHoldersIsADeadlock() {
    ask(1, Verb.WAIT, SHARED);
    ask(2, Verb.WAIT, ALONE);
    ask(3, Verb.WAIT, OTHER);
    ask(1, Verb.WAIT, OTHER);
    assertEquals(Status.GRANTED, ask(3, Verb.WAIT, SHARED));
    assertEquals(Status.DEADLOCK, ask(3, Verb.WAIT, ALONE));
  }

  @Test
  void aLateRequestTakesNothing() {
    ask(1, Verb.KEEP);
    sequence -= 2;
    ask(1, Verb.TRY, ALONE);
    assertEquals(Status.GRANTED, ask(2, Verb.TRY, ALONE));
  }

  @Test
  void aSilentOwnerLosesItsLocksAndLearnsIt() {
    ask(1, Verb.TRY, ALONE);
    nanos = NamedLocks.LEASE_NANOS - 1;
    locks.tick(nanos);
    assertEquals(Status.AGAIN, ask(2, Verb.WAIT, ALONE));
    locks.tick(++nanos);
    assertEquals(List.of(2L), woken());
    assertEquals(Status.FORGOTTEN, ask(1, Verb.TRY));
  }

  @Test
  void aNewLeaderGivesLocksBackUntilItsFirstGrant() {
    locks.begin(2, false, 0);
    assertEquals(Status.AGAIN, ask(1, Verb.TRY, ALONE));
    assertEquals(Status.GRANTED, ask(2, Verb.RECLAIM, SHARED));
    nanos = NamedLocks.GRACE_NANOS;
    assertEquals(Status.TAKEN, ask(1, Verb.TRY, ALONE));
    assertEquals(Status.GRANTED, ask(1, Verb.TRY, SHARED));
    assertEquals(Status.LOST, ask(3, Verb.RECLAIM, OTHER));
  }

  @Test
  void theOwnersOfOneSessionDoNotWaitForEachOther() {
    ask(1, Verb.TRY, SHARED);
    assertEquals(Status.GRANTED, ask(1 | (5L << 48), Verb.TRY, ALONE));
    assertEquals(Status.TAKEN, ask(2, Verb.TRY, SHARED));
  }

  @Test
  void theHolderOfALeaseLearnsAtOnceThatItIsWanted() {
    assertEquals(Status.GRANTED, ask(1, Verb.LEASE, NamedLock.SCHEMA_LEASE));
    assertEquals(Status.AGAIN, ask(1, Verb.LEASE, NamedLock.SCHEMA_LEASE), "a renewal is parked");
    assertEquals(Status.AGAIN, ask(2, Verb.WAIT, ENDS_LEASES));
    assertEquals(List.of(1L), woken());
    assertEquals(Status.WANTED, ask(1, Verb.LEASE, NamedLock.SCHEMA_LEASE));
    assertEquals(Status.TAKEN, ask(3, Verb.LEASE, NamedLock.SCHEMA_LEASE));
    ask(1, Verb.KEEP);
    assertEquals(Status.GRANTED, ask(2, Verb.WAIT, ENDS_LEASES));
    assertEquals(Status.GRANTED, ask(4, Verb.WAIT, ENDS_LEASES));
  }

  @Test
  void aNewLeaderWaitsForTheLeasesOfTheOneBefore() {
    locks.begin(2, false, 0);
    nanos = NamedLocks.LEASE_NANOS - 1;
    assertEquals(Status.AGAIN, ask(1, Verb.WAIT, ENDS_LEASES));
    nanos++;
    assertEquals(Status.GRANTED, ask(1, Verb.WAIT, ENDS_LEASES));
  }

  @Test
  void ofACycleOverRegionsOnlyTheYoungestWaitFails() {
    ask(1, Verb.TRY, ALONE);
    assertEquals(Status.AGAIN, ask(1, Verb.BLOCKED, new NamedLock(2, 0)));
    nanos++;
    assertEquals(Status.AGAIN, ask(2, Verb.BLOCKED, new NamedLock(3, 0)));
    assertEquals(Status.AGAIN, ask(3, Verb.WAIT, ALONE), "a report may be outdated");
    assertEquals(Status.AGAIN, ask(1, Verb.BLOCKED, new NamedLock(2, 0)));
    nanos += NamedLocks.PARKED_NANOS;
    assertEquals(Status.DEADLOCK, ask(3, Verb.WAIT, ALONE));
    assertEquals(Status.DEADLOCK, ask(3, Verb.BLOCKED, new NamedLock(1, 0)));
    ask(2, Verb.BLOCKED);
    assertEquals(Status.AGAIN, ask(3, Verb.BLOCKED, new NamedLock(1, 0)));
  }

  @Test
  void aRowIsSharedWithItsHoldersButNotTakenFromTheFirstWaiter() {
    locks = begun(NamedLocks.ofRows(new LockQuota()), 1);
    assertEquals(Status.AGAIN, ask(1, Verb.WAIT, SHARED), "the row may have been locked in the region's parent");
    nanos = NamedLocks.GRACE_NANOS;
    ask(1, Verb.WAIT, SHARED);
    ask(2, Verb.WAIT, ALONE);
    assertEquals(Status.GRANTED, ask(3, Verb.WAIT, SHARED));
    ask(1, Verb.KEEP);
    ask(3, Verb.KEEP);
    assertEquals(Status.TAKEN, ask(3, Verb.TRY, SHARED));
  }

  @Test
  void theRegionsOfAStoreShareOneLimit() {
    LockQuota quota = new LockQuota();
    NamedLocks<Long> other = begun(NamedLocks.ofRows(quota), 1);
    nanos = NamedLocks.GRACE_NANOS;
    locks = other;
    ask(1, Verb.WAIT, IntStream.range(0, LockQuota.ENTRIES_MAX).mapToObj(number -> new NamedLock(2L * number, 0))
        .toArray(NamedLock[]::new));
    locks = begun(NamedLocks.ofRows(quota), 1);
    assertEquals(Status.FULL, ask(2, Verb.TRY, ALONE));
    other.clear();
    assertEquals(Status.GRANTED, ask(3, Verb.TRY, OTHER));
  }

  @Test
  void advisoryLocksLeaveRoomForLeases() {
    assertEquals(Status.FULL, ask(1, Verb.WAIT, IntStream.range(0, LockQuota.ENTRIES_MAX)
        .mapToObj(number -> new NamedLock(2L * number + 1, 6)).toArray(NamedLock[]::new)));
    assertEquals(Status.GRANTED, ask(2, Verb.LEASE, NamedLock.SCHEMA_LEASE));
  }

  @Test
  void aWriterWithoutLocksPassesOnlyANameThatNobodyHoldsOrMayReclaim() {
    locks = begun(NamedLocks.ofRows(new LockQuota()), 2);
    assertFalse(locks.pass(OTHER.name(), nanos));
    assertEquals(Status.GRANTED, ask(1, Verb.RECLAIM, SHARED));
    nanos = NamedLocks.GRACE_NANOS;
    assertFalse(locks.pass(SHARED.name(), nanos));
    assertTrue(locks.pass(OTHER.name(), nanos));
    assertEquals(Status.LOST, ask(2, Verb.RECLAIM, OTHER));
    assertEquals(Status.AGAIN, ask(3, Verb.WAIT, ALONE));
    ask(1, Verb.KEEP);
    assertFalse(locks.pass(ALONE.name(), nanos), "the waiter comes first");
  }

  @Test
  void theTableIsLimited() {
    assertEquals(Status.FULL, ask(1, Verb.WAIT,
        IntStream.range(0, 2 * LockQuota.ENTRIES_MAX).mapToObj(name -> new NamedLock(name, 0))
            .toArray(NamedLock[]::new)));
    ask(1, Verb.KEEP);
    assertEquals(Status.GRANTED, ask(2, Verb.TRY, ALONE));
  }

  @Test
  void theStepHasItsBytes() {
    ByteWriter out = new ByteWriter();
    new NamedLockStep(new NamedLockRequest(1, 2, 3, Verb.KEEP, List.of(OTHER))).writeTo(out);
    assertEquals("11%016x%016x%016x0201%016x06".formatted(1, 2, 3, 2), HexFormat.of().formatHex(out.toByteArray()));
    out = new ByteWriter();
    new NamedLockStep(new NamedLockRequest(1, 2, 3, Verb.KEEP, List.of()), new byte[]{7}, 9).writeTo(out);
    assertEquals("140107%016x%016x%016x%016x0200".formatted(9, 1, 2, 3), HexFormat.of().formatHex(out.toByteArray()));
  }

  @Test
  void aRepeatedReclaimIsGrantedAlsoAfterTheFirstNewGrantButAWiderOneIsNot() {
    locks.begin(2, false, 0);
    assertEquals(Status.GRANTED, ask(1, Verb.RECLAIM, SHARED));
    assertEquals(Status.GRANTED, ask(1, Verb.RECLAIM, SHARED, ALONE));
    assertEquals(Status.LOST, ask(2, Verb.RECLAIM, SHARED), "another owner has reclaimed it alone");
    nanos = NamedLocks.GRACE_NANOS;
    assertEquals(Status.GRANTED, ask(3, Verb.TRY, new NamedLock(3, 6)));
    assertEquals(Status.GRANTED, ask(1, Verb.RECLAIM, SHARED, ALONE));
    assertEquals(Status.LOST, ask(1, Verb.RECLAIM, SHARED, OTHER));
  }

  @Test
  void aFullTableTakesNeitherReclaimedLocksNorReportsOfWaits() {
    locks = begun(NamedLocks.ofRows(new LockQuota()), 2);
    assertEquals(Status.GRANTED, ask(1, Verb.RECLAIM,
        IntStream.range(0, LockQuota.ENTRIES_MAX - 2).mapToObj(number -> new NamedLock(2L * number + 10, 0))
            .toArray(NamedLock[]::new)));
    assertEquals(Status.LOST, ask(2, Verb.RECLAIM, ALONE));
    assertEquals(Status.FULL, ask(2, Verb.BLOCKED, new NamedLock(1, 0)));
  }
}
