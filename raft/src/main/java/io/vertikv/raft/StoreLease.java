package io.vertikv.raft;

import io.vertikv.raft.progress.Progress;
import io.vertikv.raft.progress.ProgressTable;
import io.vertikv.raft.quorum.JointQuorum;
import io.vertikv.raft.quorum.Majority;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.raft.support.StoreSupport;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of a leader's {@link Lease} that needs no message of its group: which voters have promised which epoch of their stores' support.
 * It holds while a quorum of those epochs is extended. Immutable, so any thread may ask it.
 */
public final class StoreLease {
  /** Of a replica that does not lead, or has given up its lease. */
  public static final StoreLease NONE = new StoreLease(new Voters(List.of(), 1), new Voters(List.of(), 0),
      new Safety());

  private record Promised(StoreSupport support, long epoch) {}

  /** One half of a joint quorum. The leader's own vote is not among those that are needed. */
  private record Voters(List<Promised> promised, int needed) {}

  private final Voters incoming;
  private final Voters outgoing;
  private final Safety safety;

  private StoreLease(Voters incoming, Voters outgoing, Safety safety) {
    this.incoming = incoming;
    this.outgoing = outgoing;
    this.safety = safety;
  }

  static StoreLease of(Replica leader, JointQuorum quorum, ProgressTable table) {
    return new StoreLease(voters(leader, quorum.incoming(), table), voters(leader, quorum.outgoing(), table),
        leader.safety);
  }

  private static Voters voters(Replica leader, Majority half, ProgressTable table) {
    PeerSet voters = half.voters();
    List<Promised> promised = new ArrayList<>();
    for (int i = 0; i < voters.size(); i++) {
      Progress progress = table.of(voters.at(i));
      if (progress == null || progress.promisedEpoch() == StoreSupport.NONE) continue;
      StoreSupport support = leader.supports.of(voters.at(i));
      if (support != null) promised.add(new Promised(support, progress.promisedEpoch()));
    }
    int majority = voters.isEmpty() ? 0 : voters.size() / 2 + 1;
    return new Voters(List.copyOf(promised), majority - (voters.contains(leader.self) ? 1 : 0));
  }

  /** @param nowNanos the host's clock, read after the answer that the lease is to prove was fixed */
  public boolean holds(long nowNanos) {
    return supports(incoming, nowNanos) && supports(outgoing, nowNanos);
  }

  /** Equal leases rest on the same promises, so one call of {@link #holds} answers for all their groups. */
  @Override
  public boolean equals(Object other) {
    return other instanceof StoreLease lease && incoming.equals(lease.incoming) && outgoing.equals(lease.outgoing);
  }

  @Override
  public int hashCode() { return 31 * incoming.hashCode() + outgoing.hashCode(); }

  private boolean supports(Voters half, long nowNanos) {
    int missing = half.needed;
    for (int i = 0; i < half.promised.size() && missing > 0; i++) {
      Promised each = half.promised.get(i);
      if (safety.isSupported(each.support, each.epoch, nowNanos)) missing--;
    }
    return missing == 0;
  }
}
