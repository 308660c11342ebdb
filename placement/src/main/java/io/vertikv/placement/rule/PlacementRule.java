package io.vertikv.placement.rule;

import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The demands on every region within a key range. Of several rules for a region only the one with the highest priority counts:
 * rules do not add up, so that what holds for a key can be read from one place.
 *
 * @param end exclusive; empty: to the end of the key space
 * @param demands those with constraints come first, whatever the order given: they are the harder ones to meet
 */
public record PlacementRule(String id, Bytes start, Bytes end, int priority, List<Demand> demands) {
  public static final int DEMANDS_MAX = 8;
  public static final int KEY_BYTES_MAX = 64 << 10;
  public static final int PRIORITY_MAX = 1000;

  public PlacementRule {
    StoreLabels.requireWord("rule", id);
    demands = demands.stream().sorted(Comparator.comparing((Demand demand) -> demand.constraints().isEmpty())).toList();
    if (start.length() > KEY_BYTES_MAX || end.length() > KEY_BYTES_MAX)
      throw new IllegalArgumentException("key too long");
    if (end.length() > 0 && start.compareTo(end) >= 0)
      throw new IllegalArgumentException("rule " + id + ": empty range");
    if (priority < 0 || priority > PRIORITY_MAX) throw new IllegalArgumentException("priority 0 to " + PRIORITY_MAX);
    requireSound(id, demands);
  }

  /**
   * The demands for so many voters.
   *
   * @param on what all their stores must meet
   * @param leader what the leader's store must meet besides; empty: any voter may lead
   * @param levels the labels over which they are spread
   */
  public static List<Demand> demands(int voters, List<LabelConstraint> on, List<LabelConstraint> leader,
      List<String> levels) {
    Demand all = new Demand(DemandRole.VOTER, voters, on, levels);
    if (leader.isEmpty()) return List.of(all);
    Demand first = new Demand(DemandRole.LEADER, 1, Stream.concat(on.stream(), leader.stream()).toList(), levels);
    return voters == 1 ? List.of(first) : List.of(first, new Demand(DemandRole.VOTER, voters - 1, on, levels));
  }

  private static void requireSound(String id, List<Demand> demands) {
    if (demands.isEmpty() || demands.size() > DEMANDS_MAX) {
      throw new IllegalArgumentException("rule " + id + ": 1 to " + DEMANDS_MAX + " demands");
    }
    if (demands.stream().noneMatch(demand -> demand.role().mayLead())) {
      throw new IllegalArgumentException("rule " + id + ": no replica may lead");
    }
    if (demands.stream().filter(demand -> demand.role() == DemandRole.LEADER).count() > 1) {
      throw new IllegalArgumentException("rule " + id + ": more than one leader");
    }
    if (count(demands, true) > Demand.COUNT_MAX || count(demands, false) > Demand.COUNT_MAX) {
      throw new IllegalArgumentException("rule " + id + ": more than " + Demand.COUNT_MAX + " voters or learners");
    }
  }

  private static int count(List<Demand> demands, boolean votes) {
    return demands.stream().filter(demand -> demand.role().votes() == votes).mapToInt(Demand::count).sum();
  }

  public int voters() { return count(demands, true); }

  public int replicas() { return count(demands, true) + count(demands, false); }

  /** Where the leader must be; null: anywhere. */
  public Demand leader() {
    return demands.stream().filter(demand -> demand.role() == DemandRole.LEADER).findFirst().orElse(null);
  }

  /** The demands with one more voter in place of the leader; unchanged if there is no demand for voters or for a leader. */
  public List<Demand> withLeaderAnywhere() {
    Demand voters = demands.stream().filter(demand -> demand.role() == DemandRole.VOTER).findFirst().orElse(null);
    if (voters == null || leader() == null) return demands;
    List<Demand> relaxed = new ArrayList<>(demands);
    relaxed.set(relaxed.indexOf(voters),
        new Demand(DemandRole.VOTER, voters.count() + 1, voters.constraints(), voters.locationLabels()));
    relaxed.remove(leader());
    return List.copyOf(relaxed);
  }

  public boolean overlaps(PlacementRule other) {
    return (end.length() == 0 || other.start.compareTo(end) < 0)
        && (other.end.length() == 0 || start.compareTo(other.end) < 0);
  }

  /** The whole range [from, to) lies within the rule's. */
  public boolean covers(Bytes from, Bytes to) {
    boolean endsBefore = end.length() == 0 || to.length() > 0 && to.compareTo(end) <= 0;
    return start.compareTo(from) <= 0 && endsBefore;
  }
}
