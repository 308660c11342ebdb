package io.vertikv.txn.coordinate;

import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.stage.Stages;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One operation over several regions, from its submission to its outcome.
 *
 * <pre>
 *   read ◄── something is missing ── run ─┬─ wrote nothing ─► read again: all as it was ─► done
 *    ▲                                    └─ wrote ─► prewrite ─┬─ all prepared ─► done; the commit follows
 *    └──────────── something has changed, or is held ◄──────────┘
 * </pre>
 *
 * An operation that only overwrites may skip the read, and the prewrite checks what it has assumed. One that cannot write skips the second read if the
 * regions confirm that all units had their values when the first was sent ({@link ReadMarks}).
 *
 * <p>After a few losses, and where others have just lost ({@link Contention}), it locks what it wants before it reads: then contention costs time, and
 * nobody starves.
 *
 * <b>Why this is strictly serializable.</b> An operation that writes holds all that it has read and written at the moment when its last prewrite
 * succeeds, and all of it is then as it was read: it could have happened at that moment. One that only reads has seen all units
 * twice with the same versions: between the two readings there was a moment at which all of them were as it saw them.
 *
 * <p>One that goes through regions ({@link ScannedKeyspace}) has closed them before: nobody else writes there from its first look on, and the last thing that it
 * asks each of them is whether that is true. So the same holds for what was not there.
 *
 * <p><b>A script that is too slow for the loop</b> releases everything and starts again as an {@link OffLoopRun}. A lost attempt is expensive there, so it
 * locks each unit before it reads it. Once it has closed a region it stops locking: the owner of a lock may be waiting for that region.
 */
final class DistributedOperation {
  private static final int PAUSE_MILLIS_MAX = 64;
  private static final int LOSSES_MAX = 2;
  private static final int QUICK_UNITS_MAX = 100;
  /** One attempt of a script, or of any run off the loop, may outlast all patience, so time alone does not end it. */
  private static final int SLOW_ATTEMPTS_MIN = 16;
  /** Of one step that checks what a long run has read. */
  private static final int PROOF_UNITS_MAX = 4_096;
  private static final RegionFailure CHANGED = new RegionFailure.Unavailable("its keys keep changing");

  private final Coordinator home;
  private final RegionOperation operation;
  private final Consumer<RegionFailure> end;
  private final Stages stages = new Stages();
  private long deadlineNanos;
  private GatheredTx tx;
  private TransactionId id;
  private AcquiredLocks locks;
  private RegionLocks closures;
  private ScanPhase scanPhase;
  /** First keys of what the last run has touched. */
  private List<byte[]> rests = List.of();
  private int failures;
  /** Others have lost over its keys: it locks them at once. */
  private boolean contended;
  /** On the loop, in this attempt. */
  private int runs;
  private boolean offLoop;
  /** Its units have not fitted into the last reading, so the next one does not try that again. */
  private boolean inParts;
  /** What an attempt was about to read when it ended. */
  private List<byte[]> awaited = List.of();

  DistributedOperation(Coordinator home, RegionOperation operation, Consumer<RegionFailure> end) {
    this.home = home;
    this.operation = operation;
    this.end = end;
    this.deadlineNanos = home.loop().nanoTime() + home.patienceNanos();
  }

  void begin() {
    long clockMillis = tx == null ? 0 : tx.nowMillis();
    tx = home.gather(clockMillis);
    id = new TransactionId(tx.nowMillis(), home.random().nextLong());
    if (operation.mayCloseRegions()) tx.overlook(home.clears());
    locks = new AcquiredLocks(home, id, tx::busy);
    closures = new RegionLocks(home, id, tx::busy);
    scanPhase = new ScanPhase(home, tx, id, closures);
    runs = 0;
    if (home.work() != null) tx.stageIn(stages, home.work().bytesAtOnceMax());
    if (!stages.isEmpty()) {
      lock(stages.sources(), failure -> unless(failure, this::stage));
      return;
    }
    if (offLoop) {
      runOffLoop();
      return;
    }
    if (failures == 0 && operation.mode() != RegionOperation.Mode.READ) expectContention();
    if (failures < LOSSES_MAX && !contended || rests.isEmpty()) start();
    else lock(rests, this::locked);
  }

