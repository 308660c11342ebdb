package io.vertikv.txn.coordinate.joint;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.raftlog.JointAppend;
import io.vertikv.txn.Tx;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.region.JointPart;
import io.vertikv.txn.region.JointRegion;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * One transaction whose regions this store leads, committed without records. Each loop checks the parts in its regions, which then stop their intake. The
 * last loop to vote decides, and all write their entries with one timestamp. Nothing is visible until all entries are committed. On a single node they are
 * one {@link JointAppend}, and in a cluster a {@link ProvisionalCommit}.
 */
final class JointCommit {
  /** So long regions wait for a loop that is busy; then the transaction takes two phases, which stop nobody. */
  private static final int WAIT_MILLIS_MAX = 20;

  private enum Stage {
    VOTING,
    /** Nothing was written, and nothing will be. */
    DECLINED,
    WRITING,
    /** Of a replicated commit: all parts are logged. */
    CONFIRMED,
    /** The coordinator has its outcome. */
    ENDED
  }

  private final JointCommits.Request request;
  private final Consumer<JointCommit> onRegionsFree;
  private final List<Share> shares = new ArrayList<>(2);
  private final List<JointRegion> regions = new ArrayList<>();
  /** Null on a single node. */
  private final ProvisionalCommit provisional;
  // Guarded by this object.
  private Stage stage = Stage.VOTING;
  private int votes;
  private int entries;
  private int uncommitted;
  private long commitTs;
  /** The regions hold back their later announcements until the coordinator's are delivered. Fixed by the last vote. */
  private boolean holdsBack;

  /** @param onRegionsFree for a replicated commit: runs once, when its regions can take part in the next one */
  JointCommit(JointCommits.Request request, boolean isReplicated, Consumer<JointCommit> onRegionsFree) {
    this.request = request;
    this.onRegionsFree = onRegionsFree;
    this.holdsBack = request.announces();
    this.provisional = isReplicated ? new ProvisionalCommit(this::decided) : null;
  }

  /** Before the start, the primary first. */
  synchronized void add(Prewrite prewrite, JointCommits.Replica replica) {
    JointPart logged = provisional == null ? null : provisional.add(prewrite, replica);
    shareOf(replica.loop()).parts.add(new Part(prewrite, replica.region(), logged));
    regions.add(replica.region());
    uncommitted++;
  }

  private Share shareOf(Loop loop) {
    for (Share share : shares) if (share.loop == loop) return share;
    shares.add(new Share(loop));
    return shares.getLast();
  }

  List<Share> shares() { return shares; }

  List<JointRegion> regions() { return regions; }

  private synchronized Stage stage() { return stage; }

  /** False if the commit is in another stage. */
  private synchronized boolean advance(Stage from, Stage to) {
    if (stage != from) return false;
    stage = to;
    return true;
  }

  /** A later transaction in another of its regions depends on the announcing one through this commit. */
  private synchronized void followsAnnouncement() {
    holdsBack = true;
  }

  private synchronized boolean holdsBack() { return holdsBack; }

  /** True for the last vote, unless the commit was declined. */
  private synchronized boolean vote(long leastTs, int ofShare) {
    commitTs = Math.max(commitTs, leastTs);
    entries += ofShare;
    return ++votes == shares.size() && advance(Stage.VOTING, Stage.WRITING);
  }

  private void write(Share last) {
    JointAppend append;
    long ts;
    synchronized (this) {
      append = provisional == null ? new JointAppend(entries) : null;
      ts = commitTs;
    }
    for (Share share : shares) if (share != last) share.loop.execute(() -> share.write(ts, append));
    last.write(ts, append);
  }

  /** The transaction takes two phases. Does nothing after the last vote. */
  void decline() {
    endVoting(request.listener()::declined);
  }

  private boolean endVoting(Runnable outcome) {
    if (!advance(Stage.VOTING, Stage.DECLINED)) return false;
    for (Share share : shares) share.loop.execute(share::abort);
    if (provisional != null) onRegionsFree.accept(this);
    request.caller().execute(outcome);
    return true;
  }

