package io.vertikv.txn.coordinate;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.Announcement;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.Decision;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.Prewrite.Verdict;
import io.vertikv.txn.action.TransactionRecord.State;
import io.vertikv.txn.coordinate.gather.GatheredTx;
import io.vertikv.txn.coordinate.gather.GatheredUnit;
import io.vertikv.txn.coordinate.joint.JointCommits;
import io.vertikv.txn.coordinate.step.CommitPhase;
import io.vertikv.txn.coordinate.step.StepWindow;
import io.vertikv.txn.coordinate.step.TransactionResolver;
import io.vertikv.txn.region.RegionFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.Function;

/** Prewrites what a transaction has written, as a rule in all regions at once, and says what came of it. */
final class PrewritePhase {
  interface Listener {
    /** The transaction is committed, as any reader of a part of it will see. The tasks for after the commit have run. */
    void committed();

    /**
     * Nothing was done, and it may be tried anew.
     *
     * @param conflict somebody has changed what was read, or is about to; else regions have moved, or were closed for a moment
     */
    void lost(boolean conflict);

    /** Nothing was done, or {@link RegionFailure.Unknown}. */
    void failed(RegionFailure failure);

    /** A region has answered, and others may be left. */
    default void progressed() {}

    /** For a part that {@linkplain Prewrite#closedSince needs a closure}: the task sends it. */
    default void beforeClosedPart(Prewrite part, Runnable send) {
      send.run();
    }

    /** Before {@link #lost}: a unit of this part has changed, or another transaction holds it. */
    default void conflictIn(Prewrite part) {}

    /** Before {@link #lost} or {@link #failed}: a region has not confirmed this part. @param failure null: see its verdict */
    default void notPrepared(Prewrite part, RegionFailure failure) {}

    /**
     * Before {@link #committed}, if this coordinator commits it. The parts of both lists are in the same order. Returns the milliseconds for which the
     * commit may wait for the next prewrites.
     */
    default long committing(List<Prewrite> parts, List<CommitPhase.Part> commits) { return 0; }

    /** Before {@link #committed}, in place of {@link #committing}: all writes have this version, and no region holds a unit. */
    default void committedJointly(long commitTs) {}

    /** After the outcome: the regions have released its units, or could not be reached. */
    default void released() {}
  }

  /** A region loads the units that it checks, unless they are locked. If they take more than this, regions prewrite one after the other. */
  private static final long AT_ONCE_BYTES_MAX = 128L << 20;
  private static final int HEARTBEAT_MILLIS = 1_000;

  private final Coordinator home;
  private final List<Prewrite> parts;
  private final long settings;
  private final Listener told;
  /** The transaction's own list of tasks for after the commit; emptied when they have run. */
  private final List<Runnable> tasks;
  /** Records that are prepared, or may be. */
  private final List<byte[]> prepared = new ArrayList<>();
  private Loop.Cancellable heartbeat = () -> {};
  private int open;
  private boolean all = true;
  private boolean conflict;
  /** No later attempt can succeed. */
  private boolean changed;
  private RegionFailure refusal;

  private PrewritePhase(Coordinator home, List<Prewrite> parts, GatheredTx tx, Listener told) {
    this.home = home;
    this.parts = parts;
    this.settings = tx.settingsNumber();
    this.tasks = tx.following();
    this.told = told;
  }

  /** @param locked each unit was locked before it was read */
  static void of(Coordinator home, GatheredTx tx, List<Prewrite> plan, boolean locked, Listener told) {
    new PrewritePhase(home, plan, tx, told).prewrite(!locked && tx.bytes() > AT_ONCE_BYTES_MAX);
  }

