package io.vertikv.txn.region.execute;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** An operation that fails or is refused leaves nothing, also when it shares its batch with one that succeeds. */
class UndoneOperationsTest {
  private static final int ENTRY_BYTES_MAX = 64 << 10;
  private static final RegionConfig CONFIG = new RegionConfig(1 << 20, ENTRY_BYTES_MAX, ENTRY_BYTES_MAX, 1 << 20, 4096,
      8,
      5_000_000_000L, 0, 1 << 10);
  private static final RetentionLeases LEASES = RetentionLeases.NONE
      .with(new RetentionLease(Bytes.utf8("reader"), Set.of(RetentionLease.Kind.CHANGES), 0, 0, Long.MAX_VALUE));
  private static final KeyRange LETTERS = new KeyRange(bytes("a"), bytes("z"));

  private TestReplicas replicas;
  private TestReplica leader;

  @BeforeEach
  void elect(@TempDir Path folder) throws IOException {
    replicas = new TestReplicas(folder, CONFIG, ClusterVersion.newest());
    leader = replicas.leader();
    leader.run(put("a", "1"));
  }

  private static TestOperation operation(Mode mode, Consumer<Tx> body) {
    return new TestOperation(mode, null, tx -> {
      body.accept(tx);
      return "OK";
    });
  }

  private RegionFailure failureBetweenTwoWrites(TestOperation operation) {
    leader.run(put("b", "2"), operation, put("c", "3"));
    return operation.failure;
  }

  private void assertOnlyTheOtherWritesRemain() {
    assertEquals(List.of("a", "b", "c", 0L, false, RetentionLeases.NONE), state());
    TestReplica next = replicas.others(leader).getFirst();
    assertTrue(leader.region.reconfiguration().transferLeader(next.store));
    leader = replicas.leader(List.of(next));
    assertEquals(List.of("a", "b", "c", 0L, false, RetentionLeases.NONE), state(), "at the next leader");
  }

  private Object state() {
    TestOperation read = new TestOperation(Mode.READ, null, tx -> {
      List<Object> seen = new ArrayList<>();
      try (Cursor rows = tx.scan(KeyRange.ALL, Direction.FORWARD)) {
        while (rows.next()) seen.add(text(rows.key()));
      }
      seen.addAll(
          List.of(LeaderDuties.of(tx).safePoint(), LeaderDuties.of(tx).leasesAreSealed(), tx.region().leases()));
      return seen;
    });
    leader.run(read);
    return read.result;
  }

  @ParameterizedTest
  @EnumSource(names = {"WRITE", "EXCLUSIVE"})
  void aDefectUndoesChangesOfTheWholeRegion(Mode mode) {
    assertEquals(new RegionFailure.Defect("expected by this test"), failureBetweenTwoWrites(operation(mode, tx -> {
      if (mode == Mode.WRITE) {
        LeaderDuties.of(tx).raiseSafePoint(7);
        LeaderDuties.of(tx).retain(LEASES);
        LeaderDuties.of(tx).sealLeases();
      }
      tx.region().deleteRange(LETTERS);
      throw new IllegalStateException("expected by this test");
    })));
    assertOnlyTheOtherWritesRemain();
  }

  /** A worker's many rows bypass the cache, unless it deletes a range too. */
  @ParameterizedTest
  @CsvSource({"WRITE, 1, 70000, false", "WRITE, 1, 140000, false", "EXCLUSIVE, 200, 400, false",
      "EXCLUSIVE, 200, 400, true"})
  void writesThatExceedAnEntryAreRefused(Mode mode, int rows, int valueBytes, boolean deletesAll) {
    RegionFailure failure = failureBetweenTwoWrites(operation(mode, tx -> {
      if (deletesAll) tx.region().deleteRange(LETTERS);
      for (int i = 0; i < rows; i++) tx.put(bytes("k" + i), new byte[valueBytes]);
    }));
    RegionFailure.TooLarge tooLarge = assertInstanceOf(RegionFailure.TooLarge.class, failure);
    assertTrue(tooLarge.bytes() > tooLarge.bytesMax(), tooLarge::toString);
    assertOnlyTheOtherWritesRemain();
  }

  @Test
  void aWorkerRunsAgainIfALeaseHasBegunThatForbidsItsWrite() {
    List<Runnable> jobs = new ArrayList<>();
    leader.holdWorkers(jobs);
    TestOperation sweep = operation(Mode.EXCLUSIVE, tx -> {
      if (!tx.region().leases().keep(RetentionLease.Kind.EXPIRED)) tx.delete(bytes("a"));
    });
    leader.submit(sweep);
    replicas.loop.until(() -> !jobs.isEmpty());
    leader.host.holds().leases()
        .hear(new LeaseNotice(replicas.clock.next(), 1 << RetentionLease.Kind.EXPIRED.ordinal()));
    leader.releaseWorkers();
    jobs.forEach(Runnable::run);
    replicas.loop.until(sweep::isDone);
    assertNull(sweep.failure);
    TestOperation read = get("a");
    leader.run(read);
    assertEquals("1", read.result);
  }

  @ParameterizedTest
  @EnumSource(names = {"WRITE", "EXCLUSIVE"})
  void aRangeWithoutAnEndIsRefusedBeforeItIsLogged(Mode mode) {
    assertInstanceOf(RegionFailure.Defect.class, failureBetweenTwoWrites(operation(mode, tx -> {
      tx.put(bytes("A"), bytes("undone"));
      tx.region().deleteRange(new KeyRange(bytes("a"), new byte[0]));
    })));
    assertOnlyTheOtherWritesRemain();
  }

  @Test
  void manySmallRowsAreMeasuredAsTheEntryHasThem() {
    assertNull(failureBetweenTwoWrites(operation(Mode.WRITE, tx -> {
      for (int i = 0; i < 600; i++) tx.put(bytes("k" + i), new byte[1]);
    })));
  }
}
