package io.vertikv.proof.sim.workload;

import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.evict.EvictionPolicy;
import io.vertikv.resp.evict.SizeLimit;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.mvcc.CommitRecord;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The clients of a run with {@code maxmemory}, and checks on what the cluster has committed. In some runs the data only grows, and no more than its
 * excess may be evicted. In the others it stays below the limit, and nothing may be evicted; but a large value, the ballast, is moved and
 * replaced, and would exceed the limit if it were counted twice. In the end every node must know the exact size.
 *
 * <p>Beside other workloads the policy evicts only keys with a TTL, which those do not rely on. Their data counts too, and may
 * fill the cache for good, so the limit is raised before their last checks.
 */
final class BoundedCache extends ClientGroup {
  private static final int CLIENTS = 4;
  private static final String VALUE = "v".repeat(3_000);
  /** Beside other workloads few of its writes succeed, so each takes this share of the limit. */
  private static final int SHARED_VALUES_PER_LIMIT = 6;
  private static final long RAISED_BYTES = 1L << 30;
  private static final Pattern OWN_KEY = Pattern.compile("cache:(other)?(key|lasting)\\d+");
  private static final int LASTING_KEYS = 4;
  private static final int BALLAST_VALUES = 11;
  private static final List<String> BALLASTS = List.of("ballast0", "ballast1", "ballast2", "ballast3");
  private static final String TTL_SECONDS = "100000000";

  private record Stored(boolean expires, long bytes) {}

  private final SizeLimit limit;
  private final boolean alone;
  private final boolean grows;
  private final String grownValue;
  /** The committed keys that no client deletes. */
  private Map<String, Stored> keys = Map.of();
  /** The greatest size so far, less what was evicted since: a round may act on a measurement of any age. */
  private long measurableBytes;
  private boolean exceeded;
  /** A key was evicted, or a write was refused. */
  private boolean limited;
  private long bytes;
  private long entries;
  private long names;
  private int asking;

  BoundedCache(SimCluster cluster, RandomGenerator random) {
    super(cluster, random);
    alone = cluster.profile().swarm().cacheIsAlone();
    List<EvictionPolicy> policies = Stream.of(EvictionPolicy.values())
        .filter(policy -> alone || !policy.mayEvict(false)).toList();
    long othersBytes = (cluster.has(SimFeature.LARGE_VALUES) ? FaultProfile.LARGE_VALUE_BYTES : 0)
        + (cluster.has(SimFeature.LONG_REPLIES) ? FaultProfile.REPLY_BYTES_MAX : 0);
    limit = new SizeLimit(SizeLimit.EVICTING_BYTES_MIN + othersBytes, policies.get(random.nextInt(policies.size())));
    cluster.limitSize(limit);
    grows = random.nextInt(3) > 0 || !alone;
    grownValue = alone ? VALUE : "v".repeat((int) limit.bytes() / SHARED_VALUES_PER_LIMIT);
    for (int i = 0; i < CLIENTS; i++) new Client().later();
  }

  @Override
  public void check() {
    SimViolation.check(exceeded || !cluster.trace().counts().containsKey(ClientConnection.OOM_NOTE),
        "a client got OOM, though the data has never exceeded %s", limit);
    if (isOver() && !alone && cluster.sizeLimit().equals(limit) && hasEvictedEnough())
      cluster.limitSize(new SizeLimit(RAISED_BYTES, limit.policy()));
    if (entries == cluster.ledger().reference().appliedEntries()) return;
    entries = cluster.ledger().reference().appliedEntries();
    Map<String, Stored> before = keys;
    measure();
    before.forEach((name, stored) -> {
      if (!keys.containsKey(name)) evicted(name, stored);
    });
    measurableBytes = Math.max(measurableBytes, bytes);
    exceeded |= bytes > limit.bytes();
  }

  private void evicted(String name, Stored stored) {
    limited = true;
    cluster.acts(SimFeature.EVICTION);
    cluster.trace().note(0, "evicts a key", bytes, 0);
    SimViolation.check(limit.policy().mayEvict(stored.expires()), "%s was evicted with %s", name, limit);
    measurableBytes -= stored.bytes();
    long leftBytes = alone ? bytes : Math.max(bytes, measurableBytes);
    SimViolation.check(grows && (alone || exceeded) && leftBytes > limit.bytes() - 3L * grownValue.length(),
        "%s was evicted, and %s bytes are left with %s", name, leftBytes, limit);
  }

  /** Growing data goes on to the limit, even if the faults have left it no time. */
  private boolean isOver() {
    return stopped && (limited || !grows);
  }

  private boolean hasEvictedEnough() {
    if (bytes <= limit.bytes() || limit.policy() == EvictionPolicy.NOEVICTION) return true;
    return !alone && keys.values().stream().noneMatch(Stored::expires);
  }

