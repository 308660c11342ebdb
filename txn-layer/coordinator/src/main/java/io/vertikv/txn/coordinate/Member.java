package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.coordinate.gather.GatheredTx;
import io.vertikv.txn.coordinate.gather.GatheredUnit;
import io.vertikv.txn.coordinate.gather.RunFootprint;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.split.KeyUnits;
import io.vertikv.txn.stage.Stages;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** One operation over several regions, from its submission to its outcome, through all batches that it is in. */
final class Member {
  /** Where it runs. It only moves on in this order. */
  enum Place {
    /** In a batch with whatever else has arrived. */
    SHARED,
    /** In a batch of its own, where it may also scan regions and stage large values. */
    ALONE,
    /** The same, as an {@link OffLoopRun}. */
    WORKER
  }

  /** After so many lost attempts it locks all its units before it reads them, so that it does not starve. */
  private static final int LOSSES_MAX = 2;
  /** Enough for the halving of a large batch to end in one that can lock all its units. */
  private static final int FOREIGN_LOSSES_MAX = 6;
  /** After so many, a member waits for a late lock alone and keeps it, so that other nodes cannot starve it. */
  private static final int SHARED_LOCK_WAITS_MAX = 3;
  /** After leaving so many batches for busy units, a member waits for its locks alone, so that other nodes cannot starve it. */
  static final int POSTPONEMENTS_MAX = 5;
  /** After so many, it avoids the next such loss: see {@link #mayOutliveReads} and {@link #awaitsExpiryWithin}. */
  private static final int EXPIRED_ATTEMPTS_MAX = 2;
  /** A member keeps other writers from its keys while it waits for an expiry. */
  private static final long EXPIRY_WAIT_MILLIS_MAX = 1_000;
  private static final int BREAKABLE_LOSSES_MAX = 8;
  /** One attempt of a script, or of any run off the loop, may outlast all patience, so time alone does not end it. */
  private static final int SLOW_ATTEMPTS_MIN = 16;
  /** Each closed region extends the deadline by this, or a large cluster could not change its settings. */
  private static final long NANOS_PER_REGION = 3_000_000;
  /** With more it runs alone. */
  private static final int SHARED_UNITS_MAX = 256;

  final RegionOperation operation;
  /** Null for a foreign member, whose end goes to its {@link ReceivedHandover}. */
  final Consumer<RegionFailure> end;
  final MemberPipeline pipeline;
  final long seed;
  final Stages stages = new Stages();
  final ProvisionalWait provisionalWait = new ProvisionalWait();
  /** Null: the operation runs all its commands at the coordinator. */
  final Delegation delegation;
  /** The units that it names; none if it delegates. */
  final List<Bytes> declared = new ArrayList<>();
  /** The units that its last attempt has touched, or was about to read. */
  List<Bytes> needed = List.of();
  Place place;
  /** Of a member of another node: its index in the handover. */
  int handoverIndex;
  /** Of a member of another node: its operation does not name the handover's anchor, which is among {@link #declared} all the same. */
  boolean borrowsAnchor;
  /** Another node has handed the member back. */
  boolean staysHere;
  /** It joins no larger batch. */
  int batchMax = Integer.MAX_VALUE;
  int losses;
  /** The attempts without other members that it has lost because a TTL ended. */
  private int expiredAttempts;
  /** The least time that it has waited for the refusal of a late prewrite, up to {@link #EXPIRY_WAIT_MILLIS_MAX}. */
  private long lateCommitMillis = EXPIRY_WAIT_MILLIS_MAX;
  /** How often the member has waited with others for a late lock, and has then begun again. */
  int sharedLockWaits;
  /** Its units have not fitted into one reading. */
  boolean readsInParts;
  /** The time of its last attempt; the next one is not earlier. */
  long clockMillis;
  /** Of its run in the batch; null: it has not run, or was undone. */
  RunFootprint footprint;
  /** 0: it has not been in a batch. */
  long deadlineNanos;
  /** The most regions that one of its attempts has closed. */
  private int closedRegions;
  private int postponements;

  Member(RegionOperation operation, Consumer<RegionFailure> end, MemberPipeline pipeline, long seed, Coordinator home) {
    this.operation = operation;
    this.end = end;
    this.pipeline = pipeline;
    this.seed = seed;
    boolean delegates = operation.is(OperationTrait.DELEGATES) && home.supports(Feature.PARALLEL_REPLAY);
    delegation = delegates ? new Delegation(home) : null;
    if (!delegates) operation.keys(key -> declared.add(Bytes.of(home.units().startOf(key))));
    boolean shares = operation.mode() != RegionOperation.Mode.EXCLUSIVE && declared.size() <= SHARED_UNITS_MAX
        && !hasTurn() && !delegates;
    place = shares ? Place.SHARED : Place.ALONE;
  }

