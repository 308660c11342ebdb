package io.vertikv.proof.sim.workload;

import static io.vertikv.proof.sim.kernel.SimViolation.check;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.proof.workload.RequestOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A client that stays at one node and sends one kind of small request, to one counter after the other. It never hangs up, and repeats a
 * request until it is served, so its waits are the gaps in service.
 */
public final class SteadyClient extends ConnectedClient {
  /** The value of {@link #askedNanos} and {@link #unservedNanos} while the client does not wait. */
  public static final long NOT_WAITING = Long.MAX_VALUE;

  private static final long REST_NANOS_MAX = 2 * FaultProfile.ROUND_NANOS;
  private static final long RETRY_NANOS = 20 * SimScheduler.MILLI;

  public enum Request {
    READ, WRITE,
    /** Raises two counters in one block. */
    TRANSACTION,
    /** Raises one counter in a pipelined {@code BEGIN SNAPSHOT}. */
    SNAPSHOT
  }

  /** A key that only INCR changes, with the least and the greatest value that the replies so far allow. */
  public static final class Counter {
    private final String key;
    private long least;
    private long most;

    public Counter(String key) { this.key = key; }
  }

  private final SimCluster cluster;
  private final SimNode node;
  private final Request request;
  private final List<Counter> counters;
  private final RandomGenerator random;
  private final List<WireReply> replies = new ArrayList<>();
  private int turn;
  /** Only the last rest ends in a request. */
  private int rests;
  private long leastWhenAsked;
  private long askedNanos = NOT_WAITING;
  private long unservedNanos = NOT_WAITING;
  private String lastError = "none";
  private Runnable served = () -> {};
  private long finishedAtTurn = Long.MAX_VALUE;
  private boolean stopped;

  /** @param counters at least two for a transaction; no other client writes them */
  public SteadyClient(SimCluster cluster, SimNode node, Request request, List<Counter> counters,
      RandomGenerator random) {
    this.cluster = cluster;
    this.node = node;
    this.request = request;
    this.counters = counters;
    this.random = random;
    turn = random.nextInt(counters.size());
    after(random.nextLong(REST_NANOS_MAX));
  }

  public SimNode node() { return node; }

  public Request request() { return request; }

  /** The listener runs when a request is served, while {@link #unservedNanos} still has its start. */
  public void onServed(Runnable listener) {
    served = listener;
  }

  /** When the request was sent that has no reply yet. */
  public long askedNanos() {
    return askedNanos;
  }

  /** When the request was first sent that is not served yet. */
  public long unservedNanos() {
    return unservedNanos;
  }

  /** After {@link #finish}: the client starts again, and goes on without end. */
  public void resume() {
    finishedAtTurn = Long.MAX_VALUE;
    stopped = false;
    if (askedNanos == NOT_WAITING) after(random.nextLong(REST_NANOS_MAX));
  }

  /** It goes on, or starts again, until it has been served once more for each counter. */
  public void finish() {
    finishedAtTurn = turn + counters.size();
    stopped = false;
    if (askedNanos == NOT_WAITING) after(0);
  }

  /** It sends nothing more. */
  public void stop() {
    stopped = true;
    unservedNanos = NOT_WAITING;
  }

  public boolean idle() { return stopped && askedNanos == NOT_WAITING; }

  private List<Counter> current() {
    Counter first = counters.get(turn % counters.size());
    return request == Request.TRANSACTION ? List.of(first, counters.get((turn + 1) % counters.size())) : List.of(first);
  }

  private List<List<String>> commands() {
    List<List<String>> commands = new ArrayList<>();
    for (Counter each : current()) commands.add(List.of(request == Request.READ ? "GET" : "INCR", each.key));
    if (request == Request.TRANSACTION) {
      commands.addFirst(List.of("MULTI"));
      commands.add(List.of("EXEC"));
    } else if (request == Request.SNAPSHOT) {
      commands.addFirst(List.of("BEGIN", "SNAPSHOT"));
      commands.add(List.of("COMMIT"));
    }
    return commands;
  }

  private void after(long nanos) {
    int mine = ++rests;
    cluster.time().handOverAfter(nanos, () -> {
      if (mine == rests && !stopped) ask();
    });
  }

  private void ask() {
    unservedNanos = Math.min(unservedNanos, cluster.time().nowNanos());
    if (!node.up()) {
      after(RETRY_NANOS);
      return;
    }
    if (connection == null) connectTo(cluster, node.store());
    askedNanos = cluster.time().nowNanos();
    leastWhenAsked = current().getFirst().least;
    if (request != Request.READ) current().forEach(each -> each.most++);
    replies.clear();
    send(commands());
  }

  @Override
  public void heard(WireReply reply) {
    check(askedNanos != NOT_WAITING, "%s was answered what it had not asked: %s", this, reply);
    replies.add(reply);
    check(request != Request.SNAPSHOT || replies.size() == 1 || !(replies.getFirst() instanceof WireReply.Failure),
        "%s was answered %s outside of the transaction that was refused", this, reply);
    if (replies.size() < commands().size()) return;
    if (reply instanceof WireReply.Failure(String message)) failed(message);
    else if (request == Request.SNAPSHOT) succeeded(List.of(replies.get(1)));
    else succeeded(reply instanceof WireReply.Items(List<WireReply> items) ? items : List.of(reply));
  }

  private void failed(String message) {
    RequestOutcome outcome = request == Request.SNAPSHOT && message.startsWith(RequestOutcome.TOO_OLD)
        ? new RequestOutcome.Refused(message)
        : RequestOutcome.ofError(message);
    check(!(outcome instanceof RequestOutcome.Strange), "%s was answered: %s", this, message);
    if (outcome instanceof RequestOutcome.Refused && request != Request.READ) current().forEach(each -> each.most--);
    retry(message);
  }

  private void retry(String error) {
    lastError = error;
    cluster.trace().remark("repeats " + this);
    askedNanos = NOT_WAITING;
    after(RETRY_NANOS);
  }

  private void succeeded(List<WireReply> values) {
    for (int i = 0; i < values.size(); i++) {
      Counter counter = current().get(i);
      long value = counter(values.get(i));
      long least = request == Request.READ ? leastWhenAsked : counter.least + 1;
      check(least <= value && value <= counter.most, "%s got %s, but expected %s to %s", this, value, least,
          counter.most);
      if (request != Request.READ) counter.least = value;
    }
    if (!stopped) served.run();
    lastError = "none";
    askedNanos = NOT_WAITING;
    unservedNanos = NOT_WAITING;
    if (++turn >= finishedAtTurn) stop();
    else after(finishedAtTurn == Long.MAX_VALUE ? random.nextLong(REST_NANOS_MAX) : 0);
  }

  @Override
  public void lost() {
    connection = null;
    if (askedNanos != NOT_WAITING) retry("the connection broke");
  }

  @Override
  public String toString() { return commands() + " at store " + node.id() + " (last error: " + lastError + ")"; }
}
