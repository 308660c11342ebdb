package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.TimeTrust;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Announcement;
import io.vertikv.txn.Participant;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Version;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.coordinate.gather.GatheredTx;
import io.vertikv.txn.coordinate.gather.GatheredUnit;
import io.vertikv.txn.coordinate.gather.RecentRows;
import io.vertikv.txn.coordinate.step.CommitPhase;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.direct.DirectReader;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.Handover;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One attempt to run operations over several regions, the <em>members</em>, as one transaction in which they take effect in their order. A lone
 * operation is a batch of one. On the coordinator's loop.
 *
 * <pre>
 *   lock what is contended ─► read ─► run ─┬─ nothing written ─► {@link ProofPhase} ─► done
 *                              ▲       │   └─ {@link PrewritePhase} ─► done; {@link CommitPhase} follows
 *                              └ misses┘
 * </pre>
 *
 * <ul>
 * <li>A <em>unit</em> is all rows of one key. The batch reads units into its {@link GatheredTx}, and the prewrite checks that they have not changed.
 * <li>A <em>blind</em> batch only overwrites, and skips the read. The prewrite checks what it has assumed.
 * <li>While conflicts are likely, the batch takes {@link TriedLocks} on its other units. Members with a busy unit leave, and the rest commit.
 * <li>A <em>predecessor</em> is a committed batch of this coordinator whose regions still hold its units. This batch may take units from it unread.
 * <li>A <em>foreign</em> member has come from another node in a {@link Handover}.
 * </ul>
 *
 * {@link RunPhase} runs the members of a shared batch, and {@link LoneRun} a member that needs a batch of its own. {@link BatchRetries} ends an attempt
 * that does not commit. docs/internals/protocol.md says why a batch is strictly serializable.
 */
final class TransactionBatch {
  /** If a region reports a conflict and has at most so many units of the batch, all those units count as contended. */
  private static final int SUSPECTS_MAX = 2;
  /** Two writers of a late lock lose only one round by waiting apart, and neither then waits for the other's further locks. */
  private static final int WAITING_WRITERS_MIN = 3;
  /** A unit of so many writers is not tried. If they only read it, the batches of several coordinators can share it; otherwise it becomes contended. */
  private static final int POPULAR_WRITERS_MIN = 4;
  /** After a reading of more units, the loop serves its sockets before the members run. */
  private static final int QUICK_UNITS_MAX = 100;
  /** Larger values are read by steps, which limit the bytes of a batch. */
  private static final int COPIED_BYTES_MAX = 512;

  final Coordinator home;
  final BatchMembers members;
  final GatheredTx tx;
  final TransactionId id;
  final RegionLocks closures;
  final ScanPhase scans;
  final BatchRetries retries;
  private final AcquiredLocks locks;
  private final RoundTimer rounds;
  /** Null: the batch is shared, and {@link #runs} runs its members. */
  private final LoneRun lone;
  /** Makes later transactions on the same units wait for this batch. Null: none waits, and the batch has no predecessors. */
  private Claim claim;
  /** Null: the batch has tried no locks. */
  private TriedLocks tried;
  /** Null: the next run begins with the first member. */
  private RunPhase runs;
  /** Units that all members need, and for which the last lock or read was late. */
  private Set<Bytes> lateForAll = Set.of();
  /** The batch has given up its other locks, and ends when the late one is granted. */
  private boolean onlyAwaitsUnit;
  /** Null until it is asked for, since the answer takes a look at each unit's route. */
  private Boolean expectsJointCommit;

  TransactionBatch(Coordinator home, List<Member> lineup, Claim claim) {
    this.home = home;
    this.claim = claim;
    members = new BatchMembers(home, lineup);
    tx = home.gather(lineup.stream().mapToLong(member -> member.clockMillis).reduce(home.lastMillis(), Math::max));
    id = new TransactionId(tx.nowMillis(), home.random().nextLong());
    rounds = new RoundTimer(home);
    locks = new AcquiredLocks(home, id, tx.place()::busy, members.lockIntent(), this::progressed);
    // Only a member that runs alone closes regions.
    closures = new RegionLocks(home, id, tx.place()::busy, lineup.getFirst()::noteClosedRegions);
    scans = new ScanPhase(home, tx, id, closures, lineup.getFirst().mayGiveWay());
    retries = new BatchRetries(this);
    lone = lineup.getFirst().place == Member.Place.SHARED ? null : new LoneRun(this, lineup.getFirst());
  }

