package io.vertikv.placement.driver;

import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.operator.Operator;
import io.vertikv.placement.operator.OperatorKind;
import io.vertikv.placement.operator.OperatorStatus;
import io.vertikv.placement.operator.Proposal;
import io.vertikv.placement.operator.Reason;
import io.vertikv.placement.report.RegionSize;
import io.vertikv.placement.scheduler.ClusterView;
import io.vertikv.placement.scheduler.LayoutStatus;
import io.vertikv.placement.scheduler.MergeCheck;
import io.vertikv.placement.scheduler.Obstacle;
import io.vertikv.placement.scheduler.RegionCheck;
import io.vertikv.placement.scheduler.RuleProgress;
import io.vertikv.placement.scheduler.SchedulerCounts;
import io.vertikv.placement.topology.InFlight;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.RegionTable;
import io.vertikv.placement.topology.StoreEntry;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Answers to an operator's questions. No answer passes over all regions: counts are kept, and lists have limits. */
public final class PlacementQueries {
  private final ClusterView view;
  private final SchedulerRounds rounds;
  private final RegionCensus census;
  private final boolean collecting;
  private final long removalLeftMillis;
  private final List<Obstacle> obstacles;

  PlacementQueries(ClusterView view, SchedulerRounds rounds, RegionCensus census, boolean collecting,
      long removalLeftMillis,
      List<Obstacle> obstacles) {
    this.view = view;
    this.rounds = rounds;
    this.census = census;
    this.collecting = collecting;
    this.removalLeftMillis = removalLeftMillis;
    this.obstacles = obstacles;
  }

  /** Not every range has been reported yet, and nothing is scheduled. */
  public boolean collecting() {
    return collecting;
  }

  /** Stores as recorded, settings, rules, safe point. */
  public ClusterState record() {
    return view.record();
  }

  /** The clock of the operators' times, in milliseconds. */
  public long nowMillis() { return view.now(); }

  /** Whether the leaders are gathered, and if not, why. */
  public LayoutStatus layout() {
    return view.layout().status(view);
  }

  /** The store to which leaders are to move at this time; 0: none. */
  public long gathersOn() {
    return view.layout().gathersOn(view);
  }

  public int regionCount() { return view.regions().size(); }

  /** Ranges that no leader has reported. */
  public int gaps() {
    return view.regions().gaps();
  }

  public Optional<RegionEntry> region(long id) { return Optional.ofNullable(view.regions().get(id)); }

  public Optional<RegionEntry> regionAt(Bytes key) { return Optional.ofNullable(view.regions().at(key)); }

  /** The region that ends where this one starts. */
  public Optional<RegionEntry> regionBefore(RegionEntry region) {
    return Optional.ofNullable(view.regions().before(region));
  }

  /** Why these neighbours must not be merged, even on request; for people. */
  public Optional<String> mergeObjection(RegionEntry left, RegionEntry right) {
    return MergeCheck.objection(left, right, view);
  }

  /** In key order, from the region that contains the key. */
  public List<RegionEntry> regionsFrom(Bytes key, int limit) {
    return regionsWithin(key, Bytes.EMPTY, limit);
  }

  /** As {@link #regionsFrom}, without the regions that start at the end or behind it. An empty end is that of all keys. */
  public List<RegionEntry> regionsWithin(Bytes key, Bytes end, int limit) {
    List<RegionEntry> found = new ArrayList<>();
    RegionEntry next = view.regions().at(key);
    if (next == null) next = view.regions().startingAfter(key);
    while (next != null && found.size() < limit && (end.length() == 0 || next.region().start().compareTo(end) < 0)) {
      found.add(next);
      next = view.regions().startingAfter(next.region().start());
    }
    return found;
  }

  /**
   * The regions that the store has a replica of, those that it leads first. Their order changes when replicas or leaders move.
   *
   * @param skipped so many are left out at the start
   */
  public List<RegionEntry> regionsOf(long store, int skipped, int limit) {
    List<RegionEntry> found = new ArrayList<>();
    StoreEntry entry = view.store(store);
    if (entry == null) return found;
    int led = entry.leaders().size();
    for (int i = skipped; i < entry.peers() && found.size() < limit; i++)
      found.add(i < led ? entry.leaders().at(i) : entry.followers().at(i - led));
    return found;
  }

