package io.vertikv.tikv.gc;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.LoopPromise;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.AddressedCall;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.RegionSender;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tikv.call.TikvMethod;
import io.vertikv.tikv.mvcc.TxnRows;
import io.vertikv.tikv.percolator.LockResolver;
import io.vertikv.tikv.percolator.LockScan;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the garbage of TiKV's transactions. Each node that serves them has one, and they take turns. A round has four steps:
 *
 * <ol>
 * <li>Resolve the expired locks that are older than the life time, and find the oldest transaction that is alive.
 * <li>Advance the txn safe point, as far as that transaction and the clients' barriers allow.
 * <li>In each region, store the safe point, which refuses older reads and locks, and then resolve all older locks.
 * <li>Delete the versions and marks before it. Earlier, this could lose a primary's outcome that a lock in another region needs.
 * </ol>
 *
 * If the cluster has TiDB's data, the first two steps are left to TiDB. A round may fail anywhere, and two may overlap. For the sender's loop, apart from the figures.
 */
public final class TxnCollector {
  private static final Logger LOG = LoggerFactory.getLogger(TxnCollector.class);
  /** So long beyond the life time a transaction's locks hold the safe point back, whatever their TTL. */
  private static final long TRANSACTION_MILLIS_MAX = TimeUnit.DAYS.toMillis(1);
  private static final CallResult STOPPED = new CallResult.Refused("the collector has stopped");

  private final RegionSender sender;
  private final long lifeMillis;
  private final long intervalMillis;
  private final AtomicLong collectedRows = new AtomicLong();
  private volatile long safePoint;
  private Loop.Cancellable timer;
  private boolean stopped;
  private boolean leftToTidb;
  private long targetTs;
  /** The safe point up to which a round of this node has deleted everything; -1: none has. */
  private long sweptTs = -1;

  /** @param lifeMillis so long a snapshot stays readable */
  public TxnCollector(RegionSender sender, long lifeMillis) {
    this.sender = sender;
    this.lifeMillis = lifeMillis;
    this.intervalMillis = Math.max(1, lifeMillis / 2);
  }

  public void start() { if (!stopped) timer = sender.environment().loop().schedule(intervalMillis, this::round); }

  /** A round that is under way ends with its region. */
  public void stop() {
    stopped = true;
    if (timer != null) timer.cancel();
  }

  /** The cluster's GC safe point when this node last looked; 0: it has not. */
  public long safePoint() {
    return safePoint;
  }

  /** The older versions and marks that this node's rounds have deleted. */
  public long collectedRows() {
    return collectedRows.get();
  }

  private void round() {
    // Somewhat less than the interval, which is measured by another clock.
    ask(SafePointMethods.BEGIN_ROUND, intervalMillis - intervalMillis / 10).then(claimed -> {
      safePoint = claimed.number(SafePointMethods.VALUE);
      return claimed.flag(SafePointMethods.MAY_BEGIN) ? advanceAndCollect() : LoopPromise.of(claimed);
    }).start(_ -> start(), this::failed);
  }

  private LoopPromise<ProtoMessage, CallResult> advanceAndCollect() {
    LoopPromise<Long, CallResult> now = (succeeded, failed) -> sender.timestamp(failed, succeeded::accept);
    return now.then(this::chooseSafePoint)
        .then(ts -> ask(SafePointMethods.ADVANCE, ts))
        .then(advanced -> {
          long ts = advanced.number(SafePointMethods.VALUE);
          // While a barrier or TiDB holds the safe point, a round would only read again what is retained.
          return ts == sweptTs ? LoopPromise.of(advanced) : collect(ts);
        });
  }

