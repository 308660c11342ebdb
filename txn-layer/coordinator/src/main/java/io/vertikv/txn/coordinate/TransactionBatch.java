package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Backoff;
import io.vertikv.store.loop.TimeTrust;
import io.vertikv.txn.Announcement;
import io.vertikv.txn.Participant;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Version;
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
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One attempt of operations over several regions that take effect together, in their order. A lone operation is a batch of one.
 *
 * <pre>
 *   lock what is contended ─► read ─► run ─┬─ nothing written ─► {@link ProofPhase} ─► done
 *                              ▲       │   └─ {@link PrewritePhase} ─► done; {@link CommitPhase} follows
 *                              └ misses┘
 * </pre>
 *
 * Members that only overwrite may skip the read, and the prewrite checks what they have assumed. After a loss the members go back to the scheduler, for
 * batches of half the size. docs/internals/protocol.md says why this is strictly serializable.
 */
final class TransactionBatch {
  static final RegionFailure CHANGED = new RegionFailure.Unavailable("its keys keep changing");
  private static final RegionFailure CONTENDED = new RegionFailure.Unavailable(
      "other clients keep changing the same keys");
  private static final int PAUSE_MILLIS_MAX = 64;
  /** If a region with no more units of a batch reports a conflict, all of those count as contended. */
  private static final int SUSPECTS_MAX = 2;
  /** After a larger reading the loop serves its sockets before the run. */
  private static final int QUICK_UNITS_MAX = 100;
  /** Larger values are read by steps, which limit the bytes of a batch. */
  private static final int COPIED_BYTES_MAX = 512;

  final Coordinator home;
  final BatchMembers members;
  final GatheredTx tx;
  final TransactionId id;
  final RegionLocks closures;
  final ScanPhase scans;
  private final AcquiredLocks locks;
  private final RoundTimer rounds;
  /** Null: it is a shared batch. */
  private final LoneRun lone;
  /** Null: no batch waits for this one, and it takes nothing from another. */
  private Claim claim;
  private RunPhase runs;
  /** Units that all members need, and for which the last lock or read was late. */
  private Set<Bytes> lateForAll = Set.of();

  TransactionBatch(Coordinator home, List<Member> lineup, Claim claim) {
    this.home = home;
    this.claim = claim;
    members = new BatchMembers(home, lineup);
    tx = home.gather(lineup.stream().mapToLong(member -> member.clockMillis).reduce(home.lastMillis(), Math::max));
    id = new TransactionId(tx.nowMillis(), home.random().nextLong());
    locks = new AcquiredLocks(home, id, tx.place()::busy, members.lockIntent());
    // Only a member that runs alone closes regions.
    closures = new RegionLocks(home, id, tx.place()::busy, lineup.getFirst()::noteClosedRegions);
    scans = new ScanPhase(home, tx, id, closures, lineup.getFirst().mayGiveWay());
    rounds = new RoundTimer(home);
    lone = lineup.getFirst().place == Member.Place.SHARED ? null : new LoneRun(this, lineup.getFirst());
  }

  void start() {
    long deadlineNanos = home.loop().nanoTime() + home.patienceNanos();
    for (Member member : members.all()) if (member.deadlineNanos == 0) member.deadlineNanos = deadlineNanos;
    if (members.any(member -> member.isForeign() || member.operation.is(OperationTrait.MAY_CLOSE_REGIONS)))
      tx.overlook();
    if (home.work() != null) tx.stageIn(lone == null ? null : members.get(0).stages, home.work().bytesAtOnceMax());
    // Staging writes rows and leaves their unit's version.
    tx.known().inherit(members.get(0).stages.isEmpty() ? home.recentRows() : new RecentRows(), home.uniqueIdsFrom());
    home.counters().batches.increment();
    if (lone == null) share();
    if (members.get(0).delegation != null) tx.delegateIf(members.get(0).delegation::allows);
    if (claim != null) claim.hurryPredecessors();
    if (lone == null || !lone.start()) lockAndRead();
  }

