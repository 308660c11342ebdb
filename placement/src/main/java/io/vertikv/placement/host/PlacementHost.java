package io.vertikv.placement.host;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.ClusterLog;
import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.ClusterWatcher;
import io.vertikv.placement.cluster.CommandOutcome;
import io.vertikv.placement.cluster.CommandResult;
import io.vertikv.placement.cluster.GcBarrier;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.cluster.StoreRecord;
import io.vertikv.placement.cluster.Versions;
import io.vertikv.placement.driver.PlacementDriver;
import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.driver.RegionAnswer;
import io.vertikv.placement.driver.StoreAnswer;
import io.vertikv.placement.driver.TickResult;
import io.vertikv.placement.operator.AddOutcome;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.Order;
import io.vertikv.placement.report.RegionReport;
import io.vertikv.placement.topology.RegionSlots;
import io.vertikv.store.group.Succession;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.TimeTrust;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hosts the placement driver where its group is led: a new one for each term, none at any other time. It brings the driver time,
 * the record as it changes, and reports; it takes the driver's wishes to the log and its orders to the stores.
 */
public final class PlacementHost implements ClusterWatcher {
  private static final Logger LOG = LoggerFactory.getLogger(PlacementHost.class);
  private static final long NANOS_PER_MILLI = 1_000_000;
  /** Above the bits of any Raft term. */
  private static final int ROLL_CALL_SHIFT = 40;
  /** Refused here and not in the record, which all versions must apply alike. */
  private static final ClusterCommand RESUME_MERGE = new ClusterCommand.SwitchScheduler(SchedulerName.MERGE, true);
  private static final ClusterCommand PAUSE_MERGE = new ClusterCommand.SwitchScheduler(SchedulerName.MERGE, false);
  /** Why nothing about merges is accepted during an upgrade. */
  public static final String NO_MERGE = "regions cannot merge before cluster version " + Versions.MERGES
      + ": finish the upgrade of all nodes";
  private static final String NO_HOLD = "the number of replicas cannot be lowered, nor the delay for that be set, before "
      + "cluster version " + Versions.REPLICA_HOLDS + ": finish the upgrade of all nodes";
  private static final String NO_GATHERING = "leaders are not gathered, and the settings for that cannot be changed, before "
      + "cluster version " + Feature.GATHERED_LEADERS.since() + ": finish the upgrade of all nodes";

  private final Loop loop;
  private final ClusterLog log;
  private final RandomGenerator random;
  private final ClusterVersion version;
  private final PlacementVoters voters;
  private final RegionSlots slots;
  private final Succession succession;
  /** Null: the group is not led here. */
  private PlacementDriver driver;
  private RouteStream routes;
  private WarningLog warnings;
  private ClusterState record = ClusterState.EMPTY;
  /** What was proposed through {@link #propose} and is not decided, in the order of the log. The log bounds their number. */
  private final List<ClusterCommand> undecided = new ArrayList<>();
  private final OldestReads reads = new OldestReads();
  private long term;
  /** When the driver last learned of a region, or began. */
  private long learnedMillis;

  /** @param log of the placement group's replica here */
  public PlacementHost(Loop loop, ClusterLog log, PlacementVoters voters, ClusterVersion version, RegionSlots slots,
      Succession succession, RandomGenerator random) {
    this.succession = succession;
    this.slots = slots;
    this.loop = loop;
    this.log = log;
    this.voters = voters;
    this.version = version;
    this.random = random;
  }

  @Override
  public void leads(long newTerm, ClusterState state) {
    LOG.debug("this store is the placement leader, term {}", newTerm);
    ended();
    term = newTerm;
    learnedMillis = nowMillis();
    record = state;
    driver = new PlacementDriver(state, slots, succession.plan(), random, nowMillis());
    routes = new RouteStream(newTerm, driver.routeLog());
    warnings = new WarningLog(nowMillis());
    reads.begin(nowMillis());
  }

  @Override
  public void recorded(ClusterState state) {
    record = state;
    if (driver != null) driver.recorded(state, nowMillis());
  }

  @Override
  public void ended() {
    if (driver == null) return;
    driver = null;
    routes.end();
    routes = null;
  }

  public boolean leads() { return driver != null; }

  /** Only while the group is led here; see {@link PlacementLeadership#distantStores}. */
  public void distant(Set<Long> stores) {
    driver.distant(stores);
  }

