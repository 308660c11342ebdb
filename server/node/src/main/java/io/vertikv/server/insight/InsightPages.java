package io.vertikv.server.insight;

import io.vertikv.redis.command.Args;
import io.vertikv.resp.acl.User;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.server.admin.AdminBackend;
import io.vertikv.server.admin.AdminPage;
import io.vertikv.server.admin.AdminRequest;
import io.vertikv.server.admin.NodeQuestions;
import io.vertikv.server.admin.PageQuery;
import io.vertikv.server.core.NodeCore;
import io.vertikv.server.core.NodePorts;
import io.vertikv.server.core.StoreMembership;
import io.vertikv.store.loop.Loop;
import io.vertikv.transfer.job.JobsStatus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The pages under /console/api/. The home loop collects what a page needs, and a worker writes it. Equal requests within a second get the same
 * reply, so that many consoles cost no more than one.
 */
final class InsightPages {
  private static final String PATH = "/console/api/";
  private static final long SHARED_MILLIS = 1_000;
  private static final int SHARED_PAGES_MAX = 32;

  private enum Name { OVERVIEW, HISTORY, STORES, REGIONS, OPERATORS, HEAT, SLOWLOG, CLIENTS, BACKUPS }

  /** @param user null unless the reply depends on it. A change of a user's rules makes a new object. */
  private record Request(Name name, PageQuery query, User user) {}

  private final Vertx vertx;
  private final NodeCore core;
  private final FrontEnd frontEnd;
  private final InsightService service;
  private final Supplier<JobsStatus> jobs;
  private final Loop loop;
  private final Map<Request, Future<AdminPage>> shared = new HashMap<>();
  private final LastKnown<NodeQuestions.Answers> canaries;
  private final LastKnown<NodeQuestions.Answers> slowlog;
  private final Map<ClientPages.Sort, LastKnown<NodeQuestions.Answers>> clients = new EnumMap<>(ClientPages.Sort.class);

  InsightPages(Vertx vertx, NodeCore core, FrontEnd frontEnd, InsightService service, Supplier<JobsStatus> jobs) {
    this.vertx = vertx;
    this.core = core;
    this.frontEnd = frontEnd;
    this.service = service;
    this.jobs = jobs;
    loop = core.store().ports().links().home();
    canaries = ofAllNodes(CanaryReport.TOPIC, new JsonObject());
    slowlog = ofAllNodes(ClientPages.SLOWLOG, new JsonObject());
    for (ClientPages.Sort sort : ClientPages.Sort.values())
      clients.put(sort, ofAllNodes(ClientPages.CLIENTS, JsonObject.of("sort", sort.name())));
  }

  private LastKnown<NodeQuestions.Answers> ofAllNodes(String topic, JsonObject question) {
    return new LastKnown<>(loop, (found, _) -> service.questions().askAll(topic, question, found));
  }

  void addTo(AdminBackend admin) {
    for (Name name : Name.values()) admin.get(PATH + PageQuery.word(name), request -> answer(name, request));
  }

  private Future<AdminPage> answer(Name name, AdminRequest asked) {
    String needed = name == Name.SLOWLOG ? "SLOWLOG GET" : name == Name.CLIENTS ? "CLIENT LIST" : "";
    if (!needed.isEmpty() && !mayRun(asked.user(), needed))
      return Future.succeededFuture(error(403, "this needs a user who may run " + needed));
    Request request = new Request(name, new PageQuery(asked.parameters()), name == Name.HEAT ? asked.user() : null);
    Promise<AdminPage> page = Promise.promise();
    loop.execute(() -> service.watch(() -> share(request).onComplete(page)));
    return page.future().recover(failure -> failure instanceof IllegalArgumentException wrong
        ? Future.succeededFuture(error(400, wrong.getMessage()))
        : Future.failedFuture(failure));
  }

  private boolean mayRun(User user, String command) {
    byte[][] words = Stream.of(command.split(" ")).map(word -> word.getBytes(StandardCharsets.US_ASCII))
        .toArray(byte[][]::new);
    return frontEnd.access().allows(user, Args.of(0, words));
  }

