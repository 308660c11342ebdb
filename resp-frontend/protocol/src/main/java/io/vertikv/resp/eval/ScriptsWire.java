package io.vertikv.resp.eval;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * What stores tell each other of scripts that were loaded. Times are Unix ms, and a flush drops all that was loaded up to its time.
 *
 * <pre>
 * request   kind u8 = 14 | version u8 = 1 | flushed ms u64 | what u8 | count varint | ...
 *   1 TEXTS   (loaded ms u64 | text sized)*
 *   2 HASHES  (loaded ms u64 | SHA-1, 20 bytes)*                        which of these are not known there, or from an earlier moment?
 *   4 RUNNING                                                           count 0: a function that runs there for long
 *   3 KILL    of functions u8                                           count 1: what runs there for long
 * answer    version u8 = 1 | flushed ms u64 | count varint | varint*     indexes of hashes that are not known, or {@link SlowScripts.KillOutcome}
 *     | to RUNNING, if there is one: name sized | ms varint | count varint | word sized*
 * </pre>
 */
final class ScriptsWire {
  private static final int VERSION = 1;
  private static final int TEXTS = 1;
  private static final int HASHES = 2;
  private static final int KILL = 3;
  private static final int RUNNING = 4;
  private static final int HASH_BYTES = 20;

  /** Either texts, or hashes, or what is to be killed: of functions, or not; or a question for what runs. */
  record Request(long flushedMillis, List<ScriptTexts.Kept> texts, List<Named> hashes, List<Boolean> kills,
      boolean asksForRunning) {}

  record Named(String hash, long loadedMillis) {}

  /** @param running null: there is none, or nobody has asked */
  record Answer(long flushedMillis, List<Integer> numbers, RunningFunction running) {}

  private ScriptsWire() {}

  private static ByteWriter request(long flushedMillis, int what, int count) {
    return new ByteWriter().u8(RequestKind.SCRIPTS.code()).u8(VERSION).u64(flushedMillis).u8(what).varint(count);
  }

  static byte[] texts(long flushedMillis, List<ScriptTexts.Kept> texts) {
    ByteWriter out = request(flushedMillis, TEXTS, texts.size());
    for (ScriptTexts.Kept each : texts) out.u64(each.loadedMillis()).sized(each.script().text());
    return out.toByteArray();
  }

  static byte[] hashes(long flushedMillis, List<ScriptTexts.Kept> of) {
    ByteWriter out = request(flushedMillis, HASHES, of.size());
    for (ScriptTexts.Kept each : of) out.u64(each.loadedMillis()).raw(HexFormat.of().parseHex(each.script().hash()));
    return out.toByteArray();
  }

  static byte[] kill(long flushedMillis, boolean functions) {
    return request(flushedMillis, KILL, 1).u8(functions ? 1 : 0).toByteArray();
  }

  static byte[] running(long flushedMillis) { return request(flushedMillis, RUNNING, 0).toByteArray(); }

  static byte[] answer(Answer answer) {
    ByteWriter out = new ByteWriter().u8(VERSION).u64(answer.flushedMillis).varint(answer.numbers.size());
    answer.numbers.forEach(out::varint);
    if (answer.running != null) {
      List<byte[]> command = answer.running.command();
      out.sized(answer.running.name().getBytes(StandardCharsets.UTF_8)).varint(answer.running.millis())
          .varint(command.size());
      command.forEach(out::sized);
    }
    return out.toByteArray();
  }

  static Request request(byte[] payload) {
    ByteReader in = new ByteReader(payload, 1, payload.length - 1);
    long flushedMillis = begin(in);
    int what = in.u8();
    long count = in.count();
    List<ScriptTexts.Kept> texts = new ArrayList<>();
    List<Named> hashes = new ArrayList<>();
    List<Boolean> kills = new ArrayList<>();
    for (; count > 0; count--) {
      switch (what) {
        case TEXTS -> addText(in, texts);
        case HASHES -> hashes.add(named(in));
        case KILL -> kills.add(in.u8() == 1);
        default -> throw new MalformedBytes("unknown news of scripts: " + what);
      }
    }
    in.expectEnd();
    return new Request(flushedMillis, texts, hashes, kills, what == RUNNING);
  }

  private static Named named(ByteReader in) {
    long loadedMillis = in.u64();
    return new Named(HexFormat.of().formatHex(in.raw(HASH_BYTES)), loadedMillis);
  }

  private static void addText(ByteReader in, List<ScriptTexts.Kept> texts) {
    long loadedMillis = in.u64();
    Script script = Script.orNull(in.sized());
    if (script != null) texts.add(new ScriptTexts.Kept(script, loadedMillis));
  }

  static Answer answer(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    long flushedMillis = begin(in);
    List<Integer> numbers = new ArrayList<>();
    for (long count = in.count(); count > 0; count--) numbers.add((int) in.varint());
    RunningFunction running = in.remaining() == 0 ? null : function(in);
    in.expectEnd();
    return new Answer(flushedMillis, numbers, running);
  }

  private static RunningFunction function(ByteReader in) {
    String name = new String(in.sized(), StandardCharsets.UTF_8);
    long millis = in.varint();
    List<byte[]> command = new ArrayList<>();
    for (long count = in.count(); count > 0; count--) command.add(in.sized());
    return new RunningFunction(name, command, millis);
  }

  private static long begin(ByteReader in) {
    int version = in.u8();
    if (version != VERSION) throw new MalformedBytes("news of scripts of version " + version);
    return in.u64();
  }
}
