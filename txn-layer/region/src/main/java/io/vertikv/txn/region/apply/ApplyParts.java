package io.vertikv.txn.region.apply;

import io.vertikv.store.engine.Engine;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.region.RegionConfig;

/** The parts of a {@link RegionApplier}, which {@link WriteApplier} and {@link ShapeApplier} both work on. */
final class ApplyParts {
  final AppliedState state;
  final AppliedShape shape;
  final AppliedRequests requests;
  final AppliedReminders reminders;
  final UncomparedKeys uncompared = new UncomparedKeys();
  final UnwrittenRows rows;
  final RowListeners listeners;
  final ChangeRecorder recorder;
  final HistoryGarbage garbage;
  final VersionKeeper versions;
  final HistoryTrimmer trimmer;

  ApplyParts(long region, Engine engine, LoadedRegion loaded, RegionConfig config, HistoryHolds holds,
      ChangeFormat format) {
    state = loaded.applied();
    shape = new AppliedShape(region, loaded);
    requests = new AppliedRequests(region, loaded.appliers());
    reminders = new AppliedReminders(region, engine, loaded, uncompared);
    rows = new UnwrittenRows(engine);
    listeners = new RowListeners(state, rows, uncompared);
    HistoryWriter writer = new HistoryWriter(engine);
    recorder = new ChangeRecorder(region, format, state, loaded.logs(), engine, rows, writer, holds.leases(),
        config.describedBytesMax());
    garbage = new HistoryGarbage(config.garbageEntriesMax(), holds::rememberedBytesMax);
    versions = new VersionKeeper(state, holds, rows, writer, garbage);
    trimmer = new HistoryTrimmer(state, shape, holds, garbage, recorder);
  }
}
