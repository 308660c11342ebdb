package io.vertikv.placement.cluster;

import io.vertikv.placement.rule.Demand;
import io.vertikv.placement.rule.Isolation;
import io.vertikv.placement.rule.LabelConstraint;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.rule.RuleBook;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.store.bytes.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What speaks against a change of the placement rules. The leader asks before it proposes one; {@link ClusterState} does not, because
 * all releases must apply an entry alike.
 */
public record RuleReview(ClusterState state) {
  /** Another rule of the same priority for some of the same keys: neither would clearly count. */
  public Optional<PlacementRule> rivalOf(PlacementRule rule) {
    return state.rules().rules().stream()
        .filter(other -> !other.id().equals(rule.id()) && other.priority() == rule.priority() && other.overlaps(rule))
        .findFirst();
  }

  /** Why the stores on record cannot meet the rule; empty: they can, if all are up. */
  public Optional<String> unmet(PlacementRule rule) {
    for (Demand demand : rule.demands()) {
      long stores = allowed(List.of(demand)).count();
      if (stores == 0)
        return Optional.of("no store has the labels "
            + demand.constraints().stream().map(LabelConstraint::text).collect(Collectors.joining(" ")));
    }
    long stores = allowed(rule.demands()).count();
    return stores < rule.replicas()
        ? Optional.of("the rule needs " + rule.replicas() + " stores, and only " + stores + " can hold its replicas")
        : Optional.empty();
  }

  /** How some keys would be less safe under these rules than under the present ones; empty: none would. */
  public Optional<String> risk(RuleBook next) {
    SortedSet<Bytes> edges = new TreeSet<>(List.of(Bytes.EMPTY));
    for (RuleBook book : List.of(state.rules(), next))
      for (PlacementRule rule : book.rules()) edges.addAll(List.of(rule.start(), rule.end()));
    List<Bytes> starts = List.copyOf(edges);
    for (int i = 0; i < starts.size(); i++) {
      Bytes end = i + 1 < starts.size() ? starts.get(i + 1) : Bytes.EMPTY;
      List<Demand> before = demands(state.rules().covering(starts.get(i), end));
      List<Demand> after = demands(next.covering(starts.get(i), end));
      Optional<String> risk = before.equals(after) ? Optional.empty() : risk(before, after);
      if (risk.isPresent()) return risk;
    }
    return Optional.empty();
  }

  private Optional<String> risk(List<Demand> before, List<Demand> after) {
    if (voters(after) < voters(before))
      return Optional.of("the replicas of some keys would fall from " + voters(before) + " to " + voters(after));
    List<String> levels = state.config().labelLevels();
    for (int depth = 1; depth <= levels.size(); depth++) {
      long was = spread(before, levels.subList(0, depth));
      long will = spread(after, levels.subList(0, depth));
      if (will < was)
        return Optional.of("the replicas of some keys would be spread over " + will + " instead of " + was
            + " values of the label " + levels.get(depth - 1));
    }
    return Optional.empty();
  }

  /** In how many places the voters can be. */
  private long spread(List<Demand> demands, List<String> levels) {
    long places = allowed(demands).map(labels -> List.of(Isolation.place(labels, levels))).distinct().count();
    return Math.min(voters(demands), places);
  }

  private List<Demand> demands(PlacementRule rule) {
    return rule != null
        ? rule.demands()
        : List.of(Demand.voters(state.replicas(), state.config().labelLevels()));
  }

  private static int voters(List<Demand> demands) {
    return demands.stream().filter(demand -> demand.role().votes()).mapToInt(Demand::count).sum();
  }

  private Stream<StoreLabels> allowed(List<Demand> demands) {
    return state.stores().values().stream().filter(StoreRecord::keepsData).map(StoreRecord::labels)
        .filter(labels -> demands.stream().anyMatch(demand -> demand.allows(labels)));
  }
}
