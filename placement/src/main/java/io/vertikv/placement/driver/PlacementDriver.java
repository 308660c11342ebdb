package io.vertikv.placement.driver;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.cluster.StoreRecord;
import io.vertikv.placement.operator.AddOutcome;
import io.vertikv.placement.operator.IdPool;
import io.vertikv.placement.operator.Operator;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.OperatorKind;
import io.vertikv.placement.operator.OperatorTable;
import io.vertikv.placement.operator.Order;
import io.vertikv.placement.operator.Proposal;
import io.vertikv.placement.report.RegionReport;
import io.vertikv.placement.report.StoreReport;
import io.vertikv.placement.scheduler.ClusterView;
import io.vertikv.placement.scheduler.LeaderLayout;
import io.vertikv.placement.scheduler.ObstacleSurvey;
import io.vertikv.placement.scheduler.SlowStores;
import io.vertikv.placement.scheduler.StartedStores;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.RegionSlots;
import io.vertikv.placement.topology.RegionTable;
import io.vertikv.placement.topology.ReportOutcome;
import io.vertikv.placement.topology.RouteLog;
import io.vertikv.placement.topology.StoreEntry;
import io.vertikv.placement.topology.StoreTable;
import io.vertikv.store.group.Succession;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.random.RandomGenerator;

/**
 * The placement driver of one leader's term, as a value: time and chance are arguments, what is to be sent or logged is returned.
 *
 * <p>It begins with what the group's log holds ({@link ClusterState}) and knows no region. Until leaders have reported every range
 * of the key space it schedules nothing, since what it does not know it would take for lost; after a named time it goes on with
 * what it has, since a range without a leader would otherwise stop all others.
 *
 * <p>How it is hosted: {@link #recorded} after every applied command; {@link #idsReserved} when a {@code ReserveIds} that this leader
 * proposed is applied; {@link #heard} for every report, its answer back to the sender; {@link #tick} about once a second, its
 * commands proposed and its orders sent. A new term needs a new driver. If it is thrown away at any moment nothing is lost:
 * operators that were under way are void as soon as the region's epoch changes, and what they left behind half done is found and
 * repaired like any other fault.
 */
public final class PlacementDriver {
  /** A store without a replica of the placement group finds a new leader only with its next heartbeat, after up to 10 s. */
  private static final long GAP_MILLIS_MAX = 15_000;
  /** Shorter, because a store that has failed is the usual cause of a new leader. */
  private static final long FIRST_HEARTBEAT_MILLIS_MAX = 3_000;

  private final StoreTable stores = new StoreTable();
  private final RegionTable regions;
  private final OperatorTable operators;
  private final StoreTransitions housekeeping = new StoreTransitions();
  private final ManualSplits manualSplits = new ManualSplits();
  private final RandomGenerator random;
  private final long beganMillis;
  private final RollCalls rollCalls = new RollCalls();
  private final SlowStores slowStores = new SlowStores();
  private final StartedStores startedStores;
  private final LeaderLayout layout;
  private final RegionCensus census;
  private final Patrol patrol;
  private final SchedulerRounds rounds;
  private final RemovalDelay removalDelay;
  private final ObstacleSurvey survey;
  private ClusterState record;
  private ClusterView view;
  private boolean collecting = true;
  /** The last tick at which all ranges were known, or the start. */
  private long wholeMillis;

  /** For a store that has not heard of gathered leaders. */
  public PlacementDriver(ClusterState record, RegionSlots slots, RandomGenerator random, long now) {
    this(record, slots, Succession.Plan.SPREAD, random, now);
  }

  /** @param heard the plan of the previous leader, as far as this store knows it */
  public PlacementDriver(ClusterState record, RegionSlots slots, Succession.Plan heard, RandomGenerator random,
      long now) {
    this.regions = new RegionTable(stores, slots);
    this.operators = new OperatorTable(stores, regions, new IdPool(), this::leaderCost);
    this.record = record;
    this.random = random;
    this.beganMillis = now;
    this.wholeMillis = now;
    this.startedStores = new StartedStores(now);
    this.layout = new LeaderLayout(heard, startedStores::startMillis, now);
    this.removalDelay = new RemovalDelay(record, now);
    this.survey = new ObstacleSurvey(now);
    stores.onRecord(record, now);
    this.view = viewAt(now);
    this.census = new RegionCensus(view, rollCalls);
    this.patrol = new Patrol(census, now);
    this.rounds = new SchedulerRounds(patrol, slowStores);
  }

  private ClusterView viewAt(long now) {
    return new ClusterView(record, new ClusterView.SoftTables(stores, regions, operators, layout),
        store -> Math.min(slowStores.leaderShare(store, now), startedStores.leaderShare(store)), random, now);
  }

