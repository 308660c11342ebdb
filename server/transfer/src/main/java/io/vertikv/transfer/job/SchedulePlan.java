package io.vertikv.transfer.job;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.Optional;

/** What an operator has scheduled. It is stored as the {@link JobOrder} of its step {@link ScheduleStep#SET}. */
record SchedulePlan(ScheduleTerms terms, JobTarget target, JobOrder.NodeShare share, String user) {
  /** @throws MalformedBytes the order does not belong to a schedule */
  static SchedulePlan of(JobOrder order) {
    if (!(order.goal() instanceof JobOrder.Scheduled goal)) throw new MalformedBytes("not the order of a schedule");
    return new SchedulePlan(goal.terms(), order.target(), order.share(), order.user());
  }

  JobOrder order(ScheduleStep step) { return new JobOrder(new JobOrder.Scheduled(step, terms), target, share, user); }

  SchedulePlan withSealed(String secrets) { return new SchedulePlan(terms, target.withSealed(secrets), share, user); }

  boolean hasStorageOf(SchedulePlan other) {
    return target.endpoint().equals(other.target.endpoint()) && path().equals(other.path());
  }

  private String path() { return target.location().replaceAll("/+$", ""); }

  /** What the operator would lose if this plan replaced the present one; empty: nothing. */
  Optional<String> lossAfter(SchedulePlan present) {
    if (!hasStorageOf(present))
      return Optional.of("the schedule writes to " + present.target.location()
          + (present.target.endpoint().isEmpty() ? "" : " at " + present.target.endpoint())
          + ", where backups would no longer be taken or pruned");
    if (terms.keep() < present.terms.keep())
      return Optional
          .of("the schedule keeps " + present.terms.keep() + " full backups, and would delete all but " + terms.keep());
    if (terms.retentionSeconds() < present.terms.retentionSeconds())
      return Optional.of("the schedule keeps backups for " + ScheduleTerms.span(present.terms.retentionSeconds())
          + ", and would delete them after " + ScheduleTerms.span(terms.retentionSeconds()));
    if (present.terms.hasIncrements() && !terms.hasIncrements())
      return Optional.of("the schedule takes incremental backups, and would stop that");
    return Optional.empty();
  }

  void writeTo(ByteWriter out) { order(ScheduleStep.SET).writeTo(out); }

  static SchedulePlan readFrom(ByteReader in) { return of(JobOrder.readFrom(in)); }
}
