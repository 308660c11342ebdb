package io.vertikv.transfer.job;

import io.vertikv.transfer.backup.DataFolders;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyRuntime;
import java.io.IOException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps this store's part of the {@link DataFolders} while the cluster has a schedule. Only for the home loop, apart from its thread. */
final class FolderWatch {
  private static final Logger LOG = LoggerFactory.getLogger(FolderWatch.class);
  private static final long REFUSED_LOOKS_MAX = DataFolders.PATIENCE.toSeconds() / DataFolders.LOOK_SECONDS;

  private final JobNode node;
  private final JobRecords records;
  /** Null: there was no look yet. */
  private CopyRuntime.Task thread;
  private int ticksLeft;
  private volatile boolean isRecorded;
  /** In a row. Only one thread runs at a time. */
  private final AtomicInteger refusedLooks = new AtomicInteger();

  FolderWatch(JobNode node, JobRecords records) {
    this.node = node;
    this.records = records;
  }

  void stop() { if (thread != null) thread.interrupt(); }

  /** Once a second. */
  void tick() {
    if (records.current().schedule().plan() == null || (isRecorded && records.others().isEmpty())) return;
    if ((thread != null && thread.isAlive()) || --ticksLeft > 0) return;
    ticksLeft = DataFolders.LOOK_SECONDS;
    thread = node.runtime().start("data folders", this::look);
  }

  private void look() {
    try (ClusterLink link = new ClusterLink(node.cluster())) {
      isRecorded = node.folders().look(link);
      if (isRecorded) refusedLooks.set(0);
      else if (refusedLooks.getAndIncrement() == REFUSED_LOOKS_MAX) records.change(FolderWatch::withFailureDue);
    } catch (IOException | RejectedExecutionException failure) {
      LOG.debug("the record of the data folders was not read: {}", failure.toString());
    }
  }

  /** The next backup may be a day away. One that fails at once tells the operator why this cluster takes none. */
  private static JobBoard withFailureDue(JobBoard board) {
    ScheduleRun run = board.schedule().run();
    if (run == null || run.failing().isPresent() || board.active().isPresent()) return board;
    return board.withSchedule(board.schedule().withRun(run.withDue(ScheduleStep.FULL)));
  }
}
