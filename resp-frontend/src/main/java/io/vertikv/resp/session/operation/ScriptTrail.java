package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.ScriptListener;
import io.vertikv.resp.acl.CommandAudit;
import io.vertikv.resp.session.Monitors;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the last run of a script has left beside its writes and its reply. Filled where the script runs. The calls, which MONITOR shows,
 * travel with the outcome and are read on the session's loop. So they appear once, however often the script ran.
 *
 * <pre>
 * calls left out varint | (db varint | count varint | argument sized*)* sized
 * audited calls: count varint | (count varint | (name sized | value sized)*)*
 * </pre>
 */
final class ScriptTrail implements ScriptListener {
  /** Of the calls in one operation. */
  static final int CALLS_BYTES_MAX = 1 << 20;
  private static final int VARINT_BYTES_MAX = 5;

  private List<Runnable> tasks = List.of();
  private int callsBytesMax;
  /** Null: no monitor wants them. */
  private ByteWriter calls;
  private long leftOut;
  /** Of the last run, even if it was undone. */
  private long callCount;
  /** Null: no audit log wants them. Equal calls count once, and a script may make only 1,000 that have arguments. */
  private Set<Map<String, String>> audited;

  /** Before the first run. */
  void recordCalls(int bytesMax) {
    callsBytesMax = bytesMax;
    calls = new ByteWriter();
  }

  boolean recordsCalls() { return calls != null; }

  int callsBytes() { return calls == null ? 0 : calls.length(); }

  long callCount() { return callCount; }

  void callCount(long count) { callCount = count; }

  void begin() {
    clear();
    callCount = 0;
  }

  /** This run is undone. */
  void clear() {
    tasks = List.of();
    leftOut = 0;
    if (audited != null) audited.clear();
    if (callsBytes() > 0) calls = new ByteWriter();
  }

  @Override
  public void called(int db, Args args) {
    callCount++;
    if (calls == null) return;
    if (leftOut > 0 || calls.length() + args.totalBytes() + VARINT_BYTES_MAX * (2L + args.count()) > callsBytesMax) {
      leftOut++;
      return;
    }
    calls.varint(db).varint(args.count());
    for (int i = 0; i < args.count(); i++)
      calls.varint(args.length(i)).raw(args.buffer(), args.offset(i), args.length(i));
  }

  @Override
  public void unlessUndone(Runnable task) {
    if (tasks.isEmpty()) tasks = new ArrayList<>();
    tasks.add(task);
  }

  /** The script has ended, and what it did stays. */
  void finish() {
    for (int i = 0; i < tasks.size(); i++) tasks.get(i).run();
    tasks = List.of();
  }

  void showCalls(Monitors monitors) {
    ByteReader in = new ByteReader(calls.toByteArray());
    while (in.remaining() > 0) monitors.calledByScript(OperationCodec.args(in));
    monitors.leaveOut(leftOut);
  }

  /** Before the first run. */
  void recordAudited() { audited = new LinkedHashSet<>(); }

  @Override
  public void audited(Map<String, String> fields) { if (audited != null) audited.add(fields); }

  void showAudited(CommandAudit audit) { if (audited != null) audited.forEach(audit::calledByScript); }

  /** Those of the two lists that are recorded. */
  void writeCalls(ByteWriter out) {
    if (calls != null) out.varint(leftOut).sized(calls.toByteArray());
    if (audited == null) return;
    out.varint(audited.size());
    for (Map<String, String> fields : audited) {
      out.varint(fields.size());
      fields.forEach((name, value) -> out.sized(name.getBytes(StandardCharsets.UTF_8))
          .sized(value.getBytes(StandardCharsets.UTF_8)));
    }
  }

  void readCalls(ByteReader in) {
    if (calls != null) {
      leftOut = in.varint();
      calls = new ByteWriter().raw(in.sized());
    }
    if (audited != null) audited = new LinkedHashSet<>(OperationCodec.all(in, ScriptTrail::readFields));
  }

  private static Map<String, String> readFields(ByteReader in) {
    Map<String, String> fields = new TreeMap<>();
    for (long left = in.varint(); left > 0; left--)
      fields.put(new String(in.sized(), StandardCharsets.UTF_8), new String(in.sized(), StandardCharsets.UTF_8));
    return fields;
  }
}
