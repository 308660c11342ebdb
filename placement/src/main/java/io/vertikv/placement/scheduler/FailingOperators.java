package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.operator.Operator;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.OperatorKind;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.StoreEntry;
import io.vertikv.placement.topology.StoreState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the schedulers' operators that fail again after a failure, and those that do not end. */
record FailingOperators(ClusterView view) {
  /** A replica of an ordinary region is copied in seconds, but its step times out only after minutes. */
  private static final long RUNNING_MILLIS_MAX = 120_000;

  /** What attempts have in common. Balancing picks another region each time, so the store counts if there is one. */
  private record Aim(OperatorKind kind, long store, long region) {
    static Aim of(Operator operator) {
      long store = targetOf(operator.wish());
      return new Aim(operator.kind(), store, store == 0 ? operator.region() : 0);
    }
  }

  /** The failures since the last success. */
  private record Failures(Operator first, Operator last) {
    /** Short operators that ran at the same time may have met the same brief fault. */
    boolean areLasting() {
      boolean retried = last.id() != first.id() && last.createdMillis() >= first.endedMillis();
      return retried || last.endedMillis() - last.createdMillis() > RUNNING_MILLIS_MAX;
    }
  }

  void addTo(ObstacleTally tally) {
    Set<Aim> retried = view.operators().running().stream().map(Aim::of).collect(Collectors.toSet());
    long retryMillisMax = 2 * view.get(PlacementSetting.PATROL_MILLIS);
    failures().forEach((aim, failures) -> {
      Operator last = failures.last();
      if (failures.areLasting() && (retried.contains(aim) || view.now() - last.endedMillis() < retryMillisMax))
        add(last, last.status().name().toLowerCase(Locale.ROOT).replace('_', '-'), tally);
    });
    for (Operator operator : view.operators().running())
      if (operator.waitedMillis(view.now()) > RUNNING_MILLIS_MAX) add(operator, "running for minutes", tally);
  }

  private Map<Aim, Failures> failures() {
    Map<Aim, Failures> all = new LinkedHashMap<>();
    for (Operator operator : view.operators().history()) {
      switch (operator.status()) {
        case TIMED_OUT, UNSAFE, REGION_CHANGED -> all.merge(Aim.of(operator), new Failures(operator, operator),
            (before, _) -> new Failures(before.first(), operator));
        case SUCCEEDED -> all.remove(Aim.of(operator));
        case RUNNING, TARGET_LOST, REGION_GONE, ONE_KEY, CANCELLED -> {}
      }
    }
    return all;
  }

  private void add(Operator operator, String status, ObstacleTally tally) {
    RegionEntry region = view.regions().get(operator.region());
    if (region == null || operator.kind() == OperatorKind.ADMIN) return;
    long source = switch (operator.wish()) {
      case OperatorGoal.ReplaceReplica replace -> replace.fromStore();
      case OperatorGoal.RemoveReplica remove -> remove.store();
      case OperatorGoal.AddReplica _, OperatorGoal.PromoteReplica _, OperatorGoal.MoveLeader _,
          OperatorGoal.FinishJoint _, OperatorGoal.SplitRegion _, OperatorGoal.MergeInto _ ->
        region.leader().store();
    };
    StoreEntry from = view.store(source);
    // The leader may have left since, in an election.
    if (operator.kind() == OperatorKind.EVICT && !from.draining() && !view.slow(from)) return;
    boolean findsNoKey = operator.wish() instanceof OperatorGoal.SplitRegion split && split.keys().isEmpty();
    ObstacleCause cause = findsNoKey ? ObstacleCause.NO_SPLIT_KEY : ObstacleCause.OPERATORS_FAIL;
    tally.add(taskOf(operator, from), source, region.id(),
        List.of(new Hindrance(cause, targetOf(operator.wish()), status)));
  }

  /** @param source the store that gives up a replica or the leader; null if it is forgotten */
  private PlacementTask taskOf(Operator operator, StoreEntry source) {
    return switch (operator.kind()) {
      case REPLICA, ADMIN -> {
        if (operator.wish() instanceof OperatorGoal.AddReplica) yield PlacementTask.ADD_REPLICAS;
        if (operator.wish() instanceof OperatorGoal.MoveLeader) yield PlacementTask.PLACE_LEADERS;
        yield source != null && view.state(source) == StoreState.REMOVING
            ? PlacementTask.REMOVE_STORE
            : PlacementTask.REPAIR;
      }
      case EVICT -> source.draining() ? PlacementTask.DRAIN_STORE : PlacementTask.RELIEVE_SLOW_STORE;
      case SPLIT -> PlacementTask.SPLIT;
      case HOT -> PlacementTask.SPREAD_LOAD;
      case LEADER -> PlacementTask.BALANCE_LEADERS;
      case REGION -> PlacementTask.BALANCE_REGIONS;
      case MERGE -> PlacementTask.MERGE;
    };
  }

  /** The store that gets a replica, a vote or the leader; 0: none. */
  private static long targetOf(OperatorGoal wish) {
    return switch (wish) {
      case OperatorGoal.AddReplica add -> add.store();
      case OperatorGoal.ReplaceReplica replace -> replace.toStore();
      case OperatorGoal.PromoteReplica promote -> promote.store();
      case OperatorGoal.MoveLeader move -> move.toStore();
      case OperatorGoal.RemoveReplica _, OperatorGoal.FinishJoint _, OperatorGoal.SplitRegion _,
          OperatorGoal.MergeInto _ ->
        0;
    };
  }
}
