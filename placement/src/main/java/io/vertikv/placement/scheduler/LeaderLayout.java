package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.StoreEntry;
import io.vertikv.store.group.Succession;
import io.vertikv.store.version.Feature;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongUnaryOperator;

/**
 * Decides whether one store leads all regions; {@link LeadingStoreChoice} decides which. Gathered leaders share their timestamps, messages
 * and syncs, and a transaction needs no other store but for replication. So they stay together while every store has all regions and no
 * resource is the limit.
 *
 * <p>Nothing is on record: a new placement leader goes by the plan that its store has last heard, and by where the leaders are.
 */
public final class LeaderLayout {
  /** Leaders count as gathered if one store has this share of them. */
  private static final double GATHERED_SHARE = 0.75;
  /** Gathering was a mistake if the leaders must spread again within so many times {@code spread-after-millis}. */
  private static final int MISTAKE_SPREAD_TIMES = 4;
  /** Each mistake in a row doubles the wait before the next gathering, up to so many times. */
  private static final int DOUBLINGS_MAX = 10;

  private final LeadingStoreChoice choice;
  private final OverloadedStores overloads = new OverloadedStores();
  private final LongUnaryOperator startMillis;
  private Succession.Plan plan;
  /** When the process of the last leading store had started, as {@link StartedStores#startMillis} said while that store was leading. */
  private long leadingStartMillis = Long.MIN_VALUE;
  /** Why the leaders are spread, or the limit that gathered ones have reached. Null: neither, or nothing is decided yet. */
  private SpreadCause cause;
  /** Since when the load has called for the other layout; empty: it does not. */
  private OptionalLong changeSinceMillis = OptionalLong.empty();
  /** When a low load has last gathered the leaders. */
  private OptionalLong gatheredMillis = OptionalLong.empty();
  private int doublings;

  /**
   * @param heard       the plan of the previous placement leader, as far as this store knows it
   * @param startMillis by store: when its process has started
   */
  public LeaderLayout(Succession.Plan heard, LongUnaryOperator startMillis, long now) {
    this.startMillis = startMillis;
    plan = heard;
    choice = new LeadingStoreChoice(heard, startMillis, now);
  }

  public Succession.Plan plan() { return plan; }

  /** An operator sends one region's leadership to this store. Gathering leaves it there. */
  public void transferred(long region, long store) {
    choice.transferred(region, store);
  }

  boolean isTransferred(RegionEntry region) { return choice.isTransferred(region); }

  OverloadedStores overloads() { return overloads; }

  /** The stores whose commits would take clearly longer than those of another store. */
  public void distant(Set<Long> stores) {
    choice.distant(stores);
  }

  /** The store to which leaders, and the placement leader, are to move at this time; 0: none. */
  public long gathersOn(ClusterView view) {
    StoreEntry leading = view.store(plan.leading());
    return leading != null && choice.isSettled(view.now()) && !choice.isDistant(leading, view) ? leading.id() : 0;
  }

  public LayoutStatus status(ClusterView view) {
    OptionalLong leftMillis = changeSinceMillis.stream()
        .map(since -> Math.max(0, since + waitMillis(view) - view.now())).findAny();
    StoreEntry leading = view.store(plan.leading());
    long elsewhere = leading == null ? 0 : view.regions().size() - leading.leaders().size();
    return new LayoutStatus(plan, elsewhere, Optional.ofNullable(cause), leftMillis, waitMillis(view));
  }

  /** In each round of the schedulers, once it is known which stores are slow. */
  public void advance(ClusterView view) {
    choice.forgetEndedTransfers(view);
    overloads.advance(view);
    List<StoreEntry> able = view.stores().stream().filter(store -> store.report() != null && view.wantsLeaders(store))
        .toList();
    Optional<SpreadCause> ruledOut = ruledOut(view);
    if (ruledOut.isPresent()) change(plan.spread(), ruledOut.get());
    else if (able.isEmpty()) changeSinceMillis = OptionalLong.empty();
    else if (plan.isGathered()) whileGathered(able, view);
    else whileSpread(able, view);
    forgetLastLeadingIfLost(view);
  }

