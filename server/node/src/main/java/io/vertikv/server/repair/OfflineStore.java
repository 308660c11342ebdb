package io.vertikv.server.repair;

import io.vertikv.server.cluster.ClusterNode;
import io.vertikv.server.node.DataFolder;
import io.vertikv.server.node.StartRefused;
import io.vertikv.server.store.StoreDisk;
import io.vertikv.server.store.StoreVolume;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.HealthListener;
import io.vertikv.store.engine.TableIngestion;
import io.vertikv.store.engine.rocks.RocksConfig;
import io.vertikv.store.engine.rocks.RocksEngine;
import io.vertikv.store.engine.rocks.RocksNatives;
import io.vertikv.store.raftlog.CorruptLog;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.snapshot.SnapshotRecovery;
import io.vertikv.store.snapshot.SnapshotStore;
import io.vertikv.store.snapshot.device.DiskSnapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** A store while its node does not run, for commands that mend it: log and engine as the next start will find them. */
public record OfflineStore(long id, SegmentedLog log, Engine engine) {
  /** The id of a store that belongs to no cluster. */
  static final long SINGLE_NODE = 0;

  /** What a command does. */
  interface Work<T> {
    T with(OfflineStore store) throws IOException;
  }

  /** Throws {@link StartRefused} when the data is in use, is none, or is damaged. Blocks. */
  static <T> T open(Path data, Work<T> work) {
    if (!Files.exists(data.resolve(DataFolder.VERSION)))
      throw new StartRefused(data + " is not a VertiKV data folder: check --data");
    try (DataFolder locked = DataFolder.open(data)) {
      StoreReset.refuseHalfway(locked.path());
      OptionalLong store = ClusterNode.storeOf(locked.path());
      return open(locked.path(), store.orElse(SINGLE_NODE), work);
    } catch (CorruptLog | EngineFailure | IOException failed) {
      throw new StartRefused("the data in " + data + " cannot be used, and was not changed: " + failed, failed);
    }
  }

  private static <T> T open(Path data, long store, Work<T> work) throws IOException {
    String natives = System.getProperty("vertikv.native.dir");
    if (natives != null) RocksNatives.load(Path.of(natives));
    try (
        SegmentedLog log = SegmentedLog.open(StoreVolume.FILES.log(data.resolve(StoreDisk.LOG_FOLDER), 0),
            RaftLogConfig.defaults());
        RocksEngine engine = RocksEngine.open(data.resolve(StoreDisk.ENGINE_FOLDER),
            RocksConfig.defaults(RocksConfig.MEMORY_BYTES_MIN), HealthListener.DEAF)) {
      TableIngestion.recover(engine);
      SnapshotStore snapshots = new SnapshotStore(DiskSnapshots.open(data.resolve(StoreDisk.SNAPSHOT_FOLDER)));
      boolean whole = log.recovery().damage().isEmpty() && SnapshotRecovery.run(engine, snapshots).broken().isEmpty();
      if (!whole)
        throw new StartRefused("the log or a snapshot in " + data + " is damaged: start the node to see where");
      return work.with(new OfflineStore(store, log, engine));
    }
  }
}
