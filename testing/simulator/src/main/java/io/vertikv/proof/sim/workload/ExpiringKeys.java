package io.vertikv.proof.sim.workload;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.TrueTime;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.wire.WireReply;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Clients that set keys with a TTL and read them at any node, alone and two at a time. In true time, no key is gone before its deadline and none
 * is there after it, for as long as {@link TrueTime} says that expiry must be right. Nor does a transaction that has found a key commit after its deadline.
 */
final class ExpiringKeys extends ClientGroup {
  private static final int CLIENTS = 3;
  private static final int KEYS_WATCHED = 6;
  private static final int SHORT_TTL_MILLIS_MAX = 200;
  private static final int ASKS_PER_PAUSE = 200;
  private static final int PAUSE_MILLIS_MAX = 30;
  /** Less than any step of a clock. */
  private static final int LONG_TTL_MILLIS = 50_000;

  /** The TTL began between the two times. */
  private record Key(String name, long ttlNanos, long sentNanos, long answeredNanos) {}

  private final List<Key> watched = new ArrayList<>();
  private int names;

  ExpiringKeys(SimCluster cluster, RandomGenerator random) {
    super(cluster, random);
    for (int i = 0; i < CLIENTS; i++) new Client().later();
    // Earlier cluster versions give a commit no deadline.
    if (!cluster.has(SimFeature.UPGRADE)) for (int i = 0; i < CLIENTS; i++) new LateCommitter().later();
  }

  @Override
  public boolean idle() { return true; }

  private long now() { return cluster.time().nowNanos(); }

  private void check(Key key, long askedNanos, boolean present) {
    TrueTime truth = cluster.trueTime();
    if (!truth.isRightSince(key.sentNanos)) return;
    long earlyNanos = key.sentNanos + key.ttlNanos - now();
    long lateNanos = askedNanos - key.answeredNanos - key.ttlNanos;
    SimViolation.check(present || earlyNanos <= truth.toleranceNanos() || cluster.has(SimFeature.EVICTION),
        "%s is gone %s ms before its deadline", key.name, earlyNanos / SimScheduler.MILLI);
    SimViolation.check(!present || lateNanos <= truth.toleranceNanos(), "%s is there %s ms after its deadline",
        key.name, lateNanos / SimScheduler.MILLI);
    cluster.trace().note(0, present ? "finds a key before its deadline" : "finds a key expired", 0, 0);
  }

  private final class Client extends ConnectedClient {
    private int repliesAwaited;
    private long sentNanos;
    private boolean writes;
    private List<Key> keys = List.of();

    void later() { afterRest(this::begin); }

    private void begin() {
      if (stopped) return;
      if (connection == null && tryConnect(cluster, anyNode())) repliesAwaited = 0;
      if (connection != null && repliesAwaited == 0) ask();
      later();
    }

    private void ask() {
      sentNanos = now();
      writes = watched.isEmpty() || random.nextInt(5) == 0;
      keys = random.nextBoolean() ? List.of(next()) : List.of(next(), next());
      List<List<String>> commands = new ArrayList<>(List.of(List.of("MULTI")));
      for (Key key : keys) {
        String ttl = Long.toString(key.ttlNanos / SimScheduler.MILLI);
        commands.add(writes ? List.of("SET", key.name, "1", "PX", ttl) : List.of("GET", key.name));
      }
      commands.add(List.of("EXEC"));
      if (keys.size() == 1) commands = commands.subList(1, 2);
      // A pause stops the removal of keys on all nodes, and must not keep a key visible after its deadline.
      if (random.nextInt(ASKS_PER_PAUSE) == 0)
        commands.addFirst(List.of("CLIENT", "PAUSE", "" + random.nextInt(PAUSE_MILLIS_MAX), "WRITE"));
      // The stores pass a CancelRequest of SQL to each other, which must not disturb the commands behind it.
      if (random.nextInt(ASKS_PER_PAUSE) == 0) commands.addFirst(List.of("SQL.SESSION", "CANCEL", "0".repeat(16)));
      repliesAwaited = commands.size();
      send(commands);
    }