  /** Sentinel names the last leading store. Its clients leave that store when it is lost, and must not be moved back when it returns. */
  private void forgetLastLeadingIfLost(ClusterView view) {
    if (plan.lastLeading() == 0) return;
    StoreEntry store = view.store(plan.lastLeading());
    long started = startMillis.applyAsLong(plan.lastLeading());
    if (plan.isGathered()) leadingStartMillis = started;
    else if (store == null || !view.wantsLeaders(store) || started != leadingStartMillis) plan = Succession.Plan.SPREAD;
  }

  /** Goes by the record alone. A new placement leader does not know for how long a store has been down, and must decide the same. */
  private static Optional<SpreadCause> ruledOut(ClusterView view) {
    if (view.record().versions().cluster() < Feature.GATHERED_LEADERS.since()) return Optional.of(SpreadCause.UPGRADE);
    if (view.get(PlacementSetting.GATHER_LEADERS) == 0) return Optional.of(SpreadCause.SETTING);
    long stores = view.stores().stream().filter(store -> store.record().keepsData()).count();
    boolean allHaveAll = stores <= view.record().replicas()
        && view.record().rules().rules().stream().allMatch(rule -> stores <= rule.voters());
    return allHaveAll ? Optional.empty() : Optional.of(SpreadCause.STORES);
  }

  private void whileGathered(List<StoreEntry> able, ClusterView view) {
    Succession.Plan next = choice.choose(able, view);
    if (next.leading() != plan.leading()) changeSinceMillis = OptionalLong.empty();
    plan = next;
    // A single region or store has nothing to share.
    boolean canShare = able.size() > 1 && view.regions().size() > 1;
    cause = canShare
        ? LeaderLoad.limitOf(view.store(plan.leading()), changeSinceMillis.isPresent(), view).orElse(null)
        : null;
    if (!hasLasted(cause != null, view)) return;
    boolean mistaken = gatheredMillis.isPresent()
        && view.now() - gatheredMillis.getAsLong() < MISTAKE_SPREAD_TIMES * waitMillis(view);
    doublings = mistaken ? Math.min(DOUBLINGS_MAX, doublings + 1) : 0;
    change(plan.spread(), cause);
  }

  private void whileSpread(List<StoreEntry> able, ClusterView view) {
    // A write-only load fills the caches too. Their content matters only if they may have been the limit.
    boolean low = LeaderLoad.fitsThreads(able)
        && (cause == SpreadCause.LOOPS || cause == SpreadCause.WORKERS || LeaderLoad.fitsCache(able, view));
    if (cause != null && cause.endsWithLoad()) {
      if (!hasLasted(low, view)) return;
      gatheredMillis = OptionalLong.of(view.now());
    } else if (!(low && cause != null) && !areMostlyGathered(able, view)) {
      cause = SpreadCause.EARLIER;
      return;
    }
    change(choice.choose(able, view), null);
  }

  private static boolean areMostlyGathered(List<StoreEntry> able, ClusterView view) {
    return able.stream().anyMatch(store -> view.leaders(store) >= GATHERED_SHARE * view.regions().size());
  }

  /** Whether the load has called for the other layout for long enough, without a break. */
  private boolean hasLasted(boolean callsForChange, ClusterView view) {
    if (!callsForChange) changeSinceMillis = OptionalLong.empty();
    else if (changeSinceMillis.isEmpty()) changeSinceMillis = OptionalLong.of(view.now());
    return callsForChange && view.now() - changeSinceMillis.getAsLong() >= waitMillis(view);
  }

  private long waitMillis(ClusterView view) {
    return plan.isGathered()
        ? view.get(PlacementSetting.SPREAD_AFTER_MILLIS)
        : view.get(PlacementSetting.GATHER_AFTER_MILLIS) << doublings;
  }

  private void change(Succession.Plan next, SpreadCause why) {
    plan = next;
    cause = why;
    changeSinceMillis = OptionalLong.empty();
  }
}
