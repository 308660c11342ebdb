package io.vertikv.resp.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.redis.command.Args;
import io.vertikv.redis.memory.DataTable;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.group.Postponement;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.txn.ChangePosition;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.change.ChangeLog;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RequestLimits;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.apply.HistoryHolds;
import io.vertikv.txn.region.apply.KeptHistory;
import io.vertikv.txn.region.apply.LoadedRegion;
import io.vertikv.txn.region.apply.RegionApplier;
import io.vertikv.txn.region.apply.RegionWrite;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A write that shows the hidden samples of a series again costs the apply thread the same work, however many they are. */
class LongerRetentionTest {
  private static final RegionConfig CONFIG = new RegionConfig(0, 16 << 10, 1 << 20, 1 << 20, 1, 1, 0, 0, 1);
  private static final ChangeFormat FORMAT = RedisChanges.format(new RedisChanges.Limits(1 << 10, 1 << 20, 1 << 20));
  private static final int SAMPLES_PER_COMMAND = 5_000;
  private static final long FAR_TIME = 1_000_000_000;

  /** One series, the entries that have written it, and a replica that applies them. */
  private static final class Replica {
    private final MemoryTx tx = new MemoryTx();
    private final Map<byte[], byte[]> logged = new TreeMap<>(Arrays::compareUnsigned);
    private final MemoryEngine engine = new MemoryEngine((_, _) -> true);
    private final EngineBatch batch = new EngineBatch();
    private final RegionApplier applier;
    private long index;
    private long records;

    /** The retention and one much later sample hide all these samples. */
    Replica(int samples) {
      applier = new RegionApplier(2, engine, LoadedRegion.read(engine, TestReplicas.whole(2), RequestLimits.DEFAULT),
          CONFIG, new HistoryHolds(0), (write, out) -> FORMAT.describe(write, record -> {
            records++;
            out.accept(record);
          }));
      run("TS.CREATE", "a");
      for (int from = 0; from < samples; from += SAMPLES_PER_COMMAND)
        run("TS.MADD",
            IntStream.range(from, from + SAMPLES_PER_COMMAND).mapToObj(i -> List.of("a", i, i % 7)).toList());
      run("TS.ADD", "a", FAR_TIME, 1);
      apply(entry("TS.ALTER", "a", "RETENTION", FAR_TIME / 2));
    }

    private void run(Object... words) {
      Args args = Args.of(0, WriteCommand.of(0, words).words().toArray(byte[][]::new));
      DataTable.COMMANDS.find(args).handler().run(tx, args);
      tx.commit();
      tx.resetWork();
      tx.dropKept();
    }

    /** Runs the command. The entry has all rows that have changed since the last entry, and keeps a lease. */
    List<LogEntry> entry(Object... words) {
      run(words);
      Batch rows = new Batch(++index);
      rows.commitTs = Timestamps.of(index, 0);
      rows.leases = RetentionLeases.NONE
          .with(new RetentionLease(Bytes.utf8("feed"), Set.of(RetentionLease.Kind.CHANGES), 0, 0, Long.MAX_VALUE));
      tx.data().forEach(logged::putIfAbsent);
      logged.replaceAll((key, old) -> {
        byte[] value = tx.data().get(key);
        KeyState state = new KeyState(key, 0);
        state.batch = rows;
        state.value = value;
        if (index == 1 || !Arrays.equals(old, value)) rows.states.add(state);
        return value;
      });
      ByteWriter out = new ByteWriter();
      RegionWrite.encode(rows, 1, index, KeptHistory.of(false, HistoryScope.NONE), out);
      return List.of(new LogEntry(index, 1, EntryKind.COMMAND, new EntryBytes(out.toBytes())));
    }

    void apply(List<LogEntry> entries) {
      applier.apply(entries, batch);
      write();
    }

    /** Returns the number of records that were made on the apply thread. */
    long applyAsTheWorkerDoes(List<LogEntry> entries) {
      Postponement postponement = applier.applyOrPostpone(entries, batch);
      write();
      long made = records;
      if (postponement == null) return made;
      postponement.preparation().run(() -> false);
      records = made;
      assertNull(applier.applyOrPostpone(entries, batch));
      write();
      return records;
    }

    private void write() {
      engine.write(batch);
      batch.clear();
    }

    List<Bytes> changes() {
      List<Bytes> changes = new ArrayList<>();
      byte[] start = new byte[0];
      try (Cursor log = ChangeLog.read(engine, List.of(start), ChangePosition.before(start), 0, applier.appliedTs())) {
        while (log.next()) changes.addAll(List.of(Bytes.of(log.key()), Bytes.of(log.value())));
      }
      return changes;
    }

    long addedSamples() {
      List<Bytes> changes = changes();
      long[] added = {0};
      for (int i = 1; i < changes.size(); i += 2) {
        ChangeRecord.readCommands(changes.get(i).array(), command -> {
          if (command.name().equals("TS.MADD")) added[0] += command.words().size() / 3;
          if (command.name().equals("TS.ADD")) added[0]++;
        });
      }
      return added[0];
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"TS.ALTER a RETENTION 0", "TS.DEL a " + FAR_TIME + " " + FAR_TIME})
  void theApplyThreadsWorkIsTheSameAtTwoSizesAndTheFeedGetsEverySample(String command) {
    assertEquals(recordsOnTheApplyThread(10_000, command), recordsOnTheApplyThread(80_000, command));
  }

  private static long recordsOnTheApplyThread(int samples, String command) {
    Object[] words = command.split(" ", -1);
    Replica replica = new Replica(samples);
    long records = replica.applyAsTheWorkerDoes(replica.entry(words));
    Replica blocking = new Replica(samples);
    blocking.apply(blocking.entry(words));
    assertEquals(blocking.changes(), replica.changes());
    assertEquals(blocking.applier.lastChangeTs(), replica.applier.lastChangeTs());
    assertTrue(replica.addedSamples() >= samples, replica.addedSamples() + " samples");
    return records;
  }
}
