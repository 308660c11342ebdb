package io.vertikv.transfer.job;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.resp.job.JobRecordHead;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The present job of the cluster and the last ones. One job runs at a time. Immutable.
 *
 * <pre>
 * {@link JobRecordHead} | count varint | {@link Job}* | [{@link BackupSchedule}]
 * </pre>
 *
 * @param number rises with each change
 * @param jobs   the newest first; only that one can be active
 */
public record JobBoard(long number, List<Job> jobs, BackupSchedule schedule) {
  static final JobBoard EMPTY = new JobBoard(0, List.of());
  private static final int JOBS_MAX = 10;
  /** A client that follows a job must still find its lines when the next job has begun. */
  private static final int JOBS_WITH_ALL_LINES = 2;

  JobBoard(long number, List<Job> jobs) { this(number, jobs, BackupSchedule.NONE); }

  JobBoard withSchedule(BackupSchedule next) {
    return next.equals(schedule) ? this : new JobBoard(number + 1, jobs, next);
  }

  /** Changes nothing unless the active job's claim has this token. */
  JobBoard withScheduleOfClaim(long token, UnaryOperator<BackupSchedule> change) {
    return claimedWith(token).isEmpty() ? this : withSchedule(change.apply(schedule));
  }

  public Optional<Job> active() { return jobs.stream().findFirst().filter(Job::isActive); }

  /** The active job, if its claim has this token. */
  Optional<Job> claimedWith(long token) {
    return active().filter(job -> job.claim().token() == token);
  }

  /** @throws CommandError there is no such job */
  Job named(String id) {
    return jobs.stream().filter(job -> job.id().equals(id)).findFirst()
        .orElseThrow(() -> new CommandError(ErrorKind.NO_SUCH_JOB, String.valueOf(JOBS_MAX)));
  }

  /** Changes nothing if the job is on record. @throws CommandError another job is active */
  JobBoard withSubmitted(Job job) {
    if (jobs.stream().anyMatch(known -> known.id().equals(job.id()))) return this;
    active().ifPresent(other -> {
      throw new CommandError(ErrorKind.JOB_ACTIVE, other.order().kind() + " " + other.id());
    });
    List<Job> all = new ArrayList<>(List.of(job));
    for (Job old : jobs.subList(0, Math.min(jobs.size(), JOBS_MAX - 1)))
      all.add(all.size() < JOBS_WITH_ALL_LINES ? old : old.withLastLineOnly());
    return new JobBoard(number + 1, List.copyOf(all), schedule);
  }

  /** Changes the active job, if there is one and it meets the condition. */
  JobBoard withActive(Predicate<Job> condition, UnaryOperator<Job> change) {
    Job next = active().filter(condition).map(change).orElse(null);
    if (next == null || next.equals(jobs.getFirst())) return this;
    return new JobBoard(number + 1, Stream.concat(Stream.of(next), jobs.stream().skip(1)).toList(),
        next.isActive() ? schedule : schedule.after(jobs.getFirst().order(), next));
  }

  byte[] encode() {
    long token = active().map(job -> job.claim().token()).orElse(JobRecordHead.UNCLAIMED);
    ByteWriter out = new JobRecordHead(number, token).writeTo(new ByteWriter()).varint(jobs.size());
    for (Job job : jobs) job.writeTo(out);
    if (!schedule.equals(BackupSchedule.NONE)) schedule.writeTo(out);
    return out.toByteArray();
  }

  static JobBoard decode(byte[] record) {
    ByteReader in = new ByteReader(record);
    JobBoard board = new JobBoard(JobRecordHead.readFrom(in).number(), in.list(in.count(), Job::readFrom),
        in.remaining() == 0 ? BackupSchedule.NONE : BackupSchedule.readFrom(in));
    in.expectEnd();
    return board;
  }
}
