package io.vertikv.redis.sketch;

import static io.vertikv.redis.sketch.SketchKeys.bytes;
import static io.vertikv.redis.sketch.SketchKeys.items;
import static io.vertikv.redis.sketch.SketchKeys.key;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.KeyChange;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.change.CommittedWrite;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stored bytes, payloads and the change feed. The replies are in the session scripts. */
class SketchCopiesTest {
  private static final String COUNT_MIN = "CMS.INITBYDIM k 3 2, CMS.INCRBY k a 5";
  private static final String TOP_K = "TOPK.RESERVE k 2 2 1 0.5, TOPK.INCRBY k a 5";
  private static final String DIGEST = "TDIGEST.CREATE k COMPRESSION 1, TDIGEST.ADD k 2 1";
  /** What Redis 8.8 answers to DUMP after these commands. */
  private static final Map<String, String> DUMPS = Map.of(
      COUNT_MIN,
      "078108c4a4f9360f100002030202020505c30f180400000000052003e00300200f0000000e00204d188492677504",
      TOP_K,
      "07814e8a4af9360f100002020202020104000000000000e03f051017f53cf205000000000000000000000005c31e30010000"
          + "e00d000417f53cf201201a0818e5186c877f000005200b2000000005010005026100000e00e700a37e94df327f",
      DIGEST,
      "07814c3212f9360f100004000000000000f03f04000000000000f03f04000000000000004002100202020002010400000000"
          + "0000004004000000000000000004000000000000f03f04000000000000004004000000000000f03f04000000000000f03f00"
          + "0e001500a79f38579aa9",
      "TDIGEST.CREATE k, TDIGEST.ADD k 7",
      "07814c3212f9360f1000040000000000005940040000000000001c40040000000000001c4002426202000201020004000000"
          + "000000000004000000000000f03f000e00133c0d31bf898f6d");

  private final SketchKeys keys = new SketchKeys();

  private static String hex(byte[] bytes) { return HexFormat.of().formatHex(bytes); }

  private static RdbValue.OfModule value(byte[] payload) {
    return (RdbValue.OfModule) RdbPayload.decode(payload, Integer.MAX_VALUE);
  }

  private static void assertStored(String commands, int code, String own, List<String> rows, String part) {
    SketchKeys keys = new SketchKeys().runAll(commands);
    Header header = keys.header("k");
    assertEquals("01%02x0100".formatted(code), hex(Arrays.copyOf(header.bytes(), 4)));
    assertEquals(own, hex(header.own().rest()));
    List<String> found = new ArrayList<>();
    try (Cursor cursor = keys.tx.scan(RedisKeys.elements(key("k"), header.generation()), Direction.FORWARD)) {
      while (cursor.next())
        found.add(RedisKeys.numberOf(key("k"), cursor.key()) + ":" + hex(cursor.value()).replaceAll("(00)+$", ""));
    }
    assertEquals(rows, found);
    assertEquals(part, hex(keys.part("k")));
  }

  @Test
  void theStoredBytesStayAsTheyAre() {
    String state = "0302" + "0000000000000005";
    String counters = "00000000" + "05000000" + "00".repeat(12) + "05000000";
    assertStored(COUNT_MIN, 12, "0102" + state, List.of("0:" + counters.replaceAll("(00)+$", "")),
        "010a" + state + "1800" + "00" + counters);
    state = "020201" + "3fe0000000000000" + "00000000" + "01";
    String entries = "17f53cf205000000" + "00".repeat(16) + "17f53cf205";
    assertStored(TOP_K, 13, "0102" + state, List.of("0:" + entries, "4294967297:0161"),
        "0110" + state + "2001" + "010161" + "00" + entries + "000000");
    state = "01" + "3ff0000000000000" + "4000000000000000" + "00020200";
    String centroids = "4000000000000000" + "0000000000000001" + "3ff0000000000000" + "0000000000000001";
    assertStored(DIGEST, 14, "0102" + state, List.of("0:" + centroids), "0115" + state + "2000" + "00" + centroids);
  }

  @Test
  void aPayloadOfRedisEqualsTheSameSketchHere() {
    DUMPS.forEach((commands, dump) -> {
      SketchKeys own = new SketchKeys().runAll(commands);
      byte[] ofRedis = HexFormat.of().parseHex(dump);
      own.run("RESTORE copy 0", ofRedis);
      assertTrue(own.type("k").areEqual(value(ofRedis), value(bytes(own.run("DUMP k")))), commands);
      assertTrue(own.type("k").areEqual(value(ofRedis), value(bytes(own.run("DUMP copy")))), commands);
      own.run(change(commands, "k"));
      assertFalse(own.type("k").areEqual(value(ofRedis), value(bytes(own.run("DUMP k")))), commands);
    });
  }

