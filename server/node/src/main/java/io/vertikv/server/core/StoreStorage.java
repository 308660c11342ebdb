package io.vertikv.server.core;

import io.vertikv.placement.report.RegionSize;
import io.vertikv.placement.report.StoreReport;
import io.vertikv.placement.version.StoreVersion;
import io.vertikv.resp.node.DiskRoom;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.group.ApplyMarks;
import io.vertikv.store.group.ApplyWorker;
import io.vertikv.store.group.LogCompactor;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.health.RollbackCheck;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.writer.LogSink;
import io.vertikv.store.raftlog.writer.LogWriter;
import io.vertikv.txn.coordinate.BlockingWorkers;
import io.vertikv.txn.region.replica.ClientWorkers;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** The port to a store's log and engine, and to the threads that may block on them. All loops share it. */
public interface StoreStorage {

  Engine engine();

  SegmentedLog log();

  /** Makes a group's log continue from what the engine has applied. Only before {@link #startWriting}; blocks. */
  void adopt(long group, long appliedIndex, long appliedTerm);

  /** Starts the log writer. */
  void startWriting();

  /** Available after {@link #startWriting}. */
  LogSink writer();

  /** @see StoreSyncs.Disk */
  void whenSynced(Loop loop, Consumer<Boolean> told);

  /** True if appends are acknowledged before they are synced. */
  boolean syncsLater();

  /** The apply thread of a loop, which the first call starts. Any thread. */
  ApplyWorker apply(Loop loop);

  /** The entries in which the last two runs of the process have ended. */
  List<ApplyMarks.Mark> fatalEntries();

  /**
   * For short jobs that others wait for, such as reads of the log and small records. An exception that a task of this or any other
   * pool lets pass ends the node, so the task need not clear its flags.
   */
  Executor workers();

  /** For jobs that read or write much of a region: snapshots, checks, erasures. */
  Executor longWorkers();

  /** For what a split reads. A region grows until that is done, so it must not wait behind hours of snapshots. */
  Executor splitWorkers();

  ClientWorkers clientWorkers();

  /** Runs tasks of the start, which may block, and returns when all have ended. Throws what a task has thrown. */
  default void runAll(List<Runnable> tasks) {
    tasks.forEach(Runnable::run);
  }

  /** For slow scripts over several regions, which wait for other threads. */
  BlockingWorkers wideScriptWorkers();

  /** Starts compacting the replica's log. */
  void keep(LogCompactor.Replica replica);

  /** Stops compacting the log of a destroyed replica. */
  void forget(RaftGroup group);

  /** Regions were created, which a restart would have to create again until the engine is flushed. */
  void newRegions();

  /** Whether commands that add data can be accepted. */
  DiskRoom room();

  /** A recent reading, for placement. */
  StoreReport.Disk space();

  /** Available after {@link #startWriting}. */
  LogWriter.Progress logProgress();

  /** Estimates the size of each range. Blocks. */
  List<RegionSize> sizes(List<KeyRange> ranges);

  /** The cluster version for which the data folder is marked. Blocks. */
  int folderFormat();

  /** Where the cluster version is stored. */
  StoreVersion.Disk versions();

  RollbackCheck.Disk generations();
}
