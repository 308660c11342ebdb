package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.coordinate.gather.GatheredTx;
import io.vertikv.txn.coordinate.gather.ScannedKeyspace;
import io.vertikv.txn.coordinate.gather.SpansUnits;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.stage.Stages;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs a member that has a batch of its own. It guesses nothing, and may stage large values, go through regions, and continue on a worker.
 *
 * <p>One that goes through regions ({@link ScannedKeyspace}) has closed them before: nobody else writes there from its first look on, and the last thing
 * that it asks each of them is whether that is true.
 *
 * <p>A lost attempt is expensive on a worker, so there it locks each unit before it reads it. Once it has closed a region it stops locking: the owner of a
 * lock may be waiting for that region.
 */
final class LoneRun {
  /** A worker reads so many units of the last attempt before it starts. */
  private static final int EARLY_UNITS_MAX = 100;
  /** Of one attempt on a worker, because of an expiry. Each may lead to other keys. */
  private static final int RERUNS_MAX = 2;

  private final TransactionBatch batch;
  private final Coordinator home;
  private final GatheredTx tx;
  private final Member member;
  private final Stages stages;
  private int runs;
  private int reruns;
  private List<Bytes> awaited = List.of();

  LoneRun(TransactionBatch batch, Member member) {
    this.batch = batch;
    this.home = batch.home;
    this.tx = batch.tx;
    this.member = member;
    this.stages = member.stages;
  }

  /** False: it begins as any batch does. */
  boolean start() {
    if (!stages.isEmpty()) batch.lock(stages.sources().stream().map(Bytes::of).toList(), this::stage);
    else if (member.place == Member.Place.WORKER) runOnWorker();
    else return false;
    return true;
  }

  /** What it was about to read when its attempt ended. */
  List<Bytes> awaited() { return awaited; }

  /** Its time does not count against the deadline. The other keys are locked afterwards, so that the work is not lost over them. */
  private void stage(RegionFailure notLocked) {
    if (notLocked != null) {
      batch.retries.refused(notLocked);
      return;
    }
    long leftNanos = stages.hasWanted() ? home.patienceNanos() : member.deadlineNanos - home.loop().nanoTime();
    stages.prepare(home.stageHost(batch.id, tx.settingsNumber()), failure -> batch.continueUnless(failure, () -> {
      member.deadlineNanos = home.loop().nanoTime() + leftNanos;
      if (member.place == Member.Place.WORKER) runOnWorker();
      else batch.lockAndRead();
    }));
  }

  private void beginRun() {
    tx.begin();
    member.beginRun(tx);
  }

  void runOnLoop() {
    beginRun();
    tx.place().runOnLoop(home.mayLeaveLoop(member.operation), runs++, tx.spentRows());
    tx.place().allowWaiting(member.provisionalWait.isAllowed(home.loop()));
    try {
      member.operation.run(tx);
    } catch (NotInMemory _) {
      missed();
      return;
    } catch (SpansUnits _) {
      batch.retries.failed(new RegionFailure.SeveralRegions());
      return;
    } catch (RuntimeException defect) {
      Coordinator.LOG.error("an operation over several regions failed: {}", member.operation, defect);
      batch.retries.failed(new RegionFailure.Defect(String.valueOf(defect.getMessage())));
      return;
    }
    tx.endMember();
    batch.finishRuns();
  }

  private void missed() {
    if (tx.place().awaited() != null) {
      batch.members.suspend(0, tx.place().awaited());
      batch.retries.retryAtOnce();
    } else if (tx.access().isBlind()) {
      batch.readAndRun();
    } else if (stages.hasWanted() || tx.leavesLoop()) {
      // It holds nothing while it waits for a worker: the scripts on the workers might wait for that.
      if (!stages.hasWanted()) member.place = Member.Place.WORKER;
      batch.retries.retryAtOnce();
    } else if (tx.missing() == null) {
      batch.read(tx.access().wanted(), ReadPhase.Kind.PLAIN, batch::runAfterReading, batch.retries::refused);
    } else {
      scanMissing();
    }
  }

