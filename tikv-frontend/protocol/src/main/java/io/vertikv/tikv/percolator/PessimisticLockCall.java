package io.vertikv.tikv.percolator;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.CallEnded;
import io.vertikv.tikv.call.CallLimits;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.NodeFields;
import io.vertikv.tikv.call.RegionCall;
import io.vertikv.tikv.mvcc.KeyLock;
import io.vertikv.tikv.mvcc.KeyVersion;
import io.vertikv.tikv.mvcc.TxnKey;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.List;
import java.util.function.Consumer;

/** KvPessimisticLock without the wait: locks all keys or none. The locks are replicated like any row, so a failover loses none. */
public final class PessimisticLockCall implements RegionCall {
  /** A field that only nodes know: the key for which the call has waited. */
  public static final int AWAITED_KEY = NodeFields.FIRST + 2;
  private static final int FOR_UPDATE_TS = 6;
  private static final int FORCE = 9;
  private static final int MIN_COMMIT_TS = 11;
  private static final int VALUES = 5;
  private static final int NOT_FOUNDS = 6;
  private static final int RESULTS = 8;
  private static final int RESULT_TYPE = 1;
  private static final int RESULT_VALUE = 2;
  private static final int RESULT_EXISTS = 3;
  private static final int RESULT_CONFLICT_TS = 4;
  private static final int LOCKED_WITH_CONFLICT = 1;
  private static final int FAILED = 2;
  /** TiKV's default, which is also its limit. The client then checks whether the lock's owner is alive, and asks again. */
  public static final long WAIT_MILLIS_MAX = 1_000;

  private final byte[] tag;
  private final List<KeyMutation> mutations;
  private final Bytes primary;
  private final long startTs;
  private final long ttlMillis;
  private final long forUpdateTs;
  private final boolean isInFuture;
  private final boolean isFirstLock;
  private final long waitTimeout;
  private final boolean returnsValues;
  private final long minCommitTs;
  private final boolean checksExistence;
  private final boolean onlyIfExists;
  /** A newer version does not fail the call: the key is locked as of that version. */
  private final boolean locksWithConflict;
  /** Null: none. As in TiKV, a wait in the normal mode ends with a conflict even after a rollback, and the client asks again. */
  private final Bytes awaitedKey;

  public PessimisticLockCall(ProtoMessage request) {
    if (request.flag(FORCE)) throw CallEnded.unsupported("the option force of a pessimistic lock");
    tag = request.message(1).bytes(18);
    mutations = request.messages(2, KeyMutation::of);
    primary = Bytes.of(CallLimits.key(request.bytes(3)));
    startTs = ClientTimestamps.start(request, 4);
    ttlMillis = ClientTimestamps.capped(request, 5);
    forUpdateTs = ClientTimestamps.after(0, request.number(FOR_UPDATE_TS), "for-update");
    isInFuture = ClientTimestamps.isInFuture(request, FOR_UPDATE_TS);
    isFirstLock = request.flag(7);
    waitTimeout = request.number(8);
    returnsValues = request.flag(10);
    minCommitTs = ClientTimestamps.capped(request, MIN_COMMIT_TS);
    checksExistence = request.flag(12);
    onlyIfExists = request.flag(13);
    locksWithConflict = request.flag(14);
    awaitedKey = request.has(AWAITED_KEY) && !locksWithConflict ? Bytes.of(request.bytes(AWAITED_KEY)) : null;
    if (onlyIfExists && !returnsValues) throw CallEnded.refused("lock_only_if_exists needs return_values");
    if (locksWithConflict && mutations.size() > 1) throw CallEnded.refused("WakeUpModeForceLock takes only one key");
    if (mutations.stream().anyMatch(each -> each.intent() != KeyLock.Intent.PESSIMISTIC))
      throw CallEnded.refused("the mutations of a pessimistic lock must be of the kind PessimisticLock");
  }

  /** For {@link ClientTimestamps#checking}. Clients ask for a commit at one more than an issued timestamp. */
  public static long latestTs(ProtoMessage request) {
    return Math.max(ClientTimestamps.capped(request, FOR_UPDATE_TS),
        ClientTimestamps.capped(request, MIN_COMMIT_TS) - 1);
  }

  public long startTs() { return startTs; }

  /** The client's label for the statement, which a deadlock's report has. */
  public byte[] tag() { return tag; }