  boolean onlyReads() { return operation.mode() == RegionOperation.Mode.READ; }

  /** Whether it opens its regions when another is slow to close. Later attempts do not, or busy queues would starve it; nor do expensive ones. */
  boolean mayGiveWay() {
    return place != Place.WORKER && losses < LOSSES_MAX;
  }

  /** Begins a run, and returns its footprint. */
  RunFootprint beginRun(GatheredTx tx) {
    footprint = tx.beginMember(seed);
    // Delegated commands run without expiry, also those that stay at the coordinator.
    if (operation.is(OperationTrait.DELEGATES)) tx.ignoreTtls(true);
    return footprint;
  }

  boolean hasTurn() { return operation.is(OperationTrait.HAS_TURN); }

  Origin origin() {
    return isForeign() ? pipeline.received.handover.originOf(operation) : operation.context().origin();
  }

  /** True if another node has handed the member over. */
  boolean isForeign() { return pipeline.received != null; }

  /**
   * True if a foreign member must go back to its node. Only that node runs it alone. And if its request was sent again meanwhile, the anchor's region
   * refuses each of its prewrites.
   */
  boolean mustBeHandedBack() {
    return isForeign() && (place != Place.SHARED || losses >= FOREIGN_LOSSES_MAX || pipeline.received.isStopped());
  }

  /** True if a client that has a turn may take its locks away. They matter too much once it has done much work, or has lost often. */
  boolean hasBreakableLocks() {
    return place != Place.WORKER && stages.isEmpty() && losses < BREAKABLE_LOSSES_MAX;
  }

  /** True if the member may wait with others for the lock of this unit, and begin again afterwards. */
  boolean mayAwait(Bytes unit) {
    return place == Place.SHARED && !onlyReads() && sharedLockWaits < SHARED_LOCK_WAITS_MAX && units().contains(unit);
  }

  boolean locksAll() { return losses >= LOSSES_MAX; }

  /** The first such losses do not use up its time, or a large operation would fail before the attempt that can succeed. */
  void noteExpiredAttempt(long laterDeadlineNanos) {
    if (++expiredAttempts <= EXPIRED_ATTEMPTS_MAX) deadlineNanos = laterDeadlineNanos;
  }

  /** After its run: true if it may commit when keys that it has read have expired, because it would probably starve otherwise. */
  boolean mayOutliveReads() {
    return expiredAttempts >= EXPIRED_ATTEMPTS_MAX && (place == Place.WORKER || footprint.hasManyTtls());
  }

  void noteLateCommit(long tookMillis) { lateCommitMillis = Math.min(lateCommitMillis, tookMillis); }

  /**
   * After its run: a TTL that ends within so many milliseconds would end before the commit, and it waits for that under its locks. If it released them,
   * another client could renew the TTL before each attempt.
   */
  long awaitsExpiryWithin() {
    return expiredAttempts < EXPIRED_ATTEMPTS_MAX || mayOutliveReads() ? 0 : lateCommitMillis;
  }

  /** The member leaves its batch, because another transaction has one of its units. */
  void noteBusyUnit() {
    if (++postponements < POSTPONEMENTS_MAX) return;
    losses = Math.max(losses, LOSSES_MAX);
    batchMax = 1;
  }

  /** The units that it will probably touch; some more than once. */
  List<Bytes> units() {
    if (needed.isEmpty()) return declared;
    List<Bytes> all = new ArrayList<>(declared);
    all.addAll(needed);
    return all;
  }

  /** Before its run is undone, or its attempt ends. @param awaited what it was about to read */
  void rememberNeeds(List<Bytes> awaited, KeyUnits units) {
    List<Bytes> all = new ArrayList<>(awaited);
    if (footprint != null) for (GatheredUnit unit : footprint.touched) all.add(Bytes.of(units.startOf(unit.start)));
    if (!all.isEmpty()) needed = all;
  }

  /** @param count of the regions that the present attempt has closed so far */
  void noteClosedRegions(int count) {
    closedRegions = Math.max(closedRegions, count);
  }

  boolean isLate(long nowNanos) {
    boolean slow = place == Place.WORKER || operation.is(OperationTrait.MAY_RUN_LONG);
    return nowNanos - deadlineNanos >= NANOS_PER_REGION * closedRegions && (losses >= SLOW_ATTEMPTS_MIN || !slow);
  }
}
