package io.vertikv.resp.lua;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.function.ToIntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What may come out of a script, and that nothing else does: no endless loop, no memory without end, no exception of the wrong side. */
class LuaMachineTest {
  private static final long BYTES_MAX = 8 << 20;
  private static final long INSTRUCTIONS_MAX = 300_000;
  private static final byte[] PRELUDE = """
      local host = ...
      do
        local function deeper() host() pcall(deeper) end
        pcall(deeper)
        local function down(levels) if levels <= 0 then host(1, 2) else pcall(down, levels - 1) end end
        down(host(1))
      end
      local globals = {host = host, pcall = pcall, error = error, string = string, coroutine = coroutine, tostring = tostring}
      return function(script, a, b) return script(a, b) end, function(raised) return raised end, globals
      """
      .getBytes(UTF_8);

  private static final class TooLong extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private LuaMachine machine;

  @BeforeEach
  void start() {
    assumeTrue(LuaLibrary.here().isThere(), LuaLibrary.here().missing());
    machine = new LuaMachine(PRELUDE);
  }

  @AfterEach
  void close() {
    if (machine != null) machine.close();
  }

  private <T> T run(String script, ToIntFunction<LuaStack> host, LuaMachine.Result<T> result) {
    int loaded = machine.load(script.getBytes(UTF_8), "@test");
    try {
      return machine.run(loaded, BYTES_MAX, new LuaHost() {
        @Override
        public int call(LuaStack stack) { return host.applyAsInt(stack); }

        @Override
        public void ran(long instructions) {
          if (instructions > INSTRUCTIONS_MAX) throw new TooLong();
        }
      }, stack -> {
        stack.push(allBytes());
        stack.push(2.5);
      }, result);
    } finally {
      machine.forget(loaded);
    }
  }

  private String run(String script) {
    return run(script, stack -> 0, (stack, failed) -> (failed ? "failed: " : "")
        + (stack.type(1) == LuaStack.Type.STRING ? stack.text(1) : stack.number(1)));
  }

  private static byte[] allBytes() {
    byte[] all = new byte[256];
    for (int i = 0; i < all.length; i++) all[i] = (byte) i;
    return all;
  }

  @Test
  void everyByteCrossesBothWays() {
    assertArrayEquals(allBytes(), run("local bytes = ... return host(bytes)", stack -> {
      stack.push(stack.bytes(1));
      return 1;
    }, (stack, failed) -> stack.bytes(1)));
  }

  @Test
  void anErrorKnowsItsLineThoughTheCallIsTheLastThing() {
    assertEquals("failed: test:2: no", run("local function f() error('no', 2) end\nreturn f()"));
  }

  @Test
  void whatTheHostThrowsPassesEveryPcallAndTheNextScriptRuns() {
    IllegalStateException thrown = new IllegalStateException("not in memory");
    assertSame(thrown, assertThrows(IllegalStateException.class,
        () -> run("while true do pcall(function() while true do pcall(host) end end) end", stack -> {
          throw thrown;
        }, (stack, failed) -> null)));
    assertEquals("3.0", run("return 1 + 2"));
  }

  @Test
  void whatTheHostThrowsPassesCoroutines() {
    assertThrows(IllegalStateException.class,
        () -> run("""
            local inner = coroutine.create(function() host() end)
            local outer = coroutine.create(function() coroutine.resume(inner) while true do end end)
            coroutine.resume(outer)
            while true do end
            """, stack -> {
          throw new IllegalStateException();
        }, (stack, failed) -> null));
    assertEquals("3.0", run("return 1 + 2"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"while true do end", "while true do pcall(function() while true do end end) end",
      "coroutine.wrap(function() while true do end end)()",
      "while true do coroutine.resume(coroutine.create(function() while true do end end)) end",
      "local function f() return f() end return f()"
  })
  void whatNeverEndsIsEnded(String script) {
    try {
      assertTrue(run(script).contains("stack overflow"));
    } catch (TooLong ended) {
      assertEquals("3.0", run("return 1 + 2"));
    }
  }

  @Test
  void memoryHasALimitThatNoStepGoesOver() {
    assertEquals("failed: not enough memory", run("local s = 'x' for i = 1, 40 do s = s .. s end return #s"));
    assertEquals("failed: not enough memory", run("local t = {} for i = 1, 1e9 do t[i] = {} end"));
    machine.collect();
    assertTrue(machine.bytes() < BYTES_MAX / 4, () -> "it still holds " + machine.bytes());
    assertEquals("1000000.0", run("return #string.rep('x', 1000000)"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"local function f() return (string.gsub('a', 'a', f)) end return f()",
      "local function f() return coroutine.wrap(f)() end return f()"
  })
  void callsNestOnlyAsDeepAsTheStackOfAThreadIs(String script) throws InterruptedException {
    String[] outcome = new String[1];
    Thread small = new Thread(null, () -> outcome[0] = run(script), "small", 768 << 10);
    small.start();
    small.join();
    assertTrue(outcome[0].contains("C stack overflow"), outcome[0]);
  }

  @Test
  void byteCodeIsNoScript() {
    assertThrows(LuaSyntaxError.class, () -> machine.load("\u001bLua".getBytes(UTF_8), "@test"));
    assertEquals("test:1: unexpected symbol near '+'",
        assertThrows(LuaSyntaxError.class, () -> machine.load("return +".getBytes(UTF_8), "@test")).getMessage());
  }

  @Test
  void eachSystemHasItsOwnFileOrNone() {
    assertEquals("liblua5164.so", LuaLibrary.fileName("Linux", "amd64"));
    assertEquals("liblua51arm64.so", LuaLibrary.fileName("Linux", "aarch64"));
    assertEquals("liblua51arm64.dylib", LuaLibrary.fileName("Mac OS X", "aarch64"));
    assertEquals(null, LuaLibrary.fileName("Linux", "riscv64"));
    assertEquals(null, LuaLibrary.fileName("AIX", "amd64"));
  }
}
