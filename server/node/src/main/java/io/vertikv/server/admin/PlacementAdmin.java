package io.vertikv.server.admin;

import static io.vertikv.server.admin.PlacementQuestion.Answer.error;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.CommandOutcome;
import io.vertikv.placement.cluster.CommandResult;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.cluster.StoreRecord;
import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.driver.ReplicaWarning;
import io.vertikv.placement.driver.ReplicaWarning.Kind;
import io.vertikv.placement.driver.StoreStatus;
import io.vertikv.placement.host.PlacementHandler;
import io.vertikv.placement.host.PlacementHost;
import io.vertikv.placement.host.StoreReporter;
import io.vertikv.placement.operator.AddOutcome;
import io.vertikv.placement.operator.Operator;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.Reason;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.placement.time.Timestamps;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.version.ClusterUpgrade;
import io.vertikv.server.config.setting.Quantities;
import io.vertikv.server.core.StoreGroups;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.region.apply.HistoryHolds;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Answers operators' questions where the placement group is led, and brings what they want changed into its log. On the loop
 * of the group.
 */
public final class PlacementAdmin implements PlacementHandler.Questions {
  static final List<String> PAGES = List.of("stores", "regions", "operators", "schedulers", "config", "barriers",
      "rules", "timestamp");
  /** The pages whose answers depend on reports, of which a new leader has none. */
  private static final Set<String> FROM_REPORTS = Set.of("stores", "regions", "rules", "regions/split", "regions/merge",
      "regions/transfer", "stores/add");
  private static final String UNREPORTED = "not now: not every leader has reported its region";
  private static final int OK = 200;
  private static final int BAD = 400;
  private static final int ABSENT = 404;
  private static final int CONFLICT = 409;
  private static final int UNAVAILABLE = 503;

  private final PlacementHost host;
  private final long store;
  private final ClusterUpgrade upgrade;
  private final HistoryHolds holds;
  private final LongSupplier wallMillis;
  private final Runnable sendOrders;

  /** @param store this one, which leads placement whenever it answers */
  public PlacementAdmin(PlacementHost host, long store, ClusterUpgrade upgrade, HistoryHolds holds,
      LongSupplier wallMillis, Runnable sendOrders) {
    this.sendOrders = sendOrders;
    this.host = host;
    this.store = store;
    this.upgrade = upgrade;
    this.holds = holds;
    this.wallMillis = wallMillis;
  }

  @Override
  public void asked(String text, Consumer<String> answer) {
    Consumer<PlacementQuestion.Answer> reply = said -> answer.accept(said.text());
    Optional<PlacementQuestion> question = PlacementQuestion.of(text);
    Optional<PlacementQueries> overview = host.overview();
    if (question.isEmpty() || overview.isEmpty()) {
      reply.accept(error(UNAVAILABLE, "the store does not understand the request or is no longer the leader"));
      return;
    }
    try {
      answer(question.get(), overview.get(), reply);
    } catch (IllegalArgumentException wrong) {
      reply.accept(error(BAD, wrong.getMessage()));
    }
  }

  /** Lists are given at once, for the console. {@code ctl} asks again while they have the mark. */
  private void answer(PlacementQuestion question, PlacementQueries overview, Consumer<PlacementQuestion.Answer> reply) {
    boolean early = FROM_REPORTS.contains(question.page()) && host.awaitsReports();
    Consumer<PlacementQuestion.Answer> marking = said -> {
      if (early && said.status() == (question.change() ? UNAVAILABLE : OK)) markEarly(said);
      reply.accept(said);
    };
    if (early && namesUnknownRegion(question, overview)) reply.accept(markEarly(error(UNAVAILABLE, UNREPORTED)));
    else if (question.change()) change(question, overview, marking);
    else marking.accept(look(question, overview));
  }

  private static PlacementQuestion.Answer markEarly(PlacementQuestion.Answer said) {
    said.body().put(PlacementQuestion.Answer.AWAITS_REPORTS, true);
    return said;
  }

  private static boolean namesUnknownRegion(PlacementQuestion question, PlacementQueries overview) {
    if (overview.gaps() == 0) return false;
    if (question.page().equals("stores/add")) return overview.region(StoreGroups.FIRST_REGION).isEmpty();
    if (question.parameter("id").isPresent()) return overview.region(question.number("id")).isEmpty();
    return question.parameter("key").isPresent() && PlacementJson.regions(question, overview).isEmpty();
  }