  void start() {
    long deadlineNanos = home.loop().nanoTime() + home.patienceNanos();
    for (Member member : members.all()) if (member.deadlineNanos == 0) member.deadlineNanos = deadlineNanos;
    // A foreign member that scans regions must be noticed too, so that it is handed back.
    if (members.any(member -> member.isForeign() || member.operation.is(OperationTrait.MAY_CLOSE_REGIONS)))
      tx.overlook();
    if (home.work() != null) tx.stageIn(lone == null ? null : members.get(0).stages, home.work().bytesAtOnceMax());
    // Staging writes rows without changing their unit's version, so rows of earlier batches may be outdated.
    tx.known().inherit(members.get(0).stages.isEmpty() ? home.recentRows() : new RecentRows(), home.uniqueIdsFrom());
    home.counters().batches.increment();
    if (lone == null) allowUnitsWithoutReading();
    if (members.get(0).delegation != null) tx.delegateIf(members.get(0).delegation::allows);
    if (claim != null) claim.hurryPredecessors();
    if (lone == null || !lone.start()) lockAndRead();
  }

  /**
   * Lets the batch take units from its predecessors, and copy them from this store's leaders. A batch without writers copies nothing: one reading often
   * proves that its values were of one moment, and copies never do.
   */
  private void allowUnitsWithoutReading() {
    tx.known().share(this::unitOfPredecessor);
    DirectReader reader = home.localRows();
    if (reader != null && home.loop().timeTrust() != TimeTrust.UNKNOWN && mayWrite() && !announcesInAllRegions())
      tx.known().copyFrom(start -> reader.copyRow(start, tx.settingsNumber(), COPIED_BYTES_MAX));
  }

  /** A lone writer that waits for another store's answer loses no time by steps to this store's leaders, which then request their timestamps early. */
  private boolean announcesInAllRegions() {
    return members.size() == 1 && home.supports(Feature.ANNOUNCED_PREWRITES)
        && home.handovers().isAnyLedElsewhere(members.get(0).declared);
  }

  // ---- locking and reading

  void lockAndRead() {
    List<Bytes> contended = unitsToLock();
    // Locks avoid the conflict, but the batches of several coordinators then take turns, at several round trips each.
    if (contended.size() > 1 && members.any(this::needsSeveralHotUnits)) home.handovers().noteCostlyConflict();
    else if (!contended.isEmpty()) home.handovers().noteConflict(members.size());
    lock(contended, failure -> continueUnless(failure, () -> tryLocks(() -> {
      if (contended.isEmpty() && tryBlind()) run();
      else readAndRun();
    })));
  }

  /** Earlier commands have lost conflicts on those units. The leader of one hot unit can coordinate all its writers, but the writers of several need the collector. */
  private boolean needsSeveralHotUnits(Member member) {
    return member.losses == 0 && !member.onlyReads()
        && member.units().stream().distinct().filter(home.contention()::isLikely).count() > 1;
  }

  /** Locks the free units if conflicts are likely, and goes on with the members that have all their units. */
  private void tryLocks(Runnable next) {
    List<Bytes> units = home.triesLocks(members.size()) ? unitsToTry() : List.of();
    if (units.isEmpty()) {
      next.run();
      return;
    }
    tried = new TriedLocks(home, id);
    lateForAll = Set.of();
    rounds.begin(tried::unanswered, () -> {
      markSilent(tried.unanswered());
      onLateRound(tried.unanswered(), List.of());
    });
    tried.take(units, this::progressed, failure -> {
      if (!rounds.end()) return;
      if (failure == null) postponeUsersOfBusyUnits();
      if (members.isEmpty()) end();
      else continueUnless(failure, next);
    });
  }

