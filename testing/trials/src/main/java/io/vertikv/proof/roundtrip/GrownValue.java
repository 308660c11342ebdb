package io.vertikv.proof.roundtrip;

import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The ways in which a value grows: by many small commands, or, for the wide ones, by elements of the greatest length.
 * Each value begins with the fields, members, groups and paths that the generator names, so that its commands find them.
 */
public enum GrownValue {
  STRING("string"), SPARSE_STRING("string"), HYPERLOGLOG("string"), HASH("hash"), EXPIRING_HASH("hash"), LIST("list"),
  SET("set"), SORTED_SET("zset"), STREAM("stream"), STREAM_GROUPS("stream"), JSON_ARRAY("ReJSON-RL"),
  JSON_OBJECT("ReJSON-RL"), JSON_STRING("ReJSON-RL"), BLOOM("MBbloom--"), CUCKOO("MBbloomCF"), RAW_KEYS(""),
  SUGGESTIONS("trietype0"), VECTORS("vectorset"),
  FUNCTIONS(""), WIDE_HASH("hash"), WIDE_LIST("list"), WIDE_SET("set"), WIDE_SORTED_SET("zset"), WIDE_STREAM("stream"),
  WIDE_RAW_KEY("");

  /** The default of limits.bulk-length. */
  private static final int ARGUMENT_BYTES_MAX = 16 << 20;
  private static final int PIECE_BYTES = 256 << 10;
  private static final int PIECE_BYTES_MIN = 32 << 10;
  /** Some commands read the whole value, so the number of pieces must not grow with its size. */
  private static final int PIECES = 10;
  private static final int ELEMENT_BYTES = 150;
  /** Of a group's name, of a raw value, and of the part of a filter that gets one item. */
  private static final int BLOCK_BYTES = 1 << 10;
  private static final int CONSUMERS = 3;
  private static final long FAR_MILLIS = 4_000_000_000_000L;
  private static final String DOCUMENT = "{\"a\":[1,2],\"data\":%s,\"b\":{\"a\":[3],\"b\":\"x\",\"c\":4},\"c\":true}";

  private final String type;

  GrownValue(String type) { this.type = type; }

  /** As TYPE answers; empty if it is no key of a database. */
  String type() { return type; }

  boolean isWide() { return name().startsWith("WIDE_"); }

  /** The value on whose samples the commands for this one are chosen. */
  GrownValue sampledAs() {
    return isWide() && !type.isEmpty() ? valueOf(name().substring("WIDE_".length())) : this;
  }

  @Override
  public String toString() { return name().toLowerCase(Locale.ROOT).replace('_', '-'); }

  /** The commands that make a value with a TTL that is small enough for the node to accept them all. */
  List<List<String>> commands(String key, int bytes) {
    List<List<String>> commands = new ArrayList<>(beginning(key, bytes));
    for (int offset = 0; offset < bytes; offset += PIECE_BYTES)
      commands.addAll(piece(key, offset, Math.min(PIECE_BYTES, bytes - offset)));
    commands.add(List.of("PEXPIREAT", key, "" + FAR_MILLIS));
    return commands;
  }

  /** Grows the value to that size, or as near to a limit as smaller and smaller pieces get. Returns what happened. */
  String grow(SmallNode node, String key, int bytes) throws IOException {
    node.pipeline(beginning(key, bytes));
    int pieceBytes = isWide() ? ARGUMENT_BYTES_MAX : Math.max(PIECE_BYTES, bytes / PIECES);
    int offset = 0;
    String refusal = "";
    while (offset < bytes && pieceBytes >= PIECE_BYTES_MIN) {
      int next = Math.min(pieceBytes, bytes - offset);
      List<WireReply> errors = node.pipeline(piece(key, offset, next)).stream()
          .filter(WireReply.Failure.class::isInstance).toList();
      if (errors.isEmpty()) {
        offset += next;
      } else {
        refusal = ", then " + ((WireReply.Failure) errors.getFirst()).message();
        pieceBytes = next / 4;
      }
    }
    if (offset == 0) throw new IOException(this + " does not grow" + refusal);
    return String.format(Locale.ROOT, "%s: %,d bytes%s", this, offset, refusal);
  }

  private List<List<String>> beginning(String key, int bytes) {
    List<String> lines = switch (this) {
      case HASH, WIDE_HASH -> List.of("HSET @ f1 1 f2 2.5 f3 c 1 1 2 2");
      case EXPIRING_HASH -> List.of("HSETEX @ PXAT " + FAR_MILLIS + " FIELDS 5 f1 1 f2 2.5 f3 c 1 1 2 2");
      case LIST, WIDE_LIST -> List.of("RPUSH @ 1 2 3 4 5 m1 1 2");
      case SET, WIDE_SET -> List.of("SADD @ 1 2 3 4 5 m1");
      case SORTED_SET, WIDE_SORTED_SET -> List.of("ZADD @ 1 1 2 2 3 3 4 4 5 5 6 m1");
      case STREAM, STREAM_GROUPS, WIDE_STREAM -> List.of("XGROUP CREATE @ g1 0 MKSTREAM", "XGROUP CREATE @ g2 0");
      case JSON_ARRAY -> List.of("JSON.SET @ $ " + DOCUMENT.formatted("[]"));
      case JSON_OBJECT -> List.of("JSON.SET @ $ " + DOCUMENT.formatted("{}"));
      case JSON_STRING -> List.of("JSON.SET @ $ " + DOCUMENT.formatted("\"\""));
      case BLOOM -> List.of("BF.RESERVE @ 0.01 " + bytes * 2L / 3);
      case CUCKOO -> List.of("CF.RESERVE @ " + bytes, "CF.INSERT @ ITEMS 1 2 3 4 5 i1 i2 i3");
      case VECTORS ->
        List.of("VADD @ VALUES 4 2 2 2 2 1", "VADD @ VALUES 4 2 -2 2 2 2 SETATTR {}", "VADD @ VALUES 4 0 0 0 1 3");
      case SUGGESTIONS -> List.of("FT.SUGADD @ a 1 PAYLOAD p", "FT.SUGADD @ ab 1", "FT.SUGADD @ 1 -1");
      case STRING, SPARSE_STRING, HYPERLOGLOG, RAW_KEYS, FUNCTIONS, WIDE_RAW_KEY -> List.of();
    };
    return lines.stream().map(line -> List.of(line.replace("@", key).split(" "))).toList();
  }

