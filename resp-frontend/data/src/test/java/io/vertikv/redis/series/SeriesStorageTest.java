package io.vertikv.redis.series;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.datatype.DataType;
import io.vertikv.redis.datatype.ModuleType;
import io.vertikv.redis.datatype.RowSample;
import io.vertikv.redis.rdb.ModuleForm;
import io.vertikv.redis.rdb.ModuleId;
import io.vertikv.redis.rdb.ModuleInput;
import io.vertikv.redis.rdb.ModuleJoiner;
import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.StoredParts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Samples, costs and stored bytes. The replies are in the session scripts. */
class SeriesStorageTest {
  private static final HexFormat HEX = HexFormat.of();
  /** The DUMP of {@link #small} by RedisTimeSeries 8.8. */
  private static final String REDIS_DUMP = "07814d20c1f9360f100905016b020002300202021f04000000000000f87f02030201020002000400"
      + "0000000000000002010501610501620200020102300203023602813ff8000000000000020a021f020b02817ff80000000000000201023205"
      + "c30f3007a91bb07060022000e01d00010000000e001fb29a9cfb973c7e";

  private final SeriesServer server = new SeriesServer();
  private final SeriesType type = new SeriesType();
  private final Random random = new Random(1);

  private double anyValue() {
    return switch (random.nextInt(40)) {
      case 0 -> Double.NaN;
      case 1 -> -0.0;
      case 2 -> Double.longBitsToDouble(random.nextLong());
      default -> random.nextInt(10_000) / 100.0;
    };
  }

  @Test
  void aChunkAndATailKeepEveryBit() {
    List<DoubleSupplier> kinds = List.of(this::anyValue, random::nextFloat, random::nextGaussian, () -> 7,
        () -> Double.longBitsToDouble(random.nextLong()), () -> (double) (random.nextLong() >> 10));
    for (int round = 0; round < 120; round++) {
      Samples samples = new Samples();
      Tail tail = new Tail();
      for (long time : random.longs(1 + random.nextInt(Chunk.SAMPLES_MAX), 0, Long.MAX_VALUE >> round % 50).sorted()
          .toArray()) {
        samples.add(time, kinds.get(round % kinds.size()).getAsDouble());
        tail.append(time, samples.values[samples.size - 1]);
      }
      for (Samples back : List.of(Chunk.decode(Chunk.encode(samples, 0, samples.size), new Samples()),
          new Tail(tail.encoded()).decode(new Samples()))) {
        assertArrayEquals(Arrays.copyOf(samples.times, samples.size), Arrays.copyOf(back.times, back.size));
        assertArrayEquals(Arrays.copyOf(samples.values, samples.size), Arrays.copyOf(back.values, back.size));
      }
    }
  }

  @Test
  void aSeriesOfThreeLevelsAgreesWithAMapAndLeavesNoRows() {
    server.run("TS.CREATE", "k", "DUPLICATE_POLICY", "LAST");
    server.fill("k", 0, 80_000, i -> i);
    assertEquals(2, server.series("k").samples.tree().root().level());
    NavigableMap<Long, Double> model = new TreeMap<>();
    for (int i = 0; i < 80_000; i++) model.put(10L * i, (double) i);
    for (int step = 0; step < 3_000; step++) {
      long time = random.nextInt(step % 2 == 0 ? 810_000 : 9_000);
      long to = time + random.nextInt(step % 500 == 0 ? 250_000 : 300);
      NavigableMap<Long, Double> range = model.subMap(time, true, to, true);
      if (step % 10 == 0) {
        assertEquals(RespReply.integer(range.size()), server.run("TS.DEL", "k", time, to));
        range.clear();
      } else if (step % 10 == 2) {
        assertEquals(
            range.descendingMap().entrySet().stream().map(e -> new Sample(e.getKey(), e.getValue()).reply()).toList(),
            ((RespReply.Array) server.run("TS.REVRANGE", "k", time, to)).items());
        assertEquals(model.headMap(time).size(), server.series("k").samples.countBefore(time));
      } else {
        server.run("TS.ADD", "k", time, step);
        model.put(time, (double) step);
      }
    }
    assertEquals(model, server.samples("k"));
    server.run("TS.DEL", "k", "-", "+");
    StoredParts.collectGarbage(server.tx);
    assertEquals(1, server.tx.data().size());
  }