  private List<Bytes> unitsToTry() {
    if (!home.supports(Feature.TRIED_LOCKS) || members.lockIntent() != Lock.Intent.TAKE_BREAKABLE) return List.of();
    Map<Bytes, Integer> writers = members.writersByUnit();
    return writers.keySet().stream().filter(unit -> writers.get(unit) < POPULAR_WRITERS_MIN && mayTry(unit)).toList();
  }

  /** A predecessor's unit would count as busy, although the prewrite may wait for it. */
  private boolean mayTry(Bytes unit) {
    return !locks.has(unit.array()) && !home.units().isReadMostly(unit.array()) && !home.readOnlyUnits().contains(unit)
        && (claim == null || claim.predecessorOf(unit) == null);
  }

  /** Those members follow this batch. If others stay, that takes about the time that the holders of their units need. */
  private void postponeUsersOfBusyUnits() {
    int size = members.size();
    members.postponeUsersOf(tried::isBusy, pipeline -> home.scheduler().postpone(pipeline, claim));
    int left = size - members.size();
    home.scheduler().window().triedLocks(size, left);
    home.counters().postponed.add(left);
    if (left > 0) home.handovers().noteConflict(size);
  }

  /** The units on which the batch would probably lose a conflict. */
  private List<Bytes> unitsToLock() {
    Member first = members.get(0);
    if (members.size() == 1 && (first.locksAll() || first.hasTurn() || !first.stages.isEmpty())) return first.units();
    if (home.contention().isQuiet() && home.answers().awaitsNothing()) return List.of();
    return members.all().stream().filter(member -> !member.onlyReads()).flatMap(member -> member.units().stream())
        .filter(unit -> home.contention().isLikely(unit) || home.answers().isAwaited(unit)).distinct().toList();
  }

  /** @param then gets null when all units are locked */
  void lock(List<Bytes> units, Consumer<RegionFailure> then) {
    if (units.isEmpty()) {
      then.accept(null);
      return;
    }
    rounds.beginLocking(locks::awaited, () -> {
      // A lock may only be waiting for its unit. The locks that batches try tell whether the region answers at all.
      if (!home.triesLocks(members.size()) || unitsToTry().isEmpty()) markSilent(locks.awaited());
      onLateRound(locks.awaited(), units);
    });
    locks.take(units.stream().map(Bytes::array).filter(unit -> !home.units().isReadMostly(unit)).toList(), failure -> {
      rounds.end();
      // Other nodes wait for these units too. They count as contended, so that all nodes choose the same coordinator for them.
      if (failure == null) home.contention().lost(lateForAll);
      if (failure == null && onlyAwaitsUnit) retries.retryAtOnce();
      else then.accept(failure);
    });
  }

  /** Makes the batch blind, if all members and their regions allow that. */
  private boolean tryBlind() {
    if (members.any(member -> member.losses > 0 || !member.operation.is(OperationTrait.ONLY_OVERWRITES)
        || !home.answers().admitsBlind(member.declared)))
      return false;
    // A read waits until the predecessors have released their units; see unitOfPredecessor.
    if (claim != null && claim.hasPredecessors() && expectsJointCommit()) return false;
    for (Member member : members.all()) member.declared.forEach(tx.access()::assumeAbsent);
    return true;
  }

  /** Returns the unit as a predecessor has left it; null: the unit has to be copied or read. */
  private GatheredUnit unitOfPredecessor(Bytes start) {
    Claim.Held held = claim == null ? null : claim.predecessorOf(start);
    if (held == null) return null;
    held.holder().hurry();
    // A region declines a joint commit until the unit is released, so this batch could need two phases too, and so could each later writer of a hot key.
    // A read waits for the release.
    if (expectsJointCommit()) return null;
    if (locks.has(start.array())) return null;
    GatheredUnit unit = held.unit();
    // A blocked client will change the unit before this batch can hold it.
    if (unit.awaited) return null;
    // Only a reading tells the region's unique ids, and its time.
    if (unit.assumed || home.loop().timeTrust() == TimeTrust.UNKNOWN) return null;
    boolean comparable = unit.commitTs() != Version.UNDECIDED || unit.writer().keepsRecord();
    // An absent unit has no version: it may come and go unnoticed.
    return unit.there() && comparable && !home.contention().isLikely(start) ? unit.carry() : null;
  }

