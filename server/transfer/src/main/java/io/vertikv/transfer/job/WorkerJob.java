package io.vertikv.transfer.job;

import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.MomentFiles;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;

/** What the attempts of one job share at a node. Any thread; opening blocks, so no lock is held meanwhile. */
final class WorkerJob {
  /** A worker's reading says nothing that the coordinator's does not. */
  private static final Report.Lines UNREAD = new Report.Lines() {
    @Override
    public void say(String line) {}

    @Override
    public void warn(String line) {}

    @Override
    public void progress(long seconds, String line) {}
  };

  private final JobNode node;
  private final Job job;
  private final JobPace pace;
  private final AtomicReference<BackupStorage> storage = new AtomicReference<>();
  /** Null: not read yet. */
  private volatile MomentFiles files;
  private final SetVerifier verifier;

  WorkerJob(JobNode node, Job job, JobPace pace) {
    this.node = node;
    this.job = job;
    this.pace = pace;
    verifier = new SetVerifier(new Report(UNREAD, node.runtime()::nanoTime, 0));
  }

  JobNode node() { return node; }

  String id() { return job.id(); }

  JobOrder order() { return job.order(); }

  JobPace pace() { return pace; }

  SetVerifier verifier() { return verifier; }

  BackupStorage storage() throws IOException {
    if (storage.get() == null) {
      BackupStorage opened = node.open(job.order());
      if (!storage.compareAndSet(null, opened)) opened.close();
    }
    return storage.get();
  }

  /** @param pin the same in all calls */
  MomentFiles files(BackupMoment.Pin pin) throws IOException {
    if (files == null) files = BackupMoment.of(pin, storage(), new Report(UNREAD, node.runtime()::nanoTime, 0)).files();
    return files;
  }

  /** When all attempts have ended. */
  void close() throws IOException {
    if (storage.get() != null) storage.get().close();
  }
}
