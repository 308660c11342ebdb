package io.vertikv.redis.filter;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.vertikv.redis.command.Args;
import io.vertikv.redis.datatype.DataType;
import io.vertikv.redis.datatype.ModuleType;
import io.vertikv.redis.memory.DataTable;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyChange;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.txn.change.CommittedWrite;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cost, limits and stored bytes. The replies are in the session scripts, and the change feed in proof's {@code FilterFeedTest}. */
class FiltersTest {
  private static final Key KEY = new Key(0, new byte[]{'k'});
  private static final Key COPY = new Key(0, new byte[]{'c'});
  private static final RespReply YES = new RespReply.Bool(true);

  private final MemoryTx tx = new MemoryTx();
  private final BloomType bloom = new BloomType();

  private RespReply run(String line, Object... more) {
    return run(tx, WriteCommand.of(0, List.of(line.split(" ")), List.of(more)));
  }

  private static RespReply run(MemoryTx tx, WriteCommand command) {
    Args args = Args.of(0, command.words().toArray(byte[][]::new));
    tx.commit();
    tx.resetWork();
    return DataTable.COMMANDS.find(args).handler().run(tx, args);
  }

  private static List<Integer> items(int count) { return IntStream.range(0, count).boxed().toList(); }

  private static List<RespReply> replies(RespReply array) { return ((RespReply.Array) array).items(); }

  private static byte[] bytes(RespReply bulk) { return ((RespReply.Bulk) bulk).array(); }

  private static String hex(byte[] bytes) { return HexFormat.of().formatHex(bytes); }

  private List<byte[]> pieces(FilterType<?> type, Key key) {
    List<byte[]> pieces = new ArrayList<>();
    for (byte[] position = new byte[0]; position != null;) {
      ModuleType.Piece piece = type.readPiece(tx, key, KeyEntry.of(tx, key).header(), position);
      pieces.add(piece.bytes());
      position = piece.next();
    }
    return pieces;
  }

  @ParameterizedTest
  @CsvSource({"BF, 0.01 100000, 8, 0", "BF, 0.01 1000000000, 8, 1", "CF, 100000, 1, 0", "CF, 1000000000, 1, 1"})
  void anItemCostsOnlyItsJournalMoreInAHugeFilter(String kind, String parameters, int rows, int journalRows) {
    run(kind + ".RESERVE k " + parameters);
    assertEquals(1 + journalRows, tx.data().size());
    for (String command : List.of(".ADD", ".EXISTS")) {
      assertEquals(YES, run(kind + command + " k item"));
      assertTrue(tx.work().rows <= rows + 4, tx.work().rows + " rows");
    }
    assertEquals(1 + rows + 2 * journalRows, tx.data().size());
    assertTrue(tx.data().values().stream().allMatch(row -> row.length <= 256));
  }

  @Test
  void theStoredBytesStayAsTheyAre() {
    run("BF.INSERT k CAPACITY 3 ERROR 0.25 ITEMS a");
    run("CF.INSERT c CAPACITY 4 ITEMS a");
    Header header = KeyEntry.of(tx, KEY).header();
    assertEquals("01070100", hex(Arrays.copyOf(header.bytes(), 4)));
    assertEquals("010100" + "03" + "3fc0000000000000" + "020101", hex(header.own().rest()));
    assertEquals("0004000800100020" + "00".repeat(248), hex(tx.get(RedisKeys.numbered(KEY, header.generation(), 0))));
    assertEquals("01" + "033fc0000000000000020101" + "00" + "0008" + "0004000800100020",
        hex(pieces(bloom, KEY).getFirst()));
    header = KeyEntry.of(tx, COPY).header();
    assertEquals("01080100", hex(Arrays.copyOf(header.bytes(), 4)));
    assertEquals("010100" + "01020100021401", hex(header.own().rest()));
    assertEquals("01" + "01020100021401" + "00" + "0004" + "0000c400", hex(pieces(new CuckooType(), COPY).getFirst()));
  }

