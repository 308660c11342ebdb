package io.vertikv.placement.lease;

import java.util.function.Consumer;
import java.util.function.Predicate;

/** The record of retention leases at one replica of the placement group. On the group's loop, except where a method says otherwise. */
public final class LeaseLog {
  private record Pending(StoredLeases record, Consumer<Boolean> done) {}

  private final Predicate<StoredLeases> log;
  private volatile StoredLeases applied;
  private Consumer<LeaseNotice> listener = _ -> {};
  /** Null: no change is under way. */
  private Pending pending;

  /** @param log proposes a record; false: the log has not taken it */
  public LeaseLog(StoredLeases found, Predicate<StoredLeases> log) {
    applied = found;
    this.log = log;
  }

  /** Before the start. The listener gets each notice before this store can use a timestamp that came with it, on any thread. */
  public void announceTo(Consumer<LeaseNotice> store) {
    listener = store;
  }

  /** Passes on a notice that has come with timestamps. Any thread. */
  public void announce(LeaseNotice notice) {
    if (!notice.isNone()) listener.accept(notice);
  }

  /** As this replica has applied it, which may be behind unless it leads. Any thread. */
  public StoredLeases stored() {
    return applied;
  }

  /**
   * Proposes the next record. Only one change may be under way, and only at a leader that has just issued a timestamp.
   *
   * @param done gets true once the record is applied; false: it was not proposed, or the next leader decides on it
   */
  public void replace(StoredLeases next, Consumer<Boolean> done) {
    if (pending != null) throw new IllegalStateException("two changes of the leases are under way");
    if (log.test(next)) pending = new Pending(next, done);
    else done.accept(false);
  }

  /** This replica has applied the record. A leader's own store takes its timestamps without a message, so it gets the notice here. */
  public void applied(StoredLeases record, boolean leads) {
    if (leads) announce(record.notice());
    applied = record;
  }

  /** Answers the change that is under way, if it has been applied. */
  public void answerApplied() {
    if (pending != null && pending.record.equals(applied)) end(true);
  }

  /** Answers a change that was proposed in a term that has ended. */
  public void leadershipLost() {
    if (pending != null) end(false);
  }

  private void end(boolean isApplied) {
    Consumer<Boolean> done = pending.done;
    pending = null;
    done.accept(isApplied);
  }
}