  private boolean expectsJointCommit() {
    if (expectsJointCommit == null) {
      expectsJointCommit = home.commitsJointly()
          && !members.any(member -> home.handovers().isAnyLedElsewhere(member.declared));
    }
    return expectsJointCommit;
  }

  /** Reads the units that the members are expected to need, and then runs all members from the start. */
  void readAndRun() {
    tx.access().forgetAssumptions();
    runs = null;
    for (Member member : members.all()) member.units().forEach(tx.access()::wantBeforeRuns);
    List<ReadUnits.Wanted> wanted = tx.access().wanted();
    read(wanted, mayWrite() ? ReadPhase.Kind.BEFORE_PREWRITE : ReadPhase.Kind.MARKED, _ -> {
      home.scheduler().read(tx.known().heldBytes(), wanted.size());
      run();
    }, retries::refused);
  }

  private boolean mayWrite() { return members.any(member -> !member.onlyReads()); }

  /** @param then is called when all is read, with false if a unit that was read before has changed */
  void read(List<ReadUnits.Wanted> wanted, ReadPhase.Kind kind, Consumer<Boolean> then,
      Consumer<RegionFailure> refused) {
    if (wanted.isEmpty()) {
      then.accept(true);
      return;
    }
    ReadPhase phase = new ReadPhase(home, tx, new ReadPhase.Listener() {
      @Override
      public void gathered(boolean same) {
        if (!rounds.end()) return;
        // If this store leads all regions, readings and runs would otherwise alternate without a read of any socket.
        if (wanted.size() > QUICK_UNITS_MAX) home.loop().executeAfterIo(() -> then.accept(same));
        else then.accept(same);
      }

      @Override
      public void progressed() { TransactionBatch.this.progressed(); }

      @Override
      public void refused(RegionFailure failure) {
        if (rounds.end()) refused.accept(failure);
      }
    });
    lateForAll = Set.of();
    rounds.begin(phase::unanswered, () -> onLateRead(phase.unanswered()));
    phase.ask(id, wanted, kind);
  }

  /**
   * A large batch first begins again with tried locks, which tell a busy unit from a silent region. Without them nearly all members are suspects, and
   * as many lone transactions can take a distant region many seconds.
   */
  private void onLateRead(List<byte[]> unanswered) {
    if (tried == null && members.size() >= ConflictWindow.COSTLY_MEMBERS_MIN && !unitsToTry().isEmpty()) {
      rounds.abandon();
      home.scheduler().window().expectConflicts();
      retries.retryAtOnce();
      return;
    }
    // A region that has just answered the tried locks is not silent.
    if (tried == null) markSilent(unanswered);
    onLateRound(unanswered, List.of());
  }

  private void markSilent(List<byte[]> unanswered) {
    for (byte[] unit : unanswered) home.answers().silent(home.regionOf(unit));
  }

  /** A region has answered in the present round. */
  private void progressed() {
    rounds.progressed();
    if (claim != null) claim.renew();
  }

  /**
   * Handles a lock or a read that takes unusually long. If all members need the unanswered units, the batch goes on waiting: one by one they would keep
   * a hot key late for ever. Otherwise only the writers of one late lock stay, or the attempt ends, so that the other members do not wait.
   *
   * @param locking all units that this round locks, also in regions that were not asked yet; empty for a read
   */
  private void onLateRound(List<byte[]> unanswered, List<Bytes> locking) {
    boolean hadClaim = claim != null;
    releaseClaim();
    Set<Bytes> units = unanswered.stream().map(Bytes::of).collect(Collectors.toCollection(LinkedHashSet::new));
    boolean allWait = members.size() == 1 || !units.isEmpty() && units.stream().allMatch(this::allNeed)
        && locking.stream().allMatch(this::allNeed) && (locking.isEmpty() || !members.any(Member::onlyReads));
    boolean handsBack = handBackBorrowersOf(units);
    boolean waits = allWait && !handsBack;
    if (!allWait && !locking.isEmpty() && units.size() == 1) waits = keepWritersOf(units.iterator().next());
    if (waits) {
      lateForAll = units;
      rounds.awaits(units);
      if (hadClaim && units.size() == 1) claimOnly(units.iterator().next());
      return;
    }
    rounds.abandon();
    if (!handsBack) suspect(units, hadClaim && locking.isEmpty());
    retries.retryAtOnce();
  }

