package io.vertikv.txn.region.execute;

import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.txn.ExpiryTime;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.KeyOutsideRegion;
import io.vertikv.txn.region.OutcomeNotifier;
import io.vertikv.txn.region.RegionBounds;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.apply.AppliedState;
import io.vertikv.txn.region.apply.DuePartitions;
import io.vertikv.txn.region.apply.LockRecovery;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.cache.PendingIndex;
import io.vertikv.txn.region.execute.tx.DetachedTx;
import io.vertikv.txn.region.execute.tx.HistoricalTx;
import io.vertikv.txn.region.execute.tx.PendingRows;
import io.vertikv.txn.region.execute.tx.RegionTx;
import io.vertikv.txn.region.execute.tx.WorkMemory;
import io.vertikv.txn.region.lock.UnitLocked;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.region.wait.ParkedOperation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs operations on workers, over a snapshot; what comes of them goes back to the loop. */
final class DetachedRuns {
  private static final Logger LOG = LoggerFactory.getLogger(DetachedRuns.class);

  /** Hears what became of a read. */
  interface Read {
    /**
     * @param seen      the youngest batch that it could see
     * @param following what is to be done behind it
     * @param sawExpiry see {@link io.vertikv.txn.Execution#seesExpiry}
     * @param failure   null: it has run
     */
    void done(Batch seen, List<Runnable> following, boolean sawExpiry, RegionFailure failure);

    /** The read has met a unit that a transaction over several regions holds, or has asked for a version that was not fixed. */
    void held(byte[] unit);
  }

  /** Hears of a write: its effects, and its failure or null. */
  interface Write {
    void done(DetachedTx effects, RegionFailure failure);
  }

  /** A transaction over several regions that is prepared may be committed, and only the leader finds out. */
  private static final RegionFailure MAY_BE_COMMITTED = new RegionFailure.Unavailable(
      "only the leader can answer this");
  private static final RegionFailure RESHAPED = new RegionFailure.Unavailable(
      "the region has split or merged during the read");

  private final RegionExecutor.Parts parts;
  private final RegionBounds bounds;
  private final PendingIndex index;
  private final OutcomeNotifier telling;

  DetachedRuns(RegionExecutor.Parts parts, RegionBounds bounds, PendingIndex index) {
    this.parts = parts;
    this.bounds = bounds;
    this.index = index;
    this.telling = parts.outcomes();
  }

  /**
   * A reading operation sees what its region's loop would have shown it now. Later operations may overwrite the rows of the open batch under the same
   * version, so those rows have none. An operation that asks for one comes back as {@linkplain Read#held held}, and its next run ends the batch. Most
   * reads ask for none, and do not cost an entry.
   */
  void read(ParkedOperation parked, RegionTx tx, Read then) {
    tx.run().scans();
    if (parked.wasHeldOnWorker) tx.run().fixVersions();
    List<PendingRows.Row> pending = new ArrayList<>();
    index.forEach(row -> pending.add(new PendingRows.Row(row.key, row.value, tx.run().fixedVersionOf(row))));
    Batch seen = tx.run().youngest();
    Detached detached = detach(parked.operation, tx, new PendingRows(pending), tx.locks().unreadable());
    run(parked, detached, failure -> {
      parked.wasHeldOnWorker |= detached.tx().held() != null;
      if (detached.tx().held() == null) then.done(seen, detached.tx().following(), detached.tx().sawExpiry(), failure);
      else then.held(detached.tx().held());
    });
  }

  /** A writing operation; nothing is pending, and nothing runs until the callback has installed its effects. Returns what it runs on. */
  DetachedTx write(ParkedOperation parked, RegionTx tx, Write then) {
    Detached detached = detach(parked.operation, tx, new PendingRows(List.of()), noUnits());
    run(parked, detached, failure -> then.done(detached.tx(), failure));
    return detached.tx();
  }

  /** Reads of what is applied, by whatever replica. Each is told on the loop. */
  void readApplied(List<RegionOperation> operations) {
    List<RegionOperation> quick = new ArrayList<>(operations.size());
    for (RegionOperation operation : operations) {
      if (operation.is(OperationTrait.MAY_RUN_LONG)) readApplied(List.of(operation), parts.scriptWorkers());
      else quick.add(operation);
    }
    if (!quick.isEmpty()) readApplied(quick, parts.commandWorkers());
  }

  private void readApplied(List<RegionOperation> operations, Executor workers) {
    EngineSnapshot snapshot;
    try {
      snapshot = parts.engine().snapshot();
    } catch (RuntimeException damage) {
      RegionFailure elsewhere = unreadable(damage);
      for (RegionOperation operation : operations) telling.failed(operation, elsewhere);
      return;
    }
    SplittableRandom random = new SplittableRandom(parts.random().nextLong());
    ExpiryTime time = ExpiryTime.of(parts.loop());
    workers.execute(() -> {
      List<RegionFailure> outcomes = new ArrayList<>(operations.size());
      Region region = bounds.region();
      try (snapshot) {
        region = regionIn(snapshot);
        boolean prepared = LockRecovery.anyPrepared(snapshot,
            DuePartitions.read(snapshot, region.id(), region.range(), ReadTier.DISK));
        AppliedState state = AppliedState.read(snapshot, bounds.region().id(), ReadTier.DISK);
        DetachedTx.Moment moment = new DetachedTx.Moment(region, time.after(state.clockMillis), 0,
            random, state.counters, state.settings, 0, parts.holds().leases().inForce(state.leases, time.wallMillis()),
            false, state.safePoint, parts.version(), Integer.MAX_VALUE);
        state.leases = parts.holds().leases().holding(state.leases, state.leaseGeneration, 0);
        for (RegionOperation operation : operations) {
          if (operation.asOf() != 0) outcomes.add(readPast(operation, snapshot, state, moment, time));
          else
            outcomes.add(prepared
                ? MAY_BE_COMMITTED
                : run(operation, new DetachedTx(snapshot, new PendingRows(List.of()),
                    noUnits(), moment, parts.work()), state.settings));
        }
      } catch (RuntimeException unreadable) {
        outcomes.clear();
        for (int i = 0; i < operations.size(); i++) outcomes.add(unreadable(unreadable));
      }
      Region read = region;
      parts.loop().execute(() -> tell(operations, outcomes, read));
    });
  }