  private PlacementQuestion.Answer look(PlacementQuestion question, PlacementQueries overview) {
    return switch (question.page()) {
      case "stores" -> warned(PlacementJson.stores(overview, upgrade).put("placementLeader", store), overview);
      case "regions" -> PlacementJson.regions(question, overview).map(PlacementAdmin::ok)
          .orElseGet(() -> error(ABSENT, "no such region is known"));
      case "operators" -> ok(PlacementJson.operators(question, overview));
      case "schedulers" -> ok(PlacementJson.withObstacles(PlacementJson.schedulers(overview), overview.obstacles()));
      case "config" -> warned(PlacementJson.config(overview), overview);
      case "barriers" -> ok(PlacementJson.barriers(overview.record()));
      case "rules" -> warned(RulePages.list(overview), overview);
      case "timestamp" -> ok(PlacementJson.timestamp(question.number("ts")));
      default -> error(ABSENT, "there are " + PAGES);
    };
  }

  private static PlacementQuestion.Answer ok(JsonObject body) { return new PlacementQuestion.Answer(OK, body); }

  private static PlacementQuestion.Answer warned(JsonObject body, PlacementQueries overview) {
    return ok(PlacementJson.withObstacles(PlacementJson.warned(body, overview.warnings()), overview.obstacles()));
  }

  /** Adds to a successful answer the warnings that follow from the settings and rules as they are after the change. */
  private Consumer<PlacementQuestion.Answer> warning(Consumer<PlacementQuestion.Answer> reply) {
    return said -> {
      List<ReplicaWarning> warnings = host.overview().stream().flatMap(overview -> overview.warnings().stream())
          .filter(each -> each.kind() == Kind.REPLICAS_LOWERED || each.kind() == Kind.FEW_REPLICAS).toList();
      reply.accept(said.status() == OK && !warnings.isEmpty() ? ok(PlacementJson.warned(said.body(), warnings)) : said);
    };
  }

  private void change(PlacementQuestion question, PlacementQueries overview, Consumer<PlacementQuestion.Answer> reply) {
    ClusterState record = overview.record();
    switch (question.page()) {
      case "config" -> propose(configure(question), warning(reply));
      case "schedulers/pause" -> propose(new ClusterCommand.SwitchScheduler(scheduler(question), false), reply);
      case "schedulers/resume" -> propose(new ClusterCommand.SwitchScheduler(scheduler(question), true), reply);
      case "barriers/put" -> bar(question, reply);
      case "barriers/remove" ->
        propose(new ClusterCommand.RemoveBarrier(question.parameter("name").orElse("")), reply);
      case "rules/put" -> propose(RulePages.put(question, host.expectedRecord()), warning(reply));
      case "rules/remove" -> propose(RulePages.remove(question, host.expectedRecord()), warning(reply));
      case "stores/labels" -> propose(labels(question, record), reply);
      case "stores/drain" -> propose(new ClusterCommand.DrainStore(question.number("store"), true), reply);
      case "stores/undrain" -> propose(new ClusterCommand.DrainStore(question.number("store"), false), reply);
      case "stores/remove" ->
        propose(new ClusterCommand.ChangeLife(question.number("store"), StoreLife.REMOVING), warning(reply));
      case "stores/keep" -> propose(new ClusterCommand.ChangeLife(question.number("store"), StoreLife.SERVING), reply);
      case "stores/forget" -> propose(new ClusterCommand.ForgetStore(question.number("store")), reply);
      case "stores/expel" -> expel(question.number("store"), record, reply);
      case "regions/split" -> pinAndSplit(question, record, reply);
      case "regions/merge" -> merge(MergeRequest.of(question), overview, reply);
      case "regions/unpin" -> pin(question.parameter("all").isPresent()
          ? List.copyOf(record.pins().keys())
          : MergeRequest.of(question).boundaries(), false, record, reply, () -> reply.accept(progress(List.of())));
      case "regions/transfer" -> reply.accept(transfer(question.number("id"), question.number("store"), overview));
      case "stores/add" -> mayAdd(question.number("store"), overview, reply);
      default -> reply.accept(error(ABSENT, "nothing can be changed at " + question.page()));
    }
  }

  private void bar(PlacementQuestion question, Consumer<PlacementQuestion.Answer> reply) {
    Optional<String> objection = barrierObjection(holds, question.number("ts"), wallMillis.getAsLong());
    if (objection.isPresent()) reply.accept(error(CONFLICT, objection.get()));
    else
      host.bar(question.parameter("name").orElse(""), question.number("ts"), question.number("millis"),
          outcome -> reply.accept(told(outcome)));
  }

