package io.vertikv.proof.sim.workload;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.proof.check.Verdict;
import io.vertikv.proof.percolator.ClientLife;
import io.vertikv.proof.percolator.PercolatorBank;
import io.vertikv.proof.percolator.SwapCounters;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.ledger.ReferenceStore;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimTikvPort;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.work.SimTraffic;
import io.vertikv.proof.sim.work.StoredReminder;
import io.vertikv.proof.sim.work.Work;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tikv.mvcc.KeyLock;
import io.vertikv.tikv.mvcc.KeyVersion;
import io.vertikv.tikv.mvcc.TxnRows;
import io.vertikv.txn.mvcc.CommitRecord;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * A {@link PercolatorBank} beside a collector on each store. After the clients have stopped, the collectors alone must remove all locks
 * and garbage. Only then are the accounts read for the last time.
 */
final class TikvTraffic implements SimTraffic {
  private static final int CLIENTS = 5;
  /** Short, so that the run ends soon. */
  private static final long LAST_LIFE_MILLIS = 30;
  private static final int LOOKS_PER_COLLECTOR = 10;

  private final SimCluster cluster;
  private final SimTikvPort port;
  private final PercolatorBank bank;
  private long checkedEntries;
  private long checkedSafePoint;
  /** Null: nothing. */
  private String awaited = "the clients";

  TikvTraffic(SimCluster cluster, RandomGenerator random) {
    this.cluster = cluster;
    port = cluster.tikv();
    long ttlMillis = 10 + random.nextLong(40)
        + random.nextLong(20) * Math.min(cluster.profile().delayMicros() / 1_000, 10);
    long lifeMillis = 100 + random.nextLong(8 * ttlMillis);
    bank = new PercolatorBank(new ClientLife.World(port, random, ttlMillis, this::note, what -> {
      throw new SimViolation("TiKV bank: " + what);
    }), random.nextInt(SimTikvPort.ACCOUNTS_MAX / 2, SimTikvPort.ACCOUNTS_MAX + 1), lifeMillis);
    port.collect(lifeMillis);
    bank.start(CLIENTS, cluster.profile().restMillis);
  }

  private void note(String what) {
    cluster.trace().note(0, "TiKV client " + what, 0, 0);
    if (bank.committed() > 0 || what.equals(SwapCounters.SWAPPED)) cluster.acts(SimFeature.TIKV);
  }

  /** The outcome of an older lock's primary may be deleted. */
  @Override
  public void check() {
    ReferenceStore reference = cluster.ledger().reference();
    if (checkedEntries == reference.appliedEntries()) return;
    checkedEntries = reference.appliedEntries();
    long safePoint = port.safePoint();
    if (safePoint <= checkedSafePoint) return;
    for (Map.Entry<byte[], byte[]> row : locks()) {
      if (KeyLock.decode(row.getValue()).startTs() >= safePoint) continue;
      // Its removal may be committed and not yet applied; then the next entry decides.
      long region = reference.regionAt(row.getKey());
      if (!reference.hasDigestAt(region, cluster.ledger().of(region).highest())) return;
      throw new SimViolation("a lock of TiKV is older than the safe point " + safePoint);
    }
    checkedSafePoint = safePoint;
  }

  @Override
  public void stop() {
    port.collect(0);
    port.hurry();
    bank.stop(() -> awaitCollection(0, 0));
  }

  private void awaitCollection(int looks, long lastTs) {
    List<String> left = rows(cluster.ledger().reference().engine()).entrySet().stream()
        .filter(row -> TxnRows.kindOf(row.getKey()) != TxnRows.HEAD || KeyVersion.decode(row.getValue()).hasGarbage())
        .map(row -> Work.text(TxnRows.KEYS.keyOf(row.getKey())) + "/" + TxnRows.kindOf(row.getKey())).toList();
    if (left.isEmpty()) {
      awaited = "the resolved timestamp";
      port.collect(0);
      awaitResolved(() -> {
        // A dead client's prewrite may have been under way. Its lock holds the resolved timestamp until it is collected too.
        if (hasLock()) awaitCollection(0, lastTs);
        else finish("has collected all of TiKV's garbage");
      });
      return;
    }
    awaited = "the collection of the rows " + left;
    bank.releaseDoubtfulHolds();
    // Rounds are dear, so another store collects only if those before it take long.
    long store = 1 + looks / LOOKS_PER_COLLECTOR;
    if (looks % LOOKS_PER_COLLECTOR == 0 && store <= cluster.nodes().size()) port.collectAt(store, LAST_LIFE_MILLIS);
    cluster.time().handOverAfter(LAST_LIFE_MILLIS * SimScheduler.MILLI, () -> port.timestamp(ts -> {
      // After a clock was set back, nothing grows older until it has caught up.
      if (hasWrongClocks() && Timestamps.millis(ts) == Timestamps.millis(lastTs))
        finish("keeps TiKV's garbage while timestamps stand still");
      else awaitCollection(looks + 1, Math.max(ts, lastTs));
    }));
  }

  /** Below the version of surveys, the resolved timestamp is the safe point, which stays behind. */
  private void awaitResolved(Runnable then) {
    if (port.hasSurveys()) bank.awaitResolved(this::hasLock, then);
    else then.run();
  }

  private boolean hasLock() { return !locks().isEmpty(); }

  private List<Map.Entry<byte[], byte[]>> locks() {
    return rows(cluster.ledger().reference().engine()).entrySet().stream()
        .filter(row -> TxnRows.kindOf(row.getKey()) == TxnRows.LOCK).toList();
  }

  private boolean hasWrongClocks() {
    return cluster.has(SimFeature.CLOCK_JUMPS) || cluster.has(SimFeature.CLOCK_STEPS);
  }

  private void finish(String how) {
    cluster.trace().note(0, how, 0, 0);
    port.collect(0);
    awaited = "the last read";
    bank.close(() -> awaited = null);
  }

  private static SortedMap<byte[], byte[]> rows(EngineReader engine) {
    SortedMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
    try (EngineCursor cursor = engine.cursor(Family.WRITE, TikvApi.TXN.rows(), ReadTier.DISK)) {
      // The others are records of Redis transactions over all regions.
      while (cursor.next())
        if (TxnRows.kindOf(cursor.key()) <= TxnRows.MARK) rows.put(cursor.key(), CommitRecord.value(cursor.value()));
    }
    return rows;
  }

  @Override
  public Verdict judge(EngineReader replica) {
    Comparator<StoredReminder> order = Comparator.comparing(StoredReminder::key);
    List<StoredReminder> needed = rows(replica).entrySet().stream()
        .map(row -> new StoredReminder(Work.text(row.getKey()), TxnRows.listOf(row.getKey(), row.getValue())))
        .filter(TikvTraffic::isListed).sorted(order).toList();
    List<StoredReminder> stored = StoredReminder.all(replica).stream().filter(TikvTraffic::isListed).sorted(order)
        .toList();
    SimViolation.check(stored.equals(needed), "TiKV's rows need the reminders %s, and have %s", needed, stored);
    return bank.judge();
  }

  private static boolean isListed(StoredReminder reminder) {
    return reminder.dueMillis() == TxnRows.LOCKS || reminder.dueMillis() == TxnRows.GARBAGE;
  }

  @Override
  public boolean idle() { return awaited == null; }

  @Override
  public String complaint() { return "still waits for " + awaited; }

  @Override
  public long acknowledged() { return bank.committed(); }

  @Override
  public long reads() { return bank.reads(); }

  @Override
  public long unknown() { return bank.unknown(); }
}
