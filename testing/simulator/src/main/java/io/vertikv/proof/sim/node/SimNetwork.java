package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * All links between stores, each direction for itself: late, lossy, doubled, out of order, cut. Orderly fault profile keeps the
 * order that a connection keeps.
 */
public final class SimNetwork {
  private static final long DOUBLE_MILLIS_MAX = 300;
  /** Room for the stores that join during a run, such as a gateway. */
  private static final int JOINING_STORES_MAX = 32;

  private final SimScheduler time;
  private final RandomGenerator random;
  private final FaultProfile profile;
  /** Above the id of every store. */
  private final int storeIds;
  private final Set<Long> cuts = new TreeSet<>();
  /** Directions of single links that drop all frames, and links whose connections have broken. {@link #heal} leaves both. */
  private final Set<Long> silent = new TreeSet<>();
  private final Set<Long> down = new TreeSet<>();
  /** By store: added to each frame that it sends or receives. */
  private final long[] extraNanos;
  private Greeting greeting = (one, other) -> true;
  private final long[] lastArrival;
  /** When the last message arrives that was sent without regard to order. */
  private final long[] lastSent;
  private final long healedDelayMicros;
  private long raftDroppedTo;
  private long handOversDroppedFrom;
  private boolean calm;

  /** Stores tell each other what they run, and may want no connection then. */
  public interface Greeting {
    boolean accepts(long one, long other);
  }

  public SimNetwork(SimScheduler time, RandomGenerator random, FaultProfile profile) {
    this.time = time;
    this.random = random;
    this.profile = profile;
    storeIds = 1 + profile.stores + JOINING_STORES_MAX;
    extraNanos = new long[storeIds];
    lastArrival = new long[storeIds * storeIds];
    lastSent = new long[storeIds * storeIds];
    healedDelayMicros = profile.healedDelayMicros();
  }

  public void greetWith(Greeting rule) { greeting = rule; }

  /** From here on messages only take time, and arrive in order. A leader refuses operations that overtake each other. */
  public void calm() {
    calm = true;
    heal();
  }

  boolean isCalm() { return calm; }

  public void cut(long from, long to) { cuts.add(link(from, to)); }

  public void heal() {
    cuts.clear();
    raftDroppedTo = 0;
  }

  /** Until the network heals, no Raft message reaches this one store; requests and answers do. */
  public void dropRaftTo(long store) {
    raftDroppedTo = store;
  }

  /** The store's requests that a peer take over a group are lost; 0: those of no store. */
  public void dropHandOversFrom(long store) {
    handOversDroppedFrom = store;
  }

  boolean dropsHandOversFrom(long store) { return store == handOversDroppedFrom; }

  /** Frames in this direction are dropped, which neither end has noticed yet. */
  public void silence(long from, long to) {
    silent.add(link(from, to));
  }

  /** Neither store has a connection to the other, until {@link #bringUp}. */
  public void takeDown(long one, long other) {
    List<Long> both = List.of(link(one, other), link(other, one));
    silent.removeAll(both);
    down.addAll(both);
  }

  public void bringUp(long one, long other) { down.removeAll(List.of(link(one, other), link(other, one))); }

  boolean isDown(long from, long to) { return down.contains(link(from, to)); }

  /** Each frame from or to the store takes so much longer. */
  public void delay(long store, long nanos) {
    extraNanos[(int) store] = nanos;
  }

  /** Whether a frame gets through. */
  public boolean connected(long from, long to) {
    return seemsConnected(from, to) && !silent.contains(link(from, to));
  }

  /** The same as the stores see it: a silent link counts until its connections break. */
  boolean seemsConnected(long from, long to) {
    return !cuts.contains(link(from, to)) && !isDown(from, to) && greeting.accepts(from, to);
  }

  /** What it carries may come twice, unless connections are orderly in this fault profile. */
  void send(long from, long to, Runnable arrive) {
    if (to != raftDroppedTo) send(from, to, true, arrive, () -> {});
  }

  /**
   * On a connection, whose other end refuses what came twice.
   *
   * @param lost called at most once, instead of {@code arrive}
   */
  void sendOnce(long from, long to, Runnable arrive, Runnable lost) {
    send(from, to, false, arrive, lost);
  }

  private void send(long from, long to, boolean doubles, Runnable arrive, Runnable lost) {
    if (!connected(from, to) || !calm && random.nextDouble() < profile.loss()) {
      if (connected(from, to)) profile.swarm().acts(SimFeature.MESSAGE_LOSS);
      else if (cuts.contains(link(from, to))) profile.swarm().acts(SimFeature.PARTITIONS);
      lost.run();
      return;
    }
    long delay = delayNanos() + extraNanos[(int) from] + extraNanos[(int) to];
    int link = (int) link(from, to);
    if (calm || profile.orderly() || !doubles && losesConnections()) {
      lastArrival[link] = Math.max(lastArrival[link] + 1, time.nowNanos() + delay);
      delay = lastArrival[link] - time.nowNanos();
    } else {
      if (time.nowNanos() + delay < lastSent[link]) profile.swarm().acts(SimFeature.REORDERING);
      lastSent[link] = time.nowNanos() + delay;
    }
    if (profile.has(SimFeature.SLOW_NETWORK)) profile.swarm().acts(SimFeature.SLOW_NETWORK);
    arriveLater(from, to, delay, arrive, lost);
    boolean twice = doubles && !calm && !profile.orderly() && random.nextDouble() < profile.doubled();
    if (!twice) return;
    profile.swarm().acts(SimFeature.DUPLICATES);
    arriveLater(from, to, delay + random.nextLong(DOUBLE_MILLIS_MAX * SimScheduler.MILLI), arrive, lost);
  }

  /** A link that is cut while a frame is under way loses it. */
  private void arriveLater(long from, long to, long delay, Runnable arrive, Runnable lost) {
    time.handOverAfter(delay, () -> {
      if (connected(from, to)) arrive.run();
      else lost.run();
    });
  }

  private long delayNanos() {
    long usual = FaultProfile.DELAY_NANOS_MIN
        + random.nextLong((calm ? healedDelayMicros : profile.delayMicros()) * SimScheduler.MICRO);
    boolean tail = !calm && random.nextInt(profile.tailOneOf()) == 0;
    return tail ? usual * (2 + random.nextInt(FaultProfile.DELAY_TAIL_MAX - 1)) : usual;
  }

  /** What is lost of requests and answers was the last of its connection. */
  boolean losesConnections() {
    return profile.keepsOrder();
  }

  private long link(long from, long to) { return from * storeIds + to; }
}
