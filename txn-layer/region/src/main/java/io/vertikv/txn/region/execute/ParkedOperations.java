package io.vertikv.txn.region.execute;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.mvcc.Versioned;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.OutcomeNotifier;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.region.execute.tx.RegionTx;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.region.wait.ParkedOperation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Operations that wait for keys to be read from the disk, and those behind them in their lanes. When the last key of one is
 * there, it is ready to be run again, from its start. Belongs to the region's loop.
 */
public final class ParkedOperations {
  /** Each key that is waited for has a row that cannot be evicted. */
  private static final int KEYS_MAX = 1 << 16;
  /** A lane's keys are not put into one request behind more keys of other lanes, since only requests take turns at the disk. */
  private static final int SHARED_KEYS_MAX = 32;

  private final RegionTx tx;
  private final Loop loop;
  private final ColdReader cold;
  private final int roundsMax;
  private final OutcomeNotifier outcomes;
  private final Runnable flush;
  private final ArrayDeque<ParkedOperation> ready = new ArrayDeque<>();
  private final ArrayList<KeyState> toLoad = new ArrayList<>();
  /** The lane that has added to {@link #toLoad} last; null: none. */
  private Lane loadingLane;
  /** Rows that a worker reads or is about to read: those for which somebody waits are among them. */
  private final Set<KeyState> loading = new LinkedHashSet<>();
  /** Lanes in which an operation waits here, or is run by itself, with those that are behind it. */
  private final Map<Lane, ArrayDeque<RegionOperation>> held = new IdentityHashMap<>();

  /** @param flush lets the region run again */
  ParkedOperations(RegionTx tx, Loop loop, ColdReader cold, int roundsMax, OutcomeNotifier outcomes, Runnable flush) {
    this.tx = tx;
    this.loop = loop;
    this.cold = cold;
    this.roundsMax = roundsMax;
    this.outcomes = outcomes;
    this.flush = flush;
  }

  /** Whatever the operation waited for, it may be run again. */
  public void wake(ParkedOperation parked) {
    ready.add(parked);
  }

  /** As {@link #wake}, ahead of all others. */
  void wakeFirst(ParkedOperation parked) {
    ready.addFirst(parked);
  }

  /** The next operation that may be run again, or null. */
  ParkedOperation poll() { return ready.poll(); }

  boolean isEmpty() { return ready.isEmpty(); }

  /** True when the operation has to wait behind an earlier one of its lane; what it will read is read meanwhile. */
  boolean waitsInLane(RegionOperation operation) {
    if (held.isEmpty()) return false;
    ArrayDeque<RegionOperation> behind = held.get(operation.lane());
    if (behind == null) return false;
    behind.add(operation);
    loadsFor(operation);
    if (!cold.isCrowded()) operation.keys(this::prefetch);
    return true;
  }

  /**
   * The operation that just ran missed something: it waits for that and for all keys that it names.
   *
   * @return false when waiting is vain, since a scan missed, or it misses too often or too much: it has to leave the loop
   */
  boolean park(ParkedOperation parked) {
    hold(parked.operation);
    if (tx.meter().missing().isEmpty() || ++parked.rounds > roundsMax || namesTooMany(parked.operation)) return false;
    loadsFor(parked.operation);
    // An operation that goes on behind a miss may have found the row at a later try, or have evicted the row's object.
    for (KeyState missed : tx.meter().missing()) {
      KeyState row = tx.rows().row(missed.key);
      if (!row.known()) await(row, parked);
    }
    parked.operation.keys(key -> {
      // Running it again finds out.
      if (!tx.rows().mayHave(key)) return;
      KeyState row = tx.rows().row(key);
      if (!row.known() && (row.evictedVersion() == 0 || !parked.operation.is(OperationTrait.NEEDS_NO_VALUES)))
        await(row, parked);
    });
    if (parked.awaited == 0) ready.add(parked);
    return true;
  }

  private void loadsFor(RegionOperation operation) {
    if (toLoad.size() > SHARED_KEYS_MAX && (loadingLane == null || operation.lane() != loadingLane)) load();
    loadingLane = operation.lane();
  }

  private static boolean namesTooMany(RegionOperation operation) {
    int[] keys = {0};
    if (operation.is(OperationTrait.OF_CLIENT)) operation.keys(key -> keys[0]++);
    return keys[0] > KEYS_MAX;
  }

  /** What follows in the operation's lane waits until {@link #resume}. */
  void hold(RegionOperation operation) {
    if (operation.lane() != null) held.computeIfAbsent(operation.lane(), lane -> new ArrayDeque<>(0));
  }

  private void await(KeyState row, ParkedOperation parked) {
    claim(row);
    if (row.waiters == null) row.waiters = new ArrayList<>(2);
    row.waiters.add(parked);
    parked.awaited++;
  }

  private void prefetch(byte[] key) {
    if (!tx.rows().mayHave(key)) return;
    KeyState row = tx.rows().row(key);
    if (!row.known()) claim(row);
  }

  private void claim(KeyState row) {
    if (row.knowledge != KeyState.Knowledge.NONE) return;
    row.knowledge = KeyState.Knowledge.LOADING;
    row.beingRead = true;
    toLoad.add(row);
    loading.add(row);
  }

  /** Has everything read that this turn asked for. */
  void load() {
    loadingLane = null;
    if (toLoad.isEmpty()) return;
    cold.read(new ColdRequest(toLoad, loop, this::loaded));
    toLoad.clear();
  }

  private void loaded(List<KeyState> rows, List<Versioned> versions) {
    for (int i = 0; i < rows.size(); i++) {
      KeyState row = rows.get(i);
      loading.remove(row);
      row.beingRead = false;
      if (row.knowledge == KeyState.Knowledge.LOADING) {
        if (versions.get(i) == null) row.knowledge = KeyState.Knowledge.NONE;
        else tx.rows().fill(row, versions.get(i));
      }
      wake(row);
    }
    flush.run();
  }

  /** All rows leave the table: who waits for one looks again, and what workers bring is not wanted any more. */
  void forgetRows() {
    for (KeyState row : loading) {
      if (row.knowledge == KeyState.Knowledge.LOADING) row.knowledge = KeyState.Knowledge.NONE;
      wake(row);
    }
    loading.clear();
  }

  /** Nothing is awaited from this row any more. */
  private void wake(KeyState row) {
    if (row.waiters == null) return;
    for (ParkedOperation parked : row.waiters) if (--parked.awaited == 0) ready.add(parked);
    row.waiters = null;
  }

  /** An operation is done: what waited in its lane may run, one after the other; the lane is held until nothing waits. */
  void resume(RegionOperation done) {
    ArrayDeque<RegionOperation> behind = held.get(done.lane());
    if (behind == null) return;
    RegionOperation next = behind.poll();
    if (next == null) held.remove(done.lane());
    else ready.addFirst(new ParkedOperation(next));
  }

  /** Refuses all that are ready; those that still wait are when their keys are there. */
  void refuse(RegionFailure why) {
    for (ParkedOperation parked = ready.poll(); parked != null; parked = ready.poll()) refuse(parked.operation, why);
  }

  /** Refuses the operation and what waits in its lane. */
  public void refuse(RegionOperation operation, RegionFailure why) {
    outcomes.failed(operation, why);
    refuseBehind(operation, why);
  }

  /** Refuses what waits in the operation's lane. */
  void refuseBehind(RegionOperation operation, RegionFailure why) {
    ArrayDeque<RegionOperation> behind = held.remove(operation.lane());
    if (behind != null) behind.forEach(next -> outcomes.failed(next, why));
  }
}
