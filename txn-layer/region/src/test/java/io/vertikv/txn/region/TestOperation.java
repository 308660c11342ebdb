package io.vertikv.txn.region;

import io.vertikv.txn.Tx;
import io.vertikv.txn.region.role.OutcomeCodec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** An operation made of a function. */
public class TestOperation implements RegionOperation, RequestContext, OutcomeCodec {
  private final Mode mode;
  private final Function<Tx, Object> body;
  private final Lane lane;
  private RequestId refused;
  public Object result;
  public RegionFailure failure;
  public int runs;
  public boolean recalled;
  private RequestId request;
  private boolean done;

  public TestOperation(Mode mode, Lane lane, Function<Tx, Object> body) {
    this.mode = mode;
    this.lane = lane;
    this.body = body;
  }

  public static TestOperation get(String key) {
    return new TestOperation(Mode.READ, null, tx -> text(tx.get(bytes(key))));
  }

  public static TestOperation put(String key, String value) {
    return new TestOperation(Mode.WRITE, null, tx -> {
      tx.put(bytes(key), bytes(value));
      return "OK";
    });
  }

  public static TestOperation append(String key, String more) {
    return new TestOperation(Mode.WRITE, null, tx -> {
      byte[] before = tx.get(bytes(key));
      String after = (before == null ? "" : text(before)) + more;
      tx.put(bytes(key), bytes(after));
      return after;
    });
  }

  /** Moves the key's reminder; a time of 0 is none. */
  public static TestOperation remind(String key, long from, long to) {
    return new TestOperation(Mode.WRITE, null, tx -> {
      tx.remind(bytes(key), from, to);
      return "OK";
    });
  }

  /** Adds one, under the name of a request when there is one. */
  public static TestOperation increment(String key, RequestId request) {
    TestOperation increment = new TestOperation(Mode.WRITE, null, tx -> {
      byte[] before = tx.get(bytes(key));
      String after = String.valueOf(before == null ? 1 : Integer.parseInt(text(before)) + 1);
      tx.put(bytes(key), bytes(after));
      tx.count(0, 1);
      return after;
    });
    increment.request = request;
    return increment;
  }

  public TestOperation named(RequestId id) {
    request = id;
    return this;
  }

  /** It has been refused, in the same lane. */
  public TestOperation behind(RequestId id) {
    refused = id;
    return this;
  }

  @Override
  public void forgottenBefore(Consumer<RequestId> each) {
    if (refused != null) each.accept(refused);
  }

  public static long absentVersion(Tx tx, String key) { return tx.execution().absentVersions(List.of(bytes(key)))[0]; }

  public static byte[] bytes(String text) { return text.getBytes(StandardCharsets.UTF_8); }

  public static String text(byte[] bytes) { return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8); }

  public boolean isDone() { return done; }

  @Override
  public Mode mode() { return mode; }

  @Override
  public void keys(Consumer<byte[]> each) {}

  @Override
  public void run(Tx tx) {
    runs++;
    result = body.apply(tx);
  }

  @Override
  public RequestId request() { return request; }

  @Override
  public byte[] outcome() { return bytes(String.valueOf(result)); }

  @Override
  public void recall(byte[] outcome) {
    recalled = true;
    result = text(outcome);
  }

  @Override
  public void completed() { finish(); }

  @Override
  public void failed(RegionFailure why) {
    failure = why;
    finish();
  }

  private void finish() {
    if (done) throw new AssertionError("a second outcome");
    done = true;
  }

  @Override
  public Lane lane() { return lane; }
}