  /**
   * Lets the next attempts find out which of the unanswered units keeps them waiting.
   *
   * @param mayLock a writers' reading is late. The next attempt then locks the units that all members need
   */
  private void suspect(Set<Bytes> units, boolean mayLock) {
    List<Bytes> suspects = units.stream().filter(unit -> mayLock && allNeed(unit) && couldLock(unit)).toList();
    home.contention().lost(suspects);
    if (suspects.isEmpty()) retries.isolate(member -> member.units().stream().anyMatch(units::contains));
  }

  /**
   * Lets the writers of a unit whose lock is late wait together, without any other lock, and begin again when the unit is free. One by one they would take
   * a round each. The other members leave. False: the writers are few, and nothing was done.
   */
  private boolean keepWritersOf(Bytes unit) {
    Predicate<Member> stays = member -> member == member.pipeline.first() && member.mayAwait(unit);
    long writers = members.all().stream().filter(member -> member.mayAwait(unit)).count();
    if (writers < WAITING_WRITERS_MIN || !members.any(stays)) return false;
    onlyAwaitsUnit = true;
    locks.releaseAllButAwaited();
    for (Member member : members.all())
      if (member.units().contains(unit) && !member.mayAwait(unit)) member.batchMax = 1;
    members.keepOnly(stays);
    for (Member member : members.all()) member.sharedLockWaits++;
    return true;
  }

  /** A member must not wait, and at last fail, for an anchor that its own node would not need. True: some members are to be handed back. */
  private boolean handBackBorrowersOf(Set<Bytes> lateUnits) {
    List<Member> borrowers = members.all().stream()
        .filter(member -> member.borrowsAnchor && lateUnits.contains(member.pipeline.received.anchor)).toList();
    for (Member member : borrowers) member.place = Member.Place.ALONE;
    return !borrowers.isEmpty();
  }

  private boolean allNeed(Bytes unit) { return !members.any(member -> !member.units().contains(unit)); }

  private boolean couldLock(Bytes unit) {
    return !home.contention().isLikely(unit) && !home.units().isReadMostly(unit.array());
  }

  /** Later writers of the unit gather behind this batch, and not one by one in the region's queue. */
  private void claimOnly(Bytes unit) {
    claim = new Claim(home);
    claim.take(unit);
    rounds.whenStuck(this::releaseClaim);
  }

  // ---- running

  /** Runs the members that have to run, and then reads what they have missed, or finishes. */
  void run() {
    if (lone != null) {
      lone.runOnLoop();
      return;
    }
    if (runs == null) {
      tx.begin();
      for (Member member : members.all()) member.footprint = null;
      runs = new RunPhase(home, tx, members);
    }
    List<ReadUnits.Wanted> missed = runs.run();
    if (members.isEmpty()) end();
    else if (missed.isEmpty() && runs.isComplete()) finishRuns();
    else if (tx.access().isBlind()) readAndRun();
    else
      read(missed, mayWrite() ? ReadPhase.Kind.BEFORE_PREWRITE : ReadPhase.Kind.PLAIN, this::runAfterReading,
          retries::refused);
  }

  /**
   * Runs the members after a further reading. A change counts as a loss, or a value that changes between its pages would be read for ever.
   *
   * @param same no unit that was read before has changed
   */
  void runAfterReading(boolean same) {
    if (!same) {
      for (Member member : members.all()) member.losses++;
      if (members.any(member -> !member.onlyReads()))
        home.contention().lost(tx.known().outdated().stream().map(unit -> Bytes.of(unit.start)).toList());
    }
    if (same || !members.any(member -> member.locksAll() || member.place == Member.Place.WORKER)) run();
    else retries.retryAfterBackoff(BatchRetries.CHANGED);
  }

