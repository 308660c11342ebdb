package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.Handover;
import io.vertikv.txn.route.wire.PortableOperation;
import java.util.List;

/**
 * Sends writers to the store that leads a contended unit of theirs, or else to the store of the {@link CoordinatorChoice}. There they share batches with
 * the writers of all other nodes. A pipeline stays: it fills a batch by itself, and takes its turn by locks. On the coordinator's loop.
 */
final class Handovers {
  private final Coordinator home;
  /** Null: no operation goes to another node. */
  private CoordinatorChoice choice;

  Handovers(Coordinator home) { this.home = home; }

  void chooseBy(CoordinatorChoice stores) { choice = stores; }

  /** True if it has left; it comes back to the scheduler if it was not run there. */
  boolean takes(MemberPipeline pipeline) {
    Member member = pipeline.first();
    if (choice == null || pipeline.members.size() > 1 || !mayLeave(member)) return false;
    Bytes unit = unitOfCoordinator(member);
    if (unit == null) return false;
    // Nothing loses here any more, which would let the units seem free.
    member.declared.forEach(home.contention()::renew);
    member.staysHere = true;
    Handover[] sent = new Handover[1];
    sent[0] = new Handover(unit.array(), (PortableOperation) member.operation, failure -> {
      member.declared.forEach(home.contention()::renew);
      // Without that leader it would wait as long again here.
      boolean ends = failure instanceof RegionFailure.Unknown || failure instanceof RegionFailure.Unavailable;
      if (ends || failure == null && sent[0].isDone()) pipeline.endFirst(home.loop(), failure);
      else home.scheduler().resubmit(pipeline);
    });
    home.counters().handedOver.increment();
    home.steps().send(sent[0]);
    return true;
  }

  /** Null: this store coordinates. */
  private Bytes unitOfCoordinator(Member member) {
    List<Bytes> units = member.declared.stream().filter(each -> !home.units().isReadMostly(each.array())).toList();
    Bytes contended = home.contention().isQuiet() ? null : home.contention().hottest(units, member.operation.lane());
    if (contended == null) return choice.unitOfCoordinator(units);
    return choice.isLedHere(contended) ? null : contended;
  }

  private boolean mayLeave(Member member) {
    return !member.staysHere && member.place == Member.Place.SHARED && !member.onlyReads()
        && member.operation instanceof PortableOperation && !member.operation.is(OperationTrait.MAY_COMPUTE_MUCH);
  }
}
