package io.vertikv.sql.store;

import io.vertikv.client.lock.LockClaim;
import io.vertikv.client.lock.LockOwner;
import io.vertikv.client.tuple.Tuple;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.storage.Storage;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The named locks of one connection. A lock is spare when it is granted, and is released at the end of its statement unless the transaction
 * or the session keeps it. So a statement that begins again still has the locks of its last try. Only for the connection's thread.
 */
public final class SessionLocks {
  /** From this try on, a statement waits with its spare locks, so that it cannot starve. */
  private static final int YIELDING_TRIES_MAX = 8;
  /** Where all transactions are serializable, and so are retried, an idle one loses its locks on rows. */
  private static final long IDLE_MILLIS_MAX = 30_000;

  private final ProcessTransactions shared;
  private final Storage raw;
  private final Waits waits;
  private final RandomGenerator random;
  private final LongSupplier timeoutMillis;
  private final LockPlaces places;
  private final MessageDigest digest = StoredCatalog.sha256();
  private final Set<LockClaim> spare = new LinkedHashSet<>();
  private final SequencedSet<LockClaim> ofTransaction = new LinkedHashSet<>();
  private final Map<LockClaim, Long> ofSession = new HashMap<>();
  /** The counts of {@link #ofSession} before the statement changed them. */
  private final Map<LockClaim, Long> countsBefore = new HashMap<>();
  private long grants;
  private int tries;
  /** How many commits under the lease on the schema have been refused since the last statement ended. */
  private int leasedRefusals;
  private boolean tookAdvisory;
  private boolean tookKeys;

  /** @param timeoutMillis of a wait; 0: none */
  public SessionLocks(ProcessTransactions shared, Storage raw, Waits waits, RandomGenerator random,
      LongSupplier timeoutMillis) {
    this.shared = shared;
    this.raw = raw;
    this.random = random;
    this.waits = waits;
    this.timeoutMillis = timeoutMillis;
    places = new LockPlaces(shared, new SessionLink(raw, waits.scheduler(), shared.nanos()), waits, random,
        () -> !ofSession.isEmpty());
  }

  ProcessTransactions shared() { return shared; }

  RandomGenerator random() { return random; }

  public Storage raw() { return raw; }

  Waits waits() { return waits; }

  public int clusterVersion() { return shared.clusterVersion(raw, waits); }

  public boolean exist() { return shared.clusterVersion(raw, waits) >= SqlVersions.NAMED_LOCKS; }

  /** True if the cluster has leases on the schema, and keeps the locks on rows in their regions. */
  boolean leasesExist() {
    return shared.clusterVersion(raw, waits) >= SqlVersions.LEASES;
  }

  /** As {@link #leasesExist}, but it does not rely on an earlier answer that says no. */
  public boolean leasesExistByNow() {
    return leasesExist() || shared.askClusterVersion(raw, waits) >= SqlVersions.LEASES;
  }

  boolean expectationsExist() { return shared.expectationsExist(raw); }

  /** True if requested isolation levels count. Then all writes and changes of the schema take locks. */
  public boolean levelsCount() {
    return shared.readCommitted() && exist();
  }

  public void require(String what) {
    if (!exist()) throw SqlError.unsupported(what + " below cluster version " + SqlVersions.NAMED_LOCKS);
  }

  /** Two keys with the same hash would only wait for each other. */
  long nameOf(Buffer key) {
    return ByteBuffer.wrap(digest.digest(key.getBytes())).getLong() & ~1L;
  }

  public LockClaim advisory(Object[] numbers, boolean isShared) {
    require("an advisory lock");
    tookAdvisory = true;
    return new LockClaim(nameOf(Tuple.of(numbers).pack()) | 1,
        isShared ? LockClaim.Mode.SHARE : LockClaim.Mode.EXCLUSIVE);
  }

  public boolean usesAdvisory() { return tookAdvisory || !ofSession.isEmpty(); }

  boolean holds(LockClaim claim) { return spare.contains(claim) || isKept(claim); }

  boolean isKept(LockClaim claim) { return ofTransaction.contains(claim) || ofSession.containsKey(claim); }

  int count() { return spare.size() + ofTransaction.size() + ofSession.size(); }

  /** True during a request that may wait. Any thread. */
  public boolean areAwaited() { return places.isWaiting(); }

  public boolean areHeld() { return count() > 0; }

  /** A query's locks on its tables do not count, nor do the session's locks, which a program may hold for as long as it runs. */
  public boolean areHeldByTransaction() {
    for (Set<LockClaim> claims : List.of(spare, ofTransaction))
      for (LockClaim claim : claims)
        if (claim.key() != null || claim.mode() != LockClaim.Mode.ACCESS_SHARE) return true;
    return false;
  }

