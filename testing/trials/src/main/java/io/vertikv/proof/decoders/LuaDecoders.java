package io.vertikv.proof.decoders;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.vertikv.lua.Lua;
import io.vertikv.lua.LuaError;
import io.vertikv.lua.LuaString;
import io.vertikv.lua.LuaTable;
import io.vertikv.lua.RunMonitor;
import io.vertikv.lua.compile.LuaCompiler;
import io.vertikv.lua.library.JsonLibrary;
import io.vertikv.lua.library.MessagePackLibrary;
import io.vertikv.lua.library.StructLibrary;
import io.vertikv.proof.decoders.TestedDecoder.MemoryBound;
import io.vertikv.proof.decoders.TestedDecoder.Vocabulary;
import io.vertikv.proof.lua.LuaPrograms;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** The compiler of Lua, and the libraries that decode strings. {@code trial lua-fuzz} runs damaged programs in a node. */
final class LuaDecoders {
  private static final List<Class<? extends Exception>> LUA_ERROR = List.of(LuaError.class);
  private static final MemoryBound MEMORY = new MemoryBound(4L * AnnouncedMemory.BYTES_MAX, 256);
  private static final List<String> FORMAT_PARTS = List.of("b", "B", "h", "<H", ">l", "L", "T", "i", "I3", "!4i8", "f",
      "d", "x", " ", "s",
      "c3", "Bc0");
  private static final int DEPTH_MAX = 3;

  /** Lets a run take any time, which the judge watches. */
  private static final class MemoryLimit implements RunMonitor {
    @Override
    public void ran(long steps) {}

    @Override
    public void holds(long bytes) {}

    @Override
    public RuntimeException outOfMemory() { return new AnnouncedMemory.Refused(); }
  }

  private LuaDecoders() {}

  static TestedDecoder source() {
    LuaPrograms programs = new LuaPrograms();
    return new TestedDecoder(
        random -> new DecoderSample("program", programs.body(random.nextLong()).getBytes(ISO_8859_1),
            input -> run(lua -> LuaCompiler.compile(lua, input.bytes(), 0, "@script"))),
        Vocabulary.of(
            "( ) { } [ ] [[ ]] [=[ --[[ -- \" ' \\ \\256 \n .. ... , ; = - # ^ .a a, a.. a= 0x 1e not and do end if then "
                + "elseif function function() local return break repeat until while for in \0 \33Lua",
            LengthForm.DECIMAL),
        LUA_ERROR, MEMORY);
  }

  static TestedDecoder json() {
    return ofLibrary(lua -> new JsonLibrary(lua).table(), "encode", "decode",
        Vocabulary.of("{ } [ ] {\"a\": , : \" \\ \\u \\ud800 \\udc00 \\u0000 - e 0x nan inf null true \0",
            LengthForm.DECIMAL));
  }

  static TestedDecoder messagePack() {
    return ofLibrary(MessagePackLibrary::open, "pack", "unpack",
        Vocabulary.of(
            "\201 \201\1 \221 \300 \301 \304 \312 \313\177\370 \317 \323 \331 \332 \333 \334 \335 \336 \337 \333\177\377\377\377 "
                + "\335\177\377\377\377 \337\377\377\377\377",
            LengthForm.BIG_ENDIAN));
  }

  private static TestedDecoder ofLibrary(Function<Lua, LuaTable> library, String encoder, String decoder,
      Vocabulary vocabulary) {
    return new TestedDecoder(random -> {
      LuaString encoded = (LuaString) run(
          lua -> lua.call(library.apply(lua).get(lua.constant(encoder)), value(lua, 0, random)));
      return new DecoderSample(decoder, encoded.bytes(),
          input -> run(lua -> lua.call(library.apply(lua).get(lua.constant(decoder)), string(lua, input.bytes()))));
    }, vocabulary, LUA_ERROR, MEMORY);
  }

  /** Either the format or the data is damaged. */
  static TestedDecoder struct() {
    return new TestedDecoder(random -> {
      byte[] format = String.join("", Draws.some(6, random, () -> Draws.oneOf(FORMAT_PARTS, random)))
          .getBytes(ISO_8859_1);
      // Small bytes are the lengths of c0 and the ends of s.
      byte[] data = new byte[100];
      for (int i = 0; i < data.length; i++) data[i] = (byte) random.nextInt(4);
      return random.nextBoolean()
          ? new DecoderSample("format", format, input -> unpack(input.bytes(), data))
          : new DecoderSample("data for " + new String(format, ISO_8859_1), data,
              input -> unpack(format, input.bytes()));
    }, Vocabulary.of("b i I c c0 dc0 lc0 s x ! < > = \0 \377", LengthForm.DECIMAL, LengthForm.LITTLE_ENDIAN), LUA_ERROR,
        MEMORY);
  }

  private static void unpack(byte[] format, byte[] data) {
    run(lua -> lua.call(StructLibrary.open(lua).get(lua.constant("unpack")), string(lua, format), string(lua, data)));
  }

  private static Object run(Function<Lua, Object> task) {
    Lua lua = new Lua();
    return lua.run(new MemoryLimit(), AnnouncedMemory.BYTES_MAX, _ -> task.apply(lua));
  }

  private static LuaString string(Lua lua, byte[] bytes) { return lua.string(bytes, 0, bytes.length); }

  private static Object value(Lua lua, int depth, RandomGenerator random) {
    return switch (depth == 0 ? 4 : random.nextInt(depth < DEPTH_MAX ? 6 : 4)) {
      case 0 -> random.nextBoolean();
      case 1 -> random.nextGaussian();
      case 2 -> (double) (random.nextLong() >> random.nextInt(Long.SIZE));
      case 3 -> string(lua, Draws.bytes(40, random));
      default -> table(lua, depth, random);
    };
  }

  private static LuaTable table(Lua lua, int depth, RandomGenerator random) {
    LuaTable table = lua.table(0, 0);
    boolean isArray = random.nextBoolean();
    int count = random.nextInt(5);
    for (int i = 1; i <= count; i++) {
      if (isArray) table.set(i, value(lua, depth + 1, random));
      else table.set("field" + i, value(lua, depth + 1, random));
    }
    return table;
  }
}
