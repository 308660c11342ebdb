package io.vertikv.resp.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.feed.FeedPage;
import io.vertikv.resp.feed.KeyShare;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.ChangePosition;
import io.vertikv.txn.Cursor;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pages of the change feed from logs in memory, and the shares of their records. The slot of "b" is 3300, and that of "a" 15495. */
class LogMergeTest {
  private static final KeyShare LOWER = new KeyShare(0, 2);
  private static final KeyShare UPPER = new KeyShare(1, 2);

  private long recordsRead;

  private final class Log implements LogMerge.Source {
    final NavigableMap<Long, byte[]> records = new TreeMap<>();
    private final byte[] start;
    private long gapAfterTs;
    private long gapBeforeTs;

    Log(int number) { start = new ByteWriter().u32(number).toByteArray(); }

    @Override
    public long nextAfter(long afterTs) {
      return gapAfterTs <= afterTs ? Math.max(afterTs + 1, gapBeforeTs) : afterTs + 1;
    }

    @Override
    public void foundNone(long afterTs, long beforeTs) {
      assertTrue(records.subMap(afterTs, false, beforeTs, false).isEmpty());
      gapAfterTs = afterTs;
      gapBeforeTs = beforeTs;
    }

    @Override
    public Cursor open(long afterTs) {
      Iterator<Map.Entry<Long, byte[]>> rest = records.tailMap(afterTs, false).entrySet().iterator();
      return new Cursor() {
        private Map.Entry<Long, byte[]> present;

        @Override
        public boolean next() {
          present = rest.hasNext() ? rest.next() : null;
          return present != null;
        }

        @Override
        public byte[] key() {
          return ChangePosition.before(start).writeTo(new ByteWriter().u64(present.getKey())).toByteArray();
        }

        @Override
        public byte[] value() {
          recordsRead++;
          return present.getValue();
        }

        @Override
        public void close() {}
      };
    }
  }

  private static byte[] record(String... commands) {
    ByteWriter out = new ByteWriter().u8(ChangeRecord.PLAIN);
    for (String command : commands) WriteCommand.of(0, List.of(command.split(" ", -1))).writeTo(out);
    return out.toByteArray();
  }