  /** {@link HistoricalReads} has seen to it that all is applied that it is to see. */
  private RegionFailure readPast(RegionOperation operation, EngineReader snapshot, AppliedState state,
      DetachedTx.Moment moment, ExpiryTime time) {
    long ts = operation.asOf();
    return run(operation,
        new HistoricalTx(snapshot, moment.region(), state, ts, time.ofSnapshot(ts), moment.random(), moment.version()),
        state.settings);
  }

  /** The apply thread may be ahead of what the loop knows. */
  private Region regionIn(EngineReader snapshot) {
    Region known = bounds.region();
    return RegionRecord.read(snapshot, known.id())
        .map(now -> new Region(known.id(), now.range(), now.epoch(), known.membership())).orElse(known);
  }

  private void tell(List<RegionOperation> operations, List<RegionFailure> outcomes, Region read) {
    // After a split or merge, the loop's route may contain the key that was outside. The router would then blame the operation.
    boolean reshaped = read.epoch().version() != bounds.region().epoch().version();
    for (int i = 0; i < operations.size(); i++) {
      if (outcomes.get(i) == null) telling.completed(operations.get(i));
      else if (reshaped && outcomes.get(i) instanceof RegionFailure.EpochNotMatch)
        telling.failed(operations.get(i), RESHAPED);
      else telling.failed(operations.get(i), told(outcomes.get(i)));
    }
  }

  /** The empty map of the JDK has no comparator, and throws when it is asked for an array. */
  private static NavigableMap<byte[], ?> noUnits() {
    return new TreeMap<>(Arrays::compareUnsigned);
  }

  private record Detached(DetachedTx tx, EngineSnapshot snapshot) {}

  private Detached detach(RegionOperation operation, RegionTx tx, PendingRows pending,
      NavigableMap<byte[], ?> unreadable) {
    EngineSnapshot snapshot = parts.engine().snapshot();
    SplittableRandom random = new SplittableRandom(parts.random().nextLong());
    DetachedTx.Moment moment = new DetachedTx.Moment(bounds.region(), tx.nowMillis(), tx.uniqueId(), random,
        tx.state().counters().clone(), tx.state().agreed(), tx.locks().closedSince(), tx.state().leasesNow(),
        tx.duties().keepsHistory(), tx.duties().safePoint(), parts.version(), tx.duties().gapBytesMin());
    DetachedTx detached = new DetachedTx(snapshot, pending, unreadable, moment, parts.work());
    detached.tally().recordUsageIn(tx.tally().usage());
    detached.noteIssued(tx.duties().issuedTs());
    detached.noteAbsentVersions(tx.rows().absentVersionsFor(operation));
    return new Detached(detached, snapshot);
  }

  private void run(ParkedOperation parked, Detached detached, Consumer<RegionFailure> then) {
    Executor workers = parked.operation.is(OperationTrait.MAY_RUN_LONG)
        ? parts.scriptWorkers()
        : parts.commandWorkers();
    workers.execute(() -> {
      RegionFailure outcome;
      try (EngineSnapshot _ = detached.snapshot()) {
        outcome = run(parked.operation, detached.tx(), detached.tx().agreed());
      }
      RegionFailure failure = outcome;
      parts.loop().execute(() -> then.accept(told(failure)));
    });
  }

  /** Only the loop knows where to go instead. */
  private RegionFailure told(RegionFailure failure) {
    return failure instanceof RegionFailure.EpochNotMatch(List<RegionRoute> _, SharedSettings settings)
        ? bounds.elsewhere(settings)
        : failure;
  }

  /** The replica is to fail of it, and not an operation, which may do better elsewhere. */
  private RegionFailure unreadable(RuntimeException damage) {
    OutcomeNotifier.throwLater(parts.loop(), damage);
    return new RegionFailure.NotLeader(0);
  }

  /**
   * As on the loop, one command's defect is its own. Null: it has run.
   *
   * @param settings the region's, without a change that the operation itself has made
   */
  private RegionFailure run(RegionOperation operation, Tx tx, SharedSettings settings) {
    try {
      if (tx instanceof DetachedTx counted) counted.memory().run(operation, tx);
      else operation.run(tx);
      return null;
    } catch (KeyOutsideRegion outside) {
      return new RegionFailure.EpochNotMatch(List.of(), settings);
    } catch (SharedSettings.Differ differ) {
      return new RegionFailure.OtherSettings(differ.there());
    } catch (HistoricalTx.Gone gone) {
      return new RegionFailure.TooOld();
    } catch (UnitLocked held) {
      return MAY_BE_COMMITTED;
    } catch (WorkMemory.Lacking lacking) {
      return lacking.failure();
    } catch (EngineFailure damage) {
      return unreadable(damage);
    } catch (RuntimeException defect) {
      LOG.error("an operation failed: {}", operation, defect);
      return new RegionFailure.Defect(String.valueOf(defect.getMessage()));
    }
  }
}