  /**
   * Why a barrier at this timestamp would keep nothing. It reaches the other stores with the answer to their next report, and a state that they
   * collect before that is lost. All nodes should have the same retention, so this node's holds stand for theirs.
   */
  static Optional<String> barrierObjection(HistoryHolds holds, long ts, long nowMillis) {
    String setting = "gc.retention = " + Quantities.time(holds.retentionMillis());
    String least = "more than " + StoreReporter.STORE_MILLIS / 1000 + "s";
    if (holds.retentionMillis() == 0)
      return Optional.of(setting + ": replaced versions are not kept, and a barrier can only "
          + "extend their retention. Set it on all nodes, to " + least);
    if (holds.retentionMillis() <= StoreReporter.STORE_MILLIS)
      return Optional
          .of(setting + ": must be " + least + " on all nodes, because a barrier takes that long to reach all stores");
    long keptMillis = nowMillis - holds.lagMillis(nowMillis) + StoreReporter.STORE_MILLIS;
    if (Timestamps.millis(ts) >= keptMillis) return Optional.empty();
    return Optional
        .of("the state of " + Instant.ofEpochMilli(Timestamps.millis(ts)) + " is too old to be kept, with " + setting);
  }

  /** Before the cluster can merge, nothing is pinned: its scheduler merge then stays paused. */
  private void pinAndSplit(PlacementQuestion question, ClusterState record, Consumer<PlacementQuestion.Answer> reply) {
    List<Bytes> cuts = SplitRequest.allowedCuts(question);
    // The splits of TiKV's clients must not use up the operator's pins.
    boolean pins = host.canMerge() && question.parameter("rows").isEmpty();
    pin(pins ? cuts : List.of(), true, record, reply, () -> host.overview().ifPresentOrElse(
        overview -> split(SplitRequest.of(question, cuts, overview), reply),
        () -> reply.accept(error(UNAVAILABLE, "the leader has changed: ask again"))));
  }

  /** Runs {@code then} once the record is as wanted; otherwise replies why it is not. */
  private void pin(List<Bytes> keys, boolean pinned, ClusterState record, Consumer<PlacementQuestion.Answer> reply,
      Runnable then) {
    List<Bytes> changed = keys.stream().filter(key -> record.pins().contains(key) != pinned).toList();
    if (changed.isEmpty()) {
      then.run();
      return;
    }
    host.propose(new ClusterCommand.PinBoundaries(changed, pinned), outcome -> {
      PlacementQuestion.Answer said = told(outcome);
      if (said.status() == OK) then.run();
      else reply.accept(said);
    });
  }

  private void merge(MergeRequest wish, PlacementQueries overview, Consumer<PlacementQuestion.Answer> reply) {
    if (!host.canMerge()) {
      reply.accept(error(CONFLICT, PlacementHost.NO_MERGE));
      return;
    }
    ClusterState record = overview.record();
    switch (wish.advance(host, overview)) {
      case MergeRequest.Progress.Started(List<Long> operators) ->
        pin(wish.boundaries(), false, record, reply, () -> reply.accept(progress(operators)));
      case MergeRequest.Progress.Later(String why) -> reply.accept(error(UNAVAILABLE, "not now: " + why));
      case MergeRequest.Progress.Refused(String why) -> reply.accept(error(CONFLICT, why));
    }
  }

  private static PlacementQuestion.Answer progress(List<Long> operators) {
    return ok(new JsonObject().put("done", operators.isEmpty()).put("operators", new JsonArray(operators)));
  }

  /** Asked again and again until nothing is left to be done. */
  private void split(SplitRequest wish, Consumer<PlacementQuestion.Answer> reply) {
    if (wish.regions().isEmpty() && !wish.known()) {
      reply.accept(error(UNAVAILABLE, UNREPORTED));
      return;
    }
    List<Long> operators = new ArrayList<>();
    Reason refused = null;
    for (Map.Entry<Long, OperatorGoal.SplitRegion> each : wish.regions().entrySet()) {
      switch (host.submit(each.getKey(), each.getValue(), "requested by an administrator").orElseThrow()) {
        case AddOutcome.Added(Operator operator) -> operators.add(operator.id());
        case AddOutcome.NotAdded(Reason reason) -> refused = reason;
      }
    }
    if (!operators.isEmpty()) sendOrders.run();
    boolean later = refused == Reason.NO_IDS || refused == Reason.REGION_BUSY;
    if (operators.isEmpty() && refused != null)
      reply.accept(error(later ? UNAVAILABLE : CONFLICT, "not now: " + refused.label()));
    else reply.accept(progress(operators));
  }

  /** Moves the leader of one region. It may be repeated until it is done. */
  private PlacementQuestion.Answer transfer(long id, long to, PlacementQueries overview) {
    RegionEntry region = overview.region(id).orElse(null);
    if (region == null) return error(ABSENT, "no such region is known");
    if (region.leader().store() == to) return progress(List.of());
    RegionPeer peer = region.peers().onStore(to);
    if (peer == null || peer.role() != PeerRole.VOTER)
      return error(CONFLICT, "store " + to + " has no voting replica of region " + id);
    StoreStatus target = overview.store(to).orElse(null);
    if (target == null || !target.state().takesMore() || target.record().draining() || !region.health().good(peer.id()))
      return error(CONFLICT, "store " + to + " cannot lead: it is drained, leaving, unreachable or behind");
    return switch (host.submit(id, new OperatorGoal.MoveLeader(to), "requested by an administrator").orElseThrow()) {
      case AddOutcome.Added(Operator operator) -> progress(List.of(operator.id()));
      case AddOutcome.NotAdded(Reason reason) ->
        error(reason == Reason.REGION_BUSY ? UNAVAILABLE : CONFLICT, "not now: " + reason.label());
    };
  }