    private Key next() {
      if (!writes) return watched.get(random.nextInt(watched.size()));
      long ttlMillis = random.nextInt(3) == 0 ? LONG_TTL_MILLIS : 1 + random.nextInt(SHORT_TTL_MILLIS_MAX);
      return new Key("expiring-" + names++, ttlMillis * SimScheduler.MILLI, sentNanos, 0);
    }

    @Override
    public void heard(WireReply reply) {
      if (repliesAwaited == 0 || --repliesAwaited > 0) return;
      if (keys.size() == 1) heard(keys.getFirst(), reply);
      else if (reply instanceof WireReply.Items(List<WireReply> each) && each.size() == keys.size())
        for (int i = 0; i < keys.size(); i++) heard(keys.get(i), each.get(i));
    }

    private void heard(Key key, WireReply reply) {
      if (reply instanceof WireReply.Failure) return;
      cluster.acts(SimFeature.EXPIRY);
      if (writes) {
        if (watched.size() == KEYS_WATCHED) watched.remove(random.nextInt(KEYS_WATCHED));
        watched.add(new Key(key.name, key.ttlNanos, key.sentNanos, now()));
      } else {
        check(key, sentNanos, reply instanceof WireReply.Text);
      }
    }

    @Override
    public void lost() { connection = null; }
  }

  /** Finds a key in an open transaction, writes another, and commits before or after the first one's deadline. Each transaction has a new connection. */
  private final class LateCommitter extends ConnectedClient {
    private final List<WireReply> replies = new ArrayList<>();
    private List<List<String>> commands = List.of();
    private Key key;
    private long commitSentNanos;

    void later() { afterRest(this::begin); }

    private void begin() {
      if (stopped) return;
      if (!tryConnect(cluster, anyNode())) {
        later();
        return;
      }
      long ttlMillis = 1 + random.nextInt(SHORT_TTL_MILLIS_MAX);
      key = new Key("expiring-" + names++, ttlMillis * SimScheduler.MILLI, now(), 0);
      String ttl = Long.toString(ttlMillis);
      commands = List.of(
          random.nextBoolean()
              ? List.of("SET", key.name, "1", "PX", ttl)
              : List.of("HSETEX", key.name, "PX", ttl, "FIELDS", "1", "f", "1"),
          List.of("BEGIN"), List.of(random.nextBoolean() ? "LOCK" : "TYPE", key.name),
          List.of("SET", "expiring-" + names++, "1", "PX", ttl), List.of("EXISTS", key.name));
      replies.clear();
      send(commands);
    }

    @Override
    public void heard(WireReply reply) {
      replies.add(reply);
      if (replies.size() == 1) key = new Key(key.name, key.ttlNanos, key.sentNanos, now());
      if (replies.size() == commands.size()) commitLater(era);
      else if (replies.size() > commands.size()) end();
    }

    private void commitLater(int ofEra) {
      within(SHORT_TTL_MILLIS_MAX, () -> {
        if (!uses(ofEra)) return;
        commitSentNanos = now();
        send(List.of(List.of("COMMIT")));
      });
    }

    private void end() {
      TrueTime truth = cluster.trueTime();
      boolean committed = replies.stream().noneMatch(WireReply.Failure.class::isInstance);
      if (committed && WireReply.number(replies.get(commands.size() - 1)) == 1 && truth.isRightSince(key.sentNanos)) {
        long lateNanos = commitSentNanos - key.answeredNanos - key.ttlNanos;
        SimViolation.check(lateNanos <= truth.toleranceNanos(),
            "a transaction that has found %s has committed %s ms after its deadline", key.name,
            lateNanos / SimScheduler.MILLI);
      }
      hangUp();
    }

    @Override
    public void lost() {
      connection = null;
      later();
    }
  }
}
