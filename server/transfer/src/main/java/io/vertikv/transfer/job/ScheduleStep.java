package io.vertikv.transfer.job;

import java.util.Optional;

/** The kinds of jobs that belong to the backup schedule. Records have their names. */
public enum ScheduleStep {
  /** Checks the target of an operator's plan. The plan is in force when the job has succeeded. */
  SET("schedule check"),
  /** As {@link #SET}, for an operator who accepts the loss of backups. */
  FORCED_SET("schedule check"),
  /** Checks the target at a cluster that has become the primary. */
  TAKE_OVER("schedule takeover"),
  FULL("scheduled full backup"),
  INCREMENTAL("scheduled incremental backup"),
  PRUNE("scheduled prune");

  private final String label;

  ScheduleStep(String label) { this.label = label; }

  /** For people. */
  public String label() { return label; }

  boolean setsPlan() { return this == SET || this == FORCED_SET; }

  /** The step of a job; empty: the job does not belong to the schedule. */
  static Optional<ScheduleStep> of(Job job) {
    return job.order().goal() instanceof JobOrder.Scheduled goal ? Optional.of(goal.step()) : Optional.empty();
  }
}
