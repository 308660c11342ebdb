package io.vertikv.txn.coordinate.step;

import io.vertikv.txn.Version;
import io.vertikv.txn.action.Decision;
import io.vertikv.txn.action.Decision.Intent;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.TransactionRecord.State;
import java.util.List;

/**
 * Commits a transaction that is prepared in all its regions: the primary record, then the others, and then the primary is forgotten. What cannot be
 * reached is left to {@code TransactionCleaner}.
 *
 * <p>Under load the other records are committed with the next batch's prewrites, whose entries they share. If this store leads the regions, and the next
 * batch will have the same ones, the primary waits too, and the other regions APPLY beside it. That saves a round of syncs, but their records need a
 * further step, which would be an entry of its own in a region without a later prewrite.
 */
public final class CommitPhase {
  private enum Step {
    /** For the primary. */
    WAITING,
    /** Its writes are being applied, and its record stays. */
    APPLYING,
    /** That is done. */
    APPLIED,
    /** Its record is being deleted, or is gone. */
    ENDING
  }

  private final StepBatcher steps;
  private final long commitTs;
  private final List<Part> parts;
  /** Null once it has run: kept rows refer to this object, and must not keep its batch in memory. */
  private Runnable released;
  private boolean decided;
  private boolean primaryWaits;
  /** The events before the other records may be committed: the primary's answer, and perhaps the next prewrites. */
  private int othersAwait = 1;
  /** Parts that hold their units, and records other than the primary. */
  private int holding;
  private int records;

  /** @param released runs once, when no region holds units any more, or one cannot be reached */
  public CommitPhase(StepBatcher steps, List<Prewrite> prewrites, long commitTs, Runnable released) {
    this.steps = steps;
    this.commitTs = commitTs;
    this.parts = prewrites.stream().map(prewrite -> new Part(prewrite.key())).toList();
    this.released = released;
    holding = parts.size();
    records = parts.size() - 1;
  }

  /** In the order of the prewrites. */
  public List<Part> parts() { return parts; }

  /**
   * @param waitMillis   the longest wait for the next prewrites; 0: none are expected
   * @param leadsRegions this store leads most regions of the cluster
   */
  public void start(long waitMillis, boolean leadsRegions) {
    // The steps of a wider transaction leave a window at a time.
    boolean isNarrow = parts.size() <= StepWindow.STEPS_MAX;
    boolean repeats = isNarrow && leadsRegions
        && steps.repeatsRegions(parts.stream().map(part -> part.record).toList());
    if (waitMillis > 0 && repeats) {
      primaryWaits = true;
      steps.sendInNextRound(waitMillis, this::applyAll);
      return;
    }
    if (waitMillis > 0 && isNarrow) {
      othersAwait++;
      steps.postpone(waitMillis, this::commitOthersIfDue);
    }
    commitPrimary();
  }

  private void applyAll() {
    primaryWaits = false;
    commitPrimary();
    for (Part other : parts.subList(1, parts.size())) other.hurry();
  }

  private void commitPrimary() {
    Part primary = parts.getFirst();
    // A primary without others is deleted at its commit.
    primary.step = records == 0 ? Step.ENDING : Step.APPLYING;
    Decision commit = primary.decision(Intent.COMMIT, true);
    steps.ask(commit, failure -> {
      decided = failure == null && commit.state() == State.COMMITTED;
      primary.applied(failure == null ? commit.versionTs() : 0);
      commitOthersIfDue();
    });
  }

  private void commitOthersIfDue() {
    if (--othersAwait > 0) return;
    StepWindow.send(parts.subList(1, parts.size()), StepWindow.STEPS_MAX, (other, ended) -> {
      if (other.step == Step.WAITING) {
        other.commit(ended);
        return;
      }
      if (other.step == Step.APPLIED && decided) other.deleteRecord();
      ended.run();
    });
  }

  private void recordEnded() {
    if (--records == 0) steps.postpone(new Decision(Intent.FORGET, parts.getFirst().record), _ -> {});
  }

  /** The transaction in one region. */
  public final class Part {
    public final byte[] record;
    private Step step = Step.WAITING;
    private long versionTs = Version.UNDECIDED;
    private boolean holds = true;

    private Part(byte[] record) { this.record = record; }

    /** The version that its writes have got; {@link Version#UNDECIDED}: not known, perhaps for ever. */
    public long commitTs() {
      return versionTs;
    }

    /** True while its region may still hold its units. */
    public boolean holds() { return holds; }

    /** True while a prewrite that is sent now finds the record, from which the region can tell {@link #commitTs}. */
    public boolean keepsRecord() {
      return step == Step.APPLYING;
    }

    /** Applies its writes now, without waiting for the next prewrites or for the primary. */
    public void hurry() {
      if (primaryWaits) steps.sendPostponed();
      if (step != Step.WAITING) return;
      step = Step.APPLYING;
      Decision apply = decision(Intent.APPLY, true);
      steps.ask(apply, failure -> {
        applied(failure == null ? apply.versionTs() : 0);
        if (decided) deleteRecord();
      });
    }

    private void commit(Runnable ended) {
      step = Step.ENDING;
      if (!decided) {
        applied(0);
        ended.run();
        return;
      }
      Decision commit = decision(Intent.COMMIT, true);
      steps.ask(commit, failure -> {
        if (failure == null) recordEnded();
        applied(failure == null ? commit.versionTs() : 0);
        ended.run();
      });
    }

    private void deleteRecord() {
      step = Step.ENDING;
      steps.postpone(decision(Intent.COMMIT, false), failure -> {
        if (failure == null) recordEnded();
      });
    }

    private Decision decision(Intent intent, boolean askForVersion) {
      Decision decision = new Decision(intent, false, commitTs, record);
      return askForVersion ? decision.askingForVersion() : decision;
    }

    /** @param ts 0: not known */
    private void applied(long ts) {
      if (ts != 0) versionTs = ts;
      holds = false;
      if (step == Step.APPLYING) step = Step.APPLIED;
      if (--holding > 0) return;
      released.run();
      released = null;
    }
  }
}