  private static String change(String commands, String key) {
    if (commands.startsWith("CMS")) return "CMS.INCRBY " + key + " a 1 b 2";
    if (commands.startsWith("TOPK")) return "TOPK.INCRBY " + key + " a 1 b 2 c 3 d 2 e 3 f 1 g 2 h 3";
    return "TDIGEST.ADD " + key + " 0.1 9 3 4 8 6 5 -0 1e-7";
  }

  @ParameterizedTest
  @ValueSource(strings = {COUNT_MIN, TOP_K, DIGEST})
  void aFlippedBitIsRefusedOrGivesAWorkingSketch(String commands) {
    keys.runAll(commands);
    RdbValue.OfModule whole = value(bytes(keys.run("DUMP k")));
    assertDamageIsHandled(commands, whole.body(), body -> new RdbValue.OfModule(whole.id(), body));
    assertDamageIsHandled(commands, keys.part("k"), part -> new RdbValue.ModulePiece(whole.id(), part));
  }

  private void assertDamageIsHandled(String commands, byte[] intact, Function<byte[], RdbValue> framed) {
    int refused = 0;
    for (int bit = 0; bit < Byte.SIZE * intact.length; bit++) {
      byte[] damaged = intact.clone();
      damaged[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      keys.run("DEL copy");
      try {
        keys.run("RESTORE copy 0", RdbPayload.encode(framed.apply(damaged)));
      } catch (CommandError _) {
        refused++;
        continue;
      }
      keys.run(change(commands, "copy"));
      if (commands.equals(TOP_K)) keys.run("TOPK.LIST copy");
      if (commands.equals(DIGEST)) keys.runAll("TDIGEST.QUANTILE copy 0.2 0.5 0.9, TDIGEST.CDF copy 1 2 8.5");
      keys.run("RESTORE copy 0", bytes(keys.run("DUMP copy")), "REPLACE");
    }
    assertTrue(refused > 40, refused + " refused");
  }

  @ParameterizedTest
  @ValueSource(strings = {COUNT_MIN, TOP_K, DIGEST})
  void aCopyFromTheFeedStaysEqualUnderTheSameCommands(String commands) {
    keys.runAll(commands + ", PEXPIREAT k 4000000000000");
    for (int i = 0; i < 3; i++) keys.run(change(commands, "k"));
    SketchKeys copy = new SketchKeys();
    CommittedWrite withoutJournal = new CommittedWrite(1, 1, null, null, null, List.of(),
        new TreeMap<>(Arrays::compareUnsigned), null);
    keys.type("k")
        .describe(new KeyChange(key("k"), 0, keys.header("k"), withoutJournal, new MemoryTx(), keys.tx, copy::run));
    assertEquals(4_000_000_000_000L, copy.header("k").expireAtMillis());
    for (int i = 0; i < 20; i++) {
      assertEquals(hex(keys.part("k")), hex(copy.part("k")));
      for (SketchKeys each : List.of(keys, copy)) each.run(change(commands, "k"));
    }
  }

  @ParameterizedTest
  @CsvSource({"CMS.INITBYDIM k 1000000 4, CMS.INCRBY k a 1, 5", "TOPK.RESERVE k 3 400000 4 0.9, TOPK.ADD k a, 7",
      "TDIGEST.CREATE k COMPRESSION 100000, TDIGEST.ADD k 1, 2"})
  void aWriteToTheLargestSketchTouchesFewRows(String create, String write, int rows) {
    keys.run(create);
    assertEquals(1, keys.tx.data().size());
    keys.run(write);
    assertEquals(rows, keys.tx.data().size());
    keys.run(write);
    assertTrue(keys.tx.work().rows < 20, keys.tx.work().rows + " rows");
  }

  @Test
  void theItemsOfATopKListCountTowardsItsLimit() {
    keys.run("TOPK.RESERVE k 2 1999000 1 0.9");
    keys.run("TOPK.ADD k", "a".repeat(5_000));
    assertSame(SketchImage.TOO_LARGE,
        assertThrows(CommandError.class, () -> keys.run("TOPK.ADD k", "b".repeat(5_000))));
    assertEquals(1, items(keys.run("TOPK.LIST k")).size());
  }
}
