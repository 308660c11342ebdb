package io.vertikv.proof.sim.workload;

import io.vertikv.proof.check.tally.HiddenWrites;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.node.PlacementLoop;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimStore;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.resp.tracking.ClusterTracking;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Clients that cache what they read, and others that count up what they have cached, at any nodes, mostly once: the next count would tell what got lost of the last one. What a client has cached may hide a count that was acknowledged for
 * {@link ClusterTracking#HIDDEN_MILLIS_MAX} at most, in the time of {@link PlacementLoop}, while the node that he is connected to does not stand still.
 */
final class Caches extends ClientGroup {
  private static final int READERS = 3;
  private static final int WRITERS = 2;
  private static final int REST_MILLIS_MAX = 8;
  private static final long HIDDEN_NANOS_MAX = ClusterTracking.HIDDEN_MILLIS_MAX * SimScheduler.MILLI
      / PlacementLoop.SPEED;

  private final HiddenWrites writes = new HiddenWrites(HIDDEN_NANOS_MAX);
  /** Keys that somebody has cached and that are to be counted up. */
  private final List<String> cached = new ArrayList<>();
  private final List<Reader> readers = new ArrayList<>();
  private int keys;
  private boolean hasLookedLast;

  Caches(SimCluster cluster, RandomGenerator random) {
    super(cluster, random);
    for (int i = 0; i < READERS; i++) readers.add(new Reader(i));
    readers.forEach(Reader::later);
    for (int i = 0; i < WRITERS; i++) new Writer().later();
  }

  /** A lost invalidation shows only after the longest allowed delay, which is much of a run. So a run that aims at one looks once more. */
  @Override
  public void stop() {
    super.stop();
    if (!cluster.has(SimFeature.AIMED_FAULTS)) return;
    cluster.time().after(HIDDEN_NANOS_MAX, () -> {
      hasLookedLast = true;
      for (Reader reader : readers) if (reader.connection != null) reader.ask(List.of(List.of("PING")));
    });
  }

  @Override
  public boolean idle() {
    return !cluster.has(SimFeature.AIMED_FAULTS)
        || hasLookedLast && readers.stream().allMatch(reader -> reader.asked.isEmpty());
  }

  /** One that somebody has cached; else a new one. */
  private String key(boolean known) {
    return known && !cached.isEmpty() ? cached.get(random.nextInt(cached.size())) : "cached:" + ++keys;
  }

  /** Where subscriptions are delayed, that of the newest key may still be under way. */
  private String keyToWrite() {
    return cluster.has(SimFeature.AIMED_FAULTS) && !cached.isEmpty() ? cached.getLast() : key(true);
  }

  /**
   * A client that makes another connection when one breaks. If that happens during a rest, two timers run, so the client may send more
   * commands before the earlier ones are answered.
   */
  private abstract class Client extends ConnectedClient {
    final ArrayDeque<List<String>> asked = new ArrayDeque<>();
    SimStore store;

    abstract void begins();

    abstract void goesOn();

    abstract void answered(List<String> command, WireReply reply);

    final void later() {
      if (!stopped)
        cluster.time().after((1 + random.nextLong(REST_MILLIS_MAX)) * SimScheduler.MILLI, this::go);
    }

    private void go() {
      if (connection == null) {
        store = cluster.store(anyNode());
        if (store == null) {
          later();
          return;
        }
        connectTo(cluster, store);
        begins();
      } else {
        goesOn();
      }
    }

    final void ask(List<List<String>> commands) {
      asked.addAll(commands);
      send(commands);
    }

    @Override
    public void lost() {
      connection = null;
      asked.clear();
      later();
    }

    @Override
    public void heard(WireReply reply) {
      answered(asked.remove(), reply);
      if (asked.isEmpty() && connection != null) later();
    }
  }

  private final class Writer extends Client {
    private final IncrementReplies replies = new IncrementReplies(this::acknowledge);

    @Override
    void begins() { goesOn(); }

    /** Two keys at once may lie in two regions. */
    @Override
    void goesOn() {
      List<String> both = List.of(keyToWrite(), key(true));
      if (random.nextInt(3) != 0) cached.removeAll(both);
      if (random.nextInt(3) == 0)
        ask(List.of(List.of("MULTI"), List.of("INCR", both.get(0)), List.of("INCR", both.get(1)), List.of("EXEC")));
      else ask(List.of(List.of("INCR", both.getFirst())));
    }

    @Override
    void answered(List<String> command, WireReply reply) { replies.answered(command, reply); }

    private void acknowledge(String key, long count) {
      writes.acknowledged(key, count, cluster.time().nowNanos());
    }
  }

  private final class Reader extends Client {
    private final int number;
    private final Map<String, Long> cache = new HashMap<>();
    private boolean tracks;

    Reader(int number) { this.number = number; }

    @Override
    void begins() {
      tracks = false;
      cache.clear();
      ask(List.of(List.of("HELLO", "3"), tracking()));
    }

    private List<String> tracking() {
      return number == 0
          ? List.of("CLIENT", "TRACKING", "ON", "BCAST", "PREFIX", "cached:")
          : List.of("CLIENT", "TRACKING", "ON");
    }

    @Override
    void goesOn() {
      String key = key(random.nextBoolean());
      if (!tracks) hangUp();
      else if (cache.containsKey(key)) ask(List.of(List.of("PING")));
      else ask(List.of(reading(key), List.of("PING")));
    }

    /** One reader asks a script that does not name its key. */
    private List<String> reading(String key) {
      return number == READERS - 1
          ? List.of("EVAL", "return redis.call('GET', ARGV[1])", "0", key)
          : List.of("GET", key);
    }

    @Override
    public void heard(WireReply reply) {
      if (reply instanceof WireReply.Items(List<WireReply> push)
          && push.getFirst().equals(new WireReply.Text("invalidate")))
        forget(push.getLast());
      else super.heard(reply);
    }

    private void forget(WireReply keys) {
      if (!cache.isEmpty()) cluster.acts(SimFeature.CLIENT_CACHES);
      cluster.trace().note(number, keys instanceof WireReply.Nil ? "forgets all that it has cached" : "forgets a key",
          0,
          0);
      if (keys instanceof WireReply.Items(List<WireReply> some))
        some.forEach(each -> cache.remove(((WireReply.Text) each).value()));
      else cache.clear();
    }

    @Override
    void answered(List<String> command, WireReply reply) {
      switch (command.getFirst()) {
        case "CLIENT" -> tracks = reply instanceof WireReply.Text;
        case "GET", "EVAL" -> {
          if (reply instanceof WireReply.Failure) return;
          cache.put(command.getLast(), reply instanceof WireReply.Text(String count) ? Long.parseLong(count) : 0);
          cached.add(command.getLast());
        }
        case "PING" -> look();
        default -> {}
      }
    }

    /** All that was told before has come before this answer. */
    private void look() {
      long now = cluster.time().nowNanos();
      cache.forEach((key, count) -> {
        long hidden = writes.hiddenNanos(key, count, store.runsSinceNanos(), now);
        SimViolation.check(hidden <= HIDDEN_NANOS_MAX,
            "client %s has cached %s = %s, and for %s ms a later count has been acknowledged", number, key, count,
            hidden / SimScheduler.MILLI);
        if (hidden > 0) cluster.trace().note(number, "has cached what is no longer so", hidden, 0);
      });
    }
  }
}