  /** Before its replicas are taken away by hand, so that they are not given back. Asked again and again. */
  private void expel(long store, ClusterState record, Consumer<PlacementQuestion.Answer> reply) {
    StoreRecord known = record.stores().get(store);
    if (known == null || !known.life().stays()) reply.accept(ok(new JsonObject().put("done", true)));
    else propose(new ClusterCommand.ExpelStore(store), reply);
  }

  /** Before a replica is added by hand: one too many would be taken away again. Why a store that was removed gets none, its groups know. */
  private static void mayAdd(long store, PlacementQueries overview, Consumer<PlacementQuestion.Answer> reply) {
    boolean repairs = overview.record().config().runs(SchedulerName.REPLICA_REPAIR);
    long replicas = overview.record().replicas();
    RegionEntry region = overview.region(StoreGroups.FIRST_REGION).orElse(null);
    StoreRecord known = overview.record().stores().get(store);
    boolean leaves = known != null && !known.life().stays();
    boolean full = region != null && region.peers().size() >= replicas && region.peers().onStore(store) == null;
    if (known != null && known.gateway()) {
      reply.accept(error(CONFLICT, "store " + store + " is a gateway, which holds no replicas"));
    } else if (repairs && full && !leaves) {
      reply
          .accept(error(CONFLICT,
              "there are " + replicas + " replicas, as configured. A new store gets its share automatically; for more "
                  + "replicas raise `replicas`, to place them manually pause replica-repair"));
    } else {
      reply.accept(ok(new JsonObject().put("done", true)));
    }
  }

  private static ClusterCommand configure(PlacementQuestion question) {
    long seen = question.parameter("version").isPresent() ? question.number("version") : 0;
    Map<PlacementSetting, Long> changes = new EnumMap<>(PlacementSetting.class);
    for (String name : question.parameters().keySet()) {
      if (name.equals("version")) continue;
      PlacementSetting setting = PlacementSetting.named(name)
          .orElseThrow(() -> new IllegalArgumentException("there is no setting " + name));
      changes.put(setting, setting.isSize() ? question.size(name) : question.number(name));
    }
    if (changes.isEmpty()) throw new IllegalArgumentException("setting=value is missing");
    return new ClusterCommand.Configure(seen, changes);
  }

  private static SchedulerName scheduler(PlacementQuestion question) {
    String name = question.parameter("name").orElse("");
    return Stream.of(SchedulerName.values()).filter(each -> each.label().equals(name)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("there are "
            + String.join(", ", Stream.of(SchedulerName.values()).map(SchedulerName::label).toList())));
  }

  private static ClusterCommand labels(PlacementQuestion question, ClusterState record) {
    StoreRecord store = record.stores().get(question.number("store"));
    if (store == null) throw new IllegalArgumentException("no store " + question.number("store"));
    Map<String, String> labels = new TreeMap<>();
    for (String label : question.parameter("labels").orElse("").split(",")) {
      int at = label.indexOf('=');
      if (at < 0 && !label.isEmpty()) throw new IllegalArgumentException("labels are name=value,name=value");
      if (at >= 0) labels.put(label.substring(0, at), label.substring(at + 1));
    }
    return new ClusterCommand.PutStore(store.id(), store.addresses(), StoreLabels.of(labels), store.gateway());
  }

  private void propose(RulePages.Change change, Consumer<PlacementQuestion.Answer> reply) {
    change.objection().ifPresentOrElse(why -> reply.accept(error(CONFLICT, why)),
        () -> propose(change.command(), reply));
  }

  private void propose(ClusterCommand command, Consumer<PlacementQuestion.Answer> reply) {
    host.propose(command, outcome -> reply.accept(told(outcome)));
  }

  private static PlacementQuestion.Answer told(CommandOutcome outcome) {
    return switch (outcome) {
      case CommandOutcome.Decided(CommandResult.Refused(String why)) -> error(CONFLICT, why);
      case CommandOutcome.Decided _ -> ok(new JsonObject().put("done", true));
      case CommandOutcome.NotLeader _ -> error(UNAVAILABLE, "the leader has changed: ask again");
      case CommandOutcome.Unavailable(String why) -> error(UNAVAILABLE, why);
      case CommandOutcome.Unknown _ ->
        error(UNAVAILABLE, "the leader changed during the request: check whether the change was made");
    };
  }
}
