package io.vertikv.proof.sim;

import io.vertikv.proof.sim.profile.SimFeature;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Counts, for each pair of features, the runs in which both have acted. Not thread-safe. */
final class FeaturePairs {
  private static final int RAREST_SHOWN = 10;
  /** A search with few features leaves thousands of pairs empty. */
  private static final int EMPTY_SHOWN = 20;

  /** Two different features. */
  record Pair(SimFeature one, SimFeature other) {
    boolean isIn(Set<SimFeature> features) { return features.contains(one) && features.contains(other); }

    @Override
    public String toString() { return one.option() + " + " + other.option(); }
  }

  private final Map<Pair, Long> runs = new LinkedHashMap<>();
  private final Map<SimFeature, Long> single = new EnumMap<>(SimFeature.class);

  FeaturePairs() {
    for (SimFeature one : SimFeature.values()) {
      single.put(one, 0L);
      for (SimFeature other : SimFeature.values())
        if (one.compareTo(other) < 0 && one.combinesWithAll() && other.combinesWithAll())
          runs.put(new Pair(one, other), 0L);
    }
  }

  void add(Set<SimFeature> acted) {
    runs.replaceAll((pair, count) -> pair.isIn(acted) ? count + 1 : count);
    acted.forEach(feature -> single.merge(feature, 1L, Long::sum));
  }

  void add(FeaturePairs other) {
    other.runs.forEach((pair, count) -> runs.merge(pair, count, Long::sum));
    other.single.forEach((feature, count) -> single.merge(feature, count, Long::sum));
  }

  /** The number of runs in which the feature has acted. */
  long seedsOf(SimFeature feature) {
    return single.get(feature);
  }

  /** The pairs that no run has combined. */
  List<Pair> empty() {
    return runs.keySet().stream().filter(pair -> runs.get(pair) == 0).toList();
  }

  /** How many of all pairs are combined. */
  String share() {
    return "%d of %d".formatted(runs.size() - empty().size(), runs.size());
  }

  String text() {
    String features = single.entrySet().stream().map(each -> each.getKey().option() + " " + each.getValue())
        .collect(Collectors.joining(", "));
    String rarest = runs.entrySet().stream().filter(each -> each.getValue() > 0).sorted(Map.Entry.comparingByValue())
        .limit(RAREST_SHOWN).map(each -> each.getKey() + " " + each.getValue()).collect(Collectors.joining(", "));
    return ("seeds in which a feature acted: %s%npairs of features that acted in one seed: %s%n"
        + "rarest pairs: %s%nempty pairs: %s").formatted(features, share(), rarest, emptyText());
  }

  private String emptyText() {
    List<Pair> empty = empty();
    if (empty.isEmpty()) return "none";
    String shown = empty.stream().limit(EMPTY_SHOWN).map(Pair::toString).collect(Collectors.joining(", "));
    return empty.size() > EMPTY_SHOWN ? shown + " and " + (empty.size() - EMPTY_SHOWN) + " more" : shown;
  }
}
