package io.vertikv.redis.suggest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.datatype.DataType;
import io.vertikv.redis.datatype.ModuleType;
import io.vertikv.redis.memory.DataTable;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.rdb.BadPayload;
import io.vertikv.redis.rdb.ModuleId;
import io.vertikv.redis.rdb.ModuleInput;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.MalformedBytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Search, cost and stored bytes. The replies are in the session scripts, and the change feed in proof's {@code SearchCopiesTest}. */
class SuggestionsTest {
  private static final Key KEY = new Key(0, new byte[]{'k'});
  private static final Key COPY = new Key(0, new byte[]{'c'});
  private static final HexFormat HEX = HexFormat.of();

  private final MemoryTx tx = new MemoryTx();
  private final SuggestionType type = new SuggestionType();

  private RespReply run(Object... words) {
    Args args = Args.of(0, WriteCommand.of(0, words).words().toArray(byte[][]::new));
    tx.commit();
    tx.resetWork();
    return DataTable.COMMANDS.find(args).handler().run(tx, args);
  }

  private List<String> texts(Object... words) {
    return ((RespReply.Array) run(words)).items().stream()
        .map(RespReply.Bulk.class::cast)
        .map(text -> new String(text.array(), text.offset(), text.length(), StandardCharsets.UTF_8)).toList();
  }

  private static String word(Random random, int lengthMax) {
    return random.ints(1 + random.nextInt(lengthMax), 0, 6).mapToObj(List.of("a", "b", "B", "é", "\0", "😀")::get)
        .collect(Collectors.joining());
  }

  /** The fewest edits that turn the prefix into some beginning of the text. */
  private static int edits(String prefix, String text) {
    int[] wanted = prefix.toLowerCase(Locale.ROOT).codePoints().toArray();
    int[] row = IntStream.rangeClosed(0, wanted.length).toArray();
    int fewest = wanted.length;
    for (int character : text.toLowerCase(Locale.ROOT).codePoints().toArray()) {
      int[] next = new int[row.length];
      next[0] = row[0] + 1;
      for (int i = 1; i < row.length; i++)
        next[i] = Math.min(Math.min(next[i - 1], row[i]) + 1, row[i - 1] + (wanted[i - 1] == character ? 0 : 1));
      row = next;
      fewest = Math.min(fewest, row[wanted.length]);
    }
    return fewest;
  }

  @Test
  void aSearchFindsWhatATestOfEveryEntryFinds() {
    Random random = new Random(1);
    Set<String> all = new TreeSet<>();
    for (int i = 0; i < 400; i++) all.add(word(random, 6));
    for (String text : all) run("FT.SUGADD", "k", text, 1 + random.nextInt(5));
    for (int i = 0; i < 300; i++) {
      String prefix = word(random, 5);
      int editsMax = i % 3 == 0 ? 0 : 1;
      List<String> options = editsMax == 0 ? List.of() : List.of("FUZZY");
      List<String> found = texts("FT.SUGGET", "k", prefix, options, "MAX", 1000);
      assertEquals(all.stream().filter(text -> edits(prefix, text) <= editsMax).toList(),
          found.stream().sorted().toList(), prefix);
      assertEquals(found.stream().limit(5).toList(), texts("FT.SUGGET", "k", prefix, options));
    }
  }

  @Test
  void aSearchReadsFewRowsOfALargeDictionaryAndEndsAtItsLimit() {
    for (int i = 10_000; i < 15_000; i++) run("FT.SUGADD", "k", i, i);
    assertTrue(tx.work().rows <= 6, tx.work().rows + " rows");
    assertEquals(List.of("12349", "12348"), texts("FT.SUGGET", "k", 1234, "MAX", 2));
    assertTrue(tx.work().rows <= 15, tx.work().rows + " rows");
    assertEquals(List.of("14321"), texts("FT.SUGGET", "k", "x4321", "FUZZY"));
    assertTrue(tx.work().rows <= 30, tx.work().rows + " rows");

    Completion limited = new Completion(tx, SuggestionRows.find(tx, KEY), new byte[]{'1'}, 5, 4_000);
    assertThrows(CommandError.class, () -> limited.find(false));
  }

  private List<byte[]> parts(Key key) {
    List<byte[]> parts = new ArrayList<>();
    for (byte[] position = new byte[0]; position != null;) {
      ModuleType.Piece piece = type.readPiece(tx, key, KeyEntry.of(tx, key).header(), position);
      parts.add(piece.bytes());
      position = piece.next();
    }
    return parts;
  }

  @Test
  void theStoredBytesStayAsTheyAre() {
    run("FT.SUGADD", "k", "Ab", 1.5, "PAYLOAD", "p");
    Header header = KeyEntry.of(tx, KEY).header();
    assertEquals("010a0100", HEX.formatHex(header.bytes(), 0, 4));
    assertEquals("0100", HEX.formatHex(header.own().rest()));
    byte[] row = HEX.parseHex(HEX.formatHex(RedisKeys.elements(KEY, header.generation()).start()) + "616200014162");
    assertEquals("013fc0000070", HEX.formatHex(tx.get(row)));
    assertEquals("010241623fc000000170", HEX.formatHex(parts(KEY).getFirst()));
    // The value in the DUMP of RediSearch 8.0.2.
    assertEquals("0201050341620004000000000000f83f0502700000",
        HEX.formatHex(((RdbValue.OfModule) type.read(tx, KEY, header, _ -> {})).body()));
  }

  @Test
  void partsMayComeTwiceButNotOutOfOrder() {
    for (int i = 0; i < 2_500; i++) run("FT.SUGADD", "k", i, 1, "PAYLOAD", i);
    List<byte[]> parts = parts(KEY);
    assertEquals(3, parts.size());
    type.writePiece(tx, COPY, 0, parts.get(0));
    assertEquals(DataType.GAP, assertThrows(CommandError.class, () -> type.writePiece(tx, COPY, 2, parts.get(2))));
    for (int index : List.of(1, 1, 2)) type.writePiece(tx, COPY, index, parts.get(index));
    assertEquals(RespReply.integer(2_500), run("FT.SUGLEN", "c"));
    assertEquals(parts.stream().map(HEX::formatHex).toList(), parts(COPY).stream().map(HEX::formatHex).toList());
    assertThrows(MalformedBytes.class, () -> type.writePiece(tx, COPY, 3, HEX.parseHex("01003fc0000000")));
  }

  private long checksum(int version, String items) {
    long[] checksum = {0};
    ModuleInput.cut(new RdbValue.OfModule(new ModuleId(type.name(), version), HEX.parseHex(items + "00")), type,
        part -> checksum[0] = type.nextChecksum(checksum[0], part));
    return checksum[0];
  }

  @Test
  void allOfRedisFormsAndOrdersOfOneDictionaryHaveOneChecksum() {
    String a = "0502610004000000000000f03f";
    String b = "05026200040000000000000040";
    String noPayload = "050100";
    long expected = checksum(1, "0202" + a + noPayload + b + noPayload);
    assertEquals(expected, checksum(0, "0202" + b + a));
    assertEquals(expected, checksum(2, "0202" + b + noPayload + "0200" + a + noPayload + "0200"));
    assertNotEquals(expected, checksum(1, "0202" + a + noPayload + b + "05027000"));
    assertEquals(BadPayload.Kind.UNSUPPORTED, assertThrows(BadPayload.class, () -> checksum(3, "0200")).kind());
    assertEquals(BadPayload.Kind.CONTENT, assertThrows(BadPayload.class, () -> checksum(0, "0203" + b + a)).kind());
  }
}