  private void scanMissing() {
    if (member.isLate(home.loop().nanoTime()))
      batch.retries.failed(new RegionFailure.Unavailable("scanning all keys takes too long"));
    else batch.scans.bring(tx.missing(), failure -> batch.continueUnless(failure, this::runOnLoop));
  }

  // ---- on a worker

  private void runOnWorker() {
    beginRun();
    member.declared.forEach(tx.access()::want);
    if (member.needed.size() <= EARLY_UNITS_MAX) member.needed.forEach(tx.access()::want);
    long unique = home.random().nextLong();
    List<Prewrite> plan = new ArrayList<>();
    new OffLoopRun(home, tx, member.operation, this::fetch).start(() -> {
      tx.endMember();
      if (!batch.needsPrewrite()) return !beginsRerun();
      batch.commitBeforeExpiry();
      plan.addAll(PrewritePhase.plan(home, tx, batch.id, unique, _ -> null));
      return true;
    }, failure -> {
      if (stages.hasWanted()) batch.retries.retryAtOnce();
      else if (failure == OffLoopRun.IMPOSSIBLE) batch.retries.failed(failure);
      else if (failure != null) batch.retries.refused(failure);
      else if (!plan.isEmpty()) batch.prewrite(plan, batch.closures.isEmpty());
      else if (tx.hasReadOnAfterExpiry()) batch.retries.retryAfterBackoff(BatchRetries.EXPIRING);
      else new ProofPhase(batch).start();
    });
  }

  /**
   * On the worker, after a run that wrote nothing. Its time has stood still, so a later read may have found what was written after an expiry. Another run
   * finds the units here, and so sees one moment however many keys expire meanwhile. Without locks, the sweep would probably spoil that run.
   */
  private boolean beginsRerun() {
    if (!tx.hasReadOnAfterExpiry() || !locksUnits() || reruns++ == RERUNS_MAX) return false;
    beginRun();
    return true;
  }

  private boolean locksUnits() { return member.losses > 0 || !member.onlyReads(); }

  private void fetch(Consumer<RegionFailure> then) {
    if (stages.hasWanted()) {
      // Any failure ends the run.
      then.accept(BatchRetries.CHANGED);
    } else if (tx.missing() != null) {
      batch.scans.bring(tx.missing(), then);
    } else if (batch.closures.isEmpty() && locksUnits()) {
      lockAndRead(tx.access().wanted(), then);
    } else {
      // As in one region, a script that cannot write first tries to keep no writer waiting.
      read(tx.access().wanted(), then);
    }
  }

  /** Before the run it also locks what the last attempt needed, in key order, which avoids the same deadlock. */
  private void lockAndRead(List<ReadUnits.Wanted> wanted, Consumer<RegionFailure> then) {
    awaited = Stream.concat(wanted.stream().map(each -> Bytes.of(each.unit())),
        tx.hasTime() ? Stream.empty() : member.needed.stream()).toList();
    batch.lock(awaited, failure -> {
      if (failure == null) read(wanted, then);
      else then.accept(failure);
    });
  }

  /** If the units do not fit into one reading it reads the first, and the operation asks for the others when it needs them. */
  private void read(List<ReadUnits.Wanted> all, Consumer<RegionFailure> then) {
    List<ReadUnits.Wanted> wanted = member.readsInParts && all.size() > 1 ? all.subList(0, 1) : all;
    member.readsInParts = false;
    long changes = tx.known().changes();
    batch.read(wanted, ReadPhase.Kind.PLAIN, same -> then.accept(same ? null : BatchRetries.CHANGED), failure -> {
      tx.evictIfFull();
      if (tx.known().changes() != changes) then.accept(BatchRetries.CHANGED);
      else if (failure instanceof RegionFailure.TooLarge && wanted.size() > 1) read(wanted.subList(0, 1), then);
      else then.accept(failure);
    });
  }
}
