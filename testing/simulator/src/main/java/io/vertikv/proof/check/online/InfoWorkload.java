package io.vertikv.proof.check.online;

import io.vertikv.proof.wire.WireReply;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** A client sends INFO to any nodes. Client libraries connect only after it has succeeded, so a node must answer it under any fault. */
public final class InfoWorkload extends CheckingWorkload {
  /** A node waits a second for the regions, and less than another for the stores' estimates. The rest is for the way to the client. */
  private static final long REPLY_NANOS_MAX = 5_000_000_000L;

  private final LongSupplier nowNanos;
  private final boolean checksTime;
  private int replies;
  private int estimates;

  /** @param checksTime false: a node may stand still, so its reply may come at any time */
  public InfoWorkload(Consumer<String> violation, LongSupplier nowNanos, boolean checksTime) {
    super(violation, 1);
    this.nowNanos = nowNanos;
    this.checksTime = checksTime;
  }

  @Override
  public Question next(int client, int node, RandomGenerator random) {
    if (stopped) return null;
    long sentNanos = nowNanos.getAsLong();
    List<String> command = random.nextBoolean() ? List.of("INFO", "keyspace") : List.of("INFO", "memory", "keyspace");
    // A lost connection is no fault of INFO.
    return new Question(command, reply -> check(node, reply, nowNanos.getAsLong() - sentNanos), _ -> {},
        error -> violation.accept("node " + node + " has refused INFO: " + error));
  }

  private void check(int node, WireReply reply, long tookNanos) {
    replies++;
    if (!(reply instanceof WireReply.Text(String text)) || !text.contains("# Keyspace\r\n"))
      violation.accept("node " + node + " has answered INFO with " + reply);
    else if (text.contains("vertikv_keyspace_estimated:1")) estimates++;
    if (checksTime && tookNanos > REPLY_NANOS_MAX)
      violation.accept("node " + node + " has answered INFO after " + tookNanos / 1_000_000 + " ms");
  }

  @Override
  public boolean isOver() { return stopped; }

  @Override
  public String summary() { return "info: %,d replies, %,d with estimates".formatted(replies, estimates); }
}
