package io.vertikv.placement.version;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.ClusterWatcher;
import io.vertikv.placement.cluster.StoreAddresses;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.placement.tso.ScriptedGroup;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Stores in memory that run older and newer programs. One that runs an older program fails the test when it has to apply
 * what it does not know.
 */
final class UpgradingCluster {
  static final NodeVersion NEW = new NodeVersion("1.1", Feature.NEWEST);

  final ScriptedGroup group;
  final List<Node> nodes = new ArrayList<>();
  private final ArrayDeque<Runnable> wire = new ArrayDeque<>();

  UpgradingCluster(int stores, NodeVersion program) {
    group = new ScriptedGroup(stores);
    for (int i = 1; i <= stores; i++) nodes.add(new Node(i, program));
    group.serve(1);
    for (int i = 1; i <= stores; i++) register(i);
    command(new ClusterCommand.RaiseVersion(Feature.FLOOR, new TreeSet<>(record().stores().keySet())));
  }

  Node node(int store) { return nodes.get(store - 1); }

  void command(ClusterCommand command) {
    group.leader().oracle.commands().propose(command, outcome -> {});
    group.settle();
  }

  void register(int store) {
    command(new ClusterCommand.PutStore(store, new StoreAddresses("host" + store + ":1", "", ""), StoreLabels.NONE));
  }

  /** The present leader's. */
  ClusterState record() { return group.leader().oracle.cluster(); }

  void lead(int store) {
    ScriptedGroup.Store old = group.leader();
    group.nowMillis += ScriptedGroup.LEASE_MILLIS + 1;
    if (old != null) old.stepDown();
    group.serve(store);
  }

  void seconds(int count) {
    for (int i = 0; i < count; i++) {
      for (Node node : nodes) if (node.up) node.everySecond();
      deliver();
      group.settle();
      deliver();
    }
  }

  /** Passes the requests and answers that are under way. */
  void deliver() {
    for (Runnable next = wire.poll(); next != null; next = wire.poll()) {
      next.run();
      nodes.forEach(node -> node.replica.loop.turn());
    }
  }

  /** A store: its disk stays, its programs come and go. */
  final class Node implements Transport, StoreVersion.Disk {
    final int store;
    final ScriptedGroup.Store replica;
    /** What is on its disk. */
    int format = Feature.FLOOR;
    int remembered = Feature.FLOOR;
    boolean diskFails;
    boolean up;
    NodeVersion program;
    ClusterVersion cluster;
    VersionBound bound;
    private StoreVersion version;
    private ClusterUpgrade upgrade;
    private boolean leads;

    Node(int store, NodeVersion program) {
      this.store = store;
      this.replica = group.store(store);
      start(program);
    }

    /** False: the program refuses the data, as it should. */
    boolean start(NodeVersion next) {
      if (next.newest() < format) return false;
      up = true;
      program = next;
      cluster = new ClusterVersion(next, remembered);
      version = new StoreVersion(cluster, format, this, Runnable::run, replica.loop, this);
      version.answerAsLeaderFrom(() -> leads ? Optional.of(replica.oracle.cluster()) : Optional.empty());
      bound = new VersionBound(store, version);
      upgrade = new ClusterUpgrade(replica.loop, this,
          (command, done) -> replica.oracle.commands().propose(command, done),
          version, new ClusterUpgrade.Members(store, this::told, List::of));
      replica.oracle.watch(new Watcher());
      return true;
    }

    void stop() { up = false; }

    void connect(int other) {
      version.connected(other);
      replica.loop.turn();
      deliver();
    }

    private Optional<NodeVersion> told(long other) {
      Node there = node((int) other);
      return there.up ? Optional.of(there.program) : Optional.empty();
    }

    private void everySecond() {
      boolean older = program.newest() == Feature.FLOOR;
      if (older && replica.oracle.cluster().versions().cluster() > Feature.FLOOR)
        throw new AssertionError("store " + store + " applies what its program does not know");
      if (leads) upgrade.everySecond(replica.oracle.cluster());
    }

    List<Long> heldBackBy() { return List.copyOf(upgrade.heldBackBy(record())); }

    @Override
    public void refuseOlder(int least) {
      if (diskFails) throw new UncheckedIOException(new IOException("no space left"));
      format = least;
    }

    @Override
    public void remember(int number) { remembered = number; }

    @Override
    public void send(long to, GroupMessage message) { throw new AssertionError("nobody sends messages here"); }

    @Override
    public void request(long to, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      wire.add(() -> {
        Node there = node((int) to);
        if (!there.up) {
          reply.failed(RequestFailure.NOT_SENT);
          return;
        }
        there.version.asked(store, payload, answer -> wire.add(() -> reply.answered(answer)));
      });
    }

    @Override
    public void flush() {}

    private final class Watcher implements ClusterWatcher {
      @Override
      public void leads(long term, ClusterState state) { leads = true; }

      @Override
      public void recorded(ClusterState state) {}

      @Override
      public void ended() { leads = false; }
    }
  }
}
