package io.vertikv.proof.generate;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Arguments of the commands on vector sets. Vectors have four dimensions and a length that is a power of two, so that no
 * server rounds, and the change feed's copies have the same bits.
 */
public final class VectorWords {
  private static final Map<String, Function<WordGenerator, String>> NAMED = Map.ofEntries(
      Map.entry("key", draw -> draw.chance(0.7) ? "v1" : draw.anyKey()),
      Map.entry("element", draw -> draw.oneOf("1", "2", "3", "m1", "")),
      Map.entry("blob", VectorWords::blob),
      Map.entry("dimensions", draw -> draw.chance(0.03) ? "1" : "4"),
      Map.entry("component", draw -> draw.oneOf("2", "-2")),
      Map.entry("dim", draw -> draw.oneOf("0", "5")),
      Map.entry("build-effort", draw -> draw.oneOf("200", "200", "200", "0")),
      Map.entry("search-effort", draw -> draw.oneOf("50", "1000", "1000001")),
      Map.entry("filter-effort", draw -> draw.oneOf("50", "1000", "0")),
      Map.entry("links", draw -> draw.oneOf("16", "16", "16", "8", "3")),
      Map.entry("attributes", draw -> draw.oneOf("{\"a\":1}", "{\"a\":2,\"b\":[\"x\"]}", "{\"b\":\"xy\"}", "[")),
      Map.entry("expression", draw -> draw.oneOf(".a", ".a > 1", "'x' in .b", "not (.a == 2)", "1", "1 +")),
      Map.entry("distance", draw -> draw.oneOf("0.1", "0.4", "0.9", "0")),
      // Which of equally near elements Redis leaves out is chance.
      Map.entry("count", draw -> draw.oneOf("5", "10", "0", "-2")),
      Map.entry("start", draw -> draw.oneOf("-", "-", "[2", "(2", "+", "2")),
      Map.entry("end", draw -> draw.oneOf("+", "+", "[3", "(3", "-", "[")));

  private VectorWords() {}

  public static boolean concerns(String command) {
    return command.matches("V(ADD|CARD|DIM|EMB|[GS]ETATTR|INFO|ISMEMBER|LINKS|RANDMEMBER|RANGE|REM|SIM)");
  }

  /** Null if these commands have no such argument. */
  static Function<WordGenerator, String> of(String argument) {
    return NAMED.get(argument);
  }

  /** Along one axis. */
  private static String blob(WordGenerator draw) {
    ByteBuffer floats = ByteBuffer.allocate(4 * Float.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    floats.putFloat(draw.number(4) * Float.BYTES, draw.oneOf(List.of(1f, -1f, 0.25f, 8f)));
    return new String(floats.array(), StandardCharsets.ISO_8859_1);
  }
}
