package io.vertikv.tools.ctl;

import io.vertikv.transfer.job.JobClient;
import io.vertikv.transfer.job.JobsStatus;
import io.vertikv.transfer.job.ScheduleTerms;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;

/** Prints a {@link JobsStatus} for people. */
public final class JobsText {
  private JobsText() {}

  public static void print(JsonObject status, PrintWriter out) {
    JsonObject schedule = status.getJsonObject("schedule");
    if (schedule == null) out.println("schedule: none");
    else printSchedule(schedule, out);
    if (!status.getString("copyProblem").isEmpty()) out.println("problem: " + status.getString("copyProblem"));
    out.println("last good backup: " + lastBackup(schedule, status.getLong("lastBackupAt")));
    JsonObject running = status.getJsonObject("running");
    out.println("running: " + (running == null ? "no job" : named(running) + ", " + JobClient.progress(running)));
    JsonObject failed = status.getJsonObject("lastFailure");
    if (failed != null)
      out.println(
          "last failure: " + named(failed) + " of " + Instant.ofEpochMilli(failed.getLong("submittedMillis")) + ": "
              + failed.getString("cause"));
    out.flush();
  }

  private static void printSchedule(JsonObject schedule, PrintWriter out) {
    long incrementalSeconds = schedule.getLong("incrementalSeconds");
    out.println("schedule: to " + schedule.getString("target") + ", full every "
        + ScheduleTerms.span(schedule.getLong("fullSeconds"))
        + (incrementalSeconds == 0 ? "" : ", incremental every " + ScheduleTerms.span(incrementalSeconds)) + ", keep "
        + schedule.getInteger("keep"));
    if (!schedule.getBoolean("runsHere")) {
      out.println("this cluster runs the schedule once it is the primary");
      return;
    }
    CtlSubcommand.each(schedule.getJsonArray("next"),
        next -> out.println("next " + next.getString("kind") + ": in " + rounded(next.getLong("inMillis"))));
    if (schedule.getInteger("failures") > 0)
      out.println("problem: the " + schedule.getString("failing") + " fails (" + schedule.getInteger("failures")
          + " in a row): "
          + schedule.getString("cause"));
    if (schedule.getLong("ageMillis") > schedule.getLong("ageMillisMax"))
      out.println("problem: there was no good backup for longer than the schedule allows");
    if (schedule.getInteger("damaged") > 0)
      out.println("problem: damaged full backups: " + schedule.getInteger("damaged"));
  }

  private static String lastBackup(JsonObject schedule, long atMillis) {
    if (schedule != null && schedule.getBoolean("runsHere"))
      return schedule.getBoolean("hasBackup")
          ? rounded(schedule.getLong("ageMillis")) + " ago"
          : "none yet by this schedule";
    return atMillis == 0 ? "none is known to this node" : rounded(System.currentTimeMillis() - atMillis) + " ago";
  }

  private static String named(JsonObject job) { return job.getString("kind") + " " + job.getString("id"); }

  private static String rounded(long millis) {
    Duration time = Duration.ofMillis(Math.max(0, millis));
    if (time.toMinutes() < 2) return time.toSeconds() + " s";
    return time.toHours() < 2 ? time.toMinutes() + " min" : time.toHours() + " h";
  }
}
