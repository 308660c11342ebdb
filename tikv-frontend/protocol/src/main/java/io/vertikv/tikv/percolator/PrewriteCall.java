package io.vertikv.tikv.percolator;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.CallEnded;
import io.vertikv.tikv.call.CallLimits;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.RegionCall;
import io.vertikv.tikv.mvcc.KeyLock;
import io.vertikv.tikv.mvcc.TxnKey;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * KvPrewrite: checks all keys, and then locks them all or none. A repeated request gets the answer of the first.
 *
 * <p>An async commit is decided once all its keys are locked, at the greatest least commit timestamp of those locks, and a one-phase
 * commit stores versions at once. Both need a timestamp above every read that has not seen them, which is {@link LeaderDuties#readTs}.
 * If that is too late for the client, the keys get ordinary locks, and the client goes on in two phases.
 *
 * <p>A commit in two phases takes its timestamp from the oracle after the prewrite, so that is above {@link LeaderDuties#issuedTs}. The locks
 * record this bound, and so a late prewrite of an old transaction stops no read at a resolved timestamp.
 */
final class PrewriteCall implements RegionCall {
  static final int FOR_UPDATE_TS = 9;
  private static final int START_VERSION = 4;
  private static final int REQUESTED_MIN_COMMIT_TS = 10;
  private static final int USE_ASYNC_COMMIT = 11;
  private static final int TRY_ONE_PHASE = 13;
  private static final int DO_PESSIMISTIC_CHECK = 1;
  private static final int DO_CONSTRAINT_CHECK = 2;
  private static final int STRICT_ASSERTIONS = 2;
  private static final int TXN_FILE_CHUNKS = 100;
  private static final int MIN_COMMIT_TS = 3;
  private static final int ONE_PHASE_COMMIT_TS = 4;

  private final boolean isRetry;
  private final List<KeyMutation> mutations;
  private final Bytes primary;
  private final long startTs;
  private final long notedTs;
  private final boolean isInFuture;
  private final long ttlMillis;
  private final boolean skipsConstraints;
  private final long[] actions;
  private final long txnSize;
  private final long forUpdateTs;
  private final long minCommitTs;
  private final boolean async;
  private final List<byte[]> secondaries;
  private final boolean onePhase;
  private final long maxCommitTs;
  private final long assertionLevel;
  /** The for-update timestamps that pessimistic locks must have, by the index of their mutation. */
  private final Map<Long, Long> expectedLocks = new HashMap<>();

  PrewriteCall(ProtoMessage request) {
    if (request.has(TXN_FILE_CHUNKS)) throw CallEnded.unsupported("txn_file_chunks");
    isRetry = request.message(1).flag(20);
    mutations = request.messages(2, KeyMutation::of);
    primary = Bytes.of(CallLimits.key(request.bytes(3)));
    startTs = ClientTimestamps.start(request, START_VERSION);
    notedTs = ClientTimestamps.toNote(request, START_VERSION);
    isInFuture = ClientTimestamps.isInFuture(request, START_VERSION);
    ttlMillis = ClientTimestamps.capped(request, 5);
    skipsConstraints = request.flag(6);
    actions = request.numbers(7);
    txnSize = request.number(8);
    forUpdateTs = ClientTimestamps.capped(request, FOR_UPDATE_TS);
    minCommitTs = ClientTimestamps.capped(request, REQUESTED_MIN_COMMIT_TS);
    async = request.flag(USE_ASYNC_COMMIT);
    secondaries = request.byteStrings(12);
    onePhase = request.flag(TRY_ONE_PHASE);
    maxCommitTs = ClientTimestamps.capped(request, 14);
    assertionLevel = request.number(15);
    for (ProtoMessage each : request.messages(16, Function.identity()))
      expectedLocks.put(each.number(1), each.number(2));
    validate();
  }

  /** For {@link ClientTimestamps#checking}. Clients ask for a commit at one more than an issued timestamp. */
  static long latestTs(ProtoMessage request) {
    long startTs = ClientTimestamps.capped(request, START_VERSION);
    if (!request.flag(USE_ASYNC_COMMIT) && !request.flag(TRY_ONE_PHASE)) return startTs;
    return Math.max(Math.max(startTs, ClientTimestamps.capped(request, FOR_UPDATE_TS)),
        ClientTimestamps.capped(request, REQUESTED_MIN_COMMIT_TS) - 1);
  }

  private void validate() {
    if (forUpdateTs != 0 && actions.length < mutations.size())
      throw CallEnded.refused("a pessimistic prewrite needs one of pessimistic_actions for each mutation");
    for (long index : expectedLocks.keySet())
      if (index < 0 || index >= mutations.size())
        throw CallEnded.refused("for_update_ts_constraints names no mutation");
    for (KeyMutation mutation : mutations)
      if (mutation.intent() == KeyLock.Intent.PESSIMISTIC)
        throw CallEnded.refused("a prewrite takes no PessimisticLock");
    secondaries.forEach(CallLimits::key);
  }

  @Override
  public Mode mode() { return Mode.WRITE; }

  @Override
  public void rows(Consumer<byte[]> each) {
    for (KeyMutation mutation : mutations) TxnKey.rows(mutation.key().array(), each);
  }

  @Override
  public boolean addsData() { return mutations.stream().anyMatch(each -> each.intent() == KeyLock.Intent.PUT); }

  @Override
  public boolean commitsEarly() { return async || onePhase; }

  /** An earlier copy of the request may still commit, at a leader that has room. */
  @Override
  public boolean decidesLocks() { return isRetry && commitsEarly(); }

  /** The transaction needs all its keys, so one rollback mark is enough. */
  @Override
  public void abort(Tx tx) {
    mutations.stream().filter(each -> each.intent() != null).map(each -> TxnKey.of(tx, each.key().array()))
        .filter(key -> !isPrewritten(key)).findFirst().ifPresent(key -> key.rollBack(startTs));
  }

  @Override
  public ProtoWriter run(Tx tx, KeyRange bounds) {
    // A key that is checked and not locked was read.
    LeaderDuties.of(tx).noteRead(notedTs);
    Checked checked = new Checked();
    boolean hasPassed = hasPassedChecks(tx);
    for (int i = 0; i < mutations.size(); i++)
      if (!hasPassed || mutations.get(i).intent() != null) check(tx, i, checked);
    if (checked.failedAssertion != null) throw KeyErrors.end(checked.failedAssertion);
    if (checked.locked.length() > 0) return checked.locked;
    long commitTs = earlyCommitTs(tx, checked);
    boolean commits = onePhase && commitTs != 0 && !checked.isRepeated
        && (maxCommitTs == 0 || checked.storedBytes <= LockRelease.PART_BYTES_MAX);
    long asyncTs = async && (commits || !onePhase) ? commitTs : 0;
    // A least commit timestamp lets readers push the commit, and a client that sends none does not expect that.
    long leastCommitTs = minCommitTs == 0 || asyncTs != 0
        ? asyncTs
        : Math.max(minCommitTs, LeaderDuties.of(tx).issuedTs() + 1);
    for (KeyMutation mutation : checked.toLock) {
      TxnKey key = TxnKey.of(tx, mutation.key().array());
      KeyLock lock = lockFor(mutation, key.lock(), asyncTs, leastCommitTs);
      if (commits) key.commit(lock, commitTs);
      else key.putLock(lock);
    }
    return new ProtoWriter().number(MIN_COMMIT_TS, asyncTs).number(ONE_PHASE_COMMIT_TS, commits ? commitTs : 0);
  }

  /**
   * True if the request has keys that are only checked, and an earlier copy has prewritten all others. No lock protects the checked keys, and
   * their later change must not fail a transaction that the earlier copy may have committed.
   */
  private boolean hasPassedChecks(Tx tx) {
    if (mutations.stream().allMatch(each -> each.intent() != null)) return false;
    List<KeyMutation> locking = mutations.stream().filter(each -> each.intent() != null).toList();
    return !locking.isEmpty() && locking.stream().allMatch(each -> isPrewritten(TxnKey.of(tx, each.key().array())));
  }

  private boolean isPrewritten(TxnKey key) {
    KeyLock own = key.lockOf(startTs);
    return own == null ? key.outcomeOf(startTs) > TxnKey.ROLLED_BACK : !own.isPessimistic();
  }

  /** What one run has found. */
  private static final class Checked {
    final List<KeyMutation> toLock = new ArrayList<>();
    /** The response, if other transactions have locks. */
    final ProtoWriter locked = new ProtoWriter();
    /** Reported last, because a conflict at another key may explain it. */
    ProtoWriter failedAssertion;
    boolean isRepeated;
    /** An earlier copy of the request has left ordinary locks. */
    boolean hasFallenBack;
    /** The least that the keys allow. */
    long commitTs;
    long storedBytes;
  }

  private void check(Tx tx, int index, Checked checked) {
    KeyMutation mutation = mutations.get(index);
    TxnKey key = TxnKey.of(tx, mutation.key().array());
    KeyLock own = key.lockOf(startTs);
    if (own != null) checked.commitTs = Math.max(checked.commitTs, own.minCommitTs());
    if (own != null && !own.isPessimistic()) {
      checked.isRepeated = true;
      checked.hasFallenBack |= !own.isAsync();
      return;
    }
    long action = forUpdateTs == 0 ? 0 : actions[index];
    if (own == null) requireNoOutcome(key, action);
    requireKept(tx);
    requirePessimisticLock(key, index, action);
    if (own == null && key.lock() != null) {
      // A pessimistic transaction must not wait here, where no deadlock is detected. A TTL of 0 lets it end the other one.
      ProtoWriter info = LockInfo.of(key.key(), key.lock(), forUpdateTs == 0 ? key.lock().ttlMillis() : 0);
      CallLimits.add(tx, checked.locked, KeyErrors.ERROR, KeyErrors.locked(info));
      return;
    }
    boolean checksVersions = forUpdateTs == 0
        ? !skipsConstraints
        : action == DO_CONSTRAINT_CHECK || (action == DO_PESSIMISTIC_CHECK ? own == null : isRetry);
    boolean fails = mutation.contradicts(key.head())
        && (assertionLevel == STRICT_ASSERTIONS || (assertionLevel != 0 && checksVersions));
    if (checksVersions || fails) checkVersions(key, mutation, action);
    if (fails && checked.failedAssertion == null)
      checked.failedAssertion = KeyErrors.assertionFailed(key, startTs, mutation.assertion());
    if (mutation.intent() == null) return;
    checked.toLock.add(mutation);
    checked.commitTs = Math.max(checked.commitTs, key.head().conflictTs() + 1);
    checked.storedBytes += key.storedBytes();
  }

  private void requireNoOutcome(TxnKey key, long action) {
    long outcome = key.outcomeOf(startTs);
    if (outcome == TxnKey.NO_TRACE) return;
    if (outcome != TxnKey.ROLLED_BACK)
      throw new CallEnded(CallResult.of(
          new ProtoWriter().number(MIN_COMMIT_TS, async ? outcome : 0).number(ONE_PHASE_COMMIT_TS,
              onePhase ? outcome : 0)));
    if (action == DO_PESSIMISTIC_CHECK) throw lockLost(key);
    throw KeyErrors
        .end(KeyErrors.conflict(key, startTs, primary, KeyErrors.ConflictReason.SELF_ROLLED_BACK, startTs, startTs));
  }

  private void requireKept(Tx tx) {
    if (startTs >= LeaderDuties.of(tx).safePoint()) return;
    throw isRetry && commitsEarly() ? LockRelease.forgotten(startTs) : ClientTimestamps.tooOld(tx, startTs);
  }

  /** A lock that was lost does not matter if the key has not been touched since the transaction began. */
  private void requirePessimisticLock(TxnKey key, long index, long action) {
    KeyLock own = key.lockOf(startTs);
    if (own != null && forUpdateTs == 0) throw KeyErrors.abort("LockTypeNotMatch", key, startTs);
    boolean lost = own == null
        ? action == DO_PESSIMISTIC_CHECK && (key.lock() != null || key.head().conflictTs() >= startTs)
        : expectedLocks.getOrDefault(index, own.forUpdateTs()) != own.forUpdateTs();
    if (lost) throw lockLost(key);
  }

  private void checkVersions(TxnKey key, KeyMutation mutation, long action) {
    long newestTs = key.head().conflictTs();
    if (newestTs > startTs && (forUpdateTs == 0 || action == DO_CONSTRAINT_CHECK))
      throw KeyErrors.end(KeyErrors.conflict(key, startTs, primary,
          forUpdateTs == 0 ? KeyErrors.ConflictReason.OPTIMISTIC : KeyErrors.ConflictReason.LAZY_UNIQUENESS_CHECK));
    if (forUpdateTs != 0 && newestTs > forUpdateTs) throw lockLost(key);
    if (mutation.isInsert() && key.head().exists()) throw KeyErrors.end(KeyErrors.alreadyExists(key));
  }

  private CallEnded lockLost(TxnKey key) { return KeyErrors.abort("PessimisticLockNotFound", key, startTs); }

  /** The timestamp of an async or one-phase commit; 0: two phases are needed. */
  private long earlyCommitTs(Tx tx, Checked checked) {
    if (!commitsEarly() || checked.hasFallenBack) return 0;
    long leastTs = Math.max(checked.commitTs, Math.max(minCommitTs, startTs + 1));
    // A reader computes the commit timestamp from the locks, so the answer must not exceed them.
    if (checked.toLock.isEmpty()) return checked.isRepeated ? checked.commitTs : leastTs;
    // No reader would see the commit until the oracle has caught up.
    if (isInFuture) throw ClientTimestamps.notIssued();
    long readTs = Math.max(LeaderDuties.of(tx).readTs(), forUpdateTs);
    if (Math.max(readTs, leastTs) >= Long.MAX_VALUE - 1) {
      if (maxCommitTs != 0) return 0;
      // A client that sets no bound expects no fallback. The Rust client would report a commit that never happens.
      throw CallEnded.refused("the prewrite touches too much data for an async or one-phase commit: use two phases");
    }
    long commitTs = Math.max(leastTs, readTs + 1);
    return maxCommitTs != 0 && commitTs > maxCommitTs ? 0 : commitTs;
  }

  /** @param pessimistic the lock that it replaces, or null */
  private KeyLock lockFor(KeyMutation mutation, KeyLock pessimistic, long asyncTs, long leastCommitTs) {
    List<byte[]> others = asyncTs == 0 ? null : mutation.key().equals(primary) ? secondaries : List.of();
    KeyLock lock = new KeyLock(mutation.intent(), startTs, ttlMillis,
        Math.max(forUpdateTs, pessimistic == null ? 0 : pessimistic.forUpdateTs()), leastCommitTs,
        txnSize,
        primary, others, mutation.value());
    return pessimistic == null ? lock : lock.raised(pessimistic.ttlMillis(), pessimistic.minCommitTs());
  }
}
