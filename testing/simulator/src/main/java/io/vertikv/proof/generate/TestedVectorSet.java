package io.vertikv.proof.generate;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Vector sets. Vectors have four dimensions and a length that is a power of two, so that no
 * server rounds, and the change feed's copies have the same bits.
 */
final class TestedVectorSet implements TestedType {
  private static final Pattern COMMANDS = Pattern
      .compile("V(ADD|CARD|DIM|EMB|[GS]ETATTR|INFO|ISMEMBER|LINKS|RANDMEMBER|RANGE|REM|SIM)");
  private static final Map<String, Function<WordGenerator, String>> NAMED = Map.ofEntries(
      Map.entry("key", draw -> draw.chance(0.7) ? "v1" : draw.anyKey()),
      Map.entry("element", draw -> draw.oneOf("1", "2", "3", "m1", "")),
      Map.entry("blob", TestedVectorSet::blob),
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

  @Override
  public String name() { return "vectorset"; }

  @Override
  public boolean concerns(String command) { return COMMANDS.matcher(command).matches(); }

  @Override
  public List<String> keys() { return List.of("v1"); }

  @Override
  public Function<WordGenerator, String> word(String command, String argument) { return NAMED.get(argument); }

  /** A spoiled vector would be rounded, and Redis writes the names of these commands in upper case in its errors. */
  @Override
  public boolean maySpoil() { return false; }

  @Override
  public List<String> sample() {
    return List.of("VADD @ VALUES 4 2 2 2 2 1 SETATTR #", "VADD @ VALUES 4 2 2 -2 2 #");
  }

  @Override
  public List<String> reads() { return List.of("VSIM @ ELE 1 WITHSCORES WITHATTRIBS"); }

  @Override
  public List<Growth> growths() {
    return List.of(new Growth("vectors", Growth.LARGE_ELEMENT_BYTES,
        _ -> List.of("VADD @ VALUES 4 2 2 2 2 1", "VADD @ VALUES 4 2 -2 2 2 2 SETATTR {}", "VADD @ VALUES 4 0 0 0 1 3"),
        piece -> piece.commandEach(n -> List.of("VADD", piece.key(), "VALUES", "4", "0", "" + (1 << n % 20), "0", "0",
            "e" + n, "SETATTR", Growth.filled(n, Growth.LARGE_ELEMENT_BYTES)))));
  }

  /** Along one axis. */
  private static String blob(WordGenerator draw) {
    ByteBuffer floats = ByteBuffer.allocate(4 * Float.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    floats.putFloat(draw.number(4) * Float.BYTES, draw.oneOf(List.of(1f, -1f, 0.25f, 8f)));
    return new String(floats.array(), StandardCharsets.ISO_8859_1);
  }
}
