package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.server.core.FileSnapshots;
import io.vertikv.server.core.SnapshotTransfer;
import io.vertikv.store.group.GroupSnapshots;
import io.vertikv.store.group.LoopGroups;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.snapshot.SnapshotBudget;
import io.vertikv.store.snapshot.SnapshotConfig;
import io.vertikv.store.snapshot.SnapshotReceiver;
import io.vertikv.store.snapshot.SnapshotRecovery;
import io.vertikv.store.snapshot.SnapshotStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;

/** The snapshots of one incarnation of a store: the product's own with {@link SimFeature#SNAPSHOT_FILES}, or else {@link SimSnapshots}. */
final class SimTransfers implements SnapshotTransfer.Factory {
  /** Small files and chunks, so that a small region has several. Three snapshots are sent at a time, and three received. */
  private static final SnapshotConfig CONFIG = new SnapshotConfig(4 << 10, 16 << 10, 2 << 10, 0, 0, 3, 3, 400, 5, 1_000,
      2_000, 0);

  private final SimStore store;
  private final SnapshotStore files;
  private final SnapshotBudget budget = new SnapshotBudget(CONFIG);
  private final Map<Loop, SnapshotTransfer> byLoop = new HashMap<>();

  /** Completes the restorations that a crash has interrupted. */
  SimTransfers(SimStore store, SimNode node) {
    this.store = store;
    files = new SnapshotStore(node.snapshots());
    if (!store.has(SimFeature.SNAPSHOT_FILES)) return;
    try {
      SnapshotRecovery recovery = SnapshotRecovery.run(store.engine(), files);
      SimViolation.check(recovery.broken().isEmpty(), "store %s cannot complete %s", store.id(), recovery.broken());
      recovery.restored().forEach(id -> store.trace("completes an interrupted snapshot of", id.region(), 0));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  @Override
  public SnapshotTransfer open(Loop at, LoopGroups groups, GroupSnapshots.Bounds bounds) {
    byLoop.put(at,
        store.has(SimFeature.SNAPSHOT_FILES)
            ? inFiles(at, groups, bounds)
            : new SimSnapshots(store, at, store.replicas()));
    return byLoop.get(at);
  }

  private SnapshotTransfer inFiles(Loop at, LoopGroups groups, GroupSnapshots.Bounds bounds) {
    GroupSnapshots snapshots = new GroupSnapshots(
        new GroupSnapshots.Environment(at, store.workers(), store.transport(at), store.engine(), files), budget, groups,
        failure -> {
          throw failure;
        });
    snapshots.confine(bounds);
    return new FileSnapshots(snapshots);
  }

  /** On that loop: the group's entries above this index must stay. */
  long cutLimit(Loop at, long group) {
    return byLoop.get(at).cutLimit(group);
  }

  /** A request of a transfer has arrived. */
  void asked(long fromStore, byte[] payload) {
    if (!store.has(SimFeature.SNAPSHOT_FILES)) return;
    store.acts(SimFeature.SNAPSHOT_FILES);
    store.cluster().retainedLogs().sendsSnapshot(store.cluster().profile(), fromStore,
        SnapshotReceiver.regionOf(payload));
    store.cluster().faultPoints().snapshotStep(store.id(), "a transfer to it");
    store.cluster().faultPoints().snapshotStep(fromStore, "a transfer from it");
  }
}