  /** Rises whenever locks are granted. */
  long grants() { return grants; }

  /** Takes a weak lock on a table without a request, if the process has the lease on the schema or can get it. */
  void takeInProcess(LockClaim claim) {
    if (!holds(SchemaLease.ENDING) && places.takeInProcess(List.of(claim))) spare.add(claim);
  }

  /**
   * Waits until all processes have returned their leases on the schema, and keeps them from getting new ones. That waits for no other
   * transaction's end, so {@code lock_timeout} and NOWAIT do not apply.
   *
   * @param forTransaction else only for the statement
   */
  void endLeases(boolean forTransaction) {
    if (!holds(SchemaLease.ENDING) && places.take(List.of(SchemaLease.ENDING), true, 0)) spare.add(SchemaLease.ENDING);
    if (forTransaction) keepForTransaction(SchemaLease.ENDING);
  }

  /** False, and nothing is taken, if it would have to wait and may not. @param claims either all have a key, or none */
  public boolean take(List<LockClaim> claims, boolean mayWait) {
    // The spare locks of an earlier try are out of order, and a wait with them could close a cycle.
    if (mayWait && tries > 0 && tries < YIELDING_TRIES_MAX && !spare.isEmpty() && !request(claims, false))
      releaseSpare();
    return request(claims, mayWait);
  }

  private boolean request(List<LockClaim> claims, boolean mayWait) {
    Set<LockClaim> missing = new LinkedHashSet<>();
    for (LockClaim claim : claims) if (!holds(claim)) missing.add(claim);
    if (missing.isEmpty()) return true;
    if (count() + missing.size() > LockOwner.LOCKS_MAX)
      throw SqlState.OUT_OF_MEMORY.error("a session may hold " + LockOwner.LOCKS_MAX + " locks");
    if (!places.take(List.copyOf(missing), mayWait, mayWait ? timeoutMillis.getAsLong() : 0)) return false;
    spare.addAll(missing);
    grants++;
    return true;
  }

  /** @throws SqlError if another session may have had one of the locks since it was granted */
  public void confirm() {
    if (count() > 0) places.confirm();
  }

  public void keepForTransaction(LockClaim claim) {
    spare.remove(claim);
    ofTransaction.add(claim);
  }

  /** Adds to the number of times that the session holds the lock. False if that would be negative. */
  public boolean countForSession(LockClaim claim, long added) {
    long count = ofSession.getOrDefault(claim, 0L);
    if (count + added < 0) return false;
    countsBefore.putIfAbsent(claim, count);
    setCount(claim, count + added);
    return true;
  }

  private void setCount(LockClaim claim, long count) {
    if (count > 0) {
      ofSession.put(claim, count);
      spare.remove(claim);
    } else if (ofSession.remove(claim) != null) spare.add(claim);
  }

  public void dropSessionLocks() { Map.copyOf(ofSession).forEach((claim, count) -> countForSession(claim, -count)); }

  void noteKeys() { tookKeys = true; }

  int mark() { return ofTransaction.size(); }

  /** What the transaction has locked since the mark becomes spare. */
  void returnTo(int mark) {
    while (ofTransaction.size() > mark) spare.add(ofTransaction.removeLast());
  }

  /** The statement begins again. */
  public void retry() {
    tries++;
    countsBefore.forEach(this::setCount);
    countsBefore.clear();
  }

  int leasedRefusals() { return leasedRefusals; }

  void noteLeasedRefusal() { leasedRefusals++; }

  public void endStatement() {
    tries = 0;
    leasedRefusals = 0;
    countsBefore.clear();
    releaseSpare();
    if (tookKeys && !ofTransaction.isEmpty() && !shared.readCommitted() && !usesAdvisory())
      places.giveUpAfter(IDLE_MILLIS_MAX);
  }

  public void endTransaction() {
    tookAdvisory = false;
    tookKeys = false;
    returnTo(0);
    releaseSpare();
  }

  void releaseSpare() {
    if (spare.isEmpty()) return;
    spare.removeIf(this::isKept);
    List<LockClaim> released = spare.stream().filter(claim -> !countsBefore.containsKey(claim)).toList();
    released.forEach(spare::remove);
    places.release(released);
    if (spare.isEmpty() && ofTransaction.isEmpty()) places.forgetLoss();
  }

  public void close() {
    dropSessionLocks();
    returnTo(0);
    endStatement();
    places.close();
  }
}
