package io.vertikv.proof.decoders;

import io.vertikv.proof.generate.TestedType;
import io.vertikv.proof.generate.TestedTypes;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.reply.RespReply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** Values of every type, as DUMP gives them. */
final class DumpedValues {
  static final String KEY = "key";

  /**
   * A payload of DUMP.
   *
   * @param uses lines as in {@link TestedType}, which read and change a value of the type
   */
  record Dumped(String name, byte[] payload, List<String> uses) {}

  private static final List<String> OF_STRING = List.of("APPEND @ x");
  private static final List<String> OF_LIST = List.of("LRANGE @ 0 -1", "LPOP @");
  private static final List<String> OF_SET = List.of("SMEMBERS @", "SADD @ x");
  private static final List<String> OF_SORTED_SET = List.of("ZRANGE @ 0 -1 WITHSCORES", "ZPOPMIN @");
  private static final List<String> OF_HASH = List.of("HGETALL @", "HTTL @ FIELDS 1 a", "HDEL @ a");
  private static final List<String> OF_STREAM = List.of("XINFO STREAM @ FULL", "XINFO GROUPS @", "XREVRANGE @ + -",
      "XPENDING @ g", "XAUTOCLAIM @ g other 0 0", "XREADGROUP GROUP g c STREAMS @ >", "XADD @ MAXLEN 1 * a 1");
  private static final String[] STREAM = {"XADD @ 1-1 a 1 b 2", "XADD @ 1-2 a 3 b 4", "XADD @ 5-0 c #",
      "XADD @ 7-7 a 1",
      "XGROUP CREATE @ g 0", "XREADGROUP GROUP g c COUNT 3 STREAMS @ >", "XDEL @ 1-2"};

  private DumpedValues() {}

  static List<Dumped> all() {
    byte[] ofValkey = RdbPayload.inOtherDialect(hashWithTtls().payload());
    return Stream.concat(ofRedis().stream(), Stream.of(new Dumped("hash of Valkey", ofValkey, OF_HASH))).toList();
  }

  /** The values that a file of Redis can hold. */
  static List<Dumped> ofRedis() {
    List<Dumped> all = new ArrayList<>(List.of(
        made("string", OF_STRING, "SET @ #"),
        made("list", OF_LIST, "RPUSH @ a 1 # -70000"),
        made("set", OF_SET, "SADD @ a 1 #"),
        made("sorted set", OF_SORTED_SET, "ZADD @ 1 a -inf b 2.5 #"),
        made("hash", OF_HASH, "HSET @ a 1 b #"),
        hashWithTtls(),
        made("HyperLogLog", List.of("PFCOUNT @", "PFADD @ x", "PFMERGE other @"), "PFADD @ a b c d e f g h"),
        made("stream", OF_STREAM, STREAM),
        made("stream with producers", OF_STREAM, "XADD @ IDMP p i * a 1", "XADD @ IDMPAUTO q * a 2",
            "XGROUP CREATE @ g 0")));
    all.addAll(packed());
    for (TestedType type : TestedTypes.ALL) all.add(ofModule(type));
    all.addAll(largerModuleValues());
    return all;
  }

  private static Dumped hashWithTtls() {
    return made("hash with TTLs", OF_HASH, "HSET @ a 1 b #", "HEXPIRE @ 100 FIELDS 1 a");
  }

  private static Dumped ofModule(TestedType type) {
    // LOADCHUNK takes only the bytes of a filter.
    return ofModule(type.name(),
        type.sample().stream().filter(line -> !line.contains("LOADCHUNK")).toArray(String[]::new));
  }

  private static Dumped ofModule(String name, String... lines) {
    TestedType type = TestedTypes.named(name).orElseThrow();
    return made(name, Stream.concat(type.reads().stream(), Stream.of(lines).skip(1)).toList(), lines);
  }

  /** Values with the parts that the smallest ones lack. */
  private static List<Dumped> largerModuleValues() {
    return List.of(
        ofModule("MBbloom--", "BF.RESERVE @ 0.1 2 EXPANSION 2", "BF.MADD @ a b c d e f g h", "BF.CARD @"),
        ofModule("MBbloomCF", "CF.RESERVE @ 4 BUCKETSIZE 2 EXPANSION 2", "CF.INSERT @ ITEMS a b c d e f g h",
            "CF.DEL @ a"),
        ofModule("TSDB-TYPE", "TS.CREATE @ ENCODING UNCOMPRESSED CHUNK_SIZE 48 RETENTION 900 DUPLICATE_POLICY SUM",
            "TS.MADD @ 1 1 @ 2 2 @ 3 3 @ 40 4 @ 500 5"),
        ofModule("TDIS-TYPE", "TDIGEST.CREATE @ COMPRESSION 2", "TDIGEST.ADD @" + " 1 2 3 5 8 13".repeat(5)),
        ofModule("vectorset", "VADD @ VALUES 2 1 2 1 NOQUANT", "VADD @ VALUES 2 2 1 b NOQUANT SETATTR {\"n\":1}"),
        ofModule("vectorset", "VADD @ VALUES 2 1 2 1 BIN", "VADD @ VALUES 2 -2 1 b BIN"));
  }

  private static Dumped made(String name, List<String> uses, String... lines) {
    ScratchTx tx = new ScratchTx();
    for (String line : lines) tx.run(words(line));
    return new Dumped(name, bytes(tx.run("DUMP", KEY)), uses);
  }

  static byte[] bytes(RespReply reply) {
    RespReply.Bulk bulk = (RespReply.Bulk) reply;
    return Arrays.copyOfRange(bulk.array(), bulk.offset(), bulk.offset() + bulk.length());
  }

  static Object[] words(String line) { return TestedType.words(line, KEY, "text").toArray(); }

  /** The forms that Redis writes and VertiKV only reads. Each begins with its type. */
  private static List<Dumped> packed() {
    // The entries are "a", 1, "b" and 300; a listpack's end with their length, and a ziplist's begin with that of the previous one.
    String listpack = "12 12000000 0400 816102 0101 816202 c12c02 ff";
    String ziplist = "17 17000000 12000000 0400 000161 03f2 020162 03c02c01 ff";
    return List.of(
        written("LZF", OF_STRING, "00 c3 06 16 016162 e00b01"),
        written("integer", OF_STRING, "00 c2 40420f00"),
        written("sorted set as text", OF_SORTED_SET, "03 02 0161 03312e35 0162 fe"),
        written("zipmap", OF_HASH, "09 08 01 0161 01013100 ff"),
        written("ziplist", OF_LIST, "0a" + ziplist),
        written("intset", OF_SET, "0b 0c 02000000 02000000 0100 0200"),
        written("sorted set in a ziplist", OF_SORTED_SET, "0c" + ziplist),
        written("hash in a ziplist", OF_HASH, "0d" + ziplist),
        written("list of ziplists", OF_LIST, "0e 02" + ziplist + ziplist),
        written("hash in a listpack", OF_HASH, "10" + listpack),
        written("sorted set in a listpack", OF_SORTED_SET, "11" + listpack),
        written("list of listpacks", OF_LIST, "12 02 02" + listpack + "01 0161"),
        written("set in a listpack", OF_SET, "14" + listpack),
        written("hash with TTLs in a listpack", OF_HASH,
            "19 0000000000020000 16 16000000 0300 816102 0101 f4000000000002000009 ff"));
  }

  private static Dumped written(String name, List<String> uses, String hexDigits) {
    String version = "0c00";
    return new Dumped(name, RdbDecoders.withChecksum(HexFormat.of().parseHex(hexDigits.replace(" ", "") + version)),
        uses);
  }
}