  /** Runs all remaining members from the start, after the {@link ProofPhase} has found a change. */
  void runAfterFailedProof() {
    runs = null;
    runAfterReading(false);
  }

  /** Commits or proves the runs, once all members have run to their ends. */
  void finishRuns() {
    if (runsAgainAfterExpiry()) return;
    Map<Bytes, List<Participant.Request>> requests = holdAnchors();
    if (tx.access().isBlind() && !(tx.regions().isEmpty() && tx.access().onlyWrotePlainValues(tx))) readAndRun();
    else if (needsPrewrite()) prewrite(plan(requests), false);
    else new ProofPhase(this).start();
  }

  /** See {@link Member#awaitsExpiryWithin}. False: the runs stand. */
  private boolean runsAgainAfterExpiry() {
    Member member = members.get(0);
    long withinMillis = members.size() == 1 ? member.awaitsExpiryWithin() : 0;
    if (withinMillis == 0 || !needsPrewrite() || member.isLate(home.loop().nanoTime())) return false;
    long expiredMillis = tx.aliveUntilMillis() + 1;
    long leftMillis = Math.max(0, expiredMillis - tx.nowMillis());
    if (leftMillis > withinMillis) return false;
    home.loop().schedule(leftMillis, () -> {
      tx.clock().advance(expiredMillis);
      runs = null;
      run();
    });
    return true;
  }

  /** A member that publishes what it has read must hold its units like a writer, or a later writer's message could come first. */
  boolean needsPrewrite() {
    if (tx.wrote()) return true;
    return !tx.following().isEmpty() && !tx.known().toHold().isEmpty() && members.any(this::publishes);
  }

  private boolean publishes(Member member) {
    return !member.onlyReads() && Announcement.lastOf(member.footprint.partOf(tx.following())) != null;
  }

  // ---- writing

  /**
   * Returns the requests of foreign members that the commit must record, by the anchors of their {@link Handover}s. Those units are held exclusively, so
   * a repeated request waits for the commit.
   */
  private Map<Bytes, List<Participant.Request>> holdAnchors() {
    Map<Bytes, List<Participant.Request>> requests = new HashMap<>();
    for (Member member : members.all()) if (member.isForeign()) member.pipeline.received.forgetPlan();
    for (Member member : members.all()) {
      ReceivedHandover received = member.pipeline.received;
      if (received == null || !received.handover.isNamed() || !member.footprint.wrote && !publishes(member)) continue;
      received.planRequests(member.handoverIndex, requests.computeIfAbsent(received.anchor, _ -> new ArrayList<>()));
    }
    requests.keySet().forEach(tx.known()::holdAlone);
    return requests;
  }

  /** Before the prewrites are planned, on the thread that has the transaction. */
  void commitBeforeExpiry() {
    if (!home.supports(Feature.BATCH_DEADLINES)) return;
    if (members.size() == 1 && members.get(0).mayOutliveReads()) tx.commitWithoutRevival();
    else tx.commitBeforeExpiry(_ -> false);
  }

  private List<Prewrite> plan(Map<Bytes, List<Participant.Request>> requests) {
    commitBeforeExpiry();
    List<Prewrite> plan = PrewritePhase.plan(home, tx, id, home.random().nextLong(), this::holderOf);
    if (requests.isEmpty()) return plan;
    for (Prewrite part : plan) {
      List<Participant.Request> ofRegion = new ArrayList<>();
      for (Participant.Held held : part.held()) ofRegion.addAll(requests.getOrDefault(Bytes.of(held.key()), List.of()));
      if (!ofRegion.isEmpty()) part.answering(ofRegion);
    }
    return plan;
  }

  /** Returns the part of a predecessor that still holds the unit, and makes that part commit now; null: none holds it. */
  private CommitPhase.Part holderOf(GatheredUnit unit) {
    Claim.Held held = claim == null ? null : claim.predecessorOf(Bytes.of(unit.start));
    if (held == null || !held.holder().holds()) return null;
    held.holder().hurry();
    return held.holder();
  }

