package io.vertikv.transfer.job;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.resp.job.ClusterJobs;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The arguments of JOB SCHEDULE.
 *
 * @param id     of the job that checks the target; empty: the node chooses
 * @param plan   has no secrets yet
 * @param forced the operator accepts the loss of backups
 */
record ScheduleRequest(String id, SchedulePlan plan, TargetSecrets secrets, boolean forced) {
  /** Each backup lists the whole storage. */
  private static final long INTERVAL_SECONDS_MIN = 10;
  private static final long INTERVAL_SECONDS_MAX = TimeUnit.DAYS.toSeconds(366);
  private static final int KEEP_MAX = 10_000;

  /** @throws CommandError an option is wrong */
  static ScheduleRequest parse(String target, Map<String, String> given, String user) {
    if (!given.containsKey("full-every") || !given.containsKey("keep") || given.containsKey("incremental"))
      throw new CommandError("ERR syntax error: a schedule needs full-every and keep, and may have incremental-every");
    JobOptions options = new JobOptions(given);
    String id = options.id();
    TargetSecrets secrets = options.secrets();
    if (!secrets.sessionToken().isEmpty())
      throw new CommandError(
          "ERR temporary credentials would expire; give the schedule lasting ones, or let the nodes use their own");
    long fullSeconds = interval(options, "full-every");
    long incrementalSeconds = given.containsKey("incremental-every") ? interval(options, "incremental-every") : 0;
    int keep = (int) options.number("keep", 0, 1, KEEP_MAX);
    boolean forced = options.isOn("force");
    JobOrder backup = options.order(ClusterJobs.JobKind.BACKUP, target, user);
    int keepHours = ((JobOrder.BackUp) backup.goal()).keepHours();
    if (incrementalSeconds >= fullSeconds)
      throw new CommandError("ERR incremental-every must be shorter than full-every");
    if (2 * incrementalSeconds > TimeUnit.HOURS.toSeconds(keepHours))
      throw new CommandError(
          "ERR keep-changes must be at least twice incremental-every, or the changes would be dropped too early");
    ScheduleTerms terms = new ScheduleTerms(fullSeconds, incrementalSeconds, keep, keepHours);
    return new ScheduleRequest(id, new SchedulePlan(terms, backup.target(), backup.share(), user), secrets, forced);
  }

  private static long interval(JobOptions options, String name) {
    long seconds = options.number(name, 0, 0, Long.MAX_VALUE);
    if (seconds >= INTERVAL_SECONDS_MIN && seconds <= INTERVAL_SECONDS_MAX) return seconds;
    throw new CommandError(
        "ERR " + name + " must be from " + INTERVAL_SECONDS_MIN + " seconds to "
            + ScheduleTerms.span(INTERVAL_SECONDS_MAX));
  }
}
