package io.vertikv.txn.region.merge;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.RegionRoute;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A merge at the left region. Its log alone decides, and nothing is kept here that a new leader would miss: the right region asks until it knows.
 * The region's version changes, so the leader stops its intake (R8). Its locks, rows and waiting operations stay, and it gets the right leader's locks.
 *
 * <pre>
 *   IDLE ── COMMIT ─► FENCED ── nothing runs ─► PROPOSED ── applied ─► GROWN ── fresh timestamp ─► IDLE
 * </pre>
 */
public final class MergeDecider {
  private static final Logger LOG = LoggerFactory.getLogger(MergeDecider.class);
  /** Both regions wait so long for a slow script. */
  private static final long FENCE_NANOS_MAX = 50_000_000;

  private enum Stage {
    IDLE, FENCED, PROPOSED, GROWN
  }

  private final MergingReplica replica;
  private final MergeCounters counters;
  private Stage stage = Stage.IDLE;
  private MergeEntry.TakeOver entry;
  private SortedMap<Bytes, Bytes> rightLocks = Collections.emptySortedMap();
  private long sinceNanos;
  /** Of the entry that will decide; 0: none is proposed. */
  private long index;
  private boolean announced;
  /** A peer that has the log up to here needs no snapshot from before the present epoch. */
  private long epochIndex;
  /** Gives the pending answer; null: nobody waits. */
  private Runnable asker;

  public MergeDecider(MergingReplica replica, MergeCounters counters) {
    this.replica = replica;
    this.counters = counters;
  }

  public boolean busy() { return stage != Stage.IDLE; }

  /** The replica has had its present epoch at least since this entry. */
  public void epochSince(long appliedIndex) {
    epochIndex = appliedIndex;
  }

  /** At any replica of the region that has, or ends at, the first key of the one that asks. */
  public void asked(MergeQuestion question, Consumer<MergeAnswer> answer) {
    RaftGroup group = replica.group();
    MergeAnswer known = verdict(question);
    if (!(known instanceof MergeAnswer.Unknown) || !group.leads() || question.wish() == MergeQuestion.Wish.LOOK) {
      answer.accept(known);
    } else if (question.wish() == MergeQuestion.Wish.PREPARE) {
      String refusal = refusal(question);
      answer.accept(
          refusal == null ? new MergeAnswer.Ready(replica.region().epoch()) : new MergeAnswer.Declined(refusal));
    } else if (!isAsked(question.merge())) {
      answer.accept(known);
    } else {
      answerAsker();
      asker = () -> answer.accept(verdict(question));
      decide(question);
    }
  }

  private boolean isAsked(MergeState.Frozen merge) {
    return replica.region().id() == merge.left() && replica.region().epoch().equals(merge.leftEpoch());
  }

  /** What the applied state proves. */
  private MergeAnswer verdict(MergeQuestion question) {
    Region region = replica.region();
    RaftGroup group = replica.group();
    // An empty replica knows its range, but neither its peers nor its past.
    if (group.isEmpty()) return new MergeAnswer.Unknown(group.leaderStore());
    if (question.isMergedInto(region)) {
      return new MergeAnswer.Merged(new RegionRoute(region.id(), region.range(), region.epoch(), group.leaderStore(),
          List.copyOf(group.addresses().stores(group.membership()))));
    }
    boolean frozen = question.wish() == MergeQuestion.Wish.COMMIT || question.wish() == MergeQuestion.Wish.CANCEL;
    boolean apart = endsAt(question) && replica.mergeState().stillBorders(question.rightVersion());
    if (frozen && apart && isPast(question.merge())) return new MergeAnswer.Cancelled();
    return new MergeAnswer.Unknown(group.leaderStore());
  }

  private boolean endsAt(MergeQuestion question) {
    return Arrays.equals(replica.region().range().end(), question.start().array());
  }