  /**
   * On the thread that has the transaction.
   *
   * @param locker   the name under which the transaction has read, and locked if it has
   * @param unique   a random number, for the name of its records
   * @param holderOf the committed transaction that may still hold a unit, or null
   */
  static List<Prewrite> plan(Coordinator home, GatheredTx tx, TransactionId locker, long unique,
      Function<GatheredUnit, CommitPhase.Part> holderOf) {
    // Regions refuse what is old by their clocks, which are known only now.
    return new PrewritePlan(home, tx, locker, new TransactionId(tx.clock().clockMillis(), unique), holderOf)
        .prewrites();
  }

  private void prewrite(boolean inTurn) {
    long bytes = 0;
    for (Prewrite part : parts) bytes += part.valueBytes();
    if (home.work() != null && bytes > home.work().writeBytesMax()) {
      told.failed(new RegionFailure.TooLarge(bytes, home.work().writeBytesMax()));
      told.released();
      return;
    }
    open = parts.size();
    if (inTurn) prewriteAll(1);
    else if (!commitsJointly()) prewriteAll(StepWindow.STEPS_MAX);
  }

  /** After a loss, the parts that had to wait for their turn are not sent. */
  private void prewriteAll(int atOnce) {
    StepWindow.send(parts, atOnce, (part, ended) -> {
      if (!all) {
        partEnded();
        ended.run();
        return;
      }
      if (part.closedSince() != 0) told.beforeClosedPart(part, () -> send(part, ended));
      else send(part, ended);
    });
  }

  private void send(Prewrite part, Runnable ended) {
    home.steps().ask(part, settings, failure -> {
      prewritten(part, failure);
      ended.run();
    });
  }

  private boolean commitsJointly() {
    if (!home.commitsJointly() || parts.getFirst().commitsAtOnce()) return false;
    for (Prewrite part : parts) if (!part.mayCommitJointly()) return false;
    return home.jointCommits()
        .start(new JointCommits.Request(parts, settings, Announcement.lastOf(tasks) != null, home.loop(), new Joint()));
  }

  private final class Joint implements JointCommits.Listener {
    @Override
    public void committed(long commitTs, Runnable announced) {
      home.counters().joint.increment();
      home.jointDeclines().committed();
      for (Prewrite part : parts) home.answers().prewritten(part.key(), true);
      afterDelivery(() -> {
        announced.run();
        told.committedJointly(commitTs);
        committedAtOnce(Verdict.PREPARED, null);
      });
    }

    @Override
    public void refused(Prewrite part) {
      if (part.verdict() == Verdict.MUST_READ) home.answers().prewritten(part.key(), false);
      if (part.verdict() == Verdict.CONFLICT) told.conflictIn(part);
      told.notPrepared(part, null);
      changed = part.verdict() == Verdict.CHANGED;
      committedAtOnce(part.verdict(), null);
    }

    @Override
    public void declined() {
      home.jointDeclines().declined();
      prewriteAll(StepWindow.STEPS_MAX);
    }

    @Override
    public void unknown() { rolledBack(null); }

    @Override
    public void inDoubt() {
      home.counters().inDoubt.increment();
      rollBackByPrimary();
    }
  }

  /** The primary's region alone decides about a wide transaction, whose prewrites may take longer than that region waits for a coordinator. */
  private void keepPrimaryAlive() {
    heartbeat = home.loop().schedule(HEARTBEAT_MILLIS, () -> {
      keepPrimaryAlive();
      home.steps().ask(new Decision(Decision.Intent.CHECK, parts.getFirst().key()), _ -> {});
    });
  }

