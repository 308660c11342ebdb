package io.vertikv.proof.story;

import io.vertikv.proof.copy.MoveTrial;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Moves money between accounts in all regions, at whichever node takes writes, and adds the accounts up at every node of both clusters.
 * Each transfer also counts itself. Its methods block, and throw {@link TrialFailed}.
 */
public final class TwoSiteBank implements AutoCloseable {
  private static final int ACCOUNTS = 100;
  private static final long BALANCE = 1_000;
  private static final int TELLERS = 4;
  private static final int TURNS_PER_CONNECTION = 50;
  private static final int PROGRESS = 200;
  private static final long PAUSE_MILLIS = 10;
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /** One moment of one cluster. */
  public record Audit(long sum, long transfers) {}

  @FunctionalInterface
  private interface Turn {
    void take(RespLink link) throws IOException;
  }

  private final List<Integer> ports;
  private final AtomicLong acknowledged = new AtomicLong();
  /** Sent, and not refused for certain. */
  private final AtomicLong possible = new AtomicLong();
  private final AtomicLong audits = new AtomicLong();
  private volatile String lastError = "none";
  private volatile RuntimeException violation;
  private volatile boolean closed;

  /** Takes the nodes' Redis ports. The list may grow meanwhile. */
  public TwoSiteBank(List<Integer> ports) {
    this.ports = ports;
  }

  private static RedisServer server(int port) { return MoveTrial.local(Credentials.APP, port); }

  private static List<String> keys(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
  }

  public void open() throws IOException {
    try (ClusterLink link = new ClusterLink(server(ports.getFirst()))) {
      link.call("MSET", keys("account:", ACCOUNTS).stream().map(key -> List.<Object>of(key, BALANCE)).toList(),
          keys("teller:", TELLERS).stream().map(key -> List.<Object>of(key, 0)).toList());
    }
    for (String teller : keys("teller:", TELLERS)) {
      SplittableRandom random = new SplittableRandom(teller.hashCode());
      start(random.nextInt(ACCOUNTS), link -> transfer(link, teller, random));
    }
    start(0, this::audit);
  }

  private void start(int firstNode, Turn turn) {
    Thread.ofPlatform().daemon().start(() -> {
      for (int at = firstNode; !closed; at++) {
        try (RespLink link = server(ports.get(at % ports.size())).open()) {
          for (int i = 0; i < TURNS_PER_CONNECTION && !closed; i++) {
            turn.take(link);
            ClusterLink.pause(PAUSE_MILLIS);
          }
        } catch (IOException failed) {
          lastError = failed.toString();
          LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
        } catch (RuntimeException found) {
          violation = found;
        }
      }
    });
  }

  private void transfer(RespLink link, String teller, SplittableRandom random) throws IOException {
    long amount = random.nextLong(1, BALANCE);
    link.call("MULTI");
    link.call("DECRBY", "account:" + random.nextInt(ACCOUNTS), amount);
    link.call("INCRBY", "account:" + random.nextInt(ACCOUNTS), amount);
    link.call("INCR", teller);
    possible.incrementAndGet();
    try {
      for (RespReply each : ReplyParts.items(link.call("EXEC")))
        if (each instanceof RespReply.Failure) throw new TrialFailed("a part of a transfer has failed: " + each);
      acknowledged.incrementAndGet();
    } catch (Refusal refusal) {
      if (!refusal.is(ErrorKind.UNKNOWN)) possible.decrementAndGet();
      throw refusal;
    }
  }

  private Audit audit(RespLink link) throws IOException {
    List<RespReply> values = ReplyParts.items(link.call("MGET", keys("account:", ACCOUNTS), keys("teller:", TELLERS)));
    if (values.stream().anyMatch(RespReply.Nil.class::isInstance)) throw new TrialFailed("an account is missing");
    long[] sums = new long[2];
    for (int i = 0; i < values.size(); i++)
      sums[i < ACCOUNTS ? 0 : 1] += Long.parseLong(ReplyParts.text(values.get(i)));
    Audit audit = new Audit(sums[0], sums[1]);
    if (audit.sum != ACCOUNTS * BALANCE || audit.transfers > possible.get())
      throw new TrialFailed(audit + " after at most " + possible + " transfers");
    audits.incrementAndGet();
    return audit;
  }

  public Audit auditAt(int port) throws IOException {
    if (violation != null) throw violation;
    try (ClusterLink patient = new ClusterLink(server(port))) {
      return patient.patiently(() -> {
        try (RespLink link = server(port).open()) {
          return audit(link);
        }
      });
    }
  }

  /** Waits for more transfers, and until the node has as many. */
  public void awaitProgressAt(int port) throws IOException, InterruptedException {
    long goal = acknowledged.get() + PROGRESS;
    if (!Poll.until(PATIENCE, 10 * PAUSE_MILLIS, () -> auditAt(port).transfers >= goal))
      throw new TrialFailed("transfers do not reach port " + port + "; the last error: " + lastError);
  }

  /** Fails unless the node at this port has every transfer that was acknowledged. */
  public void requireAllAt(int primary) throws IOException {
    long least = acknowledged.get();
    Audit audit = auditAt(primary);
    if (audit.transfers < least)
      throw new TrialFailed("port " + primary + " has " + audit + ", but " + least + " were acknowledged");
  }

  public long acknowledged() { return acknowledged.get(); }

  @Override
  public String toString() { return acknowledged + " transfers acknowledged, " + audits + " exact sums read"; }

  @Override
  public void close() { closed = true; }
}
