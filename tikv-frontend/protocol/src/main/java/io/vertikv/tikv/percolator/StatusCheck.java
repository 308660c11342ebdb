package io.vertikv.tikv.percolator;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.CallLimits;
import io.vertikv.tikv.call.RegionCall;
import io.vertikv.tikv.mvcc.KeyLock;
import io.vertikv.tikv.mvcc.TxnKey;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.Arrays;
import java.util.function.Consumer;

/** KvCheckTxnStatus: asks a primary key what became of its transaction. It rolls back one that has expired, and moves a live one's commit after the caller. */
final class StatusCheck implements RegionCall {
  static final int PRIMARY = 2;
  static final int LOCK_TS = 3;
  static final int CALLER_START_TS = 4;
  static final int CURRENT_TS = 5;
  static final int ROLLBACK_IF_NOT_EXIST = 6;
  static final int FORCE_SYNC_COMMIT = 7;
  static final int RESOLVING_PESSIMISTIC_LOCK = 8;
  static final int VERIFY_IS_PRIMARY = 9;
  /** Of the response. */
  private static final int LOCK_TTL = 3;
  static final int COMMIT_VERSION = 4;
  private static final int ACTION = 5;
  static final int LOCK_INFO = 6;
  /** Actions. */
  private static final int EXPIRED_AND_ROLLED_BACK = 1;
  private static final int MISSING_AND_ROLLED_BACK = 2;
  private static final int COMMIT_PUSHED = 3;
  private static final int EXPIRED_AND_UNLOCKED = 4;
  private static final int MISSING_AND_LEFT = 5;

  private final byte[] primary;
  private final long startTs;
  private final long callerTs;
  private final long notedTs;
  private final long currentTs;
  private final boolean rollsBackMissing;
  private final boolean ignoresAsync;
  private final boolean forPessimisticLock;
  private final boolean verifiesPrimary;

  StatusCheck(ProtoMessage request) {
    LockRelease.refuseTxnFile(request);
    primary = CallLimits.key(request.bytes(PRIMARY));
    startTs = ClientTimestamps.start(request, LOCK_TS);
    callerTs = ClientTimestamps.capped(request, CALLER_START_TS);
    notedTs = ClientTimestamps.toNote(request, CALLER_START_TS);
    currentTs = ClientTimestamps.capped(request, CURRENT_TS);
    rollsBackMissing = request.flag(ROLLBACK_IF_NOT_EXIST);
    ignoresAsync = request.flag(FORCE_SYNC_COMMIT);
    forPessimisticLock = request.flag(RESOLVING_PESSIMISTIC_LOCK);
    verifiesPrimary = request.flag(VERIFY_IS_PRIMARY);
  }

  /** For {@link ClientTimestamps#checking}. Either timestamp may become the lock's least commit timestamp. */
  static long latestTs(ProtoMessage request) {
    return Math.max(ClientTimestamps.ofRead(request, CALLER_START_TS), ClientTimestamps.ofRead(request, CURRENT_TS));
  }

  @Override
  public Mode mode() { return Mode.WRITE; }

  @Override
  public boolean isBounded() { return true; }

  @Override
  public void rows(Consumer<byte[]> each) { TxnKey.rows(primary, each); }

  @Override
  public ProtoWriter run(Tx tx, KeyRange bounds) {
    LeaderDuties.of(tx).noteRead(notedTs);
    TxnKey key = TxnKey.of(tx, primary);
    KeyLock lock = key.lockOf(startTs);
    if (lock == null) return withoutLock(key);
    if (verifiesPrimary && !Arrays.equals(lock.primary().array(), primary)) {
      // A pessimistic transaction may change its primary, so only prewritten locks certainly name the right one.
      if (forPessimisticLock || !lock.isPessimistic()) throw KeyErrors.end(KeyErrors.primaryMismatch(key));
      key.unlock();
      return withoutLock(key);
    }
    // Its secondaries decide.
    if (lock.isAsync() && !ignoresAsync) return alive(key, false);
    if (lock.isExpiredAt(currentTs)) return expire(key);
    if (lock.minCommitTs() != 0 && notedTs >= lock.minCommitTs())
      key.putLock(lock.raised(0, Math.max(notedTs + 1, currentTs)));
    return alive(key, callerTs == Long.MAX_VALUE || (callerTs != 0 && key.lock().minCommitTs() > callerTs));
  }

  private ProtoWriter expire(TxnKey key) {
    if (forPessimisticLock && key.lock().isPessimistic()) {
      key.unlock();
      return action(EXPIRED_AND_UNLOCKED);
    }
    key.rollBack(startTs);
    return action(EXPIRED_AND_ROLLED_BACK);
  }

  private ProtoWriter withoutLock(TxnKey key) {
    long outcome = key.outcomeOf(startTs);
    if (outcome != TxnKey.NO_TRACE) return new ProtoWriter().number(COMMIT_VERSION, outcome);
    if (!rollsBackMissing) throw KeyErrors.end(KeyErrors.txnNotFound(key, startTs));
    if (forPessimisticLock) return action(MISSING_AND_LEFT);
    key.rollBack(startTs);
    return action(MISSING_AND_ROLLED_BACK);
  }

  /** Clients take a TTL of 0 for a rollback. */
  private static ProtoWriter alive(TxnKey key, boolean pushed) {
    return action(pushed ? COMMIT_PUSHED : 0).number(LOCK_TTL, Math.max(1, key.lock().ttlMillis())).message(LOCK_INFO,
        LockInfo.of(key));
  }

  private static ProtoWriter action(int action) { return new ProtoWriter().number(ACTION, action); }
}