  /** Its time does not count against the deadline. The other keys are locked afterwards, so that the work is not lost over them. */
  private void stage() {
    long leftNanos = stages.hasWanted() ? home.patienceNanos() : deadlineNanos - home.loop().nanoTime();
    stages.prepare(home.stageHost(id, tx.settingsNumber()), failure -> unless(failure, () -> {
      deadlineNanos = home.loop().nanoTime() + leftNanos;
      if (offLoop) runOffLoop();
      else lock(rests, this::locked);
    }));
  }

  private void unless(RegionFailure failure, Runnable next) {
    if (failure == null) next.run();
    else refused(failure);
  }

  private void expectContention() {
    if (home.contention().isQuiet()) return;
    NavigableSet<byte[]> units = new TreeSet<>(Arrays::compareUnsigned);
    operation.keys(key -> units.add(home.units().startOf(key)));
    contended = home.contention().isLikely(units);
    if (contended) rests = List.copyOf(units);
  }

  private void lock(List<byte[]> units, Consumer<RegionFailure> then) {
    locks.take(units.stream().filter(unit -> !home.units().isReadMostly(unit)).toList(), then);
  }

  private void locked(RegionFailure failure) { unless(failure, this::start); }

  private void start() {
    if (failures == 0 && !contended && operation.onlyOverwrites() && mayRunBlind()) run();
    else readFirst();
  }

  private boolean mayRunBlind() {
    if (!home.supports(Feature.BLIND_PREWRITES)) return false;
    List<byte[]> units = new ArrayList<>();
    operation.keys(key -> units.add(home.units().startOf(key)));
    if (!home.groups().admitsBlind(units)) return false;
    units.forEach(tx::assumeAbsent);
    return true;
  }

  private void readAfterAll() {
    tx.forgetAssumptions();
    readFirst();
  }

  private void readFirst() {
    operation.keys(tx::want);
    // What the last attempt has read it will read again, though it may not name it.
    rests.forEach(tx::want);
    List<ReadUnits.Wanted> wanted = tx.wanted();
    if (operation.mode() == RegionOperation.Mode.READ && home.supports(Feature.ONE_ROUND_READS))
      ReadPhase.first(home, tx, id, wanted, listener(wanted, same -> run(), this::refused));
    else read(wanted, same -> run());
  }

  private void letGo() {
    locks.release();
    closures.open();
  }

  private void over(RegionFailure failure) {
    letGo();
    stages.close();
    if (failure == null) tx.following().forEach(Runnable::run);
    end.accept(failure);
    // The regions commit after the reply, and decode a copy of their own for that.
    tx.forgetWrites();
  }

  // ---- reading

  /** @param then once all of it is there: whether what was known before is still the same */
  private void read(List<ReadUnits.Wanted> wanted, Consumer<Boolean> then) {
    read(wanted, then, this::refused);
  }

  private void read(List<ReadUnits.Wanted> wanted, Consumer<Boolean> then, Consumer<RegionFailure> refused) {
    ReadPhase.of(home, tx, id, wanted, listener(wanted, then, refused));
  }

  private ReadPhase.Listener listener(List<ReadUnits.Wanted> wanted, Consumer<Boolean> then,
      Consumer<RegionFailure> refused) {
    return new ReadPhase.Listener() {
      @Override
      public void gathered(boolean same) {
        // Where all regions are led here, run would follow run and no socket be read.
        if (wanted.size() > QUICK_UNITS_MAX) home.loop().executeAfterIo(() -> then.accept(same));
        else then.accept(same);
      }

      @Override
      public void refused(RegionFailure failure) { refused.accept(failure); }
    };
  }

