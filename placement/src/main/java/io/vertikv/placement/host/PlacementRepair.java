package io.vertikv.placement.host;

import io.vertikv.placement.cluster.PlacementConfig;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.cluster.StoreRecord;
import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.driver.StoreStatus;
import io.vertikv.placement.rule.Isolation;
import io.vertikv.placement.topology.StoreState;
import io.vertikv.raft.RaftStatus;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.PeerChange;
import io.vertikv.raft.progress.ProgressState;
import io.vertikv.raft.quorum.Majority;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.member.PeerAddresses;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the placement group itself whole, as {@code replica-repair} keeps regions, and while that runs: as many voters as
 * {@link PlacementSetting#REPLICAS} says, on stores that live and stay. Asked once a second where the group is led. Every change is found from
 * the group as it is, so that the next leader goes on where this one ended.
 *
 * <pre>
 *   the store of a voter is down, or leaves ─► another store gets a learner ─► it catches up ─► it votes instead, in one joint change
 * </pre>
 *
 * A store has one peer of this group for all times. So whoever is replaced does not go, but becomes a learner: when its store comes
 * back it follows again, and is the first to vote when another one is lost. It goes when its store is removed for good.
 *
 * <p>If no voter is in the {@link LeaderZone}, a store there replaces one in the same way, so that the group can be led there.
 *
 * <p>While {@code evict-leaders} runs, a store that is drained hands the group over as well: last, since it is the leader of this group
 * who sees to it that the regions' leaders go.
 */
public final class PlacementRepair implements PlacementVoters {
  private static final Logger LOG = LoggerFactory.getLogger(PlacementRepair.class);

  private final RaftGroup group;
  private final LongUnaryOperator peerOn;

  /** @param peerOn the only peer of the group that a store may have */
  public PlacementRepair(RaftGroup group, LongUnaryOperator peerOn) {
    this.group = group;
    this.peerOn = peerOn;
  }

  /** What is to be done next. */
  sealed interface Step {
    record Change(List<PeerChange> steps, PeerAddresses after) implements Step {}

    record HandOver(long peer) implements Step {}
  }

  /** On the loop of the group, where it is led. */
  public void everySecond(PlacementQueries cluster) {
    PlacementConfig config = cluster.record().config();
    Map<Long, StoreRecord> recorded = cluster.record().stores();
    group.peers().mayForgetOn(store -> isGone(recorded.get(store)));
    if (!group.leads() || cluster.collecting()) return;
    Inspection look = new Inspection(group.status(), group.addresses(), cluster.stores(), config,
        cluster.record().hold().setting());
    Optional<Step> next = config.runs(SchedulerName.REPLICA_REPAIR) ? look.next(this::freePeerOn) : Optional.empty();
    if (next.isEmpty() && config.runs(SchedulerName.REPLICA_REPAIR))
      next = look.enter(LeaderZone.of(cluster.record().rules(), cluster.stores(), group.leaderStore()),
          this::freePeerOn);
    if (next.isEmpty() && config.runs(SchedulerName.EVICT_LEADERS)) next = look.evict();
    if (next.isEmpty()) return;
    boolean begun = switch (next.get()) {
      case Step.Change(List<PeerChange> steps, PeerAddresses after) ->
        group.proposeMembership(steps, after) instanceof ProposeOutcome.Proposed;
      case Step.HandOver(long peer) -> group.transferLeader(peer);
    };
    if (begun) LOG.info("placement group: {}", text(next.get()));
  }

  /** @param store null: its record was forgotten after its removal */
  private static boolean isGone(StoreRecord store) {
    return store == null || store.life() == StoreLife.REMOVED;
  }

  private static String text(Step step) {
    return switch (step) {
      case Step.Change change -> change.steps().stream().map(PlacementRepair::text).collect(Collectors.joining(", "));
      case Step.HandOver(long peer) -> "transferring leadership to peer " + peer;
    };
  }

  private static String text(PeerChange change) {
    return switch (change) {
      case PeerChange.AddLearner(long peer) -> "adding peer " + peer + " as a learner";
      case PeerChange.Promote(long peer) -> "promoting peer " + peer;
      case PeerChange.Demote(long peer) -> "demoting peer " + peer;
      case PeerChange.Remove(long peer) -> "removing peer " + peer;
    };
  }

  @Override
  public boolean votes(long store) {
    Membership now = group.membership();
    long peer = group.addresses().peerOn(store, now);
    return now.voters().contains(peer) || now.outgoing().contains(peer);
  }

  @Override
  public boolean follows(long store) {
    long peer = group.addresses().peerOn(store, group.membership());
    return peer == group.peer() || group.status().peers().stream()
        .anyMatch(each -> each.peer() == peer && each.active() && each.state() == ProgressState.REPLICATING);
  }

  /** 0: the store has had its peer, and may have none any more. */
  private long freePeerOn(long store) {
    long peer = peerOn.applyAsLong(store);
    return group.peers().hasLeft(peer) ? 0 : peer;
  }

  /** The group, as its leader sees it, and the stores at one moment. */
  static final class Inspection {
    private final RaftStatus status;
    private final PeerAddresses addresses;
    private final Map<Long, StoreStatus> stores = new HashMap<>();
    private final long wanted;
    private final List<String> levels;
    private final List<Long> good = new ArrayList<>();
    private final List<Long> lost = new ArrayList<>();

    /** @param held the voters that stay while a lower setting can be undone */
    Inspection(RaftStatus status, PeerAddresses addresses, List<StoreStatus> known, PlacementConfig config, int held) {
      this.status = status;
      this.addresses = addresses;
      for (StoreStatus store : known) stores.put(store.record().id(), store);
      wanted = Math.max(config.get(PlacementSetting.REPLICAS), Math.min(held, status.membership().voters().size()));
      levels = config.labelLevels();
      Membership now = status.membership();
      for (int i = 0; i < now.voters().size(); i++) {
        long peer = now.voters().at(i);
        (isLost(peer) ? lost : good).add(peer);
      }
    }

    /** @param peerOn the peer that a store may get; 0: it may have none any more */
    Optional<Step> next(LongUnaryOperator peerOn) {
      if (status.membership().isJoint()) return Optional.empty();
      if (good.size() < wanted) {
        Optional<Long> standby = learners().stream().filter(this::keepsUp).findFirst();
        if (standby.isPresent()) return promote(standby.get());
        if (learners().stream().anyMatch(peer -> state(peer).takesMore())) return Optional.empty();
        return join(peerOn);
      }
      if (lost.contains(status.soft().leader())) return handOver();
      if (!lost.isEmpty())
        return lost.stream().filter(this::leavesAMajority).findFirst()
            .flatMap(peer -> change(List.of(new PeerChange.Demote(peer))));
      return learners().stream().filter(peer -> state(peer) == StoreState.REMOVED).findFirst()
          .flatMap(peer -> change(List.of(new PeerChange.Remove(peer))));
    }

    /** Whether most of the other voters answer. A demotion applies once it is logged, and only their majority could undo it. */
    private boolean leavesAMajority(long voter) {
      return new Majority(status.membership().voters().minus(voter)).committedIndex(peer -> answers(peer) ? 1 : 0) > 0;
    }

    /** Moves a vote into the zone, if it has none and all voters are well. A sole voter could not hand over. */
    Optional<Step> enter(Set<Long> zone, LongUnaryOperator peerOn) {
      Predicate<Long> inZone = peer -> zone.contains(addresses.storeOf(peer));
      boolean well = !status.membership().isJoint() && lost.isEmpty() && good.stream().allMatch(this::answers);
      if (!well || good.size() < 2 || good.stream().anyMatch(inZone)) return Optional.empty();
      List<Long> standby = learners().stream().filter(inZone).filter(peer -> state(peer).takesMore()).toList();
      if (standby.isEmpty()) return join(store -> zone.contains(store) ? peerOn.applyAsLong(store) : 0);
      return standby.stream().filter(this::keepsUp).findFirst().flatMap(this::replaceNearest);
    }

    /** The voter goes without which the others lie farthest apart. If only the leader is that one, it hands over first. */
    private Optional<Step> replaceNearest(long standby) {
      long leader = status.soft().leader();
      long leaving = good.stream().filter(peer -> store(peer) != null)
          .min(Comparator.comparingLong((Long peer) -> distance(store(peer))
              + Isolation.between(place(store(peer)), place(store(standby)))).thenComparing(peer -> peer == leader))
          .orElse(leader);
      return leaving == leader
          ? handOver()
          : change(List.of(new PeerChange.Promote(standby), new PeerChange.Demote(leaving)));
    }

    private List<Long> learners() {
      List<Long> all = new ArrayList<>();
      for (int i = 0; i < status.membership().learners().size(); i++) all.add(status.membership().learners().at(i));
      return all;
    }

    /** In the place of one that is lost; a leader that is to go hands over when the others are whole. */
    private Optional<Step> promote(long standby) {
      List<PeerChange> steps = new ArrayList<>(List.of(new PeerChange.Promote(standby)));
      lost.stream().filter(peer -> peer != status.soft().leader()).findFirst()
          .ifPresent(peer -> steps.add(new PeerChange.Demote(peer)));
      return change(steps);
    }

    private Optional<Step> change(List<PeerChange> steps) { return Optional.of(new Step.Change(steps, addresses)); }

    /** The store that is farthest from those that vote. */
    private Optional<Step> join(LongUnaryOperator peerOn) {
      return stores.values().stream().filter(store -> store.state().takesMore() && !store.record().gateway())
          .filter(store -> addresses.peerOn(store.record().id(), status.membership()) == 0)
          .filter(store -> peerOn.applyAsLong(store.record().id()) != 0)
          .max(Comparator.comparingLong(this::distance).thenComparing(store -> -store.record().id()))
          .map(store -> {
            long peer = peerOn.applyAsLong(store.record().id());
            return new Step.Change(List.of(new PeerChange.AddLearner(peer)),
                addresses.with(peer, store.record().id()));
          });
    }

    private long distance(StoreStatus store) {
      long sum = 0;
      for (long voter : good) {
        StoreStatus other = stores.get(addresses.storeOf(voter));
        if (other != null) sum += Isolation.between(place(store), place(other));
      }
      return sum;
    }

    private String[] place(StoreStatus store) { return Isolation.place(store.record().labels(), levels); }

    /** To one that is drained only when there is no other. */
    private Optional<Step> handOver() {
      return good.stream().filter(this::keepsUp).min(Comparator.comparing(this::isDrained)).map(Step.HandOver::new);
    }

    /** When this store is drained and leads no region any more. */
    Optional<Step> evict() {
      long leader = status.soft().leader();
      if (status.membership().isJoint() || !isDrained(leader) || store(leader).share().leaders() > 0)
        return Optional.empty();
      return handOver().filter(step -> !isDrained(((Step.HandOver) step).peer()));
    }

    private boolean isDrained(long peer) {
      StoreStatus store = store(peer);
      return store != null && store.record().draining();
    }

    private StoreStatus store(long peer) { return stores.get(addresses.storeOf(peer)); }

    private boolean keepsUp(long peer) {
      return state(peer).takesMore() && answers(peer) && status.peers().stream()
          .anyMatch(each -> each.peer() == peer && each.state() == ProgressState.REPLICATING);
    }

    private boolean answers(long peer) {
      return peer == status.soft().leader()
          || status.peers().stream().anyMatch(each -> each.peer() == peer && each.active());
    }

    private StoreState state(long peer) {
      StoreStatus store = store(peer);
      return store == null ? StoreState.UNKNOWN : store.state();
    }

    private boolean isLost(long peer) {
      return switch (state(peer)) {
        case DOWN, REMOVING, REMOVED -> true;
        // A founder that is yet to register, or one that died before it could.
        case UNKNOWN -> !answers(peer);
        case PREPARING, SERVING, DISCONNECTED -> false;
      };
    }
  }
}
