package io.vertikv.placement.scheduler;

import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.OperatorKind;
import io.vertikv.placement.operator.Proposal;
import io.vertikv.placement.scheduler.SlotLeaderMoves.Move;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.StoreEntry;
import java.util.ArrayDeque;
import java.util.Queue;

/** The rest of one slot's transfers. A scheduler proposes them before it decides anything else, so that the stores' figures include them. */
final class DecidedTransfers {
  private final OperatorKind kind;
  private final Queue<Proposal> rest = new ArrayDeque<>();
  private long store;

  DecidedTransfers(OperatorKind kind) { this.kind = kind; }

  /** Returns the first transfer of the move, and keeps the others. */
  Proposal begin(Move move, String reason) {
    store = move.to().id();
    for (RegionEntry region : move.regions())
      rest.add(new Proposal(region.id(), kind, new OperatorGoal.MoveLeader(store), reason));
    return rest.remove();
  }

  /**
   * The rest may have waited for the limit on operators, or for the end of a pause. A store that gets its leaders gradually takes the whole
   * move, because half of a slot would be taken back. Null: no transfer is left.
   */
  Proposal next(ClusterView view) {
    StoreEntry to = view.store(store);
    for (Proposal next = rest.poll(); next != null; next = rest.poll()) {
      RegionEntry region = view.regions().get(next.region());
      if (region != null && to != null && view.wantsLeaders(to) && view.mayLead(region, to)
          && !view.layout().isTransferred(region))
        return next;
    }
    return null;
  }

  void clear() { rest.clear(); }
}