  /** Runs once, after the last vote. */
  private void decided(boolean confirmed) {
    advance(Stage.WRITING, confirmed ? Stage.CONFIRMED : Stage.ENDED);
    if (!confirmed) tellFailure(request.listener()::inDoubt);
    onRegionsFree.accept(this);
    tellIfCommitted();
  }

  private void partEnded() {
    synchronized (this) {
      uncommitted--;
    }
    tellIfCommitted();
  }

  /** A replicated part that fails after the confirmation is committed all the same. */
  private void partFailed() {
    if (endVoting(request.listener()::declined) || stage() == Stage.DECLINED) return;
    if (provisional != null) provisional.giveUp();
    else if (advance(Stage.WRITING, Stage.ENDED)) tellFailure(request.listener()::unknown);
    partEnded();
  }

  private synchronized void tellIfCommitted() {
    if (uncommitted > 0 || !advance(provisional == null ? Stage.WRITING : Stage.CONFIRMED, Stage.ENDED)) return;
    long ts = commitTs;
    request.caller().execute(() -> request.listener().committed(ts, this::releaseAnnouncements));
  }

  private void tellFailure(Runnable outcome) {
    request.caller().execute(outcome);
    request.caller().execute(this::releaseAnnouncements);
  }

  private void releaseAnnouncements() {
    if (holdsBack()) for (Share share : shares) share.loop.execute(() -> share.releases.forEach(Runnable::run));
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
      if (stage() != Stage.VOTING) {
        then.run();
        return;
      }
      ended = then;
      long leastTs = 0;
      int logged = 0;
      for (Part part : parts) {
        LongSupplier bytes = provisional == null ? part.prewrite::writtenBytes : part.prewrite::recordBytes;
        JointRegion.Vote vote = part.region.prepare(part, bytes, provisional != null);
        if (vote != null) prepared++;
        if (vote == null || part.prewrite.verdict() != Prewrite.Verdict.PREPARED) {
          endVoting(vote == null ? request.listener()::declined : () -> request.listener().refused(part.prewrite));
          return;
        }
        leastTs = Math.max(leastTs, vote.leastTs());
        part.announcements = vote.announcements();
        if (part.announcements.arePending()) followsAnnouncement();
        // An entry keeps the append behind what the check has read.
        part.needsEntry = vote.restsOnLog() || part.prewrite.changesRegion();
        if (part.needsEntry) logged++;
      }
      if (vote(leastTs, logged)) JointCommit.this.write(this);
      else timer = loop.schedule(WAIT_MILLIS_MAX, JointCommit.this::decline);
    }

    private void write(long ts, JointAppend append) {
      // A region of a replicated commit has failed since the vote.
      if (provisional != null && stage() != Stage.WRITING) {
        abort();
        return;
      }
      boolean holds = holdsBack();
      for (Part part : parts) {
        part.committing = true;
        if (provisional == null) part.region.commit(part, ts, part.needsEntry ? append : null);
        else part.region.propose(part, ts, part.logged);
        if (holds) releases.add(part.announcements.holdBack(request.announces()));
      }
      end();
    }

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
    /** Null on a single node. */
    final JointPart logged;
    JointRegion.Announcements announcements;
    boolean needsEntry;
    boolean committing;

    Part(Prewrite prewrite, JointRegion region, JointPart logged) {
      this.prewrite = prewrite;
      this.region = region;
      this.logged = logged;
    }

    @Override
    public Mode mode() { return Mode.WRITE; }

    @Override
    public void keys(Consumer<byte[]> each) { prewrite.keys(each); }

    @Override
    public void run(Tx tx) {
      if (committing) prewrite.commitChecked(tx);
      else prewrite.checkOnly(tx, request.settings());
    }

    @Override
    public void completed() { partEnded(); }

    @Override
    public void failed(RegionFailure failure) { partFailed(); }

    @Override
    public String toString() { return Prewrite.class.getSimpleName(); }
  }
}