  /** @param locked each unit was locked before it was read */
  void prewrite(List<Prewrite> plan, boolean locked) {
    home.learnFrom(tx);
    if (tried != null) home.readOnlyUnits().learnFrom(tx.known().touched());
    if (claim != null && !locks.isEmpty()) renewContention();
    rounds.begin(List::of, this::releaseClaim);
    closures.prewritesBegin();
    PrewritePhase.of(home, tx, plan, locked, new PrewriteListener(plan));
  }

  /** A locked unit stays contended if another client has written it since the predecessor: without a lock, the next batch would lose. */
  private void renewContention() {
    for (GatheredUnit unit : tx.known().touched()) {
      Claim.Held before = locks.has(unit.start) ? claim.predecessorOf(Bytes.of(unit.start)) : null;
      if (before != null && before.unit().commitTs() != unit.commitTs()) home.contention().renew(Bytes.of(unit.start));
    }
  }

  /** Hears what becomes of the prewrite. */
  private final class PrewriteListener implements PrewritePhase.Listener {
    private final List<Prewrite> plan;
    /** The batch's claim after the commit, through which later batches take its units; null: none does. */
    private Claim committedClaim;
    private final long sentNanos = home.loop().nanoTime();
    private int refusals;
    private boolean missedDeadline;

    PrewriteListener(List<Prewrite> plan) { this.plan = plan; }

    @Override
    public void progressed() { TransactionBatch.this.progressed(); }

    @Override
    public long committing(List<Prewrite> parts, List<CommitPhase.Part> commits) {
      if (!tx.isSmallAndLocal()) return 0;
      Map<Bytes, Claim.Held> held = new HashMap<>();
      for (int i = 0; i < parts.size(); i++) {
        for (GatheredUnit unit : tx.known().unitsOf(parts.get(i)))
          held.put(Bytes.of(unit.start), new Claim.Held(unit, commits.get(i)));
      }
      tx.known().applyWrites(tx.written(), start -> held.get(start).holder());
      home.answers().available(held.keySet());
      if (claim == null) return 0;
      committedClaim = claim;
      claim = null;
      committedClaim.commit(held);
      return home.scheduler().passed(committedClaim);
    }

    @Override
    public void committedJointly(long commitTs) {
      if (!tx.isSmallAndLocal()) return;
      tx.known().applyWrites(tx, commitTs);
      if (!home.answers().awaitsNothing())
        home.answers().available(tx.known().touched().stream().map(unit -> Bytes.of(unit.start)).toList());
    }

    @Override
    public void committed() {
      if (tx.isSmallAndLocal()) rounds.endAndMeasure();
      else rounds.end();
      for (byte[] unit : locks.held()) home.claims().committed(Bytes.of(unit), home.loop().nanoTime());
      if (tried != null) tried.releasedBy(plan);
      int writers = 0;
      for (Member member : members.all()) {
        if (member.footprint.wrote) writers++;
        if (member.isForeign()) member.pipeline.received.planCommitted();
      }
      // The prewrite has counted the batch as one transaction.
      home.counters().committed.add(Math.max(0, writers - 1));
      home.scheduler().window().committed();
      members.reportChanges(tx);
      endMembers(_ -> true);
    }

    /** The region does not say which unit has the conflict. Most units of a large batch are used once, and locking those would cost a round in each region. */
    @Override
    public void conflictIn(Prewrite part) {
      boolean few = members.size() == 1 || part.held().size() <= SUSPECTS_MAX;
      markContended(tx.known().unitsOf(part).stream().filter(unit -> few || unit.reading == GatheredUnit.CARRIED));
    }

    @Override
    public void beforeClosedPart(Prewrite part, Runnable send) {
      if (closures.areMany() || members.get(0).losses > 0) scans.closeAgain(part, send);
      else send.run();
    }

    @Override
    public void notPrepared(Prewrite part, RegionFailure failure) {
      missedDeadline |= failure == null && part.verdict() == Prewrite.Verdict.LATE;
      if (closures.areMany() && refusals++ == 0)
        Coordinator.LOG.info("a transaction over {} regions has lost an attempt in region {}: {}", closures.count(),
            home.regionOf(part.key()), failure == null ? part.verdict() : failure);
      Member member = members.get(0);
      if (member.delegation != null) member.delegation.notPrepared(part, failure, member.losses);
    }

