package io.vertikv.txn.region.execute;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.txn.mvcc.CommitRecord;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.role.OperationTrait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader that has just started, and whose rows are all on disk. */
class ColdRowsTest {
  private static final int MIB = 1 << 20;

  private TestReplicas replicas;
  private TestReplica leader;

  @BeforeEach
  void elect(@TempDir Path folder) throws IOException {
    replicas = TestReplicas.single(folder);
    leader = replicas.leader();
    leader.crash();
    leader.engine = new MemoryEngine((family, _) -> family == Family.WRITE);
    leader.start();
    replicas.leader();
  }

  private void store(byte[] key, int valueBytes) {
    ByteWriter record = new ByteWriter();
    CommitRecord.head(1, record);
    leader.engine.write(new EngineBatch().put(Family.WRITE, key, record.raw(new byte[valueBytes]).toByteArray()));
  }

  private static TestOperation sumOfLengths(List<byte[]> keys) {
    return new TestOperation(Mode.READ, null, tx -> keys.stream().map(tx::get).filter(Objects::nonNull)
        .mapToInt(value -> value.length).sum()) {
      @Override
      public void keys(Consumer<byte[]> each) { keys.forEach(each); }

      @Override
      public boolean is(OperationTrait trait) { return trait == OperationTrait.OF_CLIENT; }
    };
  }

  @Test
  void rowsThatDoNotFitIntoOneLoadAreNotTakenForAbsent() {
    List<byte[]> keys = IntStream.range(0, 12).mapToObj(number -> bytes("k" + number)).toList();
    for (byte[] key : keys) store(key, MIB);
    TestOperation read = sumOfLengths(keys);
    leader.run(read);
    assertEquals(12 * MIB, read.result);
  }

  @Test
  void aReadOfVeryManyKeysMovesToAWorkerInsteadOfLoadingThem() {
    List<byte[]> keys = IntStream.rangeClosed(0, 1 << 16).mapToObj(number -> bytes("k" + number)).toList();
    store(keys.getFirst(), 5);
    store(keys.getLast(), 7);
    TestOperation read = sumOfLengths(keys);
    leader.run(read);
    assertEquals(12, read.result);
    assertEquals(2, read.runs);
  }

  @Test
  void aLoadOfAnEarlierTermDoesNotReplaceARowThatWasWrittenMeanwhile() {
    store(bytes("k"), 5);
    List<Runnable> jobs = new ArrayList<>();
    leader.holdWorkers(jobs);
    TestOperation read = get("k");
    leader.submit(read);
    replicas.loop.until(() -> !jobs.isEmpty());
    leader.releaseWorkers();
    leader.run(put("k", "new"));
    leader.group.resign();
    leader.group.pump();
    replicas.loop.until(read::isDone);
    jobs.forEach(Runnable::run);
    TestOperation later = get("k");
    replicas.leader().run(later);
    assertEquals("new", later.result);
  }

  @Test
  void aCrowdedPoolReadsNothingAheadForAPipeline() {
    List<Runnable> jobs = new ArrayList<>();
    leader.holdWorkers(jobs);
    for (String start : List.of("a", "b")) {
      leader.submit(
          sumOfLengths(IntStream.range(0, ColdReads.WAITING_KEYS_MAX / 2).mapToObj(i -> bytes(start + i)).toList()));
      replicas.loop.elapse(1);
    }
    Lane lane = new Lane();
    List<String> asked = new ArrayList<>();
    leader.submit(new TestOperation(Mode.READ, lane, tx -> tx.get(bytes("first"))),
        new TestOperation(Mode.READ, lane, tx -> tx.get(bytes("second"))) {
          @Override
          public void keys(Consumer<byte[]> each) {
            asked.add("second");
            each.accept(bytes("second"));
          }
        });
    replicas.loop.elapse(1);
    assertEquals(List.of(), asked);
  }
}
