package io.vertikv.resp.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.memory.DataTable;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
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
    DataTable.COMMANDS.find(args).handler().run(tx, args);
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