  private void assertRows(int max, Object... command) {
    assertFalse(server.run(command) instanceof RespReply.Failure);
    assertTrue(server.tx.work().rows <= max, server.tx.work().rows + " rows for " + List.of(command));
  }

  @Test
  void aGaugeTakesUnderFourBytesAndNoCommandTouchesManyRows() {
    server.run("TS.CREATE", "k");
    server.fill("k", 0, 200_000, _ -> random.nextInt(10_000) / 100.0);
    long bytes = server.tx.data().entrySet().stream().mapToLong(row -> RowSample.bytes(row.getKey(), row.getValue()))
        .sum();
    assertTrue(bytes < 2.2 * 200_000, bytes + " bytes");
    for (int i = 0; i < 300; i++) assertRows(12, "TS.ADD", "k", 2_000_000 + i, 1);
    assertRows(12, "TS.ADD", "k", 555_555, 1);
    assertRows(16, "TS.RANGE", "k", 700_000, 701_000);
    assertRows(40, "TS.DEL", "k", 5_000, 1_000_000);
    server.run("TS.ALTER", "k", "RETENTION", 100);
    for (int i = 0; i < 2_000; i++) assertRows(40, "TS.ADD", "k", 3_000_000 + i, 1);
    StoredParts.collectGarbage(server.tx);
    assertTrue(server.tx.data().size() <= 4, server.tx.data().size() + " rows");
  }

  @Test
  void emptyBucketsOverAHugeSpanAreRefusedBeforeTheyAreMade() {
    server.run("TS.ADD", "k", 0, 1);
    server.run("TS.ADD", "k", Long.MAX_VALUE, 1);
    assertEquals(RespReply.error("ERR TSDB: the result has too many samples"),
        server.run("TS.RANGE", "k", "-", "+", "AGGREGATION", "sum", 1, "EMPTY"));
    assertEquals(3,
        ((RespReply.Array) server.run("TS.REVRANGE", "k", "-", "+", "COUNT", 3, "AGGREGATION", "sum", 1, "EMPTY"))
            .items().size());
  }

  @Test
  void retentionAlsoDeletesIfMostSamplesComeLate() {
    server.run("TS.CREATE", "k", "RETENTION", 500);
    for (int time = 0; time < 10_000; time++) server.run("TS.ADD", "k", time / 500 * 500 + 499 - time % 500, 1);
    assertTrue(server.series("k").samples.size() < 3_000, server.series("k").samples.size() + " samples");
  }

  @Test
  void emptyBucketsInARunOfNaNReadItOnlyAFewTimes() {
    server.run("TS.CREATE", "k");
    server.fill("k", 0, 10_000, i -> i % 9_999 == 0 ? 1 : Double.NaN);
    assertRows(3_000, "TS.RANGE", "k", "-", "+", "AGGREGATION", "twa", 20, "EMPTY");
  }

  private void small() {
    server.run("TS.CREATE", "k", "CHUNK_SIZE", 48, "LABELS", "a", "b");
    server.run("TS.MADD", "k", 10, 1.5, "k", 20, 1.75, "k", 31, "nan");
  }

  private List<byte[]> parts(String name) {
    List<byte[]> parts = new ArrayList<>();
    Key key = SeriesServer.key(name);
    for (byte[] position = new byte[0]; position != null;) {
      ModuleType.Piece piece = type.readPiece(server.tx, key, Header.stored(server.tx, key), position);
      parts.add(piece.bytes());
      position = piece.next();
    }
    return parts;
  }