  /** Members that only read copy nothing, because one reading often proves their moment, and a copy never does. */
  private void share() {
    tx.known().share(this::carried);
    DirectReader reader = home.localRows();
    if (reader != null && home.loop().timeTrust() != TimeTrust.UNKNOWN && members.any(member -> !member.onlyReads()))
      tx.known().copyFrom(start -> reader.copyRow(start, tx.settingsNumber(), COPIED_BYTES_MAX));
  }

  // ---- locking and reading

  void lockAndRead() {
    List<Bytes> contended = contended();
    if (contended.isEmpty() && runsBlind()) run();
    else lock(contended, failure -> unless(failure, this::readFirst));
  }

  private List<Bytes> contended() {
    Member first = members.get(0);
    if (members.size() == 1 && (first.locksAll() || first.hasTurn() || !first.stages.isEmpty())) return first.units();
    if (home.contention().isQuiet() && home.answers().awaitsNothing()) return List.of();
    return members.all().stream().filter(member -> !member.onlyReads()).flatMap(member -> member.units().stream())
        .filter(unit -> home.contention().isLikely(unit) || home.answers().isAwaited(unit)).distinct().toList();
  }

  void lock(List<Bytes> units, Consumer<RegionFailure> then) {
    if (units.isEmpty()) {
      then.accept(null);
      return;
    }
    rounds.begin(() -> late(locks.awaited(), units));
    locks.take(units.stream().map(Bytes::array).filter(unit -> !home.units().isReadMostly(unit)).toList(), failure -> {
      rounds.end();
      // The other nodes in that queue must choose the same coordinator.
      if (failure == null) home.contention().lost(lateForAll);
      then.accept(failure);
    });
  }

  private boolean runsBlind() {
    if (members.any(member -> member.losses > 0 || !member.operation.is(OperationTrait.ONLY_OVERWRITES)
        || !home.answers().admitsBlind(member.declared)))
      return false;
    for (Member member : members.all()) member.declared.forEach(tx.access()::assumeAbsent);
    return true;
  }

  /** Null: it has to be read. */
  private GatheredUnit carried(Bytes start) {
    Claim.Held held = claim == null ? null : claim.predecessorOf(start);
    if (held == null) return null;
    held.holder().hurry();
    // On a single node, a unit is held only after a commit in two phases. Its region declines a joint commit until the unit is released, so this batch
    // could need two phases too, and so could each later writer of a hot key. A read waits for the release.
    if (home.commitsJointly()) return null;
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

  void readFirst() {
    tx.access().forgetAssumptions();
    runs = null;
    for (Member member : members.all()) member.units().forEach(tx.access()::wantBeforeRuns);
    List<ReadUnits.Wanted> wanted = tx.access().wanted();
    boolean marked = !members.any(member -> !member.onlyReads());
    read(wanted, marked, _ -> {
      home.scheduler().read(tx.known().heldBytes(), wanted.size());
      run();
    }, this::refused);
  }

  /** @param then once all of it is there: whether what was known before is still the same */
  void read(List<ReadUnits.Wanted> wanted, boolean marked, Consumer<Boolean> then, Consumer<RegionFailure> refused) {
    if (wanted.isEmpty()) {
      then.accept(true);
      return;
    }
    ReadPhase phase = new ReadPhase(home, tx, new ReadPhase.Listener() {
      @Override
      public void gathered(boolean same) {
        if (!rounds.end()) return;
        // Where all regions are led here, run would follow run and no socket be read.
        if (wanted.size() > QUICK_UNITS_MAX) home.loop().executeAfterIo(() -> then.accept(same));
        else then.accept(same);
      }

      @Override
      public void refused(RegionFailure failure) {
        if (rounds.end()) refused.accept(failure);
      }
    });
    lateForAll = Set.of();
    rounds.begin(() -> late(phase.unanswered(), List.of()));
    phase.ask(id, wanted, marked);
  }

  /**
   * Those who do not need these units must not wait for them. Those who do stay together: one by one they would keep a hot key late for ever.
   *
   * @param locking all that this round locks, also in later regions
   */
  private void late(List<byte[]> unanswered, List<Bytes> locking) {
    boolean claims = claim != null;
    giveWay();
    for (byte[] unit : unanswered) home.answers().silent(home.regionOf(unit));
    Set<Bytes> units = unanswered.stream().map(Bytes::of).collect(Collectors.toCollection(LinkedHashSet::new));
    boolean allWait = members.size() == 1 || !units.isEmpty() && units.stream().allMatch(this::allNeed)
        && locking.stream().allMatch(this::allNeed) && (locking.isEmpty() || !members.any(Member::onlyReads));
    if (allWait) {
      lateForAll = units;
      rounds.awaits(units);
      if (claims && units.size() == 1) claimOnly(units.iterator().next());
      return;
    }
    rounds.abandon();
    // A reading does not tell which unit it waits for. A lock on the common ones will.
    List<Bytes> suspects = claims && locking.isEmpty()
        ? units.stream().filter(unit -> allNeed(unit) && couldLock(unit)).toList()
        : List.of();
    home.contention().lost(suspects);
    if (suspects.isEmpty()) separate(member -> member.units().stream().anyMatch(units::contains));
    resubmitAll();
  }

  private boolean allNeed(Bytes unit) { return !members.any(member -> !member.units().contains(unit)); }

  private boolean couldLock(Bytes unit) {
    return !home.contention().isLikely(unit) && !home.units().isReadMostly(unit.array());
  }

  /** These go on by themselves; if there are none, all do. */
  private void separate(Predicate<Member> suspect) {
    boolean named = members.any(suspect);
    for (Member member : members.all()) if (!named || suspect.test(member)) member.batchMax = 1;
  }

  /** Later writers of the unit gather behind this batch, and not one by one in the region's queue. */
  private void claimOnly(Bytes unit) {
    claim = new Claim(home);
    claim.take(unit);
    rounds.whenStuck(this::giveWay);
  }

  // ---- running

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
    else if (missed.isEmpty() && runs.isComplete()) ran();
    else if (tx.access().isBlind()) readFirst();
    else read(missed, false, this::runOn, this::refused);
  }