  /**
   * Only TiDB knows its life time, and it calls nothing while it is down or its collection is off. So its data is the sign, which is also
   * there after a restore. Its first transaction writes this key.
   */
  private LoopPromise<Long, CallResult> chooseSafePoint(long nowTs) {
    LoopPromise<Boolean, CallResult> findsTidb = (succeeded, failed) -> new TidbKeys(sender, failed).has("NextGlobalID",
        succeeded);
    return findsTidb.then(ofTidb -> {
      if (ofTidb && !leftToTidb)
        LOG.info("found TiDB's data: old versions of TiKV's transactional keys are collected only while a TiDB runs");
      leftToTidb = ofTidb;
      return ofTidb ? LoopPromise.of(0L) : safePointByAge(nowTs);
    });
  }

  private LoopPromise<Long, CallResult> safePointByAge(long nowTs) {
    long oldTs = Timestamps.minusMillis(nowTs, lifeMillis);
    targetTs = oldTs;
    return walk(bounds -> resolve(bounds, oldTs, nowTs))
        .map(_ -> Math.max(targetTs, Timestamps.minusMillis(oldTs, TRANSACTION_MILLIS_MAX)));
  }

  private LoopPromise<ProtoMessage, CallResult> collect(long ts) {
    return walk(bounds -> fence(bounds, ts).then(_ -> resolve(bounds, ts, Long.MAX_VALUE)))
        .then(_ -> ask(SafePointMethods.RESOLVED, ts))
        .then(_ -> {
          safePoint = ts;
          return walk(bounds -> sweep(bounds, ts, new byte[0]));
        }).map(swept -> {
          sweptTs = ts;
          return swept;
        });
  }

  private LoopPromise<ProtoMessage, CallResult> fence(KeyRange bounds, long ts) {
    return sender
        .call(AddressedCall.within(bounds, GarbageSteps.FENCE, new ProtoWriter().number(GarbageSteps.SAFE_POINT, ts)));
  }

  private LoopPromise<ProtoMessage, CallResult> resolve(KeyRange bounds, long beforeTs, long currentTs) {
    return CallResult.promise(done -> {
      LockResolver old = new LockResolver(sender, bounds, currentTs, startTs -> targetTs = Math.min(targetTs, startTs),
          done);
      // A fence at 0 only checks that these locks are not of a restore that is under way.
      LockScan.eachPage(sender, bounds, Math.max(0, beforeTs - 1), done,
          (locks, next) -> fence(bounds, 0).start(_ -> old.resolve(locks, next), done));
    });
  }

  private LoopPromise<ProtoMessage, CallResult> sweep(KeyRange bounds, long ts, byte[] from) {
    AddressedCall find = AddressedCall.within(bounds, GarbageSteps.FIND,
        new ProtoWriter().number(GarbageSteps.SAFE_POINT, ts).bytes(GarbageSteps.FROM, from));
    return sender.call(find)
        .then(page -> sender.call(find.with(GarbageSteps.DELETE, new ProtoWriter().fieldsOf(page))).map(_ -> page))
        .then(page -> {
          collectedRows.addAndGet(page.byteStrings(GarbageSteps.ROWS).size());
          return page.has(GarbageSteps.FROM) ? sweep(bounds, ts, page.bytes(GarbageSteps.FROM)) : LoopPromise.of(page);
        });
  }

  private LoopPromise<ProtoMessage, CallResult> walk(Function<KeyRange, LoopPromise<ProtoMessage, CallResult>> visit) {
    return RangeCalls.walk(sender, TikvApi.TXN.rows(),
        bounds -> stopped ? LoopPromise.failure(STOPPED) : visit.apply(bounds));
  }

  private LoopPromise<ProtoMessage, CallResult> ask(TikvMethod method, long value) {
    ProtoWriter request = new ProtoWriter().number(SafePointMethods.VALUE, value)
        .number(SafePointMethods.COLLECTOR_MILLIS, sender.environment().loop().wallMillis());
    return sender.call(AddressedCall.at(TxnRows.safePoints(), method, request));
  }

  private void failed(CallResult result) {
    if (!stopped) LOG.warn("the garbage of TiKV transactions is left to the next round: {}", result.reason());
    start();
  }
}
