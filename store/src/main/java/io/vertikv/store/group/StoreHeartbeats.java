package io.vertikv.store.group;

import io.vertikv.raft.RaftConfig;
import io.vertikv.raft.message.Envelope;
import io.vertikv.raft.message.Heartbeat;
import io.vertikv.raft.message.HeartbeatReply;
import io.vertikv.raft.message.RaftMessage;
import io.vertikv.raft.support.StoreSupport;
import io.vertikv.store.loop.Loop;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Exchanges one heartbeat with each other store, in place of the heartbeats of all groups. This store asks for {@link StoreSupport} a few times in
 * an election timeout, and grants each request of another store for one election timeout. So a restart, after which replicas wait that long,
 * outlasts every grant.
 *
 * <p>The heartbeats are Raft messages for the group {@link #GROUP}, whose term is the asking store's incarnation. So they pass exactly where the
 * messages of groups do. Used only on the home loop.
 */
public final class StoreHeartbeats {
  /** No group has this id. */
  public static final long GROUP = 0;
  private static final int ROUNDS_PER_TIMEOUT = 4;
  /** Support is withdrawn later than it runs out, so that a short pause costs leaders their leases, but causes no elections. */
  private static final int SILENT_TIMEOUTS_MAX = 2;

  /**
   * @param loops all loops that run groups, the home loop first
   * @param others the other stores, reachable or not
   * @param asks false while some store may not know these heartbeats, or while this store wants to lose its leaders
   * @param leadersLost hears of a store that has been silent for too long, or has restarted; its epoch has ended
   */
  public record Environment(long store, long incarnation, List<Loop> loops, GroupWire wire, RaftConfig raft,
      Supplier<List<Long>> others, BooleanSupplier asks, LongConsumer leadersLost) {}

  /** A store that has asked this store for support. */
  private static final class Asker {
    long incarnation;
    /** Rounds are counted instead of time, so that a pause of this process is not taken for the other store's silence. */
    int silentRounds;
  }

  private final Environment environment;
  private final Loop home;
  private final StoreSupports supports;
  private final int roundMillis;
  private final int silentRoundsMax;
  private final Map<Long, Asker> askers = new TreeMap<>();
  private final NearStores near = new NearStores();
  private int awaitedLoops;
  private Loop.Cancellable timer;

  public StoreHeartbeats(Environment environment, StoreSupports supports) {
    this.environment = environment;
    this.supports = supports;
    home = environment.loops.getFirst();
    RaftConfig raft = environment.raft;
    roundMillis = Math.max(raft.heartbeatMillis(), raft.electionTimeoutMillis() / ROUNDS_PER_TIMEOUT);
    silentRoundsMax = Math.ceilDiv(SILENT_TIMEOUTS_MAX * raft.electionTimeoutMillis(), roundMillis);
  }

  public NearStores near() { return near; }

  public void start() { round(); }

  public void stop() {
    if (timer != null) timer.cancel();
  }

  private void round() {
    timer = home.schedule(roundMillis, this::round);
    near.judge(home.nanoTime());
    askers.forEach((store, asker) -> {
      if (asker.silentRounds <= silentRoundsMax && ++asker.silentRounds > silentRoundsMax) withdraw(store);
    });
    if (awaitedLoops == 0 && environment.asks.getAsBoolean()) askOnceAllLoopsHaveRun();
  }

  /** A store with a blocked loop must not ask: the followers of that loop's leaders could never elect successors. */
  private void askOnceAllLoopsHaveRun() {
    List<Loop> loops = environment.loops;
    awaitedLoops = loops.size();
    for (Loop other : loops.subList(1, loops.size())) other.execute(() -> home.execute(this::loopHasRun));
    loopHasRun();
  }

  private void loopHasRun() {
    if (--awaitedLoops > 0) return;
    Heartbeat request = new Heartbeat(environment.store, environment.incarnation, 0, 0, home.nanoTime());
    for (long store : environment.others.get()) send(store, request);
  }

  /** A message for {@link #GROUP}. */
  public void received(long fromStore, RaftMessage message) {
    if (message instanceof Heartbeat request) grant(fromStore, request);
    // An answer to an earlier incarnation carries a time of another clock.
    if (message instanceof HeartbeatReply reply && reply.term() == environment.incarnation) {
      supports.of(fromStore).received(reply.epoch(), reply.sentNanos() + environment.raft.leaseNanos());
      near.answered(fromStore, reply.sentNanos(), home.nanoTime());
    }
  }

  private void grant(long store, Heartbeat request) {
    Asker asker = askers.computeIfAbsent(store, _ -> new Asker());
    if (request.term() < asker.incarnation) return;
    if (request.term() > asker.incarnation && supports.of(store).openEpoch() != StoreSupport.NONE) withdraw(store);
    asker.incarnation = request.term();
    asker.silentRounds = 0;
    long epoch = supports.of(store).extend(home.nanoTime() + environment.raft.electionTimeoutNanos());
    send(store, new HeartbeatReply(environment.store, request.term(), 0, request.sentNanos(), epoch));
  }

  private void withdraw(long store) {
    supports.of(store).endEpoch();
    environment.leadersLost.accept(store);
  }

  private void send(long store, RaftMessage message) {
    environment.wire.send(GROUP, store, new Envelope(store, message), 0);
  }
}
