package io.vertikv.transfer.job;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;

/**
 * What a job is to do.
 *
 * <pre>
 * {@link JobTarget} | user sized | threads varint | bytes a second varint | percent varint | goal
 * goal  1 | incremental u8 | hours varint
 *       2 | ts u64 | source sized | replaces u8 | keeps settings u8
 *       3 | step sized | {@link ScheduleTerms}
 * </pre>
 *
 * @param user who has submitted the job
 */
public record JobOrder(Goal goal, JobTarget target, NodeShare share, String user) {
  /** The {@link #kind} of a restore. */
  public static final String RESTORE = "restore";

  public sealed interface Goal {}

  /** @param keepHours how long the lease of a new chain lasts */
  public record BackUp(boolean incremental, int keepHours) implements Goal {}

  /**
   * @param ts     Long.MAX_VALUE: the latest moment
   * @param source the id of a full backup to take without later changes, or {@link #HISTORY} and a name; empty: none. A coordinator of
   *               release 1.1.0 takes a history for a backup that is missing, and fails
   */
  public record RestoreTo(long ts, String source, boolean replaces, boolean keepsSettings) implements Goal {
    static final String HISTORY = "history ";

    /** Empty: none is named. */
    public String backup() { return source.startsWith(HISTORY) ? "" : source; }

    /** Empty: none is named. */
    String history() {
      return source.startsWith(HISTORY) ? source.substring(HISTORY.length()) : "";
    }
  }

  /** A job of the backup schedule. */
  public record Scheduled(ScheduleStep step, ScheduleTerms terms) implements Goal {}

  /**
   * What the job may take of each node.
   *
   * @param bytesPerSecond before compression; 0: any
   * @param cpuPercent     of all the node's processors
   */
  public record NodeShare(int threads, long bytesPerSecond, int cpuPercent) {}

  /** For people. */
  public String kind() {
    return switch (goal) {
      case BackUp backup -> backup.incremental ? "incremental backup" : "full backup";
      case RestoreTo _ -> RESTORE;
      case Scheduled scheduled -> scheduled.step.label();
    };
  }

  boolean isFollowedByIncrements() { return goal instanceof Scheduled scheduled && scheduled.terms.hasIncrements(); }

  JobOrder withSealed(String secrets) { return new JobOrder(goal, target.withSealed(secrets), share, user); }

  void writeTo(ByteWriter out) {
    target.writeTo(out);
    out.text(user).varint(share.threads).varint(share.bytesPerSecond).varint(share.cpuPercent);
    switch (goal) {
      case BackUp backup -> out.u8(1).u8(backup.incremental ? 1 : 0).varint(backup.keepHours);
      case Scheduled scheduled -> scheduled.terms.writeTo(out.u8(3).text(scheduled.step.name()));
      case RestoreTo restore ->
        out.u8(2).u64(restore.ts).text(restore.source).u8(restore.replaces ? 1 : 0).u8(restore.keepsSettings ? 1 : 0);
    }
  }

  static JobOrder readFrom(ByteReader in) {
    JobTarget target = JobTarget.readFrom(in);
    String user = in.text();
    NodeShare share = new NodeShare((int) in.varint(), in.varint(), (int) in.varint());
    int kind = in.u8();
    Goal goal = switch (kind) {
      case 1 -> new BackUp(in.u8() != 0, (int) in.varint());
      case 2 -> new RestoreTo(in.u64(), in.text(), in.u8() != 0, in.u8() != 0);
      case 3 -> new Scheduled(ScheduleStep.valueOf(in.text()), ScheduleTerms.readFrom(in));
      default -> throw new MalformedBytes("a job of unknown kind " + kind);
    };
    return new JobOrder(goal, target, share, user);
  }
}
