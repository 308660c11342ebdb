package io.vertikv.proof.sim.workload;

import io.vertikv.proof.check.Verdict;
import io.vertikv.proof.run.WireReply;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimConnection;
import io.vertikv.proof.sim.node.SimStore;
import io.vertikv.resp.evict.EvictionPolicy;
import io.vertikv.resp.evict.SizeLimit;
import io.vertikv.resp.type.Header;
import io.vertikv.resp.type.Key;
import io.vertikv.resp.type.RedisKeys;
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

/**
 * The clients of a run with {@code maxmemory}, and checks on what the cluster has committed. In some runs the data only grows, and no more than its
 * excess may be evicted. In the others it stays below the limit, and nothing may be evicted; but a large value, the ballast, is moved and
 * replaced, and would exceed the limit if it were counted twice. In the end every node must know the exact size.
 */
public final class BoundedCache implements SimTraffic {
  private static final int CLIENTS = 4;
  private static final String VALUE = "v".repeat(3_000);
  private static final int KEY_BYTES_MAX = 3 * VALUE.length();
  private static final int LASTING_KEYS = 4;
  private static final int BALLAST_VALUES = 11;
  private static final List<String> BALLASTS = List.of("ballast0", "ballast1", "ballast2", "ballast3");
  private static final String TTL_SECONDS = "100000000";

  private final SimCluster cluster;
  private final RandomGenerator random;
  private final SizeLimit limit;
  private final boolean grows;
  /** The committed keys that no client deletes, and whether each has a TTL. */
  private Map<String, Boolean> keys = Map.of();
  private long bytes;
  private long entries;
  private long names;
  private long acknowledged;
  private long reads;
  private long unknown;
  private int asking;
  private boolean stopped;

  public BoundedCache(SimCluster cluster, RandomGenerator random) {
    this.cluster = cluster;
    this.random = random;
    limit = cluster.sizeLimit();
    grows = random.nextInt(3) > 0;
    for (int i = 0; i < CLIENTS; i++) new Client().later();
  }

  /** After each step. */
  public void check() {
    if (entries == cluster.ledger().reference().appliedEntries()) return;
    entries = cluster.ledger().reference().appliedEntries();
    Map<String, Boolean> before = keys;
    measure();
    before.forEach((name, expires) -> {
      if (keys.containsKey(name)) return;
      cluster.trace().note(0, "evicts a key", bytes, 0);
      String policy = limit.policy().label();
      SimViolation.check(policy.startsWith("allkeys") || expires && policy.startsWith("volatile"),
          "%s was evicted with %s", name, limit);
      SimViolation.check(grows && bytes > limit.bytes() - KEY_BYTES_MAX,
          "%s was evicted, and %s bytes are left with %s",
          name, bytes, limit);
    });
  }

  private void measure() {
    keys = new TreeMap<>();
    bytes = 0;
    KeyRange elements = null;
    EngineReader engine = cluster.ledger().reference().engine();
    try (EngineCursor rows = engine.cursor(Family.WRITE, RedisKeys.chosenDatabases(), ReadTier.DISK)) {
      while (rows.next()) {
        if (RedisKeys.isHeader(rows.key())) {
          Key key = RedisKeys.keyOf(rows.key());
          Header header = Header.decode(CommitRecord.value(rows.value()));
          elements = header.encoding().hasParts() ? RedisKeys.elements(key, header.generation()) : null;
          keys.put(new String(key.name(), StandardCharsets.US_ASCII), header.expires());
        } else if (elements == null || !elements.contains(rows.key())) {
          continue;
        }
        bytes += rows.key().length + rows.value().length;
      }
    }
    BALLASTS.forEach(keys::remove);
  }

  private List<String> next() {
    return switch (random.nextInt(8)) {
      case 0 -> List.of("MGET key" + random.nextLong(names + 1) + " key" + random.nextLong(names + 1));
      case 1 -> List.of("SET lasting" + random.nextInt(LASTING_KEYS) + " " + VALUE);
      // Raw keys are written even when the limit is exceeded.
      case 2 -> List.of("RAW.SET raw" + random.nextInt(LASTING_KEYS) + " " + VALUE);
      default -> grows ? grow("key" + names++) : churn();
    };
  }

  private List<String> grow(String key) {
    if (random.nextBoolean()) return List.of("SET " + key + " " + VALUE + " EX " + TTL_SECONDS);
    return List.of("MULTI", "HSET " + key + " a " + VALUE + " b " + VALUE, "EXPIRE " + key + " " + TTL_SECONDS,
        "SET other" + key + " " + VALUE + " EX " + TTL_SECONDS, "EXEC");
  }

  private List<String> churn() {
    String ballast = BALLASTS.get(random.nextInt(BALLASTS.size()));
    int kind = random.nextInt(5);
    if (kind == 0) return List.of("SET key" + random.nextInt(LASTING_KEYS) + " " + VALUE + " EX " + TTL_SECONDS);
    cluster.trace().note(0, "moves its ballast", kind, 0);
    if (kind < 3) return List.of("RENAME " + BALLASTS.get(random.nextInt(BALLASTS.size())) + " " + ballast);
    List<String> block = new ArrayList<>(List.of("MULTI", "DEL " + String.join(" ", BALLASTS)));
    for (int i = 0; i < BALLAST_VALUES; i++)
      block.add((kind == 3 ? "HSET " + ballast + " " + i : "RPUSH " + ballast) + " " + VALUE);
    block.add("EXEC");
    return block;
  }

  @Override
  public long acknowledged() { return acknowledged; }

  @Override
  public long reads() { return reads; }

  @Override
  public long unknown() { return unknown; }

  @Override
  public void stop() { stopped = true; }

  @Override
  public boolean idle() {
    return asking == 0 && (bytes <= limit.bytes() || limit.policy() == EvictionPolicy.NOEVICTION)
        && cluster.living().stream()
            .allMatch(node -> node.up() && node.store().front().eviction().storedBytes() == bytes);
  }

  /** {@link #check} and {@link #idle} have judged everything. */
  @Override
  public Verdict judge(EngineReader replica) { return new Verdict.Holds(); }

  private final class Client implements ClientConnection.Client {
    private SimConnection connection;
    private int era;
    private int awaited;
    private boolean onlyReads;

    void later() {
      cluster.time().after(random.nextLong(cluster.profile().restMillis * SimScheduler.MILLI), this::ask);
    }

    private void ask() {
      if (stopped) return;
      SimStore store = connection == null ? cluster.store(1 + random.nextInt(cluster.nodes().size())) : null;
      if (store != null) connection = store.front().connect(new ClientConnection(this, ++era));
      if (connection == null) {
        later();
        return;
      }
      List<String> commands = next();
      onlyReads = commands.getFirst().startsWith("MGET");
      awaited = commands.size();
      asking++;
      connection.ask(RespClients.encode(commands.stream().map(each -> List.of(each.split(" "))).toList()));
    }

    @Override
    public void heard(WireReply reply) {
      if (--awaited > 0) return;
      if (reply instanceof WireReply.Failure(String message))
        cluster.trace().note(0, "refuses, " + message.split(" ", 2)[0], 0, 0);
      else if (onlyReads) reads++;
      else acknowledged++;
      asking--;
      later();
    }

    @Override
    public boolean uses(int era) { return era == this.era && connection != null; }

    @Override
    public void ended() { lost(); }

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
