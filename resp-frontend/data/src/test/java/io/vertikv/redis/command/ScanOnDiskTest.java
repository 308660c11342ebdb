package io.vertikv.redis.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.raft.membership.Membership;
import io.vertikv.redis.memory.DataTable;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.KeyScan;
import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.rocks.RocksConfig;
import io.vertikv.store.engine.rocks.RocksEngine;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.BufferedTx;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.CommitRecord;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.execute.tx.DetachedTx;
import io.vertikv.txn.region.execute.tx.PendingRows;
import io.vertikv.txn.region.execute.tx.WorkBudget;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What scans of keys cost on RocksDB with blob files, as a worker runs them. */
class ScanOnDiskTest {
  private static final int KEYS = 2_000;
  private static final String LARGE = "v".repeat(1000);

  private RocksEngine engine;
  private long nowMillis = 1_700_000_000_000L;

  @BeforeEach
  void open(@TempDir Path folder) {
    engine = RocksEngine.open(folder, new RocksConfig(64 << 20, 16 << 20, 8 << 20, 4096, 10, RocksConfig.TABLE_BYTES, 2,
        1000, 0, 1, new RocksConfig.Growth(0, RocksConfig.BLOB_BYTES, 0)));
  }

  @AfterEach
  void close() { engine.close(); }

  /** The counter of keys is not 0, so no scan is skipped. */
  private DetachedTx begin(KeyRange range) {
    DetachedTx.Moment moment = new DetachedTx.Moment(new Region(1, range, RegionEpoch.FIRST, Membership.UNINITIALISED),
        nowMillis,
        1000, new SplittableRandom(1), new long[]{1}, SharedSettings.NONE, 0, RetentionLeases.NONE, false, 0,
        ClusterVersion.newest(), Integer.MAX_VALUE);
    return new DetachedTx(engine, new PendingRows(List.of()), new TreeMap<>(Arrays::compareUnsigned), moment,
        new WorkBudget(1 << 30));
  }

  private static RespReply run(DetachedTx tx, String command) {
    Args args = Args.of(0,
        Arrays.stream(command.split(" ")).map(word -> word.getBytes(StandardCharsets.UTF_8)).toArray(byte[][]::new));
    return DataTable.COMMANDS.find(args).handler().run(tx, args);
  }

  private void write(int count, IntFunction<String> command) {
    DetachedTx tx = begin(KeyRange.ALL);
    for (int i = 0; i < count; i++) run(tx, command.apply(i));
    EngineBatch batch = new EngineBatch();
    for (OverlayCursor.Entry row : tx.written()) {
      ByteWriter record = new ByteWriter();
      CommitRecord.head(1, record);
      if (row.value() == null) batch.delete(Family.WRITE, row.key());
      else batch.put(Family.WRITE, row.key(), record.raw(row.value()).toByteArray());
    }
    for (BufferedTx.Reminder moved : tx.reminders()) {
      if (moved.oldDueMillis() != 0)
        batch.delete(Family.TTL, RegionKeys.reminder(new byte[0], moved.oldDueMillis(), moved.key()));
      if (moved.newDueMillis() != 0)
        batch.put(Family.TTL, RegionKeys.reminder(new byte[0], moved.newDueMillis(), moved.key()), new byte[0]);
    }
    engine.write(batch);
  }

  private static String text(RespReply reply) {
    RespReply.Bulk bulk = (RespReply.Bulk) reply;
    return new Slice(bulk.array(), bulk.offset(), bulk.length()).toString();
  }

  private static Set<String> names(RespReply array) {
    return ((RespReply.Array) array).items().stream().map(ScanOnDiskTest::text).collect(Collectors.toSet());
  }

  private static Set<String> keys(IntStream numbers) {
    return numbers.mapToObj(i -> "k" + i).collect(Collectors.toSet());
  }

  private Set<String> scanAll(String options) {
    Set<String> shown = new HashSet<>();
    String cursor = "0";
    do {
      List<RespReply> page = ((RespReply.Array) run(begin(KeyRange.ALL), "SCAN " + cursor + " " + options)).items();
      cursor = text(page.getFirst());
      shown.addAll(names(page.getLast()));
    } while (!cursor.equals("0"));
    return shown;
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void onlyTheValuesOfOverdueKeysAreRead() {
    write(KEYS, i -> "SET k" + i + " " + LARGE + (i < 20 ? " PX 100" : " PX 100000"));
    // Ten keys get a later TTL but keep their early reminders, so they are overdue and alive.
    write(10, i -> "PEXPIRE k" + i + " 100000");
    engine.flush();
    nowMillis += 100;
    long misses = engine.stats().cacheMisses();
    assertEquals(keys(IntStream.range(0, KEYS)), scanAll("COUNT 100"));
    nowMillis++;
    Set<String> alive = keys(IntStream.range(0, KEYS).filter(i -> i < 10 || i >= 20));
    assertEquals(alive, scanAll("COUNT 100"));
    assertEquals(alive, names(run(begin(KeyRange.ALL), "KEYS *")));
    assertTrue(alive.contains(text(run(begin(KeyRange.ALL), "RANDOMKEY"))));
    assertEquals(Set.of("k5"), scanAll("MATCH k5 TYPE string COUNT 100"));
    assertEquals(Set.of(), scanAll("MATCH k5 TYPE hash COUNT 100"));
    misses = engine.stats().cacheMisses() - misses;
    assertTrue(misses < KEYS / 20, misses + " blocks and blobs");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noExpiredKeyIsShownWhenTheIndexIsTooLongToRead(boolean behindDeletedReminders) {
    int expired = behindDeletedReminders ? 5 : KEYS / 2;
    write(KEYS, i -> "SET k" + i + " " + LARGE + (i < expired ? " PX 100" : ""));
    if (behindDeletedReminders) {
      write(5_000, i -> "SET gone" + i + " v PX 50");
      write(5_000, i -> "DEL gone" + i);
    }
    engine.flush();
    nowMillis += 101;
    assertEquals(keys(IntStream.range(expired, KEYS)), scanAll("COUNT 500"));
  }

  /** No region has so many deleted rows that it would end the page by its own limit. */
  @ParameterizedTest
  @ValueSource(ints = {32, 512})
  void oneCallPassesABoundedNumberOfDeletedKeysInAllRegions(int regions) {
    int deleted = 3 * KeyScan.DELETED_ROWS_OF_CALL_MAX;
    EngineBatch batch = new EngineBatch();
    for (int i = 0; i < deleted; i++) batch.delete(Family.WRITE, KeyScan.startOf(0, KeyScan.PLACES / deleted * i + 1));
    assertEquals(regions, regionsOfFirstCall(regions));
    engine.write(batch);
    long passed = (long) regionsOfFirstCall(regions) * deleted / regions;
    assertTrue(passed <= KeyScan.DELETED_ROWS_OF_CALL_MAX, passed + " deleted rows");
  }

  /** As a walk over regions does: it goes on while they answer with cursor 0. */
  private int regionsOfFirstCall(int regions) {
    long width = KeyScan.PLACES / regions;
    for (int region = 0; region < regions; region++) {
      long end = (region + 1) * width;
      KeyRange range = new KeyRange(KeyScan.startOf(0, region * width),
          end == KeyScan.PLACES ? new byte[0] : KeyScan.startOf(0, end));
      String cursor = text(((RespReply.Array) run(begin(range), "SCAN " + region * width)).items().getFirst());
      if (cursor.equals("0")) continue;
      assertEquals(end, Long.parseLong(cursor));
      return region + 1;
    }
    return regions;
  }
}
