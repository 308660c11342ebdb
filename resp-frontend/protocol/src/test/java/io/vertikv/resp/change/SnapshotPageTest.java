package io.vertikv.resp.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.memory.DataTable;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.MapTx;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client sends each cursor back as an argument, so a cursor must not grow with the names that are stored. */
class SnapshotPageTest {
  private static final int CURSOR_BYTES_MAX = 100;
  /** Fills a page, and two exceed a part. */
  private static final String LONG = "-".repeat(600_000);

  private final MemoryTx tx = new MemoryTx();

  private static byte[] bytes(String text) { return text.getBytes(StandardCharsets.UTF_8); }

  private static String text(RespReply reply) {
    RespReply.Bulk bulk = (RespReply.Bulk) reply;
    return new String(bulk.array(), bulk.offset(), bulk.length(), StandardCharsets.ISO_8859_1);
  }

  private void run(String command) {
    Args args = Args.of(0, Arrays.stream(command.split(" ")).map(SnapshotPageTest::bytes).toArray(byte[][]::new));
    CommandSpec found = DataTable.COMMANDS.find(args);
    found.subcommands().stream().filter(each -> args.is(1, each.name())).findFirst().orElse(found).handler().run(tx,
        args);
    tx.commit();
  }

  /** The words of each {@link KeyPart}, behind its database. */
  private List<List<RespReply>> scanWithShortCursors() {
    List<List<RespReply>> parts = new ArrayList<>();
    for (String cursor = "0"; cursor != null;) {
      assertTrue(cursor.length() <= CURSOR_BYTES_MAX, "a cursor of " + cursor.length() + " bytes");
      List<RespReply> page = SnapshotPage.read(tx, SnapshotCursor.parse(cursor), new int[0]);
      for (RespReply command : ((RespReply.Array) page.getLast()).items())
        parts.add(((RespReply.Array) command).items());
      cursor = page.getFirst() instanceof RespReply.Bulk ? text(page.getFirst()) : null;
    }
    return parts;
  }

  @ParameterizedTest
  @ValueSource(strings = {"SADD k %s", "ZADD k 1 %s", "HSET k %s v"})
  void aCursorWithinAValueLacksTheNextMember(String add) {
    for (int i = 0; i < 5; i++) run(add.formatted(LONG + i));
    List<List<RespReply>> parts = scanWithShortCursors();
    assertEquals(List.of("NEW", "1", "2", "3", "4"), parts.stream().map(part -> text(part.get(3))).toList());
  }

  private List<String> offsets() { return scanWithShortCursors().stream().map(part -> text(part.get(3))).toList(); }

  @Test
  void aCursorWithinAValueLacksTheNameOfItsKey() {
    for (int i = 0; i < 3; i++) for (String key : List.of("a", "b")) run("SADD " + LONG + key + " " + LONG + i);
    assertEquals(List.of("NEW", "1", "2", "NEW", "1", "2"), offsets());
  }

  /** As after a split of the region between the cursor and the header. */
  @Test
  void aValueGoesOnInTheNextRegion() {
    for (int i = 0; i < 3; i++) run("SADD " + LONG + " " + LONG + i);
    SnapshotCursor within = SnapshotCursor
        .parse(text(SnapshotPage.read(tx, SnapshotCursor.parse("0"), new int[0]).getFirst()));
    byte[] header = new Key(0, bytes(LONG)).header();
    MapTx left = new MapTx() {
      @Override
      public KeyRange range() { return new KeyRange(new byte[0], header); }
    };
    SnapshotCursor next = SnapshotCursor.parse(text(SnapshotPage.read(left, within, new int[0]).getFirst()));
    RespReply.Array parts = (RespReply.Array) SnapshotPage.read(tx, next, new int[0]).getLast();
    assertEquals("1", text(((RespReply.Array) parts.items().getFirst()).items().get(3)));
  }

  @Test
  void aCursorLacksTheNameOfTheNextVector() {
    for (int i = 0; i < 5; i++) run("VADD k VALUES 1 1 " + i + LONG);
    assertTrue(offsets().size() > 1);
  }

  @Test
  void aCursorLacksTheNameOfAStreamsGroup() {
    for (int i = 1; i <= 9_000; i++) run("XADD k " + i + " f v");
    for (String group : List.of("a" + LONG, "b" + LONG)) {
      run("XGROUP CREATE k " + group + " 0");
      run("XREADGROUP GROUP " + group + " consumer STREAMS k >");
    }
    long pending = 0;
    for (List<RespReply> part : scanWithShortCursors()) {
      RdbValue value = RdbPayload.decode(text(part.getLast()).getBytes(StandardCharsets.ISO_8859_1), 1 << 24);
      pending += ((RdbValue.StreamOf) value).stream().groups().stream().mapToLong(group -> group.pending().size())
          .sum();
    }
    assertEquals(18_000, pending);
  }

  @Test
  void aCursorBetweenKeysLacksTheNextName() {
    Set<String> names = IntStream.range(0, 5).mapToObj(i -> LONG + i).collect(Collectors.toSet());
    names.forEach(name -> run("SET " + name + " v"));
    List<String> found = scanWithShortCursors().stream().map(part -> text(part.get(2))).toList();
    assertTrue(found.size() == names.size() && found.containsAll(names));
  }

  /** Such rows are what a deleted or replaced value leaves until the sweep, under any name. */
  @Test
  void aCursorLacksRowsThatNoHeaderNames() {
    List<String> names = List.of("a", "b", "c", "d", LONG);
    names.forEach(name -> run("SET " + name + (name.equals(LONG) ? " v" : " " + LONG)));
    for (String name : List.of("a", "b", "e", "f", "g", LONG))
      tx.put(RedisKeys.element(new Key(0, bytes(name)), -2, bytes(LONG)), new byte[0]);
    assertEquals(names.size(), scanWithShortCursors().size());
  }
}
