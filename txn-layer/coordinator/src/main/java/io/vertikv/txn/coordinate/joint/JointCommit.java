package io.vertikv.txn.coordinate.joint;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.raftlog.JointAppend;
import io.vertikv.txn.Tx;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.region.JointRegion;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * One transaction that is committed by a {@link JointAppend}. Each loop checks the parts in its regions, which then stop their intake. The last loop to vote
 * decides, and all write their entries with one timestamp. Nothing is durable or visible until the log has the last entry.
 */
final class JointCommit {
  /** So long regions wait for a loop that is busy; then the transaction takes two phases, which stop nobody. */
  private static final int WAIT_MILLIS_MAX = 20;

  private final long settings;
  private final boolean announces;
  private final Loop caller;
  private final JointCommits.Listener told;
  private final List<Share> shares = new ArrayList<>(2);
  // Guarded by this object.
  private boolean decided;
  private int votes;
  private int entries;
  private int uncommitted;
  private long commitTs;
  /** The regions hold back their later announcements until the coordinator has the outcome. Fixed by the last vote. */
  private boolean holdsBack;

  JointCommit(long settings, boolean announces, Loop caller, JointCommits.Listener told) {
    this.settings = settings;
    this.announces = announces;
    this.holdsBack = announces;
    this.caller = caller;
    this.told = told;
  }

  /** Before the start. */
  synchronized void add(Prewrite prewrite, JointCommits.Replica replica) {
    shareOf(replica.loop()).parts.add(new Part(prewrite, replica.region()));
    uncommitted++;
  }

  private Share shareOf(Loop loop) {
    for (Share share : shares) if (share.loop == loop) return share;
    shares.add(new Share(loop));
    return shares.getLast();
  }

  List<Share> shares() { return shares; }

  private synchronized boolean isDecided() { return decided; }

  /** A later transaction in another of its regions depends on the announcing one through this commit. */
  private synchronized void followsAnnouncement() {
    holdsBack = true;
  }

  private synchronized boolean holdsBack() { return holdsBack; }

  /** True for the last vote, unless the commit was given up. */
  private synchronized boolean vote(long leastTs, int ofShare) {
    commitTs = Math.max(commitTs, leastTs);
    entries += ofShare;
    if (decided || ++votes < shares.size()) return false;
    decided = true;
    return true;
  }

  private void commit(Share last) {
    JointAppend append;
    long ts;
    synchronized (this) {
      append = new JointAppend(entries);
      ts = commitTs;
    }
    for (Share share : shares) if (share != last) share.loop.execute(() -> share.commit(ts, append));
    last.commit(ts, append);
  }

  /** Does nothing once it is decided. */
  private void giveUp(Runnable outcome) {
    synchronized (this) {
      if (decided) return;
      decided = true;
    }
    for (Share share : shares) share.loop.execute(share::abort);
    caller.execute(outcome);
  }

  private synchronized void partCommitted() {
    long ts = commitTs;
    if (--uncommitted == 0) tell(() -> told.committed(ts));
  }

  private synchronized void partUnconfirmed() {
    if (uncommitted > 0) tell(told::unknown);
    uncommitted = -1;
  }

  private void tell(Runnable outcome) {
    caller.execute(outcome);
    if (holdsBack()) caller.execute(() -> shares.forEach(share -> share.loop.execute(share::releaseAnnouncements)));
  }

  /** The parts on one loop. Belongs to that loop. */
  final class Share {
    final Loop loop;
    private final List<Part> parts = new ArrayList<>();
    private final List<Runnable> releases = new ArrayList<>(0);
    private int prepared;
    /** Null: it has not begun, or has ended. */
    private Runnable ended;
    private Loop.Cancellable timer;

    private Share(Loop loop) { this.loop = loop; }

    /** @param then runs when its regions are open again */
    void prepare(Runnable then) {
      if (isDecided()) {
        then.run();
        return;
      }
      ended = then;
      long leastTs = 0;
      int logged = 0;
      for (Part part : parts) {
        JointRegion.Vote vote = part.region.prepare(part, part.prewrite::writtenBytes);
        if (vote != null) prepared++;
        if (vote == null || part.prewrite.verdict() != Prewrite.Verdict.PREPARED) {
          giveUp(vote == null ? told::declined : () -> told.refused(part.prewrite));
          return;
        }
        leastTs = Math.max(leastTs, vote.leastTs());
        part.announcements = vote.announcements();
        if (part.announcements.arePending()) followsAnnouncement();
        // An entry keeps the append behind what the check has read.
        part.needsEntry = vote.restsOnLog() || part.prewrite.changesRegion();
        if (part.needsEntry) logged++;
      }
      if (vote(leastTs, logged)) JointCommit.this.commit(this);
      else timer = loop.schedule(WAIT_MILLIS_MAX, () -> giveUp(told::declined));
    }

    private void commit(long ts, JointAppend append) {
      boolean holds = holdsBack();
      for (Part part : parts) {
        part.committing = true;
        part.region.commit(part, ts, part.needsEntry ? append : null);
        if (holds) releases.add(part.announcements.holdBack(announces));
      }
      end();
    }

    private void releaseAnnouncements() { releases.forEach(Runnable::run); }

    private void abort() {
      if (ended == null) return;
      for (Part part : parts.subList(0, prepared)) part.region.abort();
      end();
    }

    private void end() {
      if (timer != null) timer.cancel();
      Runnable then = ended;
      ended = null;
      then.run();
    }
  }

  /** The transaction in one region: first its check, and then its writes. */
  private final class Part implements RegionOperation {
    final Prewrite prewrite;
    final JointRegion region;
    JointRegion.Announcements announcements;
    boolean needsEntry;
    boolean committing;

    Part(Prewrite prewrite, JointRegion region) {
      this.prewrite = prewrite;
      this.region = region;
    }

    @Override
    public Mode mode() { return Mode.WRITE; }

    @Override
    public void keys(Consumer<byte[]> each) { prewrite.keys(each); }

    @Override
    public void run(Tx tx) {
      if (committing) prewrite.commitChecked(tx);
      else prewrite.checkOnly(tx, settings);
    }

    @Override
    public void completed() { partCommitted(); }

    @Override
    public void failed(RegionFailure failure) {
      if (committing) partUnconfirmed();
      else giveUp(told::declined);
    }
  }
}
