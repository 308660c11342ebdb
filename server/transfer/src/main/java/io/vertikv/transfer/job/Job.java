package io.vertikv.transfer.job;

import io.vertikv.resp.job.JobRecordHead;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Locale;

/**
 * One job, as all nodes know it.
 *
 * <pre>
 * id sized | {@link JobOrder} | submitted ms varint | state sized | cause sized | ended ms varint |
 * store varint | token u64 | beat varint | {@link JobProgress}
 * </pre>
 *
 * @param cause       of a failure; otherwise empty
 * @param endedMillis 0: the job is active. With a final {@code state}, it is then cleaning up
 */
public record Job(String id, JobOrder order, long submittedMillis, JobState state, String cause, long endedMillis,
    Claim claim, JobProgress progress) {
  public enum JobState {
    RUNNING, PAUSED, SUCCEEDED, FAILED, CANCELLED;

    public String label() { return name().toLowerCase(Locale.ROOT); }
  }

  /**
   * Which node coordinates the job.
   *
   * @param store {@link #NOBODY}: any node may claim the job at once
   * @param token is new for each claim, also by the same node. Journal, workers and the write fence refuse any other
   * @param beat  rises with each pulse
   */
  public record Claim(long store, long token, long beat) {
    static final long NOBODY = 0;

    static Claim reservedFor(long store) { return new Claim(store, JobRecordHead.UNCLAIMED, 0); }
  }

  public boolean isActive() { return endedMillis == 0; }

  /** True once the outcome is final. */
  public boolean isDecided() {
    return state != JobState.RUNNING && state != JobState.PAUSED;
  }

  /** A final state stays. */
  Job in(JobState next, String why) {
    if (isDecided()) return this;
    return new Job(id, order, submittedMillis, next, JobProgress.shortened(why), endedMillis, claim, progress);
  }

  Job claimedBy(long store, long token) {
    return new Job(id, order, submittedMillis, state, cause, endedMillis, new Claim(store, token, 0), progress);
  }

  Job afterPulse(JobProgress now) {
    return new Job(id, order, submittedMillis, state, cause, endedMillis,
        new Claim(claim.store, claim.token, claim.beat + 1), now);
  }

  /** The secrets are dropped. */
  Job endedAt(long millis) {
    return new Job(id, order.withSealed(""), submittedMillis, state, cause, Math.max(1, millis),
        Claim.reservedFor(claim.store), progress.doing(""));
  }

  Job withWarning(String text) {
    return new Job(id, order, submittedMillis, state, cause, endedMillis, claim, progress.withLine(true, text));
  }

  Job withLastLineOnly() {
    return new Job(id, order, submittedMillis, state, cause, endedMillis, claim, progress.withLastLineOnly());
  }

  private String activity() {
    if (!isActive() || !progress.activity().isEmpty()) return progress.activity();
    return isDecided() ? "cleaning up" : "starting";
  }

  /** For JOB LIST; it has no secrets. */
  public JsonObject toJson() {
    JsonArray lines = new JsonArray();
    progress.lines().forEach(line -> lines.add(JsonObject.of("warning", line.warning(), "text", line.text())));
    return new JsonObject().put("id", id).put("kind", order.kind()).put("target", order.target().location())
        .put("user", order.user()).put("state", state.label()).put("active", isActive()).put("cause", cause)
        .put("submittedMillis", submittedMillis).put("endedMillis", endedMillis).put("coordinator", claim.store)
        .put("activity", activity()).put("percent", progress.percent()).put("bytes", progress.bytes())
        .put("secondsLeft", progress.secondsLeft()).put("losses", progress.losses()).put("lines", lines);
  }

  void writeTo(ByteWriter out) {
    order.writeTo(out.text(id));
    out.varint(submittedMillis).text(state.name()).text(cause).varint(endedMillis);
    progress.writeTo(out.varint(claim.store).u64(claim.token).varint(claim.beat));
  }

  static Job readFrom(ByteReader in) {
    return new Job(in.text(), JobOrder.readFrom(in), in.varint(), JobState.valueOf(in.text()), in.text(), in.varint(),
        new Claim(in.varint(), in.u64(), in.varint()), JobProgress.readFrom(in));
  }
}
