package io.vertikv.txn.coordinate;

import io.vertikv.store.engine.NotInMemory;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * One operation over several regions, from its submission to its outcome.
 *
 * <pre>
 *   read ◄── something is missing ── run ─┬─ wrote nothing ─► read again: all as it was ─► done
 *    ▲                                    └─ wrote ─► prewrite ─┬─ all prepared ─► done; the commit follows
 *    └──────────── something has changed, or is held ◄──────────┘
 * </pre>
 *
 * After a few losses, and where others have just lost ({@link Contention}), it locks what it wants before it reads: then contention costs time, and
 * nobody starves.
 *
 * <b>Why this is strictly serializable.</b> An operation that writes holds all that it has read and written at the moment when its last prewrite
 * succeeds, and all of it is then as it was read: it could have happened at that moment. One that only reads has seen all units
 * twice with the same versions: between the two readings there was a moment at which all of them were as it saw them.
 *
 * <p>One that goes through regions ({@link ScannedKeyspace}) has closed them before: nobody else writes there from its first look on, and the last thing that it
 * asks each of them is whether that is true. So the same holds for what was not there.
 */
final class DistributedOperation {
  private static final int PAUSE_MILLIS_MAX = 64;
  private static final int LOSSES_MAX = 2;
  private static final int QUICK_UNITS_MAX = 100;

  private final Coordinator home;
  private final RegionOperation operation;
  private final Consumer<RegionFailure> end;
  private final long deadlineNanos;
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
    locks = new AcquiredLocks(home, id);
    closures = new RegionLocks(home, id);
    scanPhase = new ScanPhase(home, tx, id, closures);
    if (failures == 0 && operation.mode() != RegionOperation.Mode.READ) expectContention();
    if (failures < LOSSES_MAX && !contended || rests.isEmpty()) start();
    else locks.take(rests, this::locked);
  }

  private void expectContention() {
    if (home.contention().isQuiet()) return;
    NavigableSet<byte[]> units = new TreeSet<>(Arrays::compareUnsigned);
    operation.keys(key -> units.add(home.units().startOf(key)));
    contended = home.contention().isLikely(units);
    if (contended) rests = List.copyOf(units);
  }

  private void locked(RegionFailure failure) {
    if (failure == null) start();
    else refused(failure);
  }

  private void start() {
    operation.keys(tx::want);
    // What the last attempt has read it will read again, though it may not name it.
    rests.forEach(tx::want);
    read(tx.wanted(), same -> run());
  }

  private void letGo() {
    locks.release();
    closures.open();
  }

  private void over(RegionFailure failure) {
    letGo();
    end.accept(failure);
    if (failure == null) tx.following().forEach(Runnable::run);
  }

  // ---- reading

  /** @param then once all of it is there: whether what was known before is still the same */
  private void read(List<ReadUnits.Wanted> wanted, Consumer<Boolean> then) {
    ReadPhase.of(home, tx, id, wanted, new ReadPhase.Listener() {
      @Override
      public void gathered(boolean same) {
        // Where all regions are led here, run would follow run and no socket be read.
        if (wanted.size() > QUICK_UNITS_MAX) home.loop().executeAfterIo(() -> then.accept(same));
        else then.accept(same);
      }

      @Override
      public void refused(RegionFailure failure) { DistributedOperation.this.refused(failure); }
    });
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
    else if (failure instanceof RegionFailure.Deadlock) again(failure);
    else if (failure == ScanPhase.INTERFERENCE)
      again(new RegionFailure.Unavailable("other transactions are scanning all keys too"));
    else over(failure);
  }

  private boolean isLate() { return home.loop().nanoTime() - deadlineNanos >= 0; }

  /** Begins anew after a pause that grows: others are in the way. */
  private void again(RegionFailure reason) {
    if (isLate()) {
      over(reason);
      return;
    }
    letGo();
    Collection<GatheredTx.Unit> touched = tx.touched();
    if (!touched.isEmpty()) rests = touched.stream().map(unit -> unit.start).toList();
    int longest = Math.min(PAUSE_MILLIS_MAX, 1 << Math.min(failures++, 10));
    home.loop().schedule(home.random().nextInt(longest + 1), this::begin);
  }

  // ---- running

  private void run() {
    tx.begin();
    try {
      operation.run(tx);
    } catch (NotInMemory missing) {
      if (tx.missing() == null) read(tx.wanted(), this::runOn);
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
    if (tx.wrote()) prewrite();
    else prove();
  }

  /** What one reading has brought is of one moment, and what was seen of one region while it was closed. */
  private void prove() {
    Collection<GatheredTx.Unit> touched = tx.touched();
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

  private void prove(Collection<GatheredTx.Unit> touched) {
    read(touched.stream().map(unit -> ReadUnits.Wanted.first(unit.start)).toList(), same -> {
      if (same) over(null);
      else runOn(false);
    });
  }

  /** A value that is read in pages and changes between them would be read for ever. */
  private void runOn(boolean same) {
    if (same || ++failures < LOSSES_MAX) run();
    else again(new RegionFailure.Unavailable("its keys keep changing"));
  }

  // ---- writing

  private void prewrite() {
    PrewritePhase.of(home, tx, id, new PrewritePhase.Listener() {
      @Override
      public void committed() { over(null); }

      @Override
      public void lost(boolean conflict) {
        if (conflict) home.contention().lost(tx.touched().stream().map(unit -> unit.start).toList());
        again(new RegionFailure.Unavailable("other clients keep changing the same keys"));
      }

      @Override
      public void failed(RegionFailure failure) { over(failure); }
    });
  }
}