  private void regionScan(ScannedKeyspace.Missing missing) {
    if (isLate()) {
      over(new RegionFailure.Unavailable("scanning all keys takes too long"));
      return;
    }
    scanPhase.bring(missing, failure -> {
      if (failure == null) run();
      else refused(failure);
    });
  }

  /** Nothing is under way, and nothing was done. */
  private void refused(RegionFailure failure) {
    if (Coordinator.hasMoved(failure)) again(Coordinator.MOVING);
    else if (failure instanceof RegionFailure.Deadlock || failure == CHANGED) again(failure);
    else if (failure instanceof RegionFailure.TooLarge && !offLoop && home.mayLeaveLoop(operation)) readInParts();
    else if (failure == ScanPhase.INTERFERENCE)
      again(new RegionFailure.Unavailable("other transactions are scanning all keys too"));
    else over(failure);
  }

  private boolean isLate() {
    boolean slow = offLoop || operation.mayRunLong();
    return home.loop().nanoTime() - deadlineNanos >= 0 && (failures >= SLOW_ATTEMPTS_MIN || !slow);
  }

  /** Begins anew after a pause that grows: others are in the way. */
  private void again(RegionFailure reason) {
    if (offLoop) Coordinator.LOG.debug("a slow script over several regions has lost an attempt: {}", reason);
    if (isLate()) {
      over(reason);
      return;
    }
    endAttempt();
    int longest = Math.min(PAUSE_MILLIS_MAX, 1 << Math.min(failures++, 10));
    // A blind attempt needs no pause: the read that follows waits for what was in its way.
    if (tx.isBlind()) home.loop().execute(this::begin);
    else home.loop().schedule(home.random().nextInt(longest + 1), this::begin);
  }

  private void endAttempt() {
    letGo();
    List<byte[]> needed = Stream
        .concat(tx.touched().stream().map(unit -> home.units().startOf(unit.start)), awaited.stream()).toList();
    if (!needed.isEmpty()) rests = needed;
    awaited = List.of();
  }

  // ---- running

  private void run() {
    tx.begin();
    tx.runOnLoop(home.mayLeaveLoop(operation), runs++);
    try {
      operation.run(tx);
    } catch (NotInMemory missing) {
      if (tx.isBlind()) readAfterAll();
      else if (stages.hasWanted()) restart();
      else if (tx.leavesLoop()) leaveLoop();
      else if (tx.missing() == null) read(tx.wanted(), this::runOn);
      else regionScan(tx.missing());
      return;
    } catch (SpansUnits impossible) {
      over(new RegionFailure.SeveralRegions());
      return;
    } catch (RuntimeException defect) {
      Coordinator.LOG.error("an operation over several regions failed: {}", operation, defect);
      over(new RegionFailure.Defect(String.valueOf(defect.getMessage())));
      return;
    }
    if (tx.isBlind() && !tx.onlyWrotePlainValues()) readAfterAll();
    else if (tx.wrote())
      home.groups().prewrite(tx, id, failures == 0 && locks.isEmpty() && closures.isEmpty(), new Outcome());
    else if (tx.isSnapshot() && tx.regions().isEmpty()) over(null);
    else prove();
  }

  /** It holds nothing while it waits for a worker: the scripts on the workers might wait for that. */
  private void leaveLoop() {
    offLoop = true;
    restart();
  }

  private void readInParts() {
    inParts = true;
    tx.evictIfFull();
    leaveLoop();
  }

  private void restart() {
    endAttempt();
    begin();
  }

  private void runOffLoop() {
    tx.begin();
    operation.keys(tx::want);
    if (rests.size() <= QUICK_UNITS_MAX) rests.forEach(tx::want);
    long unique = home.random().nextLong();
    List<Prewrite> plan = new ArrayList<>();
    new OffLoopRun(home, tx, operation, this::fetch).start(() -> {
      if (tx.wrote()) plan.addAll(PrewritePhase.plan(home, tx, id, unique));
    }, failure -> {
      if (stages.hasWanted()) restart();
      else if (failure != null) refused(failure);
      else if (tx.wrote()) PrewritePhase.of(home, tx, plan, closures.isEmpty(), new Outcome());
      else prove();
    });
  }

