package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.fault.SimNemesis;
import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimConnection;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.profile.ClusterSize;
import io.vertikv.proof.sim.profile.Hardware;
import io.vertikv.proof.sim.profile.SizedProfile;
import io.vertikv.proof.sim.workload.ReplyParser;
import io.vertikv.proof.sim.workload.RespClients;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.route.RouteConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/** Simulated stores without faults, three as a rule, whose only clients are those of the test. */
public final class QuietCluster implements AutoCloseable {
  public static final int STORES = 3;
  /** After so long all regions have leaders, and those without a write are idle. */
  public static final long SETTLING_MILLIS = 5_000;
  private static final long ANSWER_MILLIS_MAX = 30_000;

  private final SimScheduler time;
  private final SimCluster cluster;

  public QuietCluster(int regions) { this(regions, RouteConfig.defaults()); }

  public QuietCluster(int regions, RouteConfig route) { this(regions, route, Mutation.NONE); }

  public QuietCluster(int regions, RouteConfig route, Mutation mutation) {
    this(regions, route, mutation, Hardware.UNLIMITED);
  }

  public QuietCluster(int regions, RouteConfig route, Mutation mutation, Hardware hardware) {
    this(new ClusterSize(STORES, regions), 0, route, mutation, hardware);
  }

  /** @param distanceMillis what each frame between two stores takes in addition */
  public QuietCluster(ClusterSize size, long distanceMillis, RouteConfig route, Mutation mutation, Hardware hardware) {
    SimPlan plan = LongStream.iterate(1, seed -> seed + 1)
        .mapToObj(seed -> new SimPlan(seed, SimPlan.STEPS, Mutation.NONE, false, false, Set.of(), Set.of(),
            Optional.of(size)))
        .filter(each -> each.profile().requestIds).findFirst().orElseThrow();
    SimRandom random = new SimRandom(plan.seed());
    time = new SimScheduler(random.of("ties"));
    cluster = new SimCluster(random, time, new SimTrace(time, false), mutation,
        new SizedProfile(new SimRandom(plan.seed()), plan.size().orElseThrow(), route, hardware));
    for (SimNode node : cluster.nodes()) cluster.network().delay(node.id(), distanceMillis * SimScheduler.MILLI / 2);
    pass(SETTLING_MILLIS);
  }

  public SimCluster cluster() { return cluster; }

  public void runUntil(BooleanSupplier done) {
    long endNanos = time.nowNanos() + ANSWER_MILLIS_MAX * SimScheduler.MILLI;
    while (!done.getAsBoolean()) {
      assertTrue(time.nowNanos() < endNanos, "no answer");
      if (time.step()) cluster.look();
    }
  }

  public void pass(long millis) { passMicros(TimeUnit.MILLISECONDS.toMicros(millis)); }

  public void passMicros(long micros) {
    long endNanos = time.nowNanos() + TimeUnit.MICROSECONDS.toNanos(micros);
    runUntil(() -> time.nowNanos() >= endNanos);
  }

  /** Opens a connection and sends the commands, whose words are separated by spaces. */
  public Pipeline send(long store, List<String> commands) {
    return new Pipeline(store, commands);
  }

  /** The reply to one command, which must not be an error. */
  public WireReply ask(long store, String command) {
    WireReply reply = send(store, List.of(command)).await().getFirst();
    assertFalse(reply instanceof WireReply.Failure, reply::toString);
    return reply;
  }

  /** The replica that serves the key. */
  public SimReplica leaderOf(byte[] key) {
    return cluster.replicas().stream()
        .filter(each -> each.executor().serving() && each.executor().region().range().contains(key)).findFirst()
        .orElseThrow();
  }

  /** Orders the region of the first cut to split at all cuts that lie in it. */
  public void beginSplit(List<byte[]> cuts) {
    SimNemesis.split(cluster, leaderOf(cuts.getFirst()), new TreeSet<>(cuts.stream().map(Bytes::of).toList()));
  }

  @Override
  public void close() { cluster.nodes().stream().filter(SimNode::up).forEach(node -> node.store().close()); }

  /** A connection that sends one pipeline. */
  public final class Pipeline implements SimConnection.Peer {
    private final ReplyParser parser = new ReplyParser();
    private final List<WireReply> replies = new ArrayList<>();
    private final SimConnection connection;
    private int length;

    private Pipeline(long store, List<String> commands) {
      connection = cluster.store(store).front().connect(this);
      append(commands);
    }

    /** Sends further commands on the same connection. */
    public void append(List<String> commands) {
      length += commands.size();
      connection.ask(RespClients.encode(commands.stream().map(command -> List.of(command.split(" ", -1))).toList()));
    }

    public boolean isAnswered() { return replies.size() == length; }

    public void close() { connection.hangUp(); }

    public List<WireReply> await() {
      runUntil(this::isAnswered);
      return replies;
    }

    @Override
    public void received(byte[] bytes) {
      parser.append(bytes);
      for (WireReply reply = parser.next(); reply != null; reply = parser.next()) replies.add(reply);
    }

    @Override
    public void ended() { broken(); }

    @Override
    public void broken() { assertTrue(isAnswered(), "the connection was closed"); }
  }
}