  @Test
  void theBytesOfTheJournalStayAsTheyAre() {
    run("BF.ADD k a");
    byte[] prefix = RedisKeys.numbered(KEY, 0, KeyEntry.of(tx, KEY).header().generation());
    NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
    rows.put(Arrays.copyOf(prefix, prefix.length + 8), HexFormat.of().parseHex("010002" + "0662662e616464" + "0161"));
    List<String> feed = new ArrayList<>();
    Header after = KeyEntry.of(tx, KEY).header();
    bloom.describe(new KeyChange(KEY, 0, after, new CommittedWrite(1, 1, null, null, null, List.of(), rows, null),
        new MemoryTx(), tx, command -> feed.add(command.text(0) + " " + command.text(1) + " " + command.text(2))));
    assertEquals(List.of("BF.ADD k a"), feed);
  }

  /** The leader may learn of the first lease after a command has run, and before the command's entry is made. */
  @ParameterizedTest
  @ValueSource(strings = {"BF", "CF"})
  void anEditWithoutAJournalIsDescribedAsAWholeFilter(String kind) {
    MemoryTx copy = new MemoryTx();
    for (MemoryTx each : List.of(tx, copy)) {
      run(each, WriteCommand.of(0, kind + ".ADD", "k", "a"));
      run(each, WriteCommand.of(0, "PEXPIREAT", "k", "4000000000000"));
    }
    run(kind + ".ADD k b");
    List<WriteCommand> feed = new ArrayList<>();
    Header after = KeyEntry.of(tx, KEY).header();
    CommittedWrite write = new CommittedWrite(1, 1, null, null, null, List.of(), new TreeMap<>(Arrays::compareUnsigned),
        null);
    (kind.equals("BF") ? bloom : new CuckooType()).describe(new KeyChange(KEY, 0, after, write, copy, tx, feed::add));
    for (WriteCommand command : feed) run(copy, command);
    assertArrayEquals(bytes(run("DUMP k")), bytes(run(copy, WriteCommand.of(0, "DUMP", "k"))));
    assertEquals(after.expireAtMillis(), KeyEntry.of(copy, KEY).header().expireAtMillis());
  }

  @ParameterizedTest
  @CsvSource({"BF, 0.01 100000000, 100", "BF, 0.01 100000000, 2000", "CF, 100000000, 100", "CF, 100000000, 2000"})
  void anEditOfALargeFilterWithoutALeaseIsDescribedFromItsHeaders(String kind, String parameters, int items) {
    run(kind + ".RESERVE k " + parameters);
    run(kind + ".INSERT k ITEMS", items(items));
    MemoryTx was = new MemoryTx();
    was.data().putAll(tx.data());
    run(kind + ".ADD k a");
    NavigableMap<byte[], byte[]> rows = new TreeMap<>(tx.data());
    rows.keySet().removeIf(row -> Arrays.equals(was.data().get(row), tx.data().get(row)));
    CommittedWrite write = new CommittedWrite(1, 1, null, null, null, List.of(), rows, null);
    Header after = KeyEntry.of(tx, KEY).header();
    List<WriteCommand> feed = new ArrayList<>();
    tx.resetWork();

    (kind.equals("BF") ? bloom : new CuckooType()).describe(new KeyChange(KEY, 0, after, write, was, tx, feed::add));

    assertEquals(3, was.work().rows + tx.work().rows);
    assertEquals(List.of(kind + ".ADD"), feed.stream().map(WriteCommand::name).toList());
  }

  @Test
  void piecesAreBoundedAndMayBeRepeatedButNotSkipped() {
    run("BF.INSERT k CAPACITY 2000000 ITEMS", items(1_200));
    List<byte[]> pieces = pieces(bloom, KEY);
    assertEquals(3, pieces.size());
    assertTrue(pieces.stream().allMatch(piece -> piece.length < FilterPiece.BYTES + 1024));
    bloom.writePiece(tx, COPY, 0, pieces.get(0));
    assertSame(DataType.GAP, assertThrows(CommandError.class, () -> bloom.writePiece(tx, COPY, 2, pieces.get(2))));
    for (int index : new int[]{1, 1, 2, 1}) bloom.writePiece(tx, COPY, index, pieces.get(index));
    assertArrayEquals(pieces.toArray(), pieces(bloom, COPY).toArray());
    assertEquals(Collections.nCopies(1_200, YES), replies(run("BF.MEXISTS c", items(1_200))));
  }

