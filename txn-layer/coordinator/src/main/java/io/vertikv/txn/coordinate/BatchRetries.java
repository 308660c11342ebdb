package io.vertikv.txn.coordinate;

import io.vertikv.store.loop.Backoff;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.region.RegionFailure;
import java.util.List;
import java.util.function.Predicate;

/** Ends a {@link TransactionBatch} that has not committed: each member either fails, or goes back to the scheduler for another attempt. */
final class BatchRetries {
  static final RegionFailure CHANGED = new RegionFailure.Unavailable("its keys keep changing");
  static final RegionFailure CONTENDED = new RegionFailure.Unavailable("other clients keep changing the same keys");
  static final RegionFailure EXPIRING = new RegionFailure.Unavailable("its keys keep expiring before the commit");
  static final RegionFailure REFUSED = new RegionFailure.Unavailable(
      "its regions have not accepted the commit in time");
  private static final int PAUSE_MILLIS_MAX = 64;

  private final TransactionBatch batch;
  private final Coordinator home;
  private final BatchMembers members;

  BatchRetries(TransactionBatch batch) {
    this.batch = batch;
    this.home = batch.home;
    this.members = batch.members;
  }

  /** Handles the refusal of a lock, a read or a scan. No step of the batch is under way, and nothing was written. */
  void refused(RegionFailure failure) {
    if (Coordinator.hasMoved(failure)) retryAfterBackoff(Coordinator.MOVING);
    else if (failure instanceof RegionFailure.Deadlock || failure == CHANGED) retryAfterBackoff(failure);
    else if (failure == ScanPhase.INTERFERENCE)
      retryAfterBackoff(new RegionFailure.Unavailable("other transactions are scanning all keys too"));
    else if (failure instanceof RegionFailure.TooLarge && members.size() == 1) retryOnWorker(failure);
    else failed(failure);
  }

  /** A worker can read in parts what is too large for one reading. */
  private void retryOnWorker(RegionFailure tooLarge) {
    Member member = members.get(0);
    if (member.place == Member.Place.WORKER || !home.mayLeaveLoop(member.operation)) {
      failed(tooLarge);
      return;
    }
    member.readsInParts = true;
    member.place = Member.Place.WORKER;
    retryAtOnce();
  }

  /** Handles a failure after which nothing is written. In a batch of several members only one may have caused it, so each member tries by itself. */
  void failed(RegionFailure failure) {
    if (failure instanceof RegionFailure.OtherSettings) {
      batch.end();
      members.handBack(failure);
    } else if (members.size() == 1 || batch.haveAllWaitedForSameUnits() && isTimeout(failure)) {
      batch.end();
      members.fail(_ -> failure).forEach(home.scheduler()::resubmit);
    } else {
      if (failure instanceof RegionFailure.TooLarge) home.scheduler().read(ReadUnits.BYTES_MAX, members.size());
      isolate(_ -> true);
      retryAtOnce();
    }
  }

  private static boolean isTimeout(RegionFailure failure) {
    return failure instanceof RegionFailure.LockTimeout || failure instanceof RegionFailure.Unavailable;
  }

  /**
   * Handles a commit whose outcome is not known. A member that has written nothing certainly has no effect, and is tried again. It fails instead if
   * its pipeline has other members in this batch, because it might then run behind a later one.
   */
  void commitUnknown(RegionFailure failure) {
    members.reportChanges(batch.tx);
    batch.end();
    members.fail(member -> {
      if (member.footprint.wrote) return failure;
      return member.pipeline.running == 1 ? null : new RegionFailure.Unavailable("no leader has answered");
    }).forEach(home.scheduler()::resubmit);
  }

  /** Gives each suspect a batch of its own from now on. If no member is a suspect, all are. */
  void isolate(Predicate<Member> suspect) {
    boolean anySuspect = members.any(suspect);
    for (Member member : members.all()) if (!anySuspect || suspect.test(member)) member.batchMax = 1;
  }

  /**
   * The attempt has lost against other transactions or a moving region. The members begin again in batches of half the size, after a growing pause.
   *
   * @param reason the failure of the members whose deadline has passed
   */
  void retryAfterBackoff(RegionFailure reason) {
    if (members.any(member -> member.place == Member.Place.WORKER))
      Coordinator.LOG.debug("a slow script over several regions has lost an attempt: {}", reason);
    long nowNanos = home.loop().nanoTime();
    int size = members.size();
    int losses = members.get(0).losses;
    batch.endBeforeRetry();
    List<MemberPipeline> left = members.fail(member -> {
      if (reason == EXPIRING && size == 1) member.noteExpiredAttempt(nowNanos + home.patienceNanos());
      // The conflicts of shared batches fail a member only after an attempt alone and with all its locks, however long those batches took.
      boolean goesOn = (reason == CONTENDED || reason == CHANGED || reason == EXPIRING
          || reason == RegionFailure.PAST_DEADLINE)
          && member.place == Member.Place.SHARED
          && !(size == 1 && member.locksAll());
      if (member.isLate(nowNanos) && !goesOn) return reason;
      member.losses++;
      if (size > 1) member.batchMax = member.onlyReads() && member.locksAll() ? 1 : size / 2;
      return null;
    });
    Runnable resubmit = () -> left.forEach(home.scheduler()::resubmit);
    // A blind attempt needs no pause: the read that follows waits for what was in its way.
    if (batch.tx.access().isBlind()) resubmit.run();
    else
      home.loop().schedule(home.random().nextInt(1 + (int) Backoff.millisAfter(losses, 1, PAUSE_MILLIS_MAX)), resubmit);
  }

  /** The members begin again without a pause, and this attempt does not count as a loss. */
  void retryAtOnce() {
    batch.endBeforeRetry();
    members.fail(_ -> null).forEach(home.scheduler()::resubmit);
  }
}