  /** True if the transaction holds no lock, and so can be in no deadlock. */
  public boolean isFirstLock() {
    return isFirstLock;
  }

  /** Negative: it does not wait. */
  public long waitMillis() {
    return waitTimeout == 0 ? WAIT_MILLIS_MAX : Math.min(waitTimeout, WAIT_MILLIS_MAX);
  }

  /** The response with this key error. */
  public CallResult failure(ProtoWriter error) {
    ProtoWriter response = new ProtoWriter().message(KeyErrors.ERROR, error);
    if (locksWithConflict) response.message(RESULTS, new ProtoWriter().number(RESULT_TYPE, FAILED));
    return CallResult.of(response);
  }

  @Override
  public Mode mode() { return Mode.WRITE; }

  @Override
  public void rows(Consumer<byte[]> each) {
    for (KeyMutation mutation : mutations) TxnKey.rows(mutation.key().array(), each);
  }

  @Override
  public ProtoWriter run(Tx tx, KeyRange bounds) {
    // An early commit would take over the lock's timestamps.
    if (isInFuture) throw ClientTimestamps.notIssued();
    LeaderDuties.of(tx).noteRead(forUpdateTs);
    ClientTimestamps.requireKept(tx, startTs);
    ProtoWriter response = new ProtoWriter();
    for (KeyMutation mutation : mutations) {
      TxnKey key = TxnKey.of(tx, mutation.key().array());
      long lockedTs = lock(key, mutation);
      report(tx, response, key.head(), locksWithConflict && lockedTs > forUpdateTs ? lockedTs : 0);
    }
    return response;
  }

  /** Returns the for-update timestamp of the lock. */
  private long lock(TxnKey key, KeyMutation mutation) {
    KeyLock own = key.lockOf(startTs);
    if (own == null && key.lock() != null) throw new CallEnded(failure(KeyErrors.locked(LockInfo.of(key))));
    if (own != null && !own.isPessimistic()) throw KeyErrors.abort("LockTypeNotMatch", key, startTs);
    KeyVersion head = key.head();
    boolean isDuplicate = mutation.assertion() == KeyMutation.DOES_NOT_EXIST && head.exists();
    boolean isSkipped = own == null && onlyIfExists && !head.exists();
    boolean isOutdated = head.conflictTs() > forUpdateTs
        && (isDuplicate || isSkipped || (own == null && !locksWithConflict));
    if (isOutdated || (own == null && mutation.key().equals(awaitedKey)))
      throw new CallEnded(
          failure(KeyErrors.conflict(key, startTs, primary, KeyErrors.ConflictReason.PESSIMISTIC_RETRY)));
    long outcome = own == null ? key.outcomeOf(startTs, forUpdateTs) : TxnKey.NO_TRACE;
    if (outcome != TxnKey.NO_TRACE)
      throw KeyErrors.abort(outcome == TxnKey.ROLLED_BACK ? "PessimisticLockRolledBack" : "Committed", key, startTs);
    if (isDuplicate) throw new CallEnded(failure(KeyErrors.alreadyExists(key)));
    if (isSkipped) return forUpdateTs;
    if (own != null && own.forUpdateTs() >= forUpdateTs) return own.forUpdateTs();
    KeyLock lock = new KeyLock(KeyLock.Intent.PESSIMISTIC, startTs, ttlMillis, Math.max(forUpdateTs, head.conflictTs()),
        minCommitTs, 0, primary, null, mutation.value());
    key.putLock(own == null ? lock : lock.raised(own.ttlMillis(), own.minCommitTs()));
    return lock.forUpdateTs();
  }

  private void report(Tx tx, ProtoWriter response, KeyVersion newest, long conflictTs) {
    boolean withValue = returnsValues || conflictTs != 0;
    Span value = withValue && newest.exists() ? newest.value() : Span.whole(new byte[0]);
    CallLimits.reserve(tx, response, value.length());
    if (locksWithConflict) {
      response.message(RESULTS, new ProtoWriter().number(RESULT_TYPE, conflictTs == 0 ? 0 : LOCKED_WITH_CONFLICT)
          .flag(RESULT_EXISTS, (withValue || checksExistence) && newest.exists()).number(RESULT_CONFLICT_TS, conflictTs)
          .bytes(RESULT_VALUE, value));
      return;
    }
    if (withValue) response.bytes(VALUES, value);
    if (withValue || checksExistence) response.item(NOT_FOUNDS, newest.exists() ? 0 : 1);
  }
}
