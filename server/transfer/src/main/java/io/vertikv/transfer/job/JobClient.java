package io.vertikv.transfer.job;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.store.loop.Backoff;
import io.vertikv.store.version.Feature;
import io.vertikv.transfer.backup.RisingVersion;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.load.Report;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Submits, follows and controls jobs from outside of the cluster. Its end does not touch a job. Blocks; for one thread. */
public final class JobClient {
  private static final long LOOK_MILLIS_MIN = 50;
  private static final long LOOK_MILLIS_MAX = 500;

  private final ClusterLink link;

  public JobClient(ClusterLink link) { this.link = link; }

  /** Returns the job's id. */
  public String submit(ClusterJobs.JobKind kind, String target, Map<String, String> options) throws IOException {
    List<String> words = new ArrayList<>(List.of(kind.name(), target, "id", JobService.newId(link.runtime())));
    options.forEach((name, value) -> Collections.addAll(words, name, value));
    return ReplyParts.text(call(words));
  }

  /** Waits for a job that is in the way, and follows the check of the target. When it returns, the schedule is in force. */
  public void schedule(String target, Map<String, String> options, Report report) throws IOException {
    String id = JobService.newId(link.runtime());
    List<String> words = new ArrayList<>(List.of("SCHEDULE", target, "id", id));
    options.forEach((name, value) -> Collections.addAll(words, name, value));
    if (ReplyParts.text(callBetweenJobs(words, report)).equals(id)) follow(id, report);
  }

  private RespReply callBetweenJobs(List<String> words, Report report) throws IOException {
    for (;; link.runtime().pause(LOOK_MILLIS_MAX)) {
      try {
        return call(words);
      } catch (Refusal refusal) {
        if (!refusal.is(ErrorKind.JOB_ACTIVE)) throw refusal;
        report.progress(() -> "waiting: " + refusal.getMessage());
      }
    }
  }

  public void unschedule() throws IOException { call(List.of("UNSCHEDULE")); }

  /** As {@link JobsStatus#toJson} has it. */
  public JsonObject status() throws IOException {
    return new JsonObject(ReplyParts.text(call(List.of("STATUS"))));
  }

  public void control(ClusterJobs.Control control, String id) throws IOException { call(List.of(control.name(), id)); }

  /** The newest first, each as {@link Job#toJson} has it. */
  public List<JsonObject> list() throws IOException {
    return jobsIn(call(List.of("LIST")));
  }

  /** Empty also if the cluster has no jobs, or the user may not see them. */
  public Optional<JsonObject> active() throws IOException {
    try {
      return jobsIn(link.call("JOB", "LIST")).stream().filter(job -> job.getBoolean("active")).findFirst();
    } catch (Refusal refusal) {
      if (refusal.isUnknownCommand() || refusal.is(ErrorKind.NO_PERMISSION)) return Optional.empty();
      throw refusal;
    }
  }

  /** As {@link Job#toJson} has it. */
  public JsonObject job(String id) throws IOException {
    return jobsIn(call(List.of("LIST", id))).getFirst();
  }

  /** Reports the warnings that the job has so far, for an operator who does not follow it. */
  public void showWarnings(String id, Report report) throws IOException {
    for (JsonObject line : objects(job(id).getJsonArray("lines")))
      if (line.getBoolean("warning")) report.warn(line.getString("text"));
  }

  /** Reports the job's lines, progress and losses until it has ended. @throws IOException also if the job has not succeeded */
  public void follow(String id, Report report) throws IOException {
    Set<JsonObject> shown = new HashSet<>();
    for (Backoff backoff = new Backoff(LOOK_MILLIS_MIN, LOOK_MILLIS_MAX);; link.runtime().pause(backoff.nextMillis())) {
      JsonObject job = job(id);
      for (JsonObject line : objects(job.getJsonArray("lines"))) {
        if (!shown.add(line)) continue;
        if (line.getBoolean("warning")) report.warn(line.getString("text"));
        else report.say(line.getString("text"));
      }
      if (!job.getBoolean("active")) {
        end(job, report);
        return;
      }
      report.progress(() -> progress(job));
    }
  }

  private static void end(JsonObject job, Report report) throws IOException {
    report.countLosses(job.getLong("losses"));
    if (isIn(job, Job.JobState.FAILED)) throw new IOException(job.getString("cause"));
    if (isIn(job, Job.JobState.CANCELLED)) throw new IOException("job " + job.getString("id") + " was cancelled");
  }

  private static boolean isIn(JsonObject job, Job.JobState state) {
    return job.getString("state").equals(state.label());
  }

  /** For people: how far an active job is. */
  public static String progress(JsonObject job) {
    String text = (isIn(job, Job.JobState.PAUSED) ? "paused while " : "") + job.getString("activity");
    if (job.getInteger("percent") != JobProgress.UNKNOWN)
      text += ", " + job.getInteger("percent") + " %, " + Report.size(job.getLong("bytes"));
    long secondsLeft = job.getLong("secondsLeft");
    return secondsLeft == JobProgress.UNKNOWN ? text : text + ", about " + Report.count(secondsLeft) + " s left";
  }

  private RespReply call(List<String> words) throws IOException {
    try {
      return callAtRisenVersion(words);
    } catch (Refusal refusal) {
      if (!refusal.isUnknownCommand()) throw refusal;
      throw new IOException("jobs need cluster version " + Feature.JOBS.since() + ": " + refusal.getMessage(), refusal);
    }
  }

  private RespReply callAtRisenVersion(List<String> words) throws IOException {
    try {
      return link.call("JOB", words);
    } catch (Refusal refusal) {
      if (!refusal.is(ErrorKind.UNKNOWN_TO_SOME)) throw refusal;
      RisingVersion.await(link);
      return link.call("JOB", words);
    }
  }

  private static List<JsonObject> jobsIn(RespReply reply) throws IOException {
    return objects(new JsonArray(ReplyParts.text(reply)));
  }

  private static List<JsonObject> objects(JsonArray array) {
    return array.stream().map(JsonObject.class::cast).toList();
  }
}
