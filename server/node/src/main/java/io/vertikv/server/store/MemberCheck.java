package io.vertikv.server.store;

import io.vertikv.placement.host.StoreStanding;
import io.vertikv.server.core.NodeCore;
import io.vertikv.server.core.StoreMembership;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.node.Readiness;
import io.vertikv.store.group.catchup.CatchUpProgress;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Whether this store of a cluster does its part, so that another node may be stopped. Asked on any thread. */
final class MemberCheck implements Supplier<Readiness.Check> {
  private static final Logger LOG = LoggerFactory.getLogger(MemberCheck.class);
  /** Longer than name servers keep an old address. A store that still does not connect has a fault of its own. */
  private static final int CONNECT_SECONDS_MAX = 60;
  /** Placement overlooks a small lag in each region, which is much in thousands of regions. */
  private static final long LAG_BYTES_MAX = 16 << 20;

  private final NodeContext context;
  private final StoreMembership member;
  private final NodeCore core;
  private final StoreWire wire;
  private volatile Readiness.Check check = Readiness.Check.fail("waiting for the placement leader");
  private boolean awaitsConnection;
  private int connectSeconds;

  MemberCheck(NodeContext context, StoreMembership member, NodeCore core, StoreWire wire) {
    this.context = context;
    this.member = member;
    this.core = core;
    this.wire = wire;
  }

  @Override
  public Readiness.Check get() { return check; }

  /** On the home loop. */
  void everySecond() {
    if (awaitsConnection) connectSeconds++;
    look();
  }

  /** On the home loop. Between two seconds only for a new store: what an older one lacks is summed up once a second. */
  void look() {
    awaitsConnection = false;
    StoreStanding standing = core.placement().standing();
    Readiness.Check next = switch (standing) {
      case StoreStanding.Removed _ -> removed();
      case StoreStanding.Waiting _, StoreStanding.Ready _ when core.isRemoved() -> removed();
      case StoreStanding.Waiting(String reason) -> waiting(reason);
      case StoreStanding.Ready _ when check.passes() -> check;
      case StoreStanding.Ready _ ->
        core.catchUp().lag().logBytes() > LAG_BYTES_MAX ? waiting("catching up") : connected();
    };
    if (!next.equals(check) && (next.passes() || standing instanceof StoreStanding.Removed))
      LOG.info("{}", next.detail());
    check = next;
    if (standing.equals(new StoreStanding.Removed(true)) && rejoins()) context.lifetime().rejoin(member.store());
  }

  private Readiness.Check waiting(String reason) {
    CatchUpProgress progress = core.catchUp();
    return Readiness.Check.fail(progress.isDone() ? reason : reason + "; it lacks " + progress.text());
  }

  /** Without a way to find the cluster, the emptied node would start as a single node. */
  private boolean rejoins() {
    return context.config().store().rejoin() && context.config().cluster().clustered() && !context.embedded();
  }

  private Readiness.Check removed() {
    return Readiness.Check
        .fail("store " + member.store() + " was removed from the cluster: stop it. To use the node again, "
            + (rejoins() && core.placement().standing() instanceof StoreStanding.Removed
                ? "restart it"
                : "run `vertikv store reset --store " + member.store() + " --data " + context.data() + "`"));
  }

  /** Placement hears only of leaders' connections. After the next failover, the other stores need theirs too. */
  private Readiness.Check connected() {
    List<Long> missing = member.addresses().get().keySet().stream()
        .filter(store -> wire.reaches(store) && !wire.wasDialedBy(store)).toList();
    awaitsConnection = !missing.isEmpty();
    return missing.isEmpty() || connectSeconds >= CONNECT_SECONDS_MAX
        ? Readiness.Check.pass("store " + member.store() + " is registered and has caught up")
        : Readiness.Check.fail("waiting for store " + missing.getFirst() + " to connect to this node");
  }
}
