package io.vertikv.tikv.percolator;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.CallEnded;
import io.vertikv.tikv.call.CallLimits;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.NodeFields;
import io.vertikv.tikv.call.RegionCall;
import io.vertikv.tikv.call.RegionMessages;
import io.vertikv.tikv.mvcc.KeyLock;
import io.vertikv.tikv.mvcc.TxnKey;
import io.vertikv.tikv.mvcc.TxnRows;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The calls that end locks: commits, rollbacks and resolving. Their requests name only keys, but they move values of any size, and must
 * never be refused for that. So one run does a bounded part, and {@link ReleaseFlows} sends the call again for the rest.
 */
final class LockRelease implements RegionCall {
  /** A field of the request and the response that only nodes know: so many keys are done, and there are more. */
  static final int KEYS_DONE = NodeFields.FIRST + 1;
  static final int PART_BYTES_MAX = 4 << 20;
  static final int START_VERSION = 2;
  static final int RESOLVE_COMMIT_VERSION = 3;
  static final int RESOLVE_KEYS = 5;
  static final int PESSIMISTIC_FOR_UPDATE_TS = 3;
  static final int PESSIMISTIC_KEYS = 4;
  private static final int KEYS = 3;
  private static final int COMMIT_VERSION = 4;
  private static final int IS_TXN_FILE = 100;
  private static final int PART_KEYS_MAX = 4096;

  private final List<byte[]> keys;
  private final int from;
  private final long startTs;
  /** May run twice for a key. */
  private final BiConsumer<Tx, TxnKey> step;

  private LockRelease(ProtoMessage request, int keysField, BiConsumer<Tx, TxnKey> step) {
    refuseTxnFile(request);
    this.keys = request.byteStrings(keysField);
    this.from = Math.clamp(request.number(KEYS_DONE), 0, keys.size());
    this.startTs = request.number(START_VERSION);
    this.step = step;
  }

  static void refuseTxnFile(ProtoMessage request) {
    if (request.flag(IS_TXN_FILE)) throw CallEnded.unsupported("is_txn_file");
  }

  /** For {@link ClientTimestamps#checking}. An async commit may be at one more than an issued timestamp. */
  static long latestTsOfCommit(ProtoMessage request) {
    return ClientTimestamps.ofRead(request, COMMIT_VERSION) - 1;
  }

  static RegionCall commit(ProtoMessage request) {
    long startTs = ClientTimestamps.start(request, START_VERSION);
    long commitTs = ClientTimestamps.after(startTs, request.number(COMMIT_VERSION), "commit");
    boolean isInFuture = ClientTimestamps.isInFuture(request, COMMIT_VERSION);
    return new LockRelease(request, KEYS, (tx, key) -> {
      KeyLock own = key.lockOf(startTs);
      if (own != null) {
        if (commitTs < own.minCommitTs()) throw KeyErrors.end(KeyErrors.commitTsExpired(key, commitTs));
        // Only the step that decides the transaction may be refused. All other keys must follow it, whatever the timestamp.
        if (isInFuture && !own.isAsync() && own.primary().equals(Bytes.of(key.key())))
          throw ClientTimestamps.notIssued();
        key.commit(own, commitTs);
        return;
      }
      long outcome = key.outcomeOf(startTs);
      if (outcome == TxnKey.NO_TRACE && startTs < LeaderDuties.of(tx).safePoint()) throw forgotten(startTs);
      if (outcome <= TxnKey.ROLLED_BACK) throw KeyErrors.end(KeyErrors.lockNotFound(key, startTs));
    });
  }

  /** An earlier copy of the request may have committed a version that is collected since. */
  static CallEnded forgotten(long startTs) {
    return new CallEnded(new CallResult.Undetermined("transaction " + startTs + " began before the GC safe point"));
  }

  static RegionCall rollback(ProtoMessage request) {
    long startTs = ClientTimestamps.start(request, START_VERSION);
    request.byteStrings(KEYS).forEach(CallLimits::key);
    return new LockRelease(request, KEYS, (_, key) -> {
      if (key.rollBack(startTs) != TxnKey.ROLLED_BACK) throw KeyErrors.abort("Committed", key, startTs);
    });
  }