  /** What came of it, or empty: ask elsewhere. */
  Optional<PlacementAnswer> heard(PlacementRequest.OfStore request) {
    if (driver == null) return Optional.empty();
    long nowMillis = nowMillis();
    reads.heard(request.report().store(), request.oldestRead(), nowMillis);
    long wallMillis = loop.timeTrust() == TimeTrust.UNKNOWN ? 0 : loop.wallMillis();
    long keepFrom = Math.min(reads.oldest(nowMillis), record.barredFrom(wallMillis));
    StoreAnswer answer = driver.heard(request.report(), nowMillis);
    driver.stopping(request.report().store(), request.stopping());
    String waitsFor = answer == StoreAnswer.WELCOME
        ? new StoreReadiness(driver.overview(nowMillis), voters, nowMillis - learnedMillis)
            .waitsFor(request.report().store())
        : "";
    return Optional.of(new PlacementAnswer.OfStore(roundOf(request.report().store()), answer, keepFrom, waitsFor,
        driver.overview(nowMillis).layout().plan()));
  }

  Optional<PlacementAnswer> heard(PlacementRequest.OfRegions request) {
    if (driver == null) return Optional.empty();
    List<RegionAnswer> answers = new ArrayList<>(request.reports().size());
    int known = driver.overview(nowMillis()).regionCount();
    for (RegionReport report : request.reports()) answers.add(driver.heard(report, nowMillis()));
    if (driver.overview(nowMillis()).regionCount() > known) learnedMillis = nowMillis();
    routes.answerDue(nowMillis());
    long store = request.reports().stream().findFirst()
        .map(first -> first.region().peers().at(first.region().peers().positionOf(first.leader().peer())).store())
        .orElse(0L);
    return Optional.of(new PlacementAnswer.OfRegions(roundOf(store), answers));
  }

  /** The number that answers carry as their term. A store of any release reports all its regions again when the number changes. */
  private long roundOf(long store) {
    return term + ((long) driver.rollCalls(store) << ROLL_CALL_SHIFT);
  }

  /** Where the group is led. */
  void routes(PlacementRequest.Routes request, Consumer<PlacementAnswer> reply) {
    routes.asked(request, nowMillis(), reply);
  }

  /** Where the group is led. */
  void register(PlacementRequest.RegisterNamed request, Consumer<CommandOutcome> done) {
    ClusterCommand.PutStore next = withLabels(request.store());
    switch (NameClaim.decide(request, driver.overview(nowMillis()))) {
      case NameClaim.Denied(String why) -> done.accept(new CommandOutcome.Decided(new CommandResult.Refused(why)));
      case NameClaim.Undecided(String why) -> done.accept(new CommandOutcome.Unavailable(why));
      case NameClaim.Granted(long replaces) -> {
        driver.registered(next.id(), request.runningMillis(), nowMillis());
        boolean same = replaces == 0 && isOnRecord(next)
            && record.stores().get(next.id()).name().equals(request.name());
        if (replaces != 0)
          LOG.info("store {} replaces store {} under the name {}", next.id(), replaces, request.name());
        if (same) done.accept(new CommandOutcome.Decided(new CommandResult.Done()));
        else propose(new ClusterCommand.PutNamedStore(next, request.name(), replaces), done);
      }
    }
  }

  /** A store without labels keeps those that an operator has set. */
  private ClusterCommand.PutStore withLabels(ClusterCommand.PutStore store) {
    StoreRecord known = record.stores().get(store.id());
    return known != null && store.labels().values().isEmpty()
        ? new ClusterCommand.PutStore(store.id(), store.addresses(), known.labels(), store.gateway())
        : store;
  }

  private boolean isOnRecord(ClusterCommand.PutStore store) {
    StoreRecord known = record.stores().get(store.id());
    return known != null && known.addresses().equals(store.addresses()) && known.labels().equals(store.labels())
        && known.gateway() == store.gateway();
  }

  /** Sets a barrier that stands for so long, or moves the one of that name. */
  public void bar(String name, long ts, long millis, Consumer<CommandOutcome> done) {
    long nowMillis = loop.wallMillis();
    propose(new ClusterCommand.PutBarrier(new GcBarrier(name, ts, nowMillis + millis), nowMillis), done);
  }