  /** How many of the store's voters lag or do not answer, by their leaders' last reports; 0 if all their regions have lost their majority. */
  public int laggingVoters(long store) {
    StoreEntry entry = view.store(store);
    return entry != null && entry.laggingVoters().stream().anyMatch(this::hasLivingMajority)
        ? entry.laggingVoters().size()
        : 0;
  }

  /** The stores for which {@link #laggingVoters} is not 0. */
  public List<Long> storesWithLaggingVoters() {
    return view.members().stream().map(StoreEntry::id).filter(store -> laggingVoters(store) > 0).toList();
  }

  private boolean hasLivingMajority(RegionEntry region) {
    List<StoreEntry> voters = region.peers().list().stream().filter(peer -> peer.role().votes())
        .map(peer -> view.store(peer.store()))
        .toList();
    return 2 * voters.stream().filter(store -> store.alive(view.config(), view.now())).count() > voters
        .size();
  }

  /** How many of the store's replicas their leaders report as down. */
  public int brokenReplicas(long store) {
    StoreEntry entry = view.store(store);
    return entry == null ? 0 : entry.brokenPeers();
  }

  /** The regions with the most load, the busiest first. Idle regions fill the list up in key order. */
  public List<RegionEntry> hottest(ToLongFunction<RegionEntry> load, int limit) {
    Comparator<RegionEntry> byLoad = Comparator.comparingLong(load);
    PriorityQueue<RegionEntry> most = new PriorityQueue<>(byLoad);
    for (StoreEntry store : view.stores()) {
      for (RegionEntry region : store.loaded()) {
        if (region.leader().store() == store.id()) most.add(region);
        if (most.size() > limit) most.remove();
      }
    }
    List<RegionEntry> found = new ArrayList<>(most);
    found.sort(byLoad.reversed());
    if (found.size() < limit)
      regionsFrom(Bytes.EMPTY, limit).stream().filter(region -> region.load() == 0).limit(limit - found.size())
          .forEach(found::add);
    return found;
  }

  /** The regions in this condition that start at the key or behind it, in key order. */
  public List<RegionEntry> regions(RegionCondition condition, Bytes from, int limit) {
    return first(census.in(condition), from, limit).stream().map(each -> view.regions().get(each.getValue())).toList();
  }

  /** The regions of these kinds of health, other than good, that start at the key or behind it, in key order. */
  public List<RegionEntry> regions(Set<RegionHealth> healths, Bytes from, int limit) {
    return healths.stream().flatMap(health -> first(census.of(health), from, limit).stream())
        .sorted(Map.Entry.comparingByKey()).limit(limit).map(each -> view.regions().get(each.getValue())).toList();
  }

  /** A stream of the map's tail would count all its entries first. */
  private static List<Map.Entry<Bytes, Long>> first(NavigableMap<Bytes, Long> regions, Bytes from, int limit) {
    List<Map.Entry<Bytes, Long>> found = new ArrayList<>();
    for (var next = regions.ceilingEntry(from); next != null
        && found.size() < limit; next = regions.higherEntry(next.getKey()))
      found.add(next);
    return found;
  }

  public int count(RegionHealth health) {
    if (health != RegionHealth.GOOD) return census.of(health).size();
    return regionCount() - Stream.of(RegionHealth.values()).mapToInt(each -> census.of(each).size()).sum();
  }

  /** The number of regions in each condition, also where it is 0. */
  public Map<RegionCondition, Integer> regionCounts() {
    Map<RegionCondition, Integer> counts = new EnumMap<>(RegionCondition.class);
    for (RegionCondition condition : RegionCondition.values()) counts.put(condition, count(condition));
    return counts;
  }

  public int count(RegionCondition condition) { return census.in(condition).size(); }

  /** Where data has too few copies, or soon will. */
  public List<ReplicaWarning> warnings() {
    return ReplicaWarning.of(this);
  }

  /** What placement wants to do and cannot, as of its last survey; the most urgent task first. */
  public List<Obstacle> obstacles() {
    return obstacles;
  }

  /** The time until replicas are deleted because their number was lowered; 0: none wait for that. */
  public long removalLeftMillis() {
    return removalLeftMillis;
  }