  /** Leaves no mark, because the transaction may lock the key again. */
  static RegionCall pessimisticRollback(ProtoMessage request) {
    long startTs = ClientTimestamps.start(request, START_VERSION);
    long forUpdateTs = ClientTimestamps.capped(request, PESSIMISTIC_FOR_UPDATE_TS);
    return new LockRelease(request, PESSIMISTIC_KEYS, (_, key) -> {
      KeyLock own = key.lockOf(startTs);
      if (own != null && own.isPessimistic() && own.forUpdateTs() <= forUpdateTs) key.unlock();
    });
  }

  static RegionCall resolve(ProtoMessage request) {
    Map<Long, Long> outcomes = outcomes(request);
    return new LockRelease(request, RESOLVE_KEYS, (_, key) -> {
      Long outcome = key.lock() == null ? null : outcomes.get(key.lock().startTs());
      if (outcome == null) return;
      if (outcome == TxnKey.ROLLED_BACK) key.rollBack(key.lock().startTs());
      else key.commit(key.lock(), outcome);
    });
  }

  /** Of the transactions that a KvResolveLock names, by their start timestamps. */
  static Map<Long, Long> outcomes(ProtoMessage request) {
    Map<Long, Long> outcomes = new TreeMap<>();
    for (ProtoMessage info : request.messages(4, Function.identity())) {
      refuseTxnFile(info);
      outcomes.put(info.number(1), info.number(2));
    }
    if (request.flag(START_VERSION))
      outcomes.put(request.number(START_VERSION), request.number(RESOLVE_COMMIT_VERSION));
    outcomes.forEach((startTs, outcome) -> {
      if (outcome != TxnKey.ROLLED_BACK) ClientTimestamps.after(startTs, outcome, "commit");
    });
    return outcomes;
  }

  private int partEnd() { return Math.min(keys.size(), from + PART_KEYS_MAX); }

  @Override
  public Mode mode() { return Mode.WRITE; }

  @Override
  public boolean isBounded() { return true; }

  @Override
  public void rows(Consumer<byte[]> each) { for (byte[] key : keys.subList(from, partEnd())) TxnKey.rows(key, each); }

  @Override
  public ProtoWriter run(Tx tx, KeyRange bounds) {
    boolean metLock = false;
    int next = from;
    for (long bytes = 0; next < partEnd() && bytes < PART_BYTES_MAX;) {
      TxnKey key = TxnKey.of(tx, keys.get(next));
      KeyLock own = key.lockOf(startTs);
      if (!metLock && own != null && !own.isPessimistic()) {
        metLock = true;
        // This key is read again, if the primary leaves room for it.
        if (isAfter(next, own.primary(), bounds)) {
          bytes += releasePrimary(tx, TxnKey.of(tx, own.primary().array()));
          continue;
        }
      }
      bytes += key.storedBytes();
      step.accept(tx, key);
      bytes += key.searchedBytes();
      next++;
    }
    return next == keys.size() ? new ProtoWriter() : new ProtoWriter().item(KEYS_DONE, next);
  }

  private boolean isAfter(int index, Bytes primary, KeyRange bounds) {
    if (keys.subList(index + 1, keys.size()).stream().map(Bytes::of).noneMatch(primary::equals)) return false;
    if (!bounds.contains(TxnRows.KEYS.place(primary.array())))
      throw new CallEnded(RegionMessages.keyNotInRegion(primary.array()));
    return true;
  }

  /** The primary decides, so it goes before all other locks. Its bytes count only once, or a large one would end every part. */
  private long releasePrimary(Tx tx, TxnKey primary) {
    long bytes = primary.lockOf(startTs) == null ? 0 : primary.storedBytes();
    step.accept(tx, primary);
    return primary.lockOf(startTs) == null ? bytes : 0;
  }
}