  /** Versions rise for each key, whichever region has it. */
  private boolean isPast(MergeState.Frozen merge) {
    RegionEpoch now = replica.region().epoch();
    RegionEpoch then = merge.leftEpoch();
    return now.version() > then.version()
        || replica.region().id() == merge.left() && now.confVersion() > then.confVersion();
  }

  /** Null: it can take the region over now. */
  private String refusal(MergeQuestion question) {
    RaftGroup group = replica.group();
    if (replica.region().id() != question.merge().left() || !endsAt(question)) return "it is not the left neighbour";
    String obstacle = replica.obstacle();
    if (obstacle != null) return obstacle;
    if (!group.addresses().stores(group.membership()).equals(question.stores())) return "it is on other stores";
    if (!group.allHave(epochIndex)) return "one of its replicas is behind";
    if (replica.wouldLoseHistory(question.right())) return "a snapshot may need the history of one of the two";
    return replica.intake().isClosed() ? "a transaction has locked all of it" : null;
  }

  private void decide(MergeQuestion question) {
    if (index != 0) return;
    boolean commits = question.wish() == MergeQuestion.Wish.COMMIT;
    if (commits && stage == Stage.FENCED) return;
    if (!commits || refusal(question) != null) {
      cancel();
      return;
    }
    entry = new MergeEntry.TakeOver(question.merge().leftEpoch(), question.right(), question.merge().entry());
    rightLocks = question.locks();
    stage = Stage.FENCED;
    sinceNanos = replica.loop().nanoTime();
    replica.intake().fence(true);
    replica.group().stir();
    advance();
  }

  private void cancel() {
    if (stage == Stage.FENCED) open();
    propose(new MergeEntry.Cancel(replica.region().epoch()));
    if (index == 0) answerAsker();
    replica.group().pump();
  }

  private void propose(MergeEntry decision) {
    announced = false;
    index = decision.proposeTo(replica.group());
  }

  /** At the leader, whenever something may have changed. */
  public void advance() {
    if (stage != Stage.FENCED) return;
    if (!replica.intake().nothingRuns()) {
      if (replica.loop().nanoTime() - sinceNanos >= FENCE_NANOS_MAX) cancel();
      return;
    }
    // A demand may have come since the decision. The snapshot of a later demand is after all writes of both regions.
    if (replica.wouldLoseHistory(entry.right())) {
      cancel();
      return;
    }
    propose(entry);
    if (index == 0) {
      open();
      answerAsker();
      return;
    }
    stage = Stage.PROPOSED;
    LOG.info("region {} takes over region {}", replica.region().id(), entry.right());
    replica.group().pump();
  }

  /** The other stores hear it now and not with the next heartbeat, so that their routes follow. */
  public void committed(long commitIndex) {
    if (index == 0 || announced || commitIndex < index) return;
    announced = true;
    replica.group().announceCommit();
  }

  /** An entry that may have changed the epoch is applied. @param grown it was a merge */
  public void applied(long appliedIndex, boolean grown) {
    boolean decided = index != 0 && appliedIndex >= index;
    if (decided) index = 0;
    if (stage == Stage.PROPOSED && grown) {
      stage = Stage.GROWN;
      counters.merged.increment();
      replica.serveGrown(() -> {
        replica.intake().adopt(rightLocks);
        open();
      });
    } else if (stage == Stage.FENCED || stage == Stage.PROPOSED && decided) {
      open();
    }
    if (index == 0) answerAsker();
  }

  private void open() {
    idle();
    replica.intake().fence(false);
    replica.intake().flush();
  }

  private void idle() {
    stage = Stage.IDLE;
    rightLocks = Collections.emptySortedMap();
  }

  private void answerAsker() {
    Runnable waiting = asker;
    asker = null;
    if (waiting != null) waiting.run();
  }

  /** Leadership is lost; what was proposed may yet be applied. */
  public void drop() {
    idle();
    index = 0;
    answerAsker();
  }
}
