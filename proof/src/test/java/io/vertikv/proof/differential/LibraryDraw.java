package io.vertikv.proof.differential;

import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws a script of one expression, about values and the libraries that Redis gives to scripts. Characters stand for bytes. */
final class LibraryDraw {
  private static final int DEPTH_MAX = 4;

  private final Random random;

  LibraryDraw(long seed) { this.random = new Random(seed); }

  String script() {
    return switch (random.nextInt(15)) {
      case 0 -> "return " + value(0);
      case 1 -> "redis.setresp(3) return " + value(0);
      case 2, 3 -> "return cjson.encode(" + value(0) + ")";
      case 4, 5 -> "return cjson.encode(cjson.decode(" + quoted(json(0)) + "))";
      case 6 -> "return cjson.decode(" + quoted(json(0)) + ")";
      case 7 -> "return cmsgpack.pack(" + several(1, 3, () -> value(0)) + ")";
      case 8 -> "return {cmsgpack.unpack(cmsgpack.pack(" + several(1, 3, () -> value(0)) + "))}";
      case 9 ->
        "return {cmsgpack." + one("unpack(%s)", "unpack_one(%s)", "unpack_limit(%s,2)").formatted(bytes(12)) + "}";
      case 10 -> "return struct.pack(\"" + layout() + "\"," + several(1, 6, this::plain) + ")";
      case 11 -> {
        String layout = layout();
        yield "local p=struct.pack(\"" + layout + "\"," + several(6, 6, this::plain) + ") return {#p,struct.unpack(\""
            + layout
            + "\",p)}";
      }
      case 12 -> "local r={struct.unpack(\"" + layout() + "\"," + bytes(40) + one("", "", ",3", ",0")
          + ")} for i=1,#r do r[i]=tostring(r[i]) end return r";
      case 13 -> "return bit."
          + one("tobit", "bnot", "bswap", "band", "bor", "bxor", "lshift", "rshift", "arshift", "rol", "ror",
              "tohex")
          + "(" + several(1, 3, this::plain) + ")";
      default -> "redis.call('set','n'," + number() + ") return {redis.call('get','n'),tostring(" + number() + ")}";
    };
  }

  private String one(String... all) { return all[random.nextInt(all.length)]; }

  private String several(int least, int most, Supplier<String> each) {
    return Stream.generate(each).limit(least + random.nextInt(most - least + 1)).collect(Collectors.joining(","));
  }

  private String plain() { return random.nextInt(3) == 0 ? text() : number(); }

  private String bytes(int most) {
    return "\""
        + Stream.generate(() -> "\\%03d".formatted(random.nextInt(3) == 0 ? random.nextInt(4) : random.nextInt(256)))
            .limit(1 + random.nextInt(most)).collect(Collectors.joining())
        + "\"";
  }

  private String text() {
    return switch (random.nextInt(6)) {
      case 0 -> "\"\"";
      case 1 -> bytes(12);
      case 2 -> "string.rep(\"a\"," + one("1", "15", "31", "255", "256", "65535", "65536") + ")";
      default -> "\"" + several(1, 4, () -> one("a", "b", "/", "1", " ", "\\n", "2", ".", "e")).replace(",", "") + "\"";
    };
  }

  private String number() {
    return switch (random.nextInt(8)) {
      case 0 -> one("0", "-0", "1/0", "-1/0", "0/0");
      case 1, 2, 3 ->
        one("", "-") + one("1", "31", "32", "33", "127", "128", "255", "256", "32768", "65535", "65536", "2147483647",
            "2147483648", "4294967295", "4294967296", "2^52", "2^53", "2^63", "2^64") + one("", "", "+1", "-1");
      case 4, 5 -> Double.toString(random.nextDouble(-10, 10));
      // Not 10^n: the last digit of a power differs between maths libraries.
      case 6 -> random.nextDouble(-1, 1) + "*1e" + random.nextInt(-30, 30);
      default -> random.nextInt(-9, 9) + "/" + one("2", "3", "4", "7");
    };
  }

  private String value(int depth) {
    int kind = random.nextInt(depth < DEPTH_MAX ? 12 : 7);
    if (kind < 2) return text();
    if (kind < 5) return number();
    if (kind == 5) return one("true", "false", "nil", "cjson.null");
    if (kind == 6) return one("{}", "nil", "1", "1", "function() end");
    Supplier<String> item = () -> value(depth + 1);
    Supplier<String> entry = () -> "[" + one("1", "2", "3", "-1", "12", "1.5", "\"a\"", "\"b\"", "\"x y\"") + "]="
        + item.get();
    return "{" + several(0, 4, kind < 9 ? item : entry) + "}";
  }

  private String json(int depth) {
    int kind = random.nextInt(depth < DEPTH_MAX ? 14 : 8);
    if (random.nextInt(40) == 0)
      return one("", "[", "]", "{", ",", ":", "nul", "x", "\"", "+1", "01", "0x1F", "5.", "1e", "-", "inf", "-Infinity",
          "NaN");
    if (kind < 2)
      return "\"" + several(0, 5,
          () -> one("a", "z", " ", "\\n", "\\\"", "\\\\", "\\/", "\\u0041", "\\u00e9", "\\ud83d\\ude00", "\\ud83d",
              "\\u12", "\\x"))
          .replace(",", "") + "\"";
    if (kind < 5) return one(Integer.toString(random.nextInt(-99, 99)), Double.toString(random.nextDouble(-1e9, 1e9)));
    if (kind < 8) return one("true", "false", "null", "[]", "{}");
    String space = one("", " ", "\n");
    if (kind < 11) return "[" + space + several(0, 4, () -> json(depth + 1) + space) + "]";
    return "{" + several(0, 3, () -> "\"" + one("a", "b", "c") + "\"" + space + ":" + json(depth + 1)) + "}";
  }

  private String layout() {
    return several(1, 5, () -> random.nextInt(50) == 0
        ? one("z", "!3", "i40", "c")
        : one("<", ">", "!", "!4", "!2", "b", "B", "h", "H", "i", "I", "i3", "I5", "i8", "I8", "l", "L", "T", "f", "d",
            "x", "s", "c0", "c1",
            "c3", " ", "i2", "i16"))
        .replace(",", "");
  }

  private static String quoted(String text) {
    return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
  }
}