  /** A value that is read in pages and changes between them would be read for ever. */
  void runOn(boolean same) {
    if (!same) {
      for (Member member : members.all()) member.losses++;
      if (members.any(member -> !member.onlyReads()))
        home.contention().lost(tx.known().outdated().stream().map(unit -> Bytes.of(unit.start)).toList());
    }
    if (same || !members.any(member -> member.locksAll() || member.place == Member.Place.WORKER)) run();
    else again(CHANGED);
  }

  /** For members that have written nothing, after their proof has failed. */
  void runAgain() {
    runs = null;
    runOn(false);
  }

  /** All members have their outcomes. */
  void ran() {
    Map<Bytes, List<Participant.Request>> requests = holdAnchors();
    if (tx.access().isBlind() && !(tx.regions().isEmpty() && tx.access().onlyWrotePlainValues(tx))) readFirst();
    else if (needsPrewrite()) prewrite(plan(requests), false);
    else new ProofPhase(this).start();
  }

  /** A member that publishes what it has read must hold its units like a writer, or a later writer's message could come first. */
  boolean needsPrewrite() {
    if (tx.wrote()) return true;
    return !tx.following().isEmpty() && !tx.known().touched().isEmpty() && members.any(this::publishes);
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

  private List<Prewrite> plan(Map<Bytes, List<Participant.Request>> requests) {
    List<Prewrite> plan = PrewritePhase.plan(home, tx, id, home.random().nextLong(), this::holderOf);
    if (requests.isEmpty()) return plan;
    for (Prewrite part : plan) {
      List<Participant.Request> ofRegion = new ArrayList<>();
      for (Participant.Held held : part.held()) ofRegion.addAll(requests.getOrDefault(Bytes.of(held.key()), List.of()));
      if (!ofRegion.isEmpty()) part.answering(ofRegion);
    }
    return plan;
  }

  private CommitPhase.Part holderOf(GatheredUnit unit) {
    Claim.Held held = claim == null ? null : claim.predecessorOf(Bytes.of(unit.start));
    if (held == null || !held.holder().holds()) return null;
    held.holder().hurry();
    return held.holder();
  }

  /** @param locked each unit was locked before it was read */
  void prewrite(List<Prewrite> plan, boolean locked) {
    home.learnFrom(tx);
    if (claim != null && !locks.isEmpty()) renewContention();
    rounds.begin(this::giveWay);
    closures.prewritesBegin();
    PrewritePhase.of(home, tx, plan, locked, new Outcome());
  }

  /** If others still write a unit between two batches, the next one would lose without its lock. */
  private void renewContention() {
    for (GatheredUnit unit : tx.known().touched()) {
      Claim.Held before = locks.has(unit.start) ? claim.predecessorOf(Bytes.of(unit.start)) : null;
      if (before != null && before.unit().commitTs() != unit.commitTs()) home.contention().renew(Bytes.of(unit.start));
    }
  }

  private final class Outcome implements PrewritePhase.Listener {
    /** Null: no later batch starts from this one's units. */
    private Claim committed;
    private int refusals;

    @Override
    public void committing(List<Prewrite> parts, List<CommitPhase.Part> commits) {
      if (!tx.isSmallAndLocal()) return;
      Map<Bytes, Claim.Held> held = new HashMap<>();
      for (int i = 0; i < parts.size(); i++) {
        for (GatheredUnit unit : tx.known().unitsOf(parts.get(i)))
          held.put(Bytes.of(unit.start), new Claim.Held(unit, commits.get(i)));
      }
      tx.known().applyWrites(tx.written(), start -> held.get(start).holder());
      home.answers().available(held.keySet());
      if (claim == null) return;
      committed = claim;
      claim = null;
      committed.commit(held);
      home.scheduler().passed(committed);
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
      int writers = 0;
      for (Member member : members.all()) {
        if (member.footprint.wrote) writers++;
        if (member.isForeign()) member.pipeline.received.planCommitted();
      }
      home.counters().committed.add(Math.max(0, writers - 1));
      members.reportChanges(tx);
      complete(_ -> true);
    }

    /** Which of its units it was is not known. In a large batch most are used once, and locking those would cost a round in each region. */
    @Override
    public void conflictIn(Prewrite part) {
      boolean few = members.size() == 1 || part.held().size() <= SUSPECTS_MAX;
      contend(tx.known().unitsOf(part).stream().filter(unit -> few || unit.reading == GatheredUnit.CARRIED));
    }

    @Override
    public void beforeClosedPart(Prewrite part, Runnable send) {
      if (closures.areMany() || members.get(0).losses > 0) scans.closeAgain(part, send);
      else send.run();
    }

    @Override
    public void notPrepared(Prewrite part, RegionFailure failure) {
      if (closures.areMany() && refusals++ == 0)
        Coordinator.LOG.info("a transaction over {} regions has lost an attempt in region {}: {}", closures.count(),
            home.regionOf(part.key()), failure == null ? part.verdict() : failure);
      Member member = members.get(0);
      if (member.delegation != null) member.delegation.notPrepared(part, failure, member.losses);
    }

    private void contend(Stream<GatheredUnit> units) {
      home.contention().lost(units.map(unit -> Bytes.of(unit.start)).toList());
    }

    @Override
    public void lost(boolean conflict) {
      rounds.end();
      // Other nodes' batches probably share these too, and must choose the same coordinator.
      if (conflict) contend(tx.known().touched().stream().filter(unit -> unit.touchers > 1));
      again(CONTENDED);
    }

    @Override
    public void failed(RegionFailure failure) {
      rounds.end();
      if (failure instanceof RegionFailure.Unknown) unknown(failure);
      else fail(failure);
    }

    @Override
    public void released() {
      if (committed != null) committed.release();
    }
  }

  // ---- the end

  /** Without a prewrite: ends those members that are done, after their tasks. */
  void succeed(Predicate<Member> done) {
    complete(member -> {
      if (!done.test(member)) return false;
      // One member's defect must not keep the others from their replies.
      for (Runnable task : member.footprint.partOf(tx.following())) home.runApart(task);
      return true;
    });
  }

  /** Ends those members that are done, and the batch with the last of them. */
  private void complete(Predicate<Member> done) {
    members.succeed(member -> {
      if (!done.test(member)) return false;
      member.footprint.withdraw();
      return true;
    });
    if (members.isEmpty()) end();
  }

  void unless(RegionFailure failure, Runnable next) {
    if (failure == null) next.run();
    else refused(failure);
  }

  /** Nothing is under way, and nothing was done. */
  void refused(RegionFailure failure) {
    if (Coordinator.hasMoved(failure)) again(Coordinator.MOVING);
    else if (failure instanceof RegionFailure.Deadlock || failure == CHANGED) again(failure);
    else if (failure == ScanPhase.INTERFERENCE)
      again(new RegionFailure.Unavailable("other transactions are scanning all keys too"));
    else if (failure instanceof RegionFailure.TooLarge && members.size() == 1) tooLargeToRead(failure);
    else fail(failure);
  }

  private void tooLargeToRead(RegionFailure failure) {
    Member member = members.get(0);
    if (member.place == Member.Place.WORKER || !home.mayLeaveLoop(member.operation)) {
      fail(failure);
      return;
    }
    member.readsInParts = true;
    member.place = Member.Place.WORKER;
    resubmitAll();
  }

  /** Nothing was done. In a larger batch the cause may be another member, so each tries by itself. */
  void fail(RegionFailure failure) {
    if (failure instanceof RegionFailure.OtherSettings) {
      end();
      members.handBack(failure);
    } else if (members.size() == 1 || !lateForAll.isEmpty() && isTimeout(failure)) {
      end();
      members.fail(_ -> failure).forEach(home.scheduler()::resubmit);
    } else {
      if (failure instanceof RegionFailure.TooLarge) home.scheduler().read(ReadUnits.BYTES_MAX, members.size());
      separate(_ -> true);
      resubmitAll();
    }
  }

  private static boolean isTimeout(RegionFailure failure) {
    return failure instanceof RegionFailure.LockTimeout || failure instanceof RegionFailure.Unavailable;
  }

  /** A member that has written nothing is certainly without effect. It is tried again, unless it would follow a later one of its pipeline then. */
  private void unknown(RegionFailure failure) {
    members.reportChanges(tx);
    end();
    members.fail(member -> {
      if (member.footprint.wrote) return failure;
      return member.pipeline.running == 1 ? null : new RegionFailure.Unavailable("no leader has answered");
    }).forEach(home.scheduler()::resubmit);
  }

  /** Others are in the way: the members begin anew after a pause that grows. */
  private void again(RegionFailure reason) {
    if (members.any(member -> member.place == Member.Place.WORKER))
      Coordinator.LOG.debug("a slow script over several regions has lost an attempt: {}", reason);
    long nowNanos = home.loop().nanoTime();
    int size = members.size();
    int losses = members.get(0).losses;
    remember();
    end();
    List<MemberPipeline> left = members.fail(member -> {
      if (member.isLate(nowNanos)) return reason;
      member.losses++;
      if (size > 1) member.batchMax = member.onlyReads() && member.locksAll() ? 1 : size / 2;
      return null;
    });
    Runnable resubmit = () -> left.forEach(home.scheduler()::resubmit);
    // A blind attempt needs no pause: the read that follows waits for what was in its way.
    if (tx.access().isBlind()) resubmit.run();
    else
      home.loop().schedule(home.random().nextInt(1 + (int) Backoff.millisAfter(losses, 1, PAUSE_MILLIS_MAX)), resubmit);
  }

  /** The members begin anew at once, and hold nothing until then. */
  void resubmitAll() {
    remember();
    end();
    members.fail(_ -> null).forEach(home.scheduler()::resubmit);
  }

  /** What an attempt has read the next one will read again, though its operation may not name it. */
  private void remember() {
    for (Member member : members.all()) {
      member.clockMillis = tx.nowMillis();
      member.rememberNeeds(lone == null ? List.of() : lone.awaited(), home.units());
    }
  }

  private void end() {
    giveWay();
    locks.release();
    closures.open();
    home.learnFrom(tx);
    tx.known().keepRows();
    // The regions commit after the reply, and decode a copy of their own for that.
    tx.forgetWrites();
  }

  private void giveWay() {
    if (claim == null) return;
    claim.release();
    home.scheduler().passed(claim);
    claim = null;
  }
}
