package io.vertikv.proof.sim.node;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.proof.sim.SimCluster;
import io.vertikv.proof.sim.fault.FaultProfile;
import io.vertikv.proof.sim.fault.Mutation;
import io.vertikv.proof.sim.invariant.Ledger;
import io.vertikv.store.group.ApplyWorker;
import io.vertikv.store.group.GroupClock;
import io.vertikv.store.group.member.Tombstones;
import io.vertikv.store.loop.SerialWork;
import io.vertikv.store.loop.SerialWorker;
import io.vertikv.store.raftlog.CorruptLog;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.device.LogDevice;
import io.vertikv.store.raftlog.writer.LogWriter;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * One incarnation of a store, from its start to its death: the production classes, put together over simulated ports. The
 * constructor throws {@link SimRefusal} when the disk does not let it start.
 */
public final class SimStore {
  private static final int TICK_MILLIS = 5;
  private static final int LOOK_MILLIS = 50;

  private final SimNode node;
  private final SimCluster cluster;
  private final SimEngine engine;
  private final SimLoop loop;
  private final List<SimWorker> lanes = new ArrayList<>();
  private final SimTransport transport;
  private final SegmentedLog log;
  private final ApplyWorker apply;
  private final SimReplicas replicas;
  /** Null: clients of this run ask the regions of stores directly. */
  private final SimFront front;
  private boolean dead;
  private long runsSinceNanos;

  SimStore(SimNode node, SimCluster cluster, RandomGenerator random) {
    this.node = node;
    this.cluster = cluster;
    engine = new SimEngine(node.engine(), random, cluster.profile().cold, cluster.mutation());
    loop = new SimLoop(cluster.time(), node.clock(), random, this::fail);
    transport = new SimTransport(node.id(), loop, cluster.network(), cluster::store, cluster.votes());
    FaultProfile profile = cluster.profile();
    Mutation mutation = cluster.mutation();
    log = open(mutation.device(node.device()), profile.log(), mutation);
    Tombstones tombstones = SimReplicas.prepare(node, cluster, engine, log);
    LogWriter writer = LogWriter.start(this::startLane, log, profile.writer(), loop::nanoTime, nanos -> {}, this::fail);
    apply = new ApplyWorker(this::startLane, engine, this::fail);
    apply.start();
    RequestDispatcher requests = new RequestDispatcher();
    GroupClock clock = new GroupClock(loop, TICK_MILLIS);
    replicas = new SimReplicas(new SimReplicas.Ground(this, cluster, log, mutation.sink(writer, log), apply, requests,
        clock, tombstones, random));
    front = profile.front() ? front(requests) : null;
    replicas.open();
    lookLater();
  }

  /** As the server does it: damage in any place keeps the store down. */
  private static SegmentedLog open(LogDevice device, RaftLogConfig config, Mutation mutation) {
    try {
      SegmentedLog opened = SegmentedLog.open(device, config);
      if (!opened.recovery().damage().isEmpty() && !mutation.ignoresDamage()) throw SimRefusal.damaged();
      return opened;
    } catch (CorruptLog damage) {
      throw SimRefusal.damaged();
    } catch (LogDevice.NoSpace full) {
      throw SimRefusal.full();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  private SimFront front(RequestDispatcher requests) {
    SimLoop own = new SimLoop(cluster.time(), node.clock(), node.frontRandom(), this::fail);
    SimTransport way = new SimTransport(node.id(), own, cluster.network(), cluster::store, cluster.votes());
    return new SimFront(this, cluster, own, way, requests, node.frontRandom());
  }

  public String describe() {
    StringBuilder all = new StringBuilder(isPaused() ? "stands still" : "runs");
    for (SimReplica each : replicas.all()) {
      all.append("\n  region ").append(each.region()).append(' ').append(each.executor().region().range())
          .append(each.group().wantsTicks() ? " is awake: " : " sleeps: ").append(each.group().status());
    }
    if (replicas.placement() != null) all.append(replicas.placement().describe());
    return all.toString();
  }

  public long id() { return node.id(); }

  public SimFront front() { return front; }

  boolean diskFull() { return node.diskFull(); }

  public SimLoop loop() { return loop; }

  public SimEngine engine() { return engine; }

  /** What the engine holds, for who must not warm anything by looking. */
  public MemoryEngine held() {
    return node.engine();
  }

  SimTransport transport() { return transport; }

  ApplyWorker apply() { return apply; }

  SegmentedLog log() { return log; }

  public SimReplicas replicas() { return replicas; }

  Ledger ledger() { return cluster.ledger(); }

  Mutation mutation() { return cluster.mutation(); }

  SimPrograms programs() { return cluster.programs(); }

  public void trace(String what, long first, long second) { cluster.trace().note(node.id(), what, first, second); }

  /** Work off the loop that ends with the incarnation. */
  Executor workers() {
    return task -> cluster.time().after(node.diskNanos(), () -> {
      if (!dead) task.run();
    });
  }

  void received(long fromStore, List<GroupMessage> messages) {
    loop.execute(() -> replicas.groups().received(fromStore, messages));
  }

  void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    if (RequestKind.of(payload) == RequestKind.OPERATIONS) trace("is asked by another store", fromStore, 0);
    loop.execute(() -> replicas.groups().asked(fromStore, payload, answer));
  }

  /** Of a client, on the loop. @param here as this replica has it, leader or not */
  public void asked(RegionOperation operation, byte[] key, boolean here) {
    SimReplica replica = replicas.at(key);
    if (replica == null) {
      operation.failed(new RegionFailure.NotLeader(0));
    } else if (here) {
      replica.executor().readHere(operation, cluster.mutation().freshness());
    } else {
      replica.executor().submit(cluster.mutation().operation(operation, replica));
      replica.executor().flush();
    }
  }

  public void disconnected(long store) {
    if (!cluster.mutation().leavesSleepersAlone()) loop.execute(() -> replicas.groups().disconnected(store));
    if (front != null) front.disconnected(store);
  }

  /** Nothing of it runs for a while: a collector, SIGSTOP. */
  public void pause(long nanos) {
    runsSinceNanos = cluster.time().nowNanos() + nanos;
    loop.pause(nanos);
    if (front != null) front.loop().pause(nanos);
  }

  /** It has not stood still since then, or will not. */
  public long runsSinceNanos() {
    return runsSinceNanos;
  }

  public boolean isPaused() { return loop.isPaused(); }

  /** As the log keeper does, a step at a time. */
  public void flush() { engine.flush(); }

  public void compact(boolean pressed) { replicas.compact(pressed); }

  /** Nothing of this incarnation happens any more. */
  void die() {
    dead = true;
    loop.die();
    if (front != null) front.die();
    lanes.forEach(SimWorker::die);
  }

  /** The simulation is over: ends the threads that it has started. */
  public void close() {
    if (front != null) front.die();
  }

  /** A heartbeat goes there and one comes back. */
  boolean reaches(long store) {
    SimNetwork network = cluster.network();
    return store != 0 && cluster.store(store) != null && network.connected(id(), store)
        && network.connected(store, id());
  }

  private void lookLater() {
    loop.schedule(LOOK_MILLIS, () -> {
      replicas.look();
      if (front != null) front.look();
      lookLater();
    });
  }

  private SerialWorker startLane(String name, SerialWork work, Consumer<Throwable> failed) {
    SimWorker lane = new SimWorker(cluster.time(), work, node::diskNanos, failed);
    lanes.add(lane);
    return lane;
  }

  private void fail(Throwable failure) {
    if (!dead) cluster.failed(node, failure);
  }
}