    private void markContended(Stream<GatheredUnit> units) {
      home.contention().lost(units.map(unit -> Bytes.of(unit.start)).toList());
    }

    @Override
    public void lost(boolean conflict) {
      rounds.end();
      // Units that several members use are probably used at other nodes too, and all nodes must choose the same coordinator for them.
      if (conflict) markContended(tx.known().touched().stream().filter(unit -> unit.touchers > 1));
      if (conflict) {
        home.handovers().noteConflict(members.size());
        home.scheduler().window().lost(members.size());
        if (tried == null && home.triesLocks(members.size())) home.readOnlyUnits().learnFrom(tx.known().touched());
      }
      long tookMillis = TimeUnit.NANOSECONDS.toMillis(home.loop().nanoTime() - sentNanos);
      boolean expired = missedDeadline && (tx.writeDeadlines().isEmpty() || hasTtlEndedAfter(tookMillis));
      if (expired) members.get(0).noteLateCommit(tookMillis);
      if (conflict) retries.retryAfterBackoff(BatchRetries.CONTENDED);
      else if (expired) retries.retryAfterBackoff(BatchRetries.EXPIRING);
      else retries.retryAfterBackoff(missedDeadline ? RegionFailure.PAST_DEADLINE : BatchRetries.REFUSED);
    }

    /** A region does not say whether the prewrite has missed the end of a TTL or the deadline of a connection. */
    private boolean hasTtlEndedAfter(long tookMillis) {
      long endMillis = tx.clock().deadlineMillis();
      return endMillis != 0 && Math.max(tx.nowMillis() + tookMillis, home.loop().wallMillis()) >= endMillis;
    }

    @Override
    public void failed(RegionFailure failure) {
      rounds.end();
      if (failure instanceof RegionFailure.Unknown) retries.commitUnknown(failure);
      else retries.failed(failure);
    }

    @Override
    public void released() {
      if (committedClaim != null) committedClaim.release();
    }
  }

  // ---- the end

  /** For a batch without a prewrite: runs the tasks of the members that are done, and ends those members. */
  void succeed(Predicate<Member> done) {
    endMembers(member -> {
      if (!done.test(member)) return false;
      // One member's defect must not keep the others from their replies.
      for (Runnable task : member.footprint.partOf(tx.following())) home.runApart(task);
      return true;
    });
  }

  /** Ends those members that are done, and the batch with the last of them. */
  private void endMembers(Predicate<Member> done) {
    members.succeed(member -> {
      if (!done.test(member)) return false;
      member.footprint.withdraw();
      return true;
    });
    if (members.isEmpty()) end();
  }

  /** Runs the next step, or handles the failure of the last one. */
  void continueUnless(RegionFailure failure, Runnable next) {
    if (failure == null) next.run();
    else retries.refused(failure);
  }

  /** True if all members need the units for which the last lock or read was late. */
  boolean haveAllWaitedForSameUnits() {
    return !lateForAll.isEmpty();
  }

  /** Ends the batch. Each member keeps the units that it has touched, so its next attempt reads them at once although it may not name them. */
  void endBeforeRetry() {
    for (Member member : members.all()) {
      member.clockMillis = tx.nowMillis();
      member.rememberNeeds(lone == null ? List.of() : lone.awaited(), home.units());
    }
    end();
  }

  /** Releases the batch's claim, locks and closed regions. The units of a prewrite stay held until {@link CommitPhase} has ended. */
  void end() {
    releaseClaim();
    locks.release();
    if (tried != null) tried.release();
    closures.open();
    home.learnFrom(tx);
    tx.known().keepRows();
    // The regions commit after the reply, and decode a copy of their own for that.
    tx.forgetWrites();
  }

  /** Lets the transactions start that wait for this batch. */
  private void releaseClaim() {
    if (claim == null) return;
    claim.release();
    home.scheduler().passed(claim);
    claim = null;
  }
}
