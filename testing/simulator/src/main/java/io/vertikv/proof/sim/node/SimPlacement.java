package io.vertikv.proof.sim.node;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.host.FlowMeter;
import io.vertikv.placement.host.PlacementHost;
import io.vertikv.placement.host.RegionReplica;
import io.vertikv.placement.host.StoreStanding;
import io.vertikv.placement.operator.Step;
import io.vertikv.placement.report.RegionReport;
import io.vertikv.placement.scheduler.LayoutStatus;
import io.vertikv.placement.scheduler.SpreadCause;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.server.admin.ClusterAdmin;
import io.vertikv.server.admin.PlacementAdmin;
import io.vertikv.server.admin.PlacementPages;
import io.vertikv.server.core.NodeCore;
import io.vertikv.server.core.StorePlacement;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.Succession;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.version.Feature;
import java.util.Optional;
import java.util.TreeSet;

/** The operator's view of placement on one incarnation of a store. */
public final class SimPlacement {

  private static final int REGIONS_DESCRIBED = 50;

  private final SimStore store;
  private final SimCluster cluster;
  private final PlacementHost host;
  private final ClusterAdmin admin;
  private final StorePlacement placement;
  private long countedVisits;
  private Succession.Plan tracedPlan = Succession.Plan.SPREAD;

  SimPlacement(SimStore store, SimCluster cluster, NodeCore core) {
    this.store = store;
    this.cluster = cluster;
    placement = core.placement();
    host = placement.host();
    placement.answerWith(new PlacementAdmin(host, store.id(), placement.clusterUpgrade(), core.store().host().holds(),
        store.loop()::wallMillis, placement::sendOrders));
    admin = ClusterAdmin.serve(core);
  }

  /** Notes what placement wants done, and whether it is. */
  record Obedient(SimStore store, RegionReplica region) implements RegionReplica {
    @Override
    public long id() { return region.id(); }

    @Override
    public RegionEpoch epoch() { return region.epoch(); }

    @Override
    public Optional<RegionReport> report() { return region.report(); }

    @Override
    public FlowMeter flow() { return region.flow(); }

    @Override
    public String obey(Step step) {
      String doing = region.obey(step);
      boolean done = !doing.startsWith("refused") && !doing.startsWith("not now");
      String kind = step.getClass().getSimpleName();
      if (done && kind.equals("AddLearner")) store.acts(SimFeature.REPLICA_MOVES);
      // A voter that leaves by a joint change becomes a learner first.
      if (done && kind.equals("EnterJoint") && store.has(SimFeature.DEMOTIONS)) store.acts(SimFeature.DEMOTIONS);
      store.trace((done ? "obeys placement: " : "cannot obey placement: ") + kind, id(), 0);
      return doing;
    }
  }

  /** Proposes the settings of the fault profile until they are stored. */
  void configure() {
    if (host.leads()) cluster.acts(SimFeature.PLACEMENT);
    if (host.overview().filter(overview -> !overview.record().rules().rules().isEmpty()).isPresent())
      cluster.acts(SimFeature.PLACEMENT_RULE);
    host.overview().ifPresent(this::traceLayout);
    // A restore waits until the newest version is on record.
    Optional<ClusterCommand> first = cluster.profile().swarm().isCopySite() ? missingVersion() : Optional.empty();
    first.or(this::missingSetting).or(this::missingRule).or(this::missingVersionToGather)
        .ifPresent(this::proposeSetting);
  }

  /** Whether this store leads placement, whose record has the newest version and the settings of the fault profile. */
  public boolean hasDrawnSettings() {
    return host.overview().isPresent() && missingVersion().isEmpty() && missingSetting().isEmpty();
  }

  private Optional<ClusterCommand> missingSetting() {
    return host.overview().map(PlacementQueries::record).flatMap(record -> cluster.profile().placement()
        .next(record.config(), record.versions().cluster(), cluster.ledger().all().size(), cluster.isCalm()));
  }

