package io.vertikv.txn.region.cache;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.KeyUsage;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.mvcc.Versioned;
import io.vertikv.txn.region.RegionTraffic;
import io.vertikv.txn.region.TestDirectRead;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.region.direct.CopiedRow;
import io.vertikv.txn.region.direct.DirectReader;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One thread writes a table as a leader does, while another one reads it. The simulator has one thread, and cannot show this. */
@Timeout(120)
class SharedRowsTest {
  private static final int KEYS = 4;
  /** On a busy machine the threads meet only when one is preempted, so the reader needs many time slices. */
  private static final int ANSWERS = 200_000;
  private static final int CHANGES = 100;
  private static final byte[][] VALUES = IntStream.range(0, 256).mapToObj(SharedRowsTest::value).toArray(byte[][]::new);
  private static final long CACHE_BYTES = 4_000;
  private static final SharedRows.Region REGION = new SharedRows.Region(KeyRange.ALL, SharedSettings.NONE,
      KeyUsage.NONE, new RegionTraffic(new SplittableRandom(1)), _ -> true);

  private final KeyTable table = new KeyTable(new CacheBudget(CACHE_BYTES), 1, new UnappliedBatches());
  private final SharedRows shared = table.shared();
  private volatile boolean stopped;

  private static byte[] key(int number) { return new byte[]{(byte) number}; }

  /** Its length follows from its bytes. So rows are overwritten in place, outgrow their place, and become objects. */
  private static byte[] value(int round) {
    byte[] value = new byte[length((byte) round)];
    Arrays.fill(value, (byte) round);
    return value;
  }

  private static int length(byte fill) { return 700 + 3 * (fill & 0xF0) / 2; }

  /** Each round gives all keys the same value in one batch, and adds a row that pushes others out. */
  private void writeRounds() {
    SplittableRandom random = new SplittableRandom(2);
    for (long round = 1; !stopped; round++) {
      Batch batch = new Batch(round);
      batch.commitTs = round;
      for (int i = 0; i < KEYS; i++) write(key(i), VALUES[(int) round & 0xFF], batch);
      write(bytes("other " + random.nextInt(1000)), new byte[20], batch);
      batch.applied = true;
      table.endBatch();
      shared.committed(round, round);
      shared.open(REGION, false, false, 0);
      // The next change is to meet the reader at any point of a copy.
      for (int spins = random.nextInt(1024); spins > 0; spins--) Thread.onSpinWait();
    }
  }

  private void write(byte[] key, byte[] value, Batch batch) {
    shared.close();
    int hash = table.hash(key);
    KeyState state = table.find(key, hash);
    if (state == null) state = table.insert(key, hash);
    table.resized(KeyState.heapBytes(value) - KeyState.heapBytes(state.value));
    state.knowledge = KeyState.Knowledge.NEWEST;
    state.value = value;
    state.batch = batch;
    state.asOf = 0;
    state.written = true;
  }

  private boolean read(SharedRows.Row row) {
    if (!shared.read(row)) return false;
    assertNotNull(row.value);
    assertTrue(Arrays.equals(VALUES[row.value[0] & 0xFF], row.value), "a row was copied while it changed");
    return true;
  }