  /** For what an operator wants on record. */
  public void propose(ClusterCommand command, Consumer<CommandOutcome> done) {
    boolean early = (command.equals(RESUME_MERGE) || command instanceof ClusterCommand.PinBoundaries) && !canMerge();
    if (early) done.accept(new CommandOutcome.Decided(new CommandResult.Refused(NO_MERGE)));
    else if (driver != null && !record.holdsReplicas() && needsHold(command))
      done.accept(new CommandOutcome.Decided(new CommandResult.Refused(NO_HOLD)));
    else if (driver != null && needsGatheredLeaders(command))
      done.accept(new CommandOutcome.Decided(new CommandResult.Refused(NO_GATHERING)));
    else {
      undecided.add(command);
      log.propose(command, outcome -> {
        undecided.remove(command);
        done.accept(outcome);
      });
    }
  }

  /** The record as a command that is proposed now will find it. A check that only the leader makes must judge this one. */
  public ClusterState expectedRecord() {
    ClusterState expected = record;
    for (ClusterCommand command : undecided) expected = expected.apply(command).state();
    return expected;
  }

  private boolean needsGatheredLeaders(ClusterCommand command) {
    return record.versions().cluster() < Feature.GATHERED_LEADERS.since()
        && command instanceof ClusterCommand.Configure change
        && change.changes().keySet().stream().anyMatch(PlacementSetting::concernsGatheredLeaders);
  }

  private boolean needsHold(ClusterCommand command) {
    return record.isLoweredBy(command) || command instanceof ClusterCommand.Configure change
        && change.changes().containsKey(PlacementSetting.REPLICA_REMOVAL_DELAY_MILLIS);
  }

  /** The record has the new version a moment before this store has saved it. */
  public boolean canMerge() {
    return version.known() >= Versions.MERGES || record.versions().cluster() >= Versions.MERGES;
  }

  /** What an operator wants done with a region; empty where the group is not led. */
  public Optional<AddOutcome> submit(long region, OperatorGoal wish, String reason) {
    return driver == null ? Optional.empty() : Optional.of(driver.submit(region, wish, reason, nowMillis()));
  }

  /** Empty where the group is not led. Valid until the next call of anything else. */
  public Optional<PlacementQueries> overview() {
    return driver == null ? Optional.empty() : Optional.of(driver.overview(nowMillis()));
  }

  /** See {@link PlacementDriver#dueOrders}. */
  public List<Order> dueOrders() {
    return driver == null ? List.of() : driver.dueOrders(nowMillis());
  }

  /** See {@link PlacementDriver#awaitsReports}. */
  public boolean awaitsReports() {
    return driver != null && driver.awaitsReports(nowMillis());
  }

  /** @param send takes what is to be done to the stores that lead the regions */
  public void everySecond(Consumer<List<Order>> send) {
    if (driver == null) return;
    PlacementDriver asking = driver;
    routes.answerDue(nowMillis());
    warnings.everySecond(driver.overview(nowMillis()));
    // Older programs let it be resumed. Operators live only in the leader's memory, so waiting for the pause leaves none.
    if (record.config().runs(SchedulerName.MERGE) && !canMerge()) {
      log.propose(PAUSE_MERGE, outcome -> LOG.info("{}; pausing it: {}", NO_MERGE, outcome.text()));
      return;
    }
    TickResult turn = driver.tick(voters::votes, nowMillis());
    for (ClusterCommand wish : turn.commands()) propose(wish, outcome -> heardBack(asking, wish, outcome));
    if (!turn.orders().isEmpty()) send.accept(turn.orders());
  }

  /** What came to nothing is asked for again by the driver. */
  private void heardBack(PlacementDriver asking, ClusterCommand wish, CommandOutcome outcome) {
    switch (outcome) {
      case CommandOutcome.Decided(CommandResult.Ids ids) when asking == driver ->
        asking.idsReserved(ids.first(), ids.count());
      case CommandOutcome.Decided(CommandResult.Refused(String why)) ->
        LOG.info("a scheduled change is refused: {}", why);
      case CommandOutcome.Decided _, CommandOutcome.NotLeader _, CommandOutcome.Unavailable _,
          CommandOutcome.Unknown _ ->
        LOG.debug("{}: {}", wish, outcome);
    }
  }

  private long nowMillis() { return loop.nanoTime() / NANOS_PER_MILLI; }
}