  private static AdminPage error(int status, String why) { return AdminPage.json(status, JsonObject.of("error", why)); }

  private Future<AdminPage> share(Request request) {
    if (!service.hasPulse()) return Future.succeededFuture(error(503, "the store has not started"));
    Future<AdminPage> known = shared.get(request);
    if (known != null) return known;
    Promise<AdminPage> page = Promise.promise();
    if (shared.size() < SHARED_PAGES_MAX) {
      shared.put(request, page.future());
      loop.schedule(SHARED_MILLIS, () -> shared.remove(request));
    }
    try {
      collect(request, writer -> vertx.executeBlocking(() -> written(writer.get()), false).onComplete(page));
    } catch (IllegalArgumentException wrong) {
      page.fail(wrong);
    }
    return page.future();
  }

  /** Not indented: the heat map has 38,400 numbers. */
  private AdminPage written(JsonObject body) {
    return new AdminPage(200, "application/json",
        body.put("store", core.store().ports().member().store()).put("now", loop.wallMillis()).encode());
  }

  /** @param write takes the work for the worker, which uses only what is immutable or thread-safe */
  private void collect(Request request, Consumer<Supplier<JsonObject>> write) {
    ClusterPulse pulse = service.pulse();
    PageQuery query = request.query;
    switch (request.name) {
      case OVERVIEW -> withSight(service.placement()::all, write, sight -> identified(OverviewPage.of(sight)));
      case REGIONS -> {
        Map<String, String> selection = RegionsPage.selection(query);
        withSight(then -> service.placement().all(selection, then), write, sight -> RegionsPage.of(sight, query));
      }
      case OPERATORS -> withSight(service.placement()::all, write, OperatorsPage::of);
      case STORES -> service.placement()
          .stores(told -> write.accept(() -> StoresPage.of(told, addresses(), pulse, loop.nanoTime())));
      case HISTORY -> write.accept(() -> LoadPages.history(service.history(), pulse, query));
      case HEAT ->
        write.accept(() -> LoadPages.heat(service.history(), pulse, query, request.user, core.routing().routes(),
            frontEnd.databases().latest()::stored));
      case BACKUPS ->
        write.accept(() -> BackupsPage.of(pulse).put("jobs", BackupsPage.jobs(jobs.get(), pulse.lastBackupAt())));
      case SLOWLOG -> slowlog.get(SHARED_MILLIS,
          told -> write.accept(() -> ClientPages.slowlog(told.value(), frontEnd.config().slowMicros())));
      case CLIENTS -> clients.get(ClientPages.Sort.of(query)).get(SHARED_MILLIS,
          told -> write.accept(() -> ClientPages.clients(told.value(), query)));
    }
  }

  private void withSight(Consumer<Consumer<PlacementCopy.Readings>> placement, Consumer<Supplier<JsonObject>> write,
      Function<ClusterSight, JsonObject> page) {
    canaries.get(SHARED_MILLIS, tested -> placement.accept(told -> {
      ClusterPulse pulse = service.pulse();
      ClusterSight.Local local = new ClusterSight.Local(addresses(), core.routing().routes().routes(),
          service.leaderless(),
          core.routing().replicas()::leaderOf);
      write.accept(() -> page.apply(ClusterSight.of(loop.wallMillis(), pulse, tested.value(), told, local)));
    }));
  }

  private Map<Long, String> addresses() {
    StoreMembership member = core.store().ports().member();
    Map<Long, String> all = new HashMap<>(Map.of(member.store(), ""));
    member.addresses().get().forEach((store, address) -> all.put(store, address.toString()));
    return all;
  }

  private JsonObject identified(JsonObject page) {
    NodePorts ports = core.store().ports();
    return page.put("cluster", ports.member().cluster()).put("single", ports.member().isAlone())
        .put("version", ports.version().node().program()).put("clusterVersion", ports.version().number());
  }
}
