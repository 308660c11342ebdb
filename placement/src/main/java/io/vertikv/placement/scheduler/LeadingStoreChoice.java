package io.vertikv.placement.scheduler;

import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.StoreEntry;
import io.vertikv.store.group.Succession;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongUnaryOperator;

/**
 * Chooses the store on which leaders are gathered, and its successor. The leading store stays until it cannot lead, is distant from the
 * others, or another store leads over twice as many regions. So the choice follows failovers, rules and {@code ctl transfer-leader}.
 */
final class LeadingStoreChoice {
  /** After a leader has moved away from the leading store, nothing is gathered for so long: an operator may be moving them all. */
  private static final long SETTLE_MILLIS = 5_000;
  /** The leading store is replaced when it has been distant for so long. A distant store is never chosen anew. */
  private static final long DISTANT_MILLIS = 10_000;
  private static final int LEAD_TO_REPLACE = 2;

  private final LongUnaryOperator startMillis;
  /** By region: the store to which an operator has sent its leadership. */
  private final Map<Long, Long> transferred = new HashMap<>();
  /** The last choice, also while the leaders are spread. */
  private Succession.Plan last;
  private Set<Long> distant = Set.of();
  private long nearMillis;
  private long settledMillis;
  private long leadersElsewhere;

  LeadingStoreChoice(Succession.Plan heard, LongUnaryOperator startMillis, long now) {
    this.startMillis = startMillis;
    last = heard;
    nearMillis = now;
    settledMillis = now + SETTLE_MILLIS;
  }

  void transferred(long region, long store) { transferred.put(region, store); }

  boolean isTransferred(RegionEntry region) {
    return transferred.getOrDefault(region.id(), 0L) == region.leader().store();
  }

  /** Forgets the transfers that have failed, or whose leaders have moved on. */
  void forgetEndedTransfers(ClusterView view) {
    transferred.keySet().removeIf(id -> {
      RegionEntry region = view.regions().get(id);
      return region == null || !view.busy(region) && !isTransferred(region);
    });
  }

  void distant(Set<Long> stores) { distant = stores; }

  /** A rule that wants leaders on the store wins over its distance. */
  boolean isDistant(StoreEntry store, ClusterView view) {
    return distant.contains(store.id()) && view.record().rules().rules().stream().map(PlacementRule::leader)
        .filter(Objects::nonNull).noneMatch(demand -> demand.allows(store.labels()));
  }

  boolean isSettled(long now) { return now >= settledMillis; }

  /** @param able the stores that can take leaders; at least one */
  Succession.Plan choose(List<StoreEntry> able, ClusterView view) {
    List<StoreEntry> candidates = candidates(able, view);
    StoreEntry incumbent = among(candidates, last.lastLeading());
    boolean lost = incumbent == null && last.isGathered();
    if (lost) incumbent = among(candidates, last.successor());
    StoreEntry leading = leading(incumbent, candidates, view);
    long elsewhere = candidates.stream().filter(store -> store.id() != leading.id())
        .mapToLong(store -> store.leaders().size()).sum();
    if (lost) settledMillis = view.now();
    else if (elsewhere > leadersElsewhere) settledMillis = view.now() + SETTLE_MILLIS;
    leadersElsewhere = elsewhere;
    transferred.values().removeIf(store -> store == leading.id());
    last = new Succession.Plan(leading.id(), successor(leading, able, view));
    return last;
  }

  private List<StoreEntry> candidates(List<StoreEntry> able, ClusterView view) {
    StoreEntry present = among(able, last.leading());
    if (present == null || !isDistant(present, view)) nearMillis = view.now();
    List<StoreEntry> near = able.stream().filter(store -> !isDistant(store, view)
        || store.id() == last.leading() && view.now() - nearMillis < DISTANT_MILLIS).toList();
    return near.isEmpty() ? able : near;
  }

  /** Null: it is not one of them. */
  private static StoreEntry among(List<StoreEntry> stores, long id) {
    return stores.stream().filter(store -> store.id() == id).findAny().orElse(null);
  }

  /** @param incumbent null: there is none */
  private StoreEntry leading(StoreEntry incumbent, List<StoreEntry> candidates, ClusterView view) {
    Map<Long, Long> counted = countedLeaders(view);
    StoreEntry most = candidates.stream().max(Comparator.comparingLong((StoreEntry store) -> counted.get(store.id()))
        .thenComparingLong(store -> -store.id())).orElseThrow();
    if (incumbent == null) return most;
    // The leaders of the stores that are no candidates are on their way to the incumbent.
    long ofIncumbent = counted.get(incumbent.id()) + view.stores().stream()
        .filter(store -> among(candidates, store.id()) == null).mapToLong(store -> store.leaders().size()).sum();
    return counted.get(most.id()) > LEAD_TO_REPLACE * ofIncumbent ? most : incumbent;
  }

  /** By store. Regions that an operator has moved one by one draw no others after them, unless no other region is left. */
  private Map<Long, Long> countedLeaders(ClusterView view) {
    Map<Long, Long> counted = new HashMap<>();
    for (StoreEntry store : view.stores()) counted.put(store.id(), (long) store.leaders().size());
    transferred.forEach((id, store) -> {
      if (isTransferred(view.regions().get(id)) && view.store(store).leaders().size() < view.regions().size())
        counted.computeIfPresent(store, (_, leaders) -> leaders - 1);
    });
    return counted;
  }

  /** Prefers a store that the rules allow, that is near and keeps up, and then the one that has run longest, whose code Java has compiled. */
  private long successor(StoreEntry leading, List<StoreEntry> able, ClusterView view) {
    RegionEntry sample = leading.leaders().size() == 0 || !view.hasRules() ? null : leading.leaders().at(0);
    return able.stream().filter(store -> store.id() != leading.id())
        .min(Comparator.comparing((StoreEntry store) -> sample != null && !view.mayLead(sample, store))
            .thenComparing(store -> isDistant(store, view)).thenComparing(ClusterView::isCatchingUp)
            .thenComparing(store -> store.id() != last.successor())
            .thenComparingLong(store -> startMillis.applyAsLong(store.id())).thenComparingLong(StoreEntry::id))
        .map(StoreEntry::id).orElse(0L);
  }
}
