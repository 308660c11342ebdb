package io.vertikv.proof.roundtrip;

import static io.vertikv.proof.generate.Growth.filled;

import io.vertikv.proof.generate.Growth;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** The ways in which Redis' own types, raw keys and libraries grow. Those of module types are in their {@code TestedType}. */
enum CoreGrowth {
  STRING("string"), SPARSE_STRING("string"), HYPERLOGLOG("string"), HASH("hash"), EXPIRING_HASH("hash"), LIST("list"),
  SET("set"), SORTED_SET("zset"), STREAM("stream"), STREAM_GROUPS("stream"), RAW_KEYS(""), FUNCTIONS(""),
  WIDE_HASH("hash"), WIDE_LIST("list"), WIDE_SET("set"), WIDE_SORTED_SET("zset"), WIDE_STREAM("stream"),
  WIDE_RAW_KEY("");

  static final long FAR_MILLIS = 4_000_000_000_000L;
  private static final int CONSUMERS = 3;

  private final String type;

  CoreGrowth(String type) { this.type = type; }

  /** As TYPE answers; empty if it is no key of a database. */
  String type() { return type; }

  Growth growth() {
    return new Growth(name().toLowerCase(Locale.ROOT).replace('_', '-'), elementBytes(), _ -> beginning(), this::piece);
  }

  private int elementBytes() {
    boolean large = this == STREAM_GROUPS || this == RAW_KEYS || this == HYPERLOGLOG;
    return large ? Growth.LARGE_ELEMENT_BYTES : Growth.SMALL_ELEMENT_BYTES;
  }

  private List<String> beginning() {
    return switch (this) {
      case HASH, WIDE_HASH -> List.of("HSET @ f1 1 f2 2.5 f3 c 1 1 2 2");
      case EXPIRING_HASH -> List.of("HSETEX @ PXAT " + FAR_MILLIS + " FIELDS 5 f1 1 f2 2.5 f3 c 1 1 2 2");
      case LIST, WIDE_LIST -> List.of("RPUSH @ 1 2 3 4 5 m1 1 2");
      case SET, WIDE_SET -> List.of("SADD @ 1 2 3 4 5 m1");
      case SORTED_SET, WIDE_SORTED_SET -> List.of("ZADD @ 1 1 2 2 3 3 4 4 5 5 6 m1");
      case STREAM, STREAM_GROUPS, WIDE_STREAM -> List.of("XGROUP CREATE @ g1 0 MKSTREAM", "XGROUP CREATE @ g2 0");
      case STRING, SPARSE_STRING, HYPERLOGLOG, RAW_KEYS, FUNCTIONS, WIDE_RAW_KEY -> List.of();
    };
  }

  private List<List<String>> piece(Growth.Piece piece) {
    String key = piece.key();
    int offset = piece.offset();
    int width = name().startsWith("WIDE_") ? piece.bytes() : elementBytes();
    IntFunction<String> element = number -> filled(number, width);
    return switch (this) {
      case STRING -> List.of(List.of("APPEND", key, filled(offset, piece.bytes())));
      case SPARSE_STRING -> List.of(List.of("SETBIT", key, "" + (8L * (offset + piece.bytes()) - 1), "1"));
      case HYPERLOGLOG -> piece.inOneCommand(List.of("PFADD", key), n -> List.of(n + "a", n + "b", n + "c"));
      case HASH, WIDE_HASH -> piece.inOneCommand(List.of("HSET", key), n -> List.of("field" + n, element.apply(n)));
      case EXPIRING_HASH -> piece.inOneCommand(
          List.of("HSETEX", key, "PXAT", "" + (FAR_MILLIS + offset), "FIELDS", "" + piece.count()),
          n -> List.of("field" + n, element.apply(n)));
      case LIST, WIDE_LIST -> piece.inOneCommand(List.of("RPUSH", key), n -> List.of(element.apply(n)));
      case SET, WIDE_SET -> piece.inOneCommand(List.of("SADD", key), n -> List.of(element.apply(n)));
      case SORTED_SET, WIDE_SORTED_SET ->
        piece.inOneCommand(List.of("ZADD", key), n -> List.of(n + ".5", element.apply(n)));
      case STREAM, WIDE_STREAM -> Stream.concat(
          piece.commandEach(n -> List.of("XADD", key, "" + n, "f", element.apply(n), "g", filled(n, width / 8)))
              .stream(),
          Stream.of(List.of("XREADGROUP", "GROUP", "g1", "c" + (1 + piece.first() % CONSUMERS), "STREAMS", key, ">")))
          .toList();
      case STREAM_GROUPS -> piece.commandEach(n -> n % 2 == 0
          ? List.of("XGROUP", "CREATE", key, element.apply(n), "0")
          : List.of("XGROUP", "CREATECONSUMER", key, "g1", element.apply(n)));
      case RAW_KEYS, WIDE_RAW_KEY ->
        piece.inOneCommand(List.of("RAW.MSET"), n -> List.of(key + ":" + n, element.apply(n)));
      case FUNCTIONS -> List.of(List.of("FUNCTION", "LOAD",
          "#!lua name=grown%d\nredis.register_function('grown%d', function() return 1 end)\n--%s".formatted(offset,
              offset, filled(offset, piece.bytes()))));
    };
  }
}