  @Test
  void theStoredBytesStayAsTheyAre() {
    small();
    server.run("TS.CREATE", "d", "IGNORE", 1, 2);
    server.run("TS.CREATERULE", "k", "d", "AGGREGATION", "avg", 1000, 5);
    server.run("TS.ADD", "k", 40, 2);
    List<String> lines = new ArrayList<>(List.of(HEX.formatHex(parts("k").getFirst())));
    server.fill("k", 5, 1_300, i -> i / 4.0);
    server.run("TS.DEL", "k", 70, 12_970);
    server.tx.data().forEach((row, value) -> lines.add(
        (RedisKeys.isHeader(row) ? "header" : HEX.formatHex(RedisKeys.withinPart(RedisKeys.keyOf(row), row))) + " "
            + HEX.formatHex(value)));
    assertEquals("""
        01000001016b000601000601010161016200010164eb0704e80705060140000000000000003ff000000000000000260104141202\
        00000000000000000902ac02000500000000000000641901027ff8000000000000
        header 010b010000000000000003e90801010006010000010164eb0704e80705e65d0140844a000000000040000000000000000\
        0010a32060127000201e8ca0103da321405b6fb03
        006c6162656c7300f5 010101610162
        010000000000000000 010614120200000000000000014902ac029501070000000006401925e401027ff8000000000000
        header 010b010000000000000003ea010100008004010201400000000000000001016b000000000a1f402a054741fab8be""",
        String.join("\n", lines));
  }

  @Test
  void redisPayloadEqualsOursAndEachDamagedByteIsRefusedOrGivesASeries() {
    small();
    RdbValue.OfModule redis = (RdbValue.OfModule) RdbPayload.decode(HEX.parseHex(REDIS_DUMP), Integer.MAX_VALUE);
    assertTrue(type.areEqual(redis, ModuleJoiner.whole(type, parts("k"))));
    server.run("TS.CREATE", "d");
    server.run("TS.CREATERULE", "k", "d", "AGGREGATION", "twa", 10);
    server.run("TS.ADD", "k", 40, 1);
    RdbValue.OfModule ours = ModuleJoiner.whole(type, parts("k"));
    assertFalse(type.areEqual(redis, ours));
    int refused = 0;
    for (int i = 0; i < 8 * ours.body().length; i++) {
      byte[] body = ours.body().clone();
      body[i / 8] ^= (byte) (1 << i % 8);
      byte[] payload = RdbPayload.encode(new RdbValue.OfModule(ours.id(), body));
      if (server.run("RESTORE", "c", 0, payload, "REPLACE") instanceof RespReply.Failure) refused++;
      else
        assertEquals(RespReply.integer(server.samples("c").size()),
            ((RespReply.MapOf) server.run("TS.INFO", "c")).flat().get(1));
    }
    assertTrue(refused > 2 * ours.body().length, refused + " refused");
  }

  /** Each has four rules whose states have other fields today, and RedisTimeSeries 8.8 loads it. */
  @Test
  void oldVersionsOfRedisFormAreRead() {
    Map<Integer, String> bodies = Map.of(
        0, "05016b0200020302000204050164020a0201020004000000000000f03f04000000000000f03f050178050164020a02030200"
            + "04000000000000f03f050164020a0204020004000000000000f03f04000000000000f03f050164020a020602000400000000"
            + "0000f03f0201020504000000000000004000",
        3, "05016b020002300201020504000000000000004002010202020002000204050164020a0201020004000000000000f03f0400"
            + "0000000000f03f050178050164020a0203020004000000000000f03f0200050164020a0204020004000000000000f03f0400"
            + "0000000000f03f050164020a0206020004000000000000f03f02000201020502010210051005000000000000000000000000"
            + "00004000",
        6, "05016b020002300201020504000000000000004002010202020002000204050164020a02000201020004000000000000f03f"
            + "04000000000000f03f050164020a02000203020004000000000000f03f0200050164020a02000204020004000000000000f0"
            + "3f04000000000000f03f0200050164020a02000206020004000000000000f03f020002010205020102100510050000000000"
            + "0000000000000000004000");
    bodies.forEach((version, body) -> {
      RdbValue value = new RdbValue.OfModule(new ModuleId(type.name(), version), HEX.parseHex(body));
      assertEquals(RespReply.OK, server.run("RESTORE", "k", 0, RdbPayload.encode(value), "REPLACE"));
      assertEquals(Map.of(5L, 2.0), server.samples("k"));
      assertEquals(List.of(1.0, 1.0, 1.0, 1.0),
          server.series("k").links.rules.stream().map(rule -> rule.state.result()).toList());
    });
  }

