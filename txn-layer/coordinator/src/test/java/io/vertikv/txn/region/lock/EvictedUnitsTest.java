package io.vertikv.txn.region.lock;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.group.WriteBehind;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.action.Action;
import io.vertikv.txn.action.Effects;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.Prewrite.Expected;
import io.vertikv.txn.action.Prewrite.Verdict;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.route.ActionOperation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A transaction has locked and read more than the leader's cache holds. Its prewrite checks the versions without the values. */
@Tag("slow")
class EvictedUnitsTest {
  private static final int CACHE_BYTES = 1 << 20;
  private static final String VALUE = "v".repeat(400_000);
  private static final List<String> KEYS = IntStream.range(10, 40).mapToObj(i -> "k" + i).toList();

  @TempDir
  Path folder;
  private TestReplicas replicas;
  private TestReplica leader;
  private TransactionId id;
  private final List<Expected> expected = new ArrayList<>();
  /** Of the last step. */
  private int runs;

  @BeforeEach
  void lockAndRead() throws IOException {
    RegionConfig plain = RegionConfig.defaults();
    replicas = new TestReplicas(folder, new RegionConfig(CACHE_BYTES, plain.batchBytesMax(), plain.entryBytesMax(),
        plain.unappliedBytesMax(), plain.runOperationsMax(), plain.loadRoundsMax(), plain.leaderWaitNanos(), 0,
        plain.garbageEntriesMax()), WriteBehind.NONE);
    for (TestReplica each : replicas.all()) {
      each.crash();
      each.engine = new MemoryEngine((family, key) -> true);
      each.start();
    }
    leader = replicas.leader();
    for (String key : KEYS) leader.run(put(key, VALUE));
    replicas.loop.elapse(100);
    id = new TransactionId(replicas.loop.wallMillis(), 1);
    run(new Lock(Lock.Intent.TAKE, id, KEYS.stream().map(key -> bytes(key)).toList()));
    for (String key : KEYS) {
      ReadUnits read = run(new ReadUnits(id, List.of(ReadUnits.Wanted.first(bytes(key)))));
      expected.add(new Expected(true, read.seen().getFirst().version().commitTs()));
    }
    leader.engine.chill();
  }

  @Test
  void unchangedUnitsArePreparedInFewRuns() {
    assertEquals(Verdict.PREPARED, prewrite());
    assertTrue(runs <= 2, runs + " runs");
  }

  @Test
  void anotherVersionIsAConflict() {
    expected.set(0, new Expected(true, expected.getFirst().commitTs() - 1));
    assertEquals(Verdict.CONFLICT, prewrite());
  }

  @Test
  void aUnitThatWasReadAsAbsentIsAConflict() {
    expected.set(0, new Expected(false, 0));
    assertEquals(Verdict.CONFLICT, prewrite());
  }

  @Test
  void aWriteAfterTheLocksWereLostIsAConflict() {
    run(new Lock(Lock.Intent.FREE, id, List.of(bytes(KEYS.getFirst()))));
    leader.run(put(KEYS.getFirst(), VALUE));
    run(new Lock(Lock.Intent.RETAKE, id, KEYS.stream().map(key -> bytes(key)).toList()));
    assertEquals(Verdict.CONFLICT, prewrite());
  }

  /** The slow read may have found the old version, and must not pass for the answer to a later one. */
  @Test
  void aValueThatIsWrittenDuringASlowReadStaysUntilThatEnds() {
    String key = KEYS.getFirst();
    List<Runnable> jobs = new ArrayList<>();
    leader.holdWorkers(jobs);
    leader.submit(get(key));
    replicas.loop.until(() -> !jobs.isEmpty());
    for (String each : KEYS) {
      leader.run(new TestOperation(Mode.WRITE, null, tx -> {
        LeaderDuties.of(tx).actFor(id.name());
        tx.put(bytes(each), bytes("new" + VALUE));
        return "OK";
      }));
      replicas.loop.elapse(10);
    }
    leader.engine.chill();
    TestOperation later = get(key);
    leader.submit(later);
    replicas.loop.elapse(10);
    assertTrue(("new" + VALUE).equals(later.result), "the value was evicted");
  }

  private Verdict prewrite() {
    byte[] record = new ByteWriter().raw(bytes("a\1")).raw(id.toByteArray()).toByteArray();
    List<Held> held = KEYS.stream().map(key -> new Held(bytes(key), true)).toList();
    return run(new Prewrite(id, record, TransactionRecord.prepared(new byte[0], List.of(bytes("elsewhere")), held,
        new Effects(List.of(), List.of(), List.of(), 0)), expected)).verdict();
  }

  private <A extends Action> A run(A action) {
    List<RegionFailure> outcome = new ArrayList<>();
    runs = 0;
    leader.region.submit(new ForwardingOperation(new ActionOperation(action, outcome::add)) {
      @Override
      public void run(Tx tx) {
        runs++;
        super.run(tx);
      }
    });
    leader.region.flush();
    replicas.loop.until(() -> !outcome.isEmpty());
    assertNull(outcome.getFirst());
    return action;
  }
}
