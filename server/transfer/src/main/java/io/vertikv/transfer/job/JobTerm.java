package io.vertikv.transfer.job;

import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.CopyPace;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.load.Report;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** What a coordinator works with, from its claim until it ends or is replaced. For the coordinator's thread. */
final class JobTerm implements Closeable {
  private final JobNode node;
  private final JobRecords records;
  private final WorkLink workers;
  private final Job job;
  private final JobLog log;
  private final Report report;
  private final JobJournal journal;
  private final JobLeases leases;
  /** Null: not opened yet. */
  private BackupStorage storage;
  private long attempts;

  /** Reads the journal. @param job as it was claimed */
  JobTerm(JobNode node, JobRecords records, WorkLink workers, Job job, JobLog log, Report report) throws IOException {
    this.node = node;
    this.records = records;
    this.workers = workers;
    this.job = job;
    this.log = log;
    this.report = report;
    journal = new JobJournal(records, job.id(), token());
    leases = new JobLeases(node.cluster(), journal);
  }

  RespLink.Opener cluster() { return node.cluster(); }

  CopyRuntime runtime() { return node.runtime(); }

  WorkLink workers() { return workers; }

  Job job() { return job; }

  long token() { return job.claim().token(); }

  JobLog log() { return log; }

  Report report() { return report; }

  JobJournal journal() { return journal; }

  JobLeases leases() { return leases; }

  boolean isPaused() { return records.isPaused(); }

  /** The stores of the cluster, with this one. */
  List<Long> stores() {
    return Stream.concat(Stream.of(node.store()), records.others().stream()).toList();
  }

  long nextAttempt() { return ++attempts; }

  /** For what the coordinator reads itself. */
  CopyPace newPace() {
    return new JobPace(node, job.order(), records::isPaused).forThread();
  }

  BackupStorage storage() throws IOException {
    if (storage == null) storage = node.open(job.order());
    return storage;
  }

  /** The leases stay, for the next coordinator. */
  @Override
  public void close() throws IOException {
    leases.leave();
    if (storage != null) storage.close();
  }
}