  private void measure() {
    keys = new TreeMap<>();
    bytes = 0;
    List<KeyRange> parts = List.of();
    String name = null;
    EngineReader engine = cluster.ledger().reference().engine();
    try (EngineCursor rows = engine.cursor(Family.WRITE, RedisKeys.chosenDatabases(), ReadTier.DISK)) {
      while (rows.next()) {
        byte[] row = rows.key();
        byte[] value = rows.value();
        if (RedisKeys.isOfKey(row)) {
          Key key = RedisKeys.keyOf(row);
          Header header = Header.decode(CommitRecord.value(value));
          parts = header.encoding().hasParts() ? RedisKeys.parts(key, header.generation()) : List.of();
          name = new String(key.name(), StandardCharsets.US_ASCII);
          if (OWN_KEY.matcher(name).matches()) keys.put(name, new Stored(header.expires(), 0));
        } else if (parts.stream().noneMatch(part -> part.contains(row))) {
          continue;
        }
        long rowBytes = row.length + value.length;
        keys.computeIfPresent(name, (_, stored) -> new Stored(stored.expires(), stored.bytes() + rowBytes));
        bytes += rowBytes;
      }
    }
  }

  private List<String> next() {
    return switch (random.nextInt(8)) {
      case 0 -> List.of("MGET cache:key" + random.nextLong(names + 1) + " cache:key" + random.nextLong(names + 1));
      case 1 -> List.of("SET cache:lasting" + random.nextInt(LASTING_KEYS) + " " + VALUE);
      // Raw keys are written even when the limit is exceeded.
      case 2 -> List.of("RAW.SET raw" + random.nextInt(LASTING_KEYS) + " " + VALUE);
      default -> grows ? grow("key" + names++) : churn();
    };
  }

  private List<String> grow(String name) {
    String key = "cache:" + name;
    String expiring = " " + grownValue + " EX " + TTL_SECONDS;
    if (random.nextBoolean()) return List.of("SET " + key + expiring);
    return List.of("MULTI", "HSET " + key + " a " + grownValue + " b " + grownValue,
        "EXPIRE " + key + " " + TTL_SECONDS,
        "SET cache:other" + name + expiring, "EXEC");
  }

  private List<String> churn() {
    String ballast = BALLASTS.get(random.nextInt(BALLASTS.size()));
    int kind = random.nextInt(5);
    if (kind == 0) return List.of("SET cache:key" + random.nextInt(LASTING_KEYS) + " " + VALUE + " EX " + TTL_SECONDS);
    cluster.trace().note(0, "moves its ballast", kind, 0);
    if (kind < 3) return List.of("RENAME " + BALLASTS.get(random.nextInt(BALLASTS.size())) + " " + ballast);
    List<String> block = new ArrayList<>(List.of("MULTI", "DEL " + String.join(" ", BALLASTS)));
    for (int i = 0; i < BALLAST_VALUES; i++)
      block.add((kind == 3 ? "HSET " + ballast + " " + i : "RPUSH " + ballast) + " " + VALUE);
    block.add("EXEC");
    return block;
  }

  @Override
  public boolean idle() {
    return isOver() && asking == 0 && (alone ? hasEvictedEnough() : !cluster.sizeLimit().equals(limit))
        && cluster.living().stream()
            .allMatch(node -> node.up() && node.store().front().eviction().storedBytes() == bytes);
  }

  @Override
  public String complaint() {
    List<Long> known = cluster.living().stream().filter(SimNode::up)
        .map(node -> node.store().front().eviction().storedBytes()).toList();
    return "%d clients wait, and %d bytes are stored with %s; the nodes count %s".formatted(asking, bytes,
        cluster.sizeLimit(), known);
  }

  private final class Client extends ConnectedClient {
    private int awaited;
    /** The name of the first one that was sent. */
    private String command;

    void later() { afterRest(this::ask); }

    private void ask() {
      if (isOver()) return;
      if (connection == null && !tryConnect(cluster, anyNode())) {
        later();
        return;
      }
      List<String> commands = next();
      command = commands.getFirst().split(" ", 2)[0];
      awaited = commands.size();
      asking++;
      send(commands.stream().map(each -> List.of(each.split(" "))).toList());
    }

    @Override
    public void heard(WireReply reply) {
      boolean full = reply.equals(ClientConnection.OOM);
      SimViolation.check(!full || grows && !command.matches("MGET|RAW.SET"), "%s got OOM with %s bytes and %s", command,
          bytes, limit);
      limited |= full;
      if (--awaited > 0) return;
      if (reply instanceof WireReply.Failure(String message))
        cluster.trace().note(0, "refuses, " + message.split(" ", 2)[0], 0, 0);
      else if (command.equals("MGET")) reads++;
      else acknowledged++;
      asking--;
      later();
    }

    @Override
    public void lost() {
      connection = null;
      if (awaited == 0) return;
      awaited = 0;
      unknown++;
      asking--;
      later();
    }
  }
}