  private void prewritten(Prewrite part, RegionFailure failure) {
    told.progressed();
    if (failure != null) refusal = failure;
    if (failure == null && part.verdict() == Verdict.CONFLICT) told.conflictIn(part);
    if (failure == null && part.verdict() == Verdict.CHANGED) changed = true;
    if (failure != null || part.verdict() != Verdict.PREPARED) told.notPrepared(part, failure);
    if (part.commitsAtOnce()) {
      committedAtOnce(part.verdict(), failure);
      return;
    }
    all &= failure == null && part.verdict() == Verdict.PREPARED;
    conflict |= failure == null && part.verdict() == Verdict.CONFLICT;
    if (failure == null ? part.verdict() == Verdict.PREPARED : failure instanceof RegionFailure.Unknown)
      prepared.add(part.key());
    if (failure != null || part.verdict() == Verdict.MUST_READ) home.answers().prewritten(part.key(), false);
    else if (part.verdict() == Verdict.PREPARED) home.answers().prewritten(part.key(), true);
    if (all && part == parts.getFirst() && TransactionResolver.isWide(parts.size())) keepPrimaryAlive();
    partEnded();
  }

  private void partEnded() {
    if (--open > 0) return;
    heartbeat.cancel();
    byte[] primary = parts.getFirst().key();
    if (conflict || changed) home.counters().conflicts.increment();
    if (all) {
      // The transaction is committed, and holds its units until no later transaction's messages can overtake its own.
      afterDelivery(() -> {
        commit(primary);
        committed();
      });
    } else if (prepared.size() < parts.size()) {
      // One record will never be prepared, so no node can commit, and the primary need not be reached.
      home.settlement().rollBackEach(prepared, () -> rolledBack(State.ROLLED_BACK));
    } else {
      rollBackByPrimary();
    }
  }

  /** All parts may be prepared, so another node may have committed the transaction. */
  private void rollBackByPrimary() {
    List<byte[]> others = parts.subList(1, parts.size()).stream().map(Prewrite::key).toList();
    home.settlement().rollBack(parts.getFirst().key(), others, this::rolledBack);
  }

  private void committedAtOnce(Verdict verdict, RegionFailure failure) {
    if (failure == null && verdict == Verdict.PREPARED) {
      committed();
      told.released();
      return;
    }
    conflict = failure == null && verdict == Verdict.CONFLICT;
    if (conflict || changed) home.counters().conflicts.increment();
    rolledBack(failure instanceof RegionFailure.Unknown ? null : State.ROLLED_BACK);
  }

  /** The transaction's timestamp is the greatest of its prewrites; see {@link Decision}. */
  private void commit(byte[] primary) {
    LongSummaryStatistics stamps = parts.stream().mapToLong(Prewrite::ts).summaryStatistics();
    if (stamps.getMin() > 0) {
      CommitPhase phase = new CommitPhase(home.steps(), parts, stamps.getMax(), told::released);
      phase.start(told.committing(parts, phase.parts()), home.handovers().isMainStore());
    } else {
      home.settlement().findTsAndCommit(primary, told::released);
    }
  }

  /** Runs the tasks, and goes on when their announcements are delivered. */
  private void afterDelivery(Runnable next) {
    Announcement last = Announcement.lastOf(tasks);
    runTasks();
    if (last == null) next.run();
    else last.whenDelivered(home.loop(), next);
  }

  /** The defect of one task must not keep the members of a batch from their replies. */
  private void runTasks() {
    for (Runnable task : tasks) home.runApart(task);
    tasks.clear();
  }

  private void committed() {
    runTasks();
    home.counters().committed.increment();
    told.committed();
  }

  private void rolledBack(State state) {
    if (state == State.ROLLED_BACK) home.counters().rolledBack.increment();
    if (state == null) told.failed(new RegionFailure.Unknown("it is not known whether the transaction was committed"));
    // Somebody else has found all parts prepared before they were rolled back.
    else if (state == State.COMMITTED) committed();
    else if (changed) told.failed(new RegionFailure.Conflict());
    else if (isFinal(refusal)) told.failed(refusal);
    else told.lost(conflict);
    told.released();
  }

  /** To try again would be vain, or has to begin elsewhere. */
  private static boolean isFinal(RegionFailure failure) {
    return failure instanceof RegionFailure.DiskFull || failure instanceof RegionFailure.TooLarge
        || failure instanceof RegionFailure.Defect || failure instanceof RegionFailure.OtherSettings;
  }
}