  private static List<String> texts(List<byte[]> records, KeyShare share) {
    return ChangeRecord.decode(7, records, share).stream()
        .map(command -> String.join(" ", IntStream.range(0, command.words().size()).mapToObj(command::text).toList()))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 16, 3000})
  void pagesHaveEachRecordOnceInOrderAndReadLittleMore(int regions) {
    int commits = 30_000;
    SplittableRandom random = new SplittableRandom(regions);
    List<Log> logs = IntStream.range(0, regions).mapToObj(Log::new).toList();
    List<String> written = new ArrayList<>();
    for (long ts = 1; ts <= commits; ts++) {
      for (int log : random.ints(1 + random.nextInt(2), 0, regions).distinct().sorted().toArray()) {
        written.add("DEL " + ts + ":" + log);
        logs.get(log).records.put(ts, record(written.getLast()));
      }
    }
    List<String> read = new ArrayList<>();
    for (long ts = 0; ts < commits;) {
      FeedPage page = new FeedPage(commits, new FeedPage.Limits(500, 1 << 20, 1 << 20));
      LogMerge.fill(page, logs, ts, KeyShare.ALL);
      assertEquals(500, page.commits());
      page.records().values().forEach(records -> read.addAll(texts(records, KeyShare.ALL)));
      ts = page.untilTs();
    }
    assertEquals(written, read);
    assertTrue(recordsRead < 2L * written.size(), recordsRead + " records were read for " + written.size());
  }

  @Test
  void aShareThatKeepsNothingAdvancesWithBoundedReading() {
    Log log = new Log(0);
    byte[] record = record("SET a " + "v".repeat(1 << 20));
    for (long ts = 1; ts <= 100; ts++) log.records.put(ts, record);
    FeedPage page = new FeedPage(100, FeedPage.Limits.MAX);
    LogMerge.fill(page, List.of(log), 0, LOWER);
    assertEquals(0, page.commits());
    assertEquals(LogMerge.SCANNED_BYTES_MAX >> 20, recordsRead);
    assertEquals(recordsRead, page.untilTs());
  }

  @Test
  void onlyTheFirstCommitMayExceedTheBytesOfAPage() {
    FeedPage page = new FeedPage(100, new FeedPage.Limits(10, 10, 50));
    page.add(9, new byte[0], new byte[51]);
    assertEquals(8, page.untilTs());
    page.add(5, new byte[0], new byte[50]);
    assertEquals(1, page.commits());
    page.add(3, new byte[0], new byte[1]);
    assertEquals(List.of(3L), List.copyOf(page.records().keySet()));
    assertEquals(4, page.untilTs());
  }

  @Test
  void aShareGetsTheCommandsOnItsKeysAndThoseWithoutAKey() {
    byte[] record = record("SET a 1", "XGROUP CREATE b a 0", "FLUSHALL", "RAW.DELRANGE a z", "RAW.DEL x{b}",
        "SWAPDB 0 1");
    assertEquals(List.of("XGROUP CREATE b a 0", "FLUSHALL", "RAW.DELRANGE a z", "RAW.DEL x{b}", "SWAPDB 0 1"),
        texts(List.of(ChangeRecord.partOf(record, LOWER)), LOWER));
    assertEquals(List.of("SET a 1", "FLUSHALL", "RAW.DELRANGE a z", "SWAPDB 0 1"),
        texts(List.of(ChangeRecord.partOf(record, UPPER)), UPPER));
  }

  @Test
  void aStagedValueGoesToTheShareOfItsDestination() {
    byte[] record = ChangeRecord
        .of(List
            .of(new StagedChange(WriteCommand.of(0, "SUNIONSTORE", "b"), 1, "a".getBytes(StandardCharsets.US_ASCII))));
    assertNull(ChangeRecord.partOf(record, LOWER));
    assertEquals(
        List.of("SUNIONSTORE vertikv:staged:7:1 b", "MOVE vertikv:staged:7:1 1", "RENAME vertikv:staged:7:1 a"),
        texts(List.of(ChangeRecord.partOf(record, UPPER)), UPPER));
  }

  private static KeyRange slots(int database, int from, int to) {
    return new KeyRange(RedisKeys.slot(database, from).start(), RedisKeys.slot(database, to).start());
  }

  @Test
  void aShareNeedsEveryRangeExceptTheSlotsOfOtherShares() {
    assertFalse(UPPER.needs(slots(3, 1, 8192)));
    assertFalse(LOWER.needs(new KeyRange(RedisKeys.slot(3, 8192).start(), RedisKeys.slot(3, 16383).end())));
    assertTrue(LOWER.needs(new KeyRange(RedisKeys.slot(3, 8192).start(), RedisKeys.database(3).end())),
        "every share gets the definitions of indexes");
    assertTrue(UPPER.needs(slots(3, 1, 8193)));
    assertTrue(LOWER.needs(slots(3, 8191, 9000)));
    assertTrue(UPPER.needs(new KeyRange(RedisKeys.database(3).start(), RedisKeys.slot(3, 5).start())));
    assertTrue(LOWER.needs(new KeyRange(RedisKeys.slot(3, 9000).start(), RedisKeys.slot(4, 0).start())));
    assertTrue(LOWER.needs(KeyRange.prefix(new byte[]{'r', 1})));
  }

  @Test
  void theTasksForSharesHavePinnedBytes() {
    String ts = "0000000000000005";
    Map<RegionTask, String> pinned = Map.of(new RegionTask.ReadPage(5, UPPER, new FeedPage.Limits(3, 4, 6)),
        "0f" + ts + "0102" + "030406", new CommitTask.Measure(5, UPPER), "10" + ts + "0102",
        new CommitTask.Measure(5, KeyShare.ALL), "09" + ts,
        new CommitTask.Page(CommitCursor.before(5, new byte[0]), 9, UPPER),
        "11" + ts + "00000000000000" + "09" + "0102");
    pinned.forEach((task, hex) -> {
      for (RegionTask each : List.of(task, RegionTask.readFrom(new ByteReader(HexFormat.of().parseHex(hex))))) {
        ByteWriter out = new ByteWriter();
        each.writeTo(out);
        assertEquals(hex, HexFormat.of().formatHex(out.toByteArray()));
      }
    });
  }
}