  /** How many replicas the region shall have, by its rule or the settings, with those that are held. */
  public int demanded(RegionEntry region) {
    return view.replicasDemanded(region);
  }

  public List<StoreStatus> stores() { return view.members().stream().map(this::status).toList(); }

  /** Empty when it is not on record. */
  public Optional<StoreStatus> store(long id) {
    return Optional.ofNullable(view.store(id)).filter(store -> store.record() != null).map(this::status);
  }

  /** Whether the store has reported to this leader, and is neither silent, leaving, drained, stopping nor slow. */
  public boolean acceptsLeaders(long id) {
    StoreEntry store = view.store(id);
    return store != null && store.report() != null && view.acceptsLeaders(store);
  }

  private StoreStatus status(StoreEntry store) {
    InFlight load = store.inFlight();
    StoreStatus.Share share = new StoreStatus.Share(store.leaders().size(), store.peers(), store.bytes(),
        store.leaderLoad(), view.regionScore(store, 0), new StoreStatus.UnderWay(load.leaders(), load.peers()));
    return new StoreStatus(store.record(), view.state(store), share, store.report(), view.now() - store.heardMillis());
  }

  /** By id. */
  public List<RuleProgress> rules() {
    return view.record().rules().rules().stream().map(census::progress).toList();
  }

  /** Whether some regions are still counted by earlier rules or settings, as in a large cluster for a while after a change. */
  public boolean isRecounting() {
    return census.isRecounting();
  }

  /** How often this leader has looked at a region. */
  public long regionVisits() {
    return view.regions().visits();
  }

  /** The size of all regions, each counted once. */
  public RegionSize totalSize() {
    return view.regions().total();
  }

  /** False: {@link #totalSize} may be a fraction, because regions are not reported or not measured yet. */
  public boolean isTotalSizeKnown() {
    RegionTable regions = view.regions();
    // While reports come in, one gap may be most regions.
    return !(collecting && regions.gaps() > 0)
        && RegionSize.isSumKnown(regions.size(), regions.unmeasured() + regions.gaps());
  }

  public Collection<Operator> operators() { return view.operators().running(); }

  /** The last that have ended, oldest first. */
  public Collection<Operator> history() {
    return view.operators().history();
  }

  /** The number of operators that have ended in this way, in this leader's term. */
  public long ended(OperatorStatus how) {
    return Stream.of(OperatorKind.values()).mapToLong(kind -> view.operators().ended(kind, how)).sum();
  }

  public Optional<Operator> operatorOf(long region) { return Optional.ofNullable(view.operators().of(region)); }

  public List<SchedulerStatus> schedulers() {
    List<SchedulerStatus> all = new ArrayList<>();
    SchedulerCounts tally = rounds.tally();
    for (SchedulerName name : SchedulerName.values()) {
      all.add(new SchedulerStatus(name, view.config().runs(name), tally.proposed(name), tally.of(name)));
    }
    return all;
  }

  /** Every setting with the value in force. */
  public Map<PlacementSetting, Long> settings() {
    Map<PlacementSetting, Long> all = new EnumMap<>(PlacementSetting.class);
    for (PlacementSetting setting : PlacementSetting.values()) all.put(setting, view.get(setting));
    return all;
  }

  /** What the checks would do for a region now, or why they would do nothing: one line for each. */
  public List<String> explain(long id) {
    RegionEntry region = view.regions().get(id);
    if (region == null) return List.of("region " + id + ": " + Reason.NO_SUCH_REGION.label());
    List<String> lines = new ArrayList<>();
    operatorOf(id).ifPresent(operator -> lines.add(operator.toString()));
    for (RegionCheck check : rounds.checks()) {
      SchedulerCounts why = new SchedulerCounts();
      Proposal proposal = check.check(region, view, why);
      String what = proposal != null
          ? proposal.wish().text() + ": " + proposal.reason()
          : why.of(check.name()).isEmpty()
              ? Reason.NOTHING_TO_DO.label()
              : String.join(", ", why.of(check.name()).keySet().stream().map(Reason::label).toList());
      lines.add(check.name().label() + ": " + what);
    }
    return lines;
  }
}
