package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.StoreEntry;
import io.vertikv.store.group.Succession;
import io.vertikv.store.version.Feature;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/**
 * Decides whether one store leads all regions, and which. Gathered leaders share their timestamps, messages and syncs, and a transaction
 * needs no other store but for replication. So they stay together while every store has all regions and no resource is the limit.
 *
 * <p>The <em>leading</em> store is the one that leads most regions, so the choice follows failovers, rules and an operator's transfers.
 * Nothing is on record: a new placement leader goes by the plan that its store has last heard, and by where the leaders are.
 */
public final class LeaderLayout {
  /** After a leader has moved to another store than the leading one, nothing is gathered for so long: an operator may be moving them all. */
  static final long SETTLE_MILLIS = 5_000;
  /** Leaders count as gathered if one store has this share of them. */
  private static final double GATHERED_SHARE = 0.75;

  private final LongUnaryOperator startMillis;
  private Succession.Plan plan;
  /** Null while the leaders are gathered, and before the first decision. */
  private SpreadCause cause;
  /** The last time at which the leading store was not overloaded, or, with spread leaders, at which the load was not low. */
  private long steadyMillis;
  private long movedMillis;
  private long leadersElsewhere;

  /**
   * @param heard       the plan of the previous placement leader, as far as this store knows it
   * @param startMillis by store: when its process has started
   */
  public LeaderLayout(Succession.Plan heard, LongUnaryOperator startMillis, long now) {
    this.plan = heard;
    this.startMillis = startMillis;
    steadyMillis = now;
    movedMillis = now;
  }

  public Succession.Plan plan() { return plan; }

  /** Empty while the leaders are gathered, and before the first decision. */
  public Optional<SpreadCause> cause() { return Optional.ofNullable(cause); }

  /** The store to which leaders are to move at this time; 0: none. */
  public long gathersOn(long now) { return now - movedMillis < SETTLE_MILLIS ? 0 : plan.leading(); }

  /** Before each round of the schedulers. */
  public void advance(ClusterView view) {
    List<StoreEntry> able = view.stores().stream().filter(store -> store.report() != null && view.wantsLeaders(store))
        .toList();
    Optional<SpreadCause> ruledOut = ruledOut(view);
    if (ruledOut.isPresent()) spread(ruledOut.get(), view);
    else if (able.isEmpty()) steadyMillis = view.now();
    else if (plan.isGathered()) whileGathered(able, view);
    else whileSpread(able, view);
  }

  private static Optional<SpreadCause> ruledOut(ClusterView view) {
    if (view.record().versions().cluster() < Feature.GATHERED_LEADERS.since()) return Optional.of(SpreadCause.UPGRADE);
    if (view.get(PlacementSetting.GATHER_LEADERS) == 0) return Optional.of(SpreadCause.SETTING);
    long stores = view.stores().stream()
        .filter(store -> store.record() != null && store.record().keepsData() && !view.lostLongAgo(store)).count();
    boolean allHaveAll = stores <= view.record().replicas()
        && view.record().rules().rules().stream().allMatch(rule -> stores <= rule.voters());
    return allHaveAll ? Optional.empty() : Optional.of(SpreadCause.STORES);
  }

  private void whileGathered(List<StoreEntry> able, ClusterView view) {
    gather(able, view);
    Optional<SpreadCause> limit = LeaderLoad.limitOf(view.store(plan.leading()), view);
    // A single region or store has nothing to share.
    if (limit.isEmpty() || able.size() < 2 || view.regions().size() < 2) steadyMillis = view.now();
    else if (view.now() - steadyMillis >= view.get(PlacementSetting.SPREAD_AFTER_MILLIS)) spread(limit.get(), view);
  }

  private void whileSpread(List<StoreEntry> able, ClusterView view) {
    // A write-only load fills the caches too. Their content matters only if they may have been the limit.
    boolean low = LeaderLoad.fitsThreads(able)
        && (cause == SpreadCause.LOOPS || cause == SpreadCause.WORKERS || LeaderLoad.fitsCache(able));
    if (!low) steadyMillis = view.now();
    boolean gathers;
    if (cause != null && cause.endsWithLoad()) {
      gathers = low && view.now() - steadyMillis >= view.get(PlacementSetting.GATHER_AFTER_MILLIS);
    } else {
      long most = able.stream().mapToLong(view::leaders).max().orElseThrow();
      gathers = most >= GATHERED_SHARE * view.regions().size() || low && cause != null;
      cause = SpreadCause.EARLIER;
    }
    if (!gathers) return;
    cause = null;
    steadyMillis = view.now();
    gather(able, view);
  }

  private void spread(SpreadCause why, ClusterView view) {
    plan = Succession.Plan.SPREAD;
    cause = why;
    steadyMillis = view.now();
  }

  private void gather(List<StoreEntry> able, ClusterView view) {
    StoreEntry leading = able.stream()
        .max(Comparator.comparingLong((StoreEntry store) -> store.leaders().size())
            .thenComparing(store -> store.id() == plan.leading()).thenComparing(store -> store.id() == plan.successor())
            .thenComparingLong(store -> -store.id()))
        .orElseThrow();
    long elsewhere = able.stream().filter(store -> store.id() != leading.id())
        .mapToLong(store -> store.leaders().size()).sum();
    if (leading.id() == plan.leading() && elsewhere > leadersElsewhere) movedMillis = view.now();
    if (leading.id() != plan.leading()) steadyMillis = view.now();
    leadersElsewhere = elsewhere;
    plan = new Succession.Plan(leading.id(), successor(leading, able, view));
  }

  /** Prefers a store that the rules allow and that keeps up, and then the one that has run longest, whose code Java has compiled. */
  private long successor(StoreEntry leading, List<StoreEntry> able, ClusterView view) {
    RegionEntry sample = leading.leaders().size() == 0 || !view.hasRules() ? null : leading.leaders().at(0);
    return able.stream().filter(store -> store.id() != leading.id())
        .min(Comparator.comparing((StoreEntry store) -> sample != null && !view.mayLead(sample, store))
            .thenComparing(ClusterView::isCatchingUp).thenComparing(store -> store.id() != plan.successor())
            .thenComparingLong(store -> startMillis.applyAsLong(store.id())).thenComparingLong(StoreEntry::id))
        .map(StoreEntry::id).orElse(0L);
  }
}