  private void fetch(Consumer<RegionFailure> then) {
    if (stages.hasWanted()) {
      // Any failure ends the run.
      then.accept(CHANGED);
      return;
    }
    if (tx.missing() != null) {
      scanPhase.bring(tx.missing(), then);
      return;
    }
    List<ReadUnits.Wanted> wanted = tx.wanted();
    // As in one region, a script that cannot write first tries to keep no writer waiting.
    boolean locking = closures.isEmpty() && (failures > 0 || operation.mode() != RegionOperation.Mode.READ);
    if (!locking) {
      readOffLoop(wanted, then);
      return;
    }
    // Before the run it also locks what the last attempt needed, in key order, which avoids the same deadlock.
    awaited = Stream.concat(wanted.stream().map(ReadUnits.Wanted::unit), tx.hasTime() ? Stream.empty() : rests.stream())
        .toList();
    lock(awaited, failure -> {
      if (failure == null) readOffLoop(wanted, then);
      else then.accept(failure);
    });
  }

  /** If the units do not fit into one reading it reads the first, and the operation asks for the others when it needs them. */
  private void readOffLoop(List<ReadUnits.Wanted> all, Consumer<RegionFailure> then) {
    List<ReadUnits.Wanted> wanted = inParts && all.size() > 1 ? all.subList(0, 1) : all;
    inParts = false;
    long changes = tx.changes();
    read(wanted, same -> then.accept(same ? null : CHANGED), failure -> {
      tx.evictIfFull();
      if (tx.changes() != changes) then.accept(CHANGED);
      else if (failure instanceof RegionFailure.TooLarge && wanted.size() > 1) readOffLoop(wanted.subList(0, 1), then);
      else then.accept(failure);
    });
  }

  /** What one reading has brought is of one moment, and what was seen of one region while it was closed. */
  private void prove() {
    List<GatheredTx.Unit> touched = tx.touched();
    List<ScannedKeyspace.Region> regions = tx.regions();
    if (regions.size() + touched.stream().map(unit -> unit.reading).distinct().count() <= 1) {
      over(null);
    } else if (regions.isEmpty()) {
      prove(touched);
    } else {
      scanPhase.confirm(regions, failure -> {
        if (failure == null) prove(touched);
        else refused(failure);
      });
    }
  }

  /** Several steps prove as much as one: each starts after all first readings have ended. */
  private void prove(List<GatheredTx.Unit> touched) {
    int count = offLoop ? fitting(touched) : touched.size();
    if (offLoop) tx.evictIfFull();
    read(touched.stream().limit(count).map(unit -> ReadUnits.Wanted.first(unit.start)).toList(), same -> {
      if (!same) runOn(false);
      else if (count == touched.size()) over(null);
      else prove(touched.subList(count, touched.size()));
    });
  }

  private static int fitting(List<GatheredTx.Unit> units) {
    int count = 0;
    long bytes = 0;
    while (count < Math.min(units.size(), PROOF_UNITS_MAX) && bytes <= GatheredTx.CACHED_BYTES_MAX)
      bytes += units.get(count++).valueBytes;
    return count;
  }

  /** A value that is read in pages and changes between them would be read for ever. */
  private void runOn(boolean same) {
    if (!offLoop && (same || ++failures < LOSSES_MAX)) run();
    else again(CHANGED);
  }

  // ---- writing

  private final class Outcome implements PrewritePhase.Listener {
    @Override
    public void committed() { over(null); }

    @Override
    public void lost(boolean conflict) {
      if (conflict) home.contention().lost(tx.touched().stream().map(unit -> unit.start).toList());
      again(new RegionFailure.Unavailable("other clients keep changing the same keys"));
    }

    @Override
    public void failed(RegionFailure failure) { over(failure); }
  }
}
