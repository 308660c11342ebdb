package io.vertikv.placement.cluster;

import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.rule.RuleBook;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The replicas that stay for a while after an operator has lowered their number, so that a mistake can be undone.
 * Immutable. It has no time, because clocks may jump: the placement leader measures the delay, and then proposes
 * {@link ClusterCommand.EndHold}.
 *
 * @param number  rises with each change that lowers a number, which restarts the delay for all ranges
 * @param setting the value of {@link PlacementSetting#REPLICAS} before it was lowered; 0: it was not
 * @param ranges  in key order, without overlaps
 */
public record ReplicaHold(long number, int setting, List<Range> ranges) {
  /** As many as a full book of rules divides the keys into. */
  public static final int RANGES_MAX = 2 * RuleBook.RULES_MAX + 1;
  public static final ReplicaHold NONE = new ReplicaHold(0, 0, List.of());

  /**
   * Keys that keep up to this many voters.
   *
   * @param end exclusive; empty: to the end of the key space
   */
  public record Range(Bytes start, Bytes end, int voters) {
    private boolean overlaps(Bytes from, Bytes to) {
      return (end.length() == 0 || from.compareTo(end) < 0) && (to.length() == 0 || start.compareTo(to) < 0);
    }
  }

  public ReplicaHold {
    ranges = List.copyOf(ranges);
    if (ranges.size() > RANGES_MAX)
      throw new IllegalArgumentException("more than " + RANGES_MAX + " ranges would wait for the removal of replicas: "
          + "try again after " + PlacementSetting.REPLICA_REMOVAL_DELAY_MILLIS.label());
  }

  public boolean isActive() { return setting > 0 || !ranges.isEmpty(); }

  /** The most voters that any key from {@code start} to {@code end} keeps; 0: none is held. */
  public int voters(Bytes start, Bytes end) {
    int most = 0;
    for (Range range : ranges) if (range.overlaps(start, end)) most = Math.max(most, range.voters());
    return most;
  }

  ReplicaHold ended() { return new ReplicaHold(number, 0, List.of()); }

  /**
   * The hold after a change of settings or rules. It compares the two records, so it covers every way to fewer replicas.
   *
   * @throws IllegalArgumentException above {@link #RANGES_MAX}
   */
  static ReplicaHold after(ClusterState before, ClusterState after) {
    ReplicaHold hold = before.hold();
    // Replicas for which there was no store need no protection.
    int possible = (int) before.stores().values().stream()
        .filter(store -> !store.gateway() && store.life() != StoreLife.REMOVED).count();
    int settingWas = Math.min(before.replicas(), possible);
    boolean lowered = after.replicas() < settingWas;
    List<Range> ranges = new ArrayList<>();
    List<Bytes> edges = edges(before, after);
    for (int i = 0; i < edges.size(); i++) {
      Bytes start = edges.get(i);
      Bytes end = i + 1 < edges.size() ? edges.get(i + 1) : Bytes.EMPTY;
      int was = Math.min(before.voters(start, end), possible);
      int will = after.voters(start, end);
      lowered |= will < was;
      int kept = Math.max(was, hold.voters(start, end));
      if (kept > will) append(ranges, new Range(start, end, kept));
    }
    int setting = Math.max(settingWas, hold.setting);
    return new ReplicaHold(hold.number + (lowered ? 1 : 0), setting > after.replicas() ? setting : 0, ranges);
  }

  private static List<Bytes> edges(ClusterState before, ClusterState after) {
    SortedSet<Bytes> edges = new TreeSet<>(List.of(Bytes.EMPTY));
    for (ClusterState state : List.of(before, after))
      for (PlacementRule rule : state.rules().rules()) edges.addAll(List.of(rule.start(), rule.end()));
    for (Range range : before.hold().ranges) edges.addAll(List.of(range.start(), range.end()));
    return List.copyOf(edges);
  }

  private static void append(List<Range> ranges, Range next) {
    Range last = ranges.isEmpty() ? null : ranges.getLast();
    boolean continues = last != null && last.end().equals(next.start()) && last.voters() == next.voters();
    ranges.add(continues ? new Range(ranges.removeLast().start(), next.end(), next.voters()) : next);
  }
}
