package io.vertikv.txn.region.apply;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.change.CommittedWrite;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RequestLimits;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

/** What the description of a commit reads while the engine lacks earlier entries, against a model. */
class UnwrittenRowsTest {
  private static final int KEYS = 20;
  private static final int ENTRIES = 2000;

  private final MemoryEngine engine = new MemoryEngine((family, key) -> true);
  private final EngineBatch batch = new EngineBatch();

  @RepeatedTest(5)
  void aCommitIsComparedWithAllEarlierOnesOfItsRegionInASharedBatch(RepetitionInfo repetition) {
    Random random = new Random(repetition.getCurrentRepetition());
    List<Replica> replicas = List.of(new Replica(2, "a", random), new Replica(3, "b", random));
    for (int i = 0; i < ENTRIES; i++) {
      replicas.get(random.nextInt(replicas.size())).applyRandomEntry();
      if (random.nextInt(40) > 0) continue;
      engine.write(batch.sorted());
      batch.clear();
    }
    for (Replica replica : replicas)
      assertTrue(replica.comparisons > ENTRIES / 20, replica.comparisons + " comparisons");
  }

  private final class Replica {
    private final String prefix;
    private final Random random;
    private final RegionApplier applier;
    private final NavigableMap<String, String> model = new TreeMap<>();
    private long index;
    private int comparisons;

    Replica(long region, String prefix, Random random) {
      this.prefix = prefix;
      this.random = random;
      LoadedRegion memory = LoadedRegion.read(engine, TestReplicas.whole(region), RequestLimits.DEFAULT);
      memory.applied().leases = RetentionLeases.NONE
          .with(new RetentionLease(Bytes.utf8("feed"), Set.of(RetentionLease.Kind.CHANGES), 0, 0, Long.MAX_VALUE));
      applier = new RegionApplier(region, engine, memory, RegionConfig.defaults(), new HistoryHolds(0), this::describe);
    }

    private String key(int number) { return prefix + (char) ('a' + number); }

    void applyRandomEntry() {
      Batch rows = new Batch(++index);
      rows.commitTs = Timestamps.of(index, 0);
      if (random.nextInt(30) == 0) {
        int from = random.nextInt(KEYS);
        rows.deletedRanges.add(new KeyRange(bytes(key(from)), bytes(key(from + 5))));
        model.subMap(key(from), key(from + 5)).clear();
      }
      for (int number : random.ints(3, 0, KEYS).distinct().toArray()) {
        KeyState row = new KeyState(bytes(key(number)), 0);
        row.batch = rows;
        row.value = random.nextInt(4) == 0 ? null : bytes("v" + index);
        rows.states.add(row);
      }
      ByteWriter out = new ByteWriter();
      RegionWrite.encode(rows, 1, index, KeptHistory.of(random.nextInt(10) == 0, HistoryScope.NONE), out);
      applier.apply(List.of(new LogEntry(index, 1, EntryKind.COMMAND, new EntryBytes(out.toBytes()))), batch);
      for (KeyState row : rows.states) model.compute(text(row.key), (_, _) -> text(row.value));
    }

    /** Most commits read nothing, as those of SET. */
    private void describe(CommittedWrite write, Consumer<byte[]> records) {
      records.accept(bytes("a record between the rows"));
      if (random.nextInt(4) > 0) return;
      int from = random.nextInt(KEYS);
      if (random.nextBoolean()) assertEquals(model.get(key(from)), text(write.before().get(bytes(key(from)))));
      NavigableMap<String, String> some = model.subMap(key(from), true, key(from + 8), false);
      KeyRange range = new KeyRange(bytes(key(from)), bytes(key(from + 8)));
      assertEquals(List.copyOf(some.entrySet()), rows(write.before().scan(range, Direction.FORWARD)));
      assertEquals(List.copyOf(some.reversed().entrySet()), rows(write.before().scan(range, Direction.BACKWARD)));
      comparisons++;
    }
  }

  private static List<Map.Entry<String, String>> rows(Cursor cursor) {
    List<Map.Entry<String, String>> rows = new ArrayList<>();
    try (cursor) {
      while (cursor.next()) rows.add(Map.entry(text(cursor.key()), text(cursor.value())));
    }
    return rows;
  }

  @Test
  void aRangeIsCopiedOnlyWithinBothLimits() {
    engine
        .write(new EngineBatch().put(Family.WRITE, bytes("a"), new byte[9]).put(Family.WRITE, bytes("b"), new byte[9]));
    UnwrittenRows rows = new UnwrittenRows(engine);
    assertEquals(2, rows.recordsIn(KeyRange.ALL, 2, 20).size());
    assertNull(rows.recordsIn(KeyRange.ALL, 1, 20));
    assertNull(rows.recordsIn(KeyRange.ALL, 2, 19));
  }
}