  /** What the log holds has changed. */
  public void recorded(ClusterState state, long now) {
    record = state;
    removalDelay.recorded(state, now);
    stores.onRecord(state, now);
    view = viewAt(now);
    census.advance(view, patrol::suspect);
  }

  /** A block that was reserved for this leader. */
  public void idsReserved(long first, int count) {
    operators.ids().offer(first, count);
    housekeeping.idsReserved();
  }

  /** A store registers, whose process has run for so long. */
  public void registered(long store, long runningMillis, long now) {
    startedStores.registered(store, runningMillis, now);
  }

  public StoreAnswer heard(StoreReport report, long now) {
    if (stores.heard(report, now)) {
      rollCalls.heard(stores.get(report.store()), now);
      return StoreAnswer.WELCOME;
    }
    StoreRecord known = record.stores().get(report.store());
    return known != null && known.life() == StoreLife.REMOVED ? StoreAnswer.REMOVED : StoreAnswer.UNKNOWN;
  }

  /** How often the store has been asked to report all its regions again; see {@link RollCalls}. */
  public int rollCalls(long store) {
    return rollCalls.calls(store);
  }

  /** What the store's last report said; see {@link StoreEntry#stopping}. */
  public void stopping(long store, boolean stopping) {
    StoreEntry entry = stores.get(store);
    if (entry != null) entry.stopping(stopping);
  }

  /** See {@link LeaderLayout#distant}. */
  public void distant(Set<Long> distantStores) {
    layout.distant(distantStores);
  }

  public RegionAnswer heard(RegionReport report, long now) {
    return switch (regions.admit(report, record.config().get(PlacementSetting.QUERY_COST_BYTES), now)) {
      case ReportOutcome.Stale stale -> new RegionAnswer.Stale(stale.known());
      case ReportOutcome.Accepted believed -> {
        RegionEntry region = believed.entry();
        for (RegionEntry old : believed.superseded()) operators.gone(old.id(), region, now);
        Order order = operators.heard(region, now);
        if (census.reported(believed) || believed.changed()) patrol.suspect(region.id());
        yield order == null ? RegionAnswer.NOTHING : new RegionAnswer.Do(order);
      }
    };
  }

  /** @param votes whether a store has a voter of the placement group */
  public TickResult tick(LongPredicate votes, long now) {
    view = viewAt(now);
    census.advance(view, patrol::suspect);
    if (regions.gaps() == 0) wholeMillis = now;
    collecting = collecting && !complete(now);
    startedStores.advance(view);
    if (collecting) rounds.collecting();
    else rounds.turn(view);
    List<Order> orders = operators.tick(record.config(), now);
    survey.tick(view, census.needy(), collecting, votes);
    List<ClusterCommand> wishes = new ArrayList<>(housekeeping.wishes(view, !collecting, votes));
    wishes.addAll(manualSplits.wishes(view));
    removalDelay.wish(now).ifPresent(wishes::add);
    return new TickResult(wishes, orders);
  }

  /** Ids come first: without them a repair would have to stand back behind what needs none. */
  private boolean complete(long now) {
    if (operators.ids().left() == 0 && record.config().runsAny()) return false;
    return now - beganMillis >= record.config().get(PlacementSetting.COLLECT_MILLIS_MAX) || regions.gaps() == 0;
  }

  /** Something that an operator wants; limits do not apply, what is unsafe is refused all the same. */
  public AddOutcome submit(long region, OperatorGoal wish, String reason, long now) {
    AddOutcome outcome = operators.add(new Proposal(region, OperatorKind.ADMIN, wish, reason), record.config(), now);
    if (outcome instanceof AddOutcome.Added(Operator operator)) {
      manualSplits.started(operator);
      if (wish instanceof OperatorGoal.MoveLeader(long store)) layout.transferred(region, store);
    }
    return outcome;
  }

  public RouteLog routeLog() { return regions.routeLog(); }

  /** The orders that the next tick would send. */
  public List<Order> dueOrders(long now) {
    return operators.tick(record.config(), now);
  }

  /** For questions; valid until the next call of anything else. */
  public PlacementQueries overview(long now) {
    return new PlacementQueries(viewAt(now), rounds, census, collecting, removalDelay.leftMillis(now),
        survey.obstacles());
  }

  /** Whether reports are missing that should come within seconds, as under a new leader or after a split. */
  public boolean awaitsReports(long now) {
    if (regions.gaps() > 0 || collecting)
      return now - (regions.gaps() > 0 ? wholeMillis : beganMillis) < GAP_MILLIS_MAX;
    return now - beganMillis < FIRST_HEARTBEAT_MILLIS_MAX
        && view.stores().stream().anyMatch(store -> store.report() == null);
  }

  private double leaderCost(long store) {
    StoreEntry entry = stores.get(store);
    if (!view.acceptsLeaders(entry)) return Double.POSITIVE_INFINITY;
    return store == layout.plan().leading() ? -1 : view.leaders(entry);
  }
}