  /** The reader's thread may stand still while the region loses its leadership, gets newer writes, and leads again. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theLeaseOfALaterTermConfirmsNoRow(boolean reelected) {
    VirtualRegionLoop loop = new VirtualRegionLoop();
    table.offer(bytes("a"), new Versioned(bytes("old"), 1));
    shared.open(new SharedRows.Region(KeyRange.ALL, SharedSettings.NONE, KeyUsage.NONE, REGION.traffic(), _ -> {
      if (reelected) table.clear();
      return true;
    }), false, false, 0);
    DirectReader reader = new DirectReader(loop, _ -> shared, new SplittableRandom(1));
    assertEquals(!reelected, TestDirectRead.run(reader, loop, tx -> tx.get(bytes("a")), "a"));
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "false, true"})
  void aVoteStopsOnlyClientsReadsAndABlockedClientOnlyCopies(boolean voted, boolean blockedClients) {
    VirtualRegionLoop loop = new VirtualRegionLoop();
    table.offer(bytes("a"), new Versioned(bytes("old"), 7));
    shared.open(REGION, voted, blockedClients, 42);
    DirectReader reader = new DirectReader(loop, _ -> shared, new SplittableRandom(1));
    assertEquals(!voted, TestDirectRead.run(reader, loop, tx -> tx.get(bytes("a")), "a"));
    CopiedRow copy = reader.copyRow(bytes("a"), SharedSettings.NONE.number(), 3);
    assertEquals(blockedClients, copy == null);
    if (copy != null) assertEquals(List.of(7L, 42L), List.of(copy.commitTs(), copy.uniqueId()));
    assertNull(reader.copyRow(bytes("a"), SharedSettings.NONE.number() + 1, 3), "the key was made by other settings");
    assertNull(reader.copyRow(bytes("b"), SharedSettings.NONE.number(), 3), "only the engine knows the key");
  }

  /** A short row lies in the cache's pages, and a long one in an object. */
  @ParameterizedTest
  @ValueSource(ints = {600, 100_000})
  void aValueOverTheBoundIsNotCopiedForAPrewrite(int length) {
    table.offer(bytes("a"), new Versioned(new byte[length], 7));
    shared.open(REGION, false, false, 0);
    SharedRows.Row row = new SharedRows.Row().locate(shared, bytes("a"));
    assertFalse(shared.readForPrewrite(row, length - 1));
    assertNull(row.value);
    assertTrue(shared.readForPrewrite(row, length));
    assertEquals(length, row.value.length);
  }

  @Test
  void aReaderSeesWholeRowsOfOneBatchWhileTheyChange() throws InterruptedException, ExecutionException {
    FutureTask<Void> writer = new FutureTask<>(this::writeRounds, null);
    Thread.ofPlatform().start(writer);
    try {
      byte last = 0;
      for (int answers = 0, changes = 0; (answers < ANSWERS || changes < CHANGES) && !writer.isDone();) {
        SharedRows.Row first = new SharedRows.Row().locate(shared, key(answers % KEYS));
        SharedRows.Row second = new SharedRows.Row().locate(shared, key((answers + 1) % KEYS));
        if (!read(first) || !read(second) || !shared.isUnchanged(first) || !shared.isUnchanged(second)) continue;
        assertEquals(first.value[0], second.value[0], "the rows are of different batches");
        answers++;
        if (first.value[0] != last) changes++;
        last = first.value[0];
      }
    } finally {
      stopped = true;
    }
    writer.get();
  }

  @Test
  void rowsOfRegionsWithDifferentSettingsAreNotReadTogether() {
    VirtualRegionLoop loop = new VirtualRegionLoop();
    KeyTable other = new KeyTable(new CacheBudget(1 << 20), 1, new UnappliedBatches());
    table.offer(bytes("a"), new Versioned(bytes("1"), 7));
    other.offer(bytes("b"), new Versioned(bytes("2"), 7));
    shared.open(REGION, false, false, 0);
    DirectReader reader = new DirectReader(loop, key -> key[0] == 'a' ? shared : other.shared(),
        new SplittableRandom(1));
    for (SharedSettings settings : List.of(SharedSettings.NONE, new SharedSettings(1, Bytes.utf8("swapped")))) {
      other.shared().close();
      other.shared().open(new SharedRows.Region(KeyRange.ALL, settings, KeyUsage.NONE, REGION.traffic(), _ -> true),
          false,
          false, 0);
      assertEquals(settings.number() == 0, TestDirectRead.run(reader, loop, tx -> tx.get(bytes("b")), "a", "b"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"nothing", "clear", "region"})
  void aRowWithItsOldVersionHasChangedIfTheTableWasClearedOrTheRegionHasChanged(String change) {
    Versioned version = new Versioned(bytes("1"), 7);
    table.offer(bytes("a"), version);
    shared.open(REGION, false, false, 0);
    SharedRows.Row row = new SharedRows.Row().locate(shared, bytes("a"));
    assertTrue(shared.read(row));
    shared.close();
    if (change.equals("clear")) table.clear();
    table.offer(bytes("a"), version);
    shared.open(change.equals("region")
        ? new SharedRows.Region(KeyRange.prefix(bytes("a")), SharedSettings.NONE, KeyUsage.NONE, REGION.traffic(),
            _ -> true)
        : REGION, false, false, 0);
    assertEquals(change.equals("nothing"), shared.isUnchanged(row));
  }
}
