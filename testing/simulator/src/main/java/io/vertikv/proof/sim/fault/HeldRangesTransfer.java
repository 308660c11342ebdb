package io.vertikv.proof.sim.fault;

import io.vertikv.proof.sim.invariant.HeldRangesStay;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Gives a region another leader while a prepared transaction holds ranges there, and delays the commit. Then asks the new leader
 * whether the ranges are held, because most clients soon wait for the transaction's keys, and few of them get to write in its ranges.
 */
final class HeldRangesTransfer {
  /** Time for a transfer and for several writes, and less than any router waits for an answer. */
  private static final long DECISION_DELAY_NANOS = 80 * SimScheduler.MILLI;

  private final SimCluster cluster;
  private final HeldRangesStay held;
  /** The keys of the transactions' records. */
  private final Set<Bytes> seenRecords = new HashSet<>();
  /** Null: no leader has forgotten a range. */
  private String violation;

  HeldRangesTransfer(SimCluster cluster, HeldRangesStay held) {
    this.cluster = cluster;
    this.held = held;
  }

  void look() {
    if (violation != null) throw new SimViolation(violation);
    for (Bytes record : held.rangesByRecord().keySet()) {
      if (seenRecords.add(record))
        Leaders.of(cluster, cluster.ledger().reference().regionAt(record.array()))
            .ifPresent(leader -> strike(leader, record));
    }
  }

  private void strike(SimReplica leader, Bytes record) {
    long term = leader.group().term();
    if (!Leaders.transfer(leader, 0)) return;
    leader.store().trace("gives away a region with held ranges", leader.region(), 0);
    cluster.faultPoints().delayDecisions(leader.region(), DECISION_DELAY_NANOS);
    askLater(leader.region(), term, record, cluster.time().nowNanos() + DECISION_DELAY_NANOS);
  }

  private void askLater(long region, long term, Bytes record, long deadlineNanos) {
    if (cluster.time().nowNanos() >= deadlineNanos) return;
    cluster.time().after(DECISION_DELAY_NANOS / 8, () -> {
      cluster.look();
      Leaders.of(cluster, region).filter(leader -> leader.group().term() > term && leader.executor().serving())
          .ifPresent(leader -> leader.loop().execute(() -> {
            leader.executor().submit(new Question(leader, record));
            leader.executor().flush();
          }));
      askLater(region, term, record, deadlineNanos);
    });
  }

  /** Looks at the leader's locks, and changes nothing. */
  private final class Question implements RegionOperation {
    private final SimReplica leader;
    private final Bytes record;

    Question(SimReplica leader, Bytes record) {
      this.leader = leader;
      this.record = record;
    }

    @Override
    public Mode mode() { return Mode.READ; }

    @Override
    public void keys(Consumer<byte[]> each) {}

    @Override
    public void run(Tx tx) {
      // A leader releases the ranges when it runs the commit, which the agreed log shows only later.
      boolean allApplied = leader.executor().runner().nothingRuns()
          && leader.group().appliedIndex() == leader.group().status().lastIndex();
      if (!allApplied) return;
      for (KeyRange range : held.rangesByRecord().getOrDefault(record, List.of())) {
        if (!range.contains(range.start())) continue;
        leader.store().trace("is asked about held ranges", leader.region(), 0);
        if (!LeaderDuties.of(tx).isHeld(range.start()))
          violation = "ranges: store %s leads region %s, and lets others write in %s, which a prepared transaction holds"
              .formatted(leader.store().id(), leader.region(), range);
      }
    }

    @Override
    public void completed() {}

    /** The next question goes to the next leader. */
    @Override
    public void failed(RegionFailure failure) {}
  }
}