  /** The commands that add the bytes from that offset on. */
  private List<List<String>> piece(String key, int offset, int bytes) {
    int width = isWide() ? bytes : switch (this) {
      case STREAM_GROUPS, RAW_KEYS, BLOOM, CUCKOO, SUGGESTIONS, VECTORS, HYPERLOGLOG -> BLOCK_BYTES;
      default -> ELEMENT_BYTES;
    };
    // Ids must rise, also when the pieces get smaller.
    int first = 1 + offset / (isWide() ? ELEMENT_BYTES : width);
    int count = Math.max(1, bytes / width);
    IntFunction<String> element = number -> filled(number, width);
    Elements all = (words, each) -> List.of(Stream
        .concat(words.stream(), IntStream.range(first, first + count).mapToObj(each).flatMap(List::stream)).toList());
    return switch (this) {
      case STRING -> List.of(List.of("APPEND", key, filled(offset, bytes)));
      case SPARSE_STRING -> List.of(List.of("SETBIT", key, "" + (8L * (offset + bytes) - 1), "1"));
      case HYPERLOGLOG -> all.with(List.of("PFADD", key), n -> List.of(n + "a", n + "b", n + "c"));
      case HASH, WIDE_HASH -> all.with(List.of("HSET", key), n -> List.of("field" + n, element.apply(n)));
      case EXPIRING_HASH -> all.with(List.of("HSETEX", key, "PXAT", "" + (FAR_MILLIS + offset), "FIELDS", "" + count),
          n -> List.of("field" + n, element.apply(n)));
      case LIST, WIDE_LIST -> all.with(List.of("RPUSH", key), n -> List.of(element.apply(n)));
      case SET, WIDE_SET -> all.with(List.of("SADD", key), n -> List.of(element.apply(n)));
      case SORTED_SET, WIDE_SORTED_SET -> all.with(List.of("ZADD", key), n -> List.of(n + ".5", element.apply(n)));
      case STREAM, WIDE_STREAM -> Stream.concat(
          IntStream.range(first, first + count)
              .mapToObj(n -> List.of("XADD", key, "" + n, "f", element.apply(n), "g", filled(n, width / 8))),
          Stream.of(List.of("XREADGROUP", "GROUP", "g1", "c" + (1 + first % CONSUMERS), "STREAMS", key, ">"))).toList();
      case STREAM_GROUPS -> IntStream.range(first, first + count)
          .mapToObj(n -> n % 2 == 0
              ? List.of("XGROUP", "CREATE", key, element.apply(n), "0")
              : List.of("XGROUP", "CREATECONSUMER", key, "g1", element.apply(n)))
          .toList();
      case JSON_ARRAY -> List.of(List.of("JSON.ARRAPPEND", key, "$.data", "[" + "7,".repeat(bytes / 2 - 2) + "7]"));
      case JSON_OBJECT -> List.of(List.of("JSON.MERGE", key, "$.data", IntStream.range(first, first + count)
          .mapToObj(n -> '"' + element.apply(n) + "\":" + n).collect(Collectors.joining(",", "{", "}"))));
      case JSON_STRING -> List.of(List.of("JSON.STRAPPEND", key, "$.data", '"' + filled(offset, bytes) + "\\n\""));
      case BLOOM -> all.with(List.of("BF.MADD", key), n -> List.of("item" + n));
      case CUCKOO -> all.with(List.of("CF.INSERT", key, "ITEMS"), n -> List.of(n + "a", n + "b", n + "c", n + "d"));
      case VECTORS -> IntStream.range(first, first + count)
          .mapToObj(n -> List.of("VADD", key, "VALUES", "4", "0", "" + (1 << n % 20), "0", "0", "e" + n, "SETATTR",
              element.apply(n)))
          .toList();
      case SUGGESTIONS -> IntStream.range(first, first + count)
          .mapToObj(n -> List.of("FT.SUGADD", key, "text" + n, "" + n, "PAYLOAD", element.apply(n))).toList();
      case RAW_KEYS, WIDE_RAW_KEY -> all.with(List.of("RAW.MSET"), n -> List.of(key + ":" + n, element.apply(n)));
      case FUNCTIONS -> List.of(List.of("FUNCTION", "LOAD",
          "#!lua name=grown%d\nredis.register_function('grown%d', function() return 1 end)\n--%s".formatted(offset,
              offset, filled(offset, bytes))));
    };
  }

  /** One command: these words, then those of each element of a piece. */
  @FunctionalInterface
  private interface Elements {
    List<List<String>> with(List<String> words, IntFunction<List<String>> each);
  }

  /** The number over and over, so that a part that is moved or lost changes the text. */
  private static String filled(int number, int bytes) {
    String unit = number + ".";
    return unit.repeat(bytes / unit.length() + 1).substring(0, bytes);
  }
}