  @ParameterizedTest
  @CsvSource({"BF, 70", "BF, 2000000", "CF, 100", "CF, 2000000"})
  void aDumpRestoresEveryItem(String kind, int capacity) {
    run(kind + ".INSERT k CAPACITY " + capacity + " ITEMS", items(1_000));
    run("RESTORE c 0", bytes(run("DUMP k")));
    assertEquals(Collections.nCopies(1_000, YES), replies(run(kind + ".MEXISTS c", items(1_000))));
    assertEquals(run(kind + ".INFO k"), run(kind + ".INFO c"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"BF", "CF"})
  void aHeaderWithAFlippedBitIsRefusedOrGivesAWorkingFilter(String kind) {
    run(kind + ".INSERT k CAPACITY 4 ITEMS", items(7));
    byte[] header = bytes(replies(run(kind + ".SCANDUMP k 0")).getLast());
    int refused = 0;
    for (int bit = 0; bit < 8 * header.length; bit++) {
      byte[] damaged = header.clone();
      damaged[bit / 8] ^= (byte) (1 << (bit % 8));
      run("DEL c");
      try {
        run(kind + ".LOADCHUNK c 1", damaged);
        run(kind + ".ADD c item");
        assertEquals(YES, run(kind + ".EXISTS c item"));
      } catch (CommandError _) {
        refused++;
      }
    }
    assertTrue(refused > 3 * header.length, refused + " refused");
  }

  @Test
  void theHeaderOfAHugeFilterIsLoadedAndItsDumpRefusedWithoutItsZeros() {
    run("CF.INSERT k CAPACITY 4 ITEMS a");
    ByteBuffer header = ByteBuffer.wrap(bytes(replies(run("CF.SCANDUMP k 0")).getLast()))
        .order(ByteOrder.LITTLE_ENDIAN);
    run("DUMP k");
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long before = threads.getCurrentThreadAllocatedBytes();
    assertEquals(FilterShape.TOO_LARGE.text(),
        assertThrows(CommandError.class, () -> run("CF.LOADCHUNK c 1", header.putLong(Long.BYTES, 1L << 32).array()))
            .text());
    run("CF.LOADCHUNK c 1", header.putLong(Long.BYTES, 1L << 31).array());
    assertEquals(YES, run("CF.ADD c item"));
    assertTrue(assertThrows(CommandError.class, () -> run("DUMP c")).is(ErrorKind.DUMP_TOO_LONG));
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;
    assertTrue(allocated < 4 << 20, allocated + " bytes");
  }

  @Test
  void aLargeCuckooFilterIsNotCompacted() {
    run("CF.INSERT k CAPACITY 1000000 ITEMS a a a a a");
    assertEquals(YES, run("CF.DEL k a"));
    assertTrue(tx.work().rows < 10, tx.work().rows + " rows");
    assertEquals(RespReply.integer(4), run("CF.COUNT k a"));
    assertEquals("ERR compaction is limited to filters of 1 MiB",
        assertThrows(CommandError.class, () -> run("CF.COMPACT k")).text());
  }

  @Test
  void subFiltersAreLimited() {
    run("CF.INSERT k ITEMS", Collections.nCopies(4 * 31, "a"));
    assertEquals(YES, run("CF.ADD k a"));
    assertEquals("Maximum expansions reached", assertThrows(CommandError.class, () -> run("CF.ADD k b")).text());
    assertSame(FilterShape.TOO_LARGE, assertThrows(CommandError.class, () -> new BloomShape(1, 0.1, 1, true, 1025)));
  }

  @Test
  @Tag("slow")
  void evictionsCountAsWorkAndEndAtALimit() {
    run("CF.RESERVE k 510 BUCKETSIZE 255 MAXITERATIONS 65535 EXPANSION 0");
    assertTrue(assertThrows(CommandError.class, () -> run("CF.INSERT k ITEMS", items(10_000))).text()
        .contains("work limit"));
    assertTrue(tx.work().rows > 1_000_000);
  }
}
