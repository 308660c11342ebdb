package io.vertikv.txn.region.execute;

import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.region.wait.ParkedOperation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * While a worker computes what one operation will write (R8), too much is unapplied (R10), or a batch waits for its timestamp, clients go on reading. What else
 * comes meanwhile, and what is behind that in its lane, waits here. If only a batch waits, transactions read their units too. Belongs to the region's loop.
 */
final class DeferredOperations {
  private final ArrayDeque<RegionOperation> operations = new ArrayDeque<>();
  private final List<ParkedOperation> ready = new ArrayList<>();
  private final List<ParkedOperation> postponed = new ArrayList<>();
  private final Set<Lane> lanes = Collections.newSetFromMap(new IdentityHashMap<>());
  private final BooleanSupplier unitsAreReadable;

  /** @param unitsAreReadable whether operations with {@link OperationTrait#PASSES_WAITING_BATCH} may run */
  DeferredOperations(BooleanSupplier unitsAreReadable) {
    this.unitsAreReadable = unitsAreReadable;
  }

  boolean isEmpty() { return operations.isEmpty() && ready.isEmpty() && postponed.isEmpty(); }

  int count() { return operations.size(); }

  /** True: it waits here. */
  boolean takes(RegionOperation operation) {
    if (passes(operation) && !lanes.contains(operation.lane())) return false;
    operations.add(operation);
    if (operation.lane() != null) lanes.add(operation.lane());
    return true;
  }

  /** One whose keys have been loaded, and that holds its lane since. */
  boolean takes(ParkedOperation parked) {
    if (passes(parked.operation)) return false;
    ready.add(parked);
    return true;
  }

  /** A read that has seen an expiry which the exclusive operation may not see. It holds its lane. */
  void postpone(ParkedOperation read) {
    postponed.add(read);
  }

  void refusePostponed(ParkedOperations parking, RegionFailure why) {
    List<ParkedOperation> refused = List.copyOf(postponed);
    postponed.clear();
    refused.forEach(read -> parking.refuse(read.operation, why));
  }

  private boolean passes(RegionOperation operation) {
    return readsOnly(operation) && (ready.isEmpty() || !operation.is(OperationTrait.TRIES_LOCKS));
  }

  /** What is asked for again may have to be remembered, which is a write. */
  private boolean readsOnly(RegionOperation operation) {
    return operation.mode() == Mode.READ
        && (operation.is(OperationTrait.OF_CLIENT)
            || (operation.is(OperationTrait.PASSES_WAITING_BATCH) && unitsAreReadable.getAsBoolean()))
        && (operation.context().request() == null || !operation.context().request().again());
  }

  /** They go where they have come from, in front of what came later. */
  void giveBack(ArrayDeque<RegionOperation> inbox, ParkedOperations parking) {
    while (!operations.isEmpty()) inbox.addFirst(operations.removeLast());
    lanes.clear();
    ready.forEach(parking::wake);
    ready.clear();
    postponed.forEach(parking::wake);
    postponed.clear();
  }
}