  /** A server refuses a later encoding than its own: Redis Stack 7.2 has 7, Redis 8.0 to 8.4 have 8. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      7 |                 | TS.CREATE k
      7 |                 | TS.CREATE k; TS.CREATERULE k d AGGREGATION sum 10
      7 |                 | TS.CREATE k; TS.CREATERULE k d AGGREGATION twa 10 3; TS.ADD k 5 1; TS.ADD k 25 2
      8 | Redis Stack 7.4 | TS.CREATE k DUPLICATE_POLICY last IGNORE 5 0; TS.ADD k 5 1
      8 | Redis Stack 7.4 | TS.CREATE k DUPLICATE_POLICY last IGNORE 0 0.5
      9 | Redis 8.6       | TS.CREATE k DUPLICATE_POLICY last IGNORE 5 0; TS.ADD k 5 1; TS.ADD k 20 nan
      9 | Redis 8.6       | TS.CREATE k; TS.CREATERULE k d AGGREGATION countnan 10
      9 | Redis 8.6       | TS.CREATE k; TS.CREATERULE k d AGGREGATION countall 10
      9 | Redis 8.6       | TS.CREATE k DUPLICATE_POLICY last; TS.CREATERULE k d AGGREGATION sum 10; TS.ADD k 5 nan
      """)
  void aSeriesIsWrittenInTheOldestEncodingThatHoldsIt(int encoding, String reader, String commands) {
    server.run("TS.CREATE", "d");
    for (String command : commands.split("; ", -1))
      assertFalse(server.run((Object[]) command.split(" ", -1)) instanceof RespReply.Failure, command);
    List<byte[]> parts = parts("k");
    RdbValue.OfModule written = ModuleJoiner.whole(type, parts);
    assertEquals(encoding, written.id().version());

    List<byte[]> read = new ArrayList<>();
    ModuleInput.cut(written, type, read::add);
    assertEquals(type.nextChecksum(0, parts.getFirst()), type.nextChecksum(0, read.getFirst()));
    ModuleForm.Joiner joiner = type.joiner();
    parts.forEach(joiner::measure);
    assertEquals(Optional.ofNullable(reader), joiner.newerServerThan(RdbDialect.REDIS72));
    assertEquals(encoding == 9, joiner.newerServerThan(RdbDialect.REDIS74).isPresent());
    assertEquals(Optional.empty(), joiner.newerServerThan(RdbDialect.AUTO));
  }

  @Test
  void partsMayComeTwiceButNotOutOfOrderAndKeepTheRules() {
    server.run("TS.CREATE", "k");
    server.run("TS.CREATE", "d");
    server.run("TS.CREATERULE", "k", "d", "AGGREGATION", "std.s", 100_000);
    server.fill("k", 0, 70_000, _ -> random.nextInt(1_000) / 10.0);
    List<byte[]> parts = parts("k");
    assertEquals(3, parts.size());
    Key copy = SeriesServer.key("c");
    type.writePiece(server.tx, copy, 0, parts.get(0));
    assertEquals(DataType.GAP,
        assertThrows(CommandError.class, () -> type.writePiece(server.tx, copy, 2, parts.get(2))));
    for (int index : List.of(1, 1, 2)) type.writePiece(server.tx, copy, index, parts.get(index));
    assertEquals(server.samples("k"), server.samples("c"));
    assertArrayEquals(server.series("k").links.encode(), server.series("c").links.encode());
    assertTrue(type.areEqual(ModuleJoiner.whole(type, parts), ModuleJoiner.whole(type, parts("c"))));
    server.run("RESTORE", "dumped", 0, ((RespReply.Bulk) server.run("DUMP", "k")).array());
    assertEquals(server.samples("k"), server.samples("dumped"));
    assertTrue(server.series("dumped").links.isEmpty());
  }
}