  private void traceLayout(PlacementQueries overview) {
    LayoutStatus now = overview.layout();
    if (now.plan().equals(tracedPlan)) return;
    tracedPlan = now.plan();
    store.trace(now.plan().isGathered()
        ? "gathers the leaders"
        : "spreads the leaders: " + now.cause().map(SpreadCause::label).orElse(now.label()), now.plan().leading(),
        now.plan().successor());
  }

  /** Adds what the placement leader has visited since the last call. Its count begins at zero with each term. */
  void countVisits() {
    long visits = host.overview().map(PlacementQueries::regionVisits).orElse(0L);
    cluster.costs().visited(VisitKind.VISITED_REGIONS, visits < countedVisits ? visits : visits - countedVisits);
    countedVisits = visits;
  }

  /** The rounds of a sized run are long, and the balancers would move its regions if it waited a round for each setting. */
  private void proposeSetting(ClusterCommand command) {
    if (cluster.profile().isSized()) propose(command, () -> store.loop().execute(this::configure));
    else host.propose(command, outcome -> {});
  }

  /**
   * Without an upgrade the stores have the newest version from the start, but leaders gather only when it is on record. Many mutations
   * show only where several stores lead.
   */
  private Optional<ClusterCommand> missingVersionToGather() {
    if (!cluster.profile().placement().gathersLeaders() || cluster.programs().present()
        || cluster.mutation() != Mutation.NONE)
      return Optional.empty();
    return missingVersion();
  }

  private Optional<ClusterCommand> missingVersion() {
    return host.overview().map(PlacementQueries::record)
        .filter(record -> record.versions().cluster() < Feature.NEWEST)
        .map(record -> new ClusterCommand.RaiseVersion(Feature.NEWEST, new TreeSet<>(record.stores().keySet())));
  }

  /** Not before it can be met, even if a store is yet to be lost. */
  private Optional<ClusterCommand> missingRule() {
    int spare = cluster.profile().placement().losesAStore() ? 1 : 0;
    return host.overview().map(PlacementQueries::record).filter(record -> record.rules().rules().isEmpty())
        .flatMap(record -> cluster.rule().filter(rule -> record.staying() >= rule.replicas() + spare))
        .map(rule -> {
          store.trace("proposes a placement rule", rule.replicas(), 0);
          return new ClusterCommand.PutRule(rule);
        });
  }

  /** One step of {@code ctl transfer-leader}, which this store forwards to the leader of a group. */
  public void transferLeaders(long to) {
    admin.act(ClusterAdmin.Action.TRANSFER_LEADER, to)
        .onSuccess(said -> store.trace("an operator's transfer is " + said.getString("state"), to, 0));
  }

  /** What an operator wants on record; heard where the placement group is led. */
  public void propose(ClusterCommand command) {
    propose(command, () -> {});
  }

  /** @param decided runs if the command is committed and accepted */
  public void propose(ClusterCommand command, Runnable decided) {
    if (host.leads()) host.propose(command, outcome -> {
      String said = outcome.getClass().getSimpleName();
      if (said.equals("Decided")) decided.run();
      store.trace("an operator is told " + said, 0, 0);
    });
  }

  PlacementPages pages() { return new PlacementPages(store.loop(), placement.client()); }

  public StoreStanding standing() { return placement.standing(); }

  /** Empty where the placement group is not led. */
  public Optional<PlacementQueries> overview() {
    return host.overview();
  }

  /** What the driver believes and why it does nothing more; empty where there is none. */
  String describe() {
    return overview().map(SimPlacement::describe).orElse("");
  }

  private static String describe(PlacementQueries driver) {
    StringBuilder all = new StringBuilder("\n  places regions, ").append(driver.gaps()).append(" gaps");
    if (driver.collecting()) all.append(", collecting");
    all.append("\n    ").append(driver.layout().text());
    driver.stores().forEach(store -> all.append("\n    store ").append(store.record().id()).append(' ')
        .append(store.state()));
    for (RegionEntry region : driver.regionsFrom(Bytes.EMPTY, REGIONS_DESCRIBED))
      all.append("\n    region ").append(region.id()).append(' ').append(region.peers()).append(' ')
          .append(region.health()).append(' ').append(driver.explain(region.id()));
    return all.toString();
  }
}
