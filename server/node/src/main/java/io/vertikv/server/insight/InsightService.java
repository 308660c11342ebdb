package io.vertikv.server.insight;

import io.micrometer.core.instrument.Gauge;
import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.time.Timestamps;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.search.store.IndexStatus;
import io.vertikv.server.admin.AdminBackend;
import io.vertikv.server.admin.AdminPage;
import io.vertikv.server.admin.NodeQuestions;
import io.vertikv.server.admin.PlacementPages;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.node.Readiness;
import io.vertikv.server.node.Service;
import io.vertikv.server.store.StoreService;
import io.vertikv.store.loop.Loop;
import io.vertikv.transfer.job.JobsStatus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Takes the cluster's pulse at intervals and keeps what it learns. It asks all nodes only while a console is open here, and otherwise a few in
 * turn. It runs on the home loop.
 */
public final class InsightService implements Service {
  /** Longer than a console waits between two pages. */
  private static final int WATCHED_ROUNDS = 15;

  private final Loop loop;
  private final NodeQuestions questions;
  private final OwnPulse own;
  private final PlacementCopy placement;
  private final StoreCanaries canaries;
  private final StopTurn turn;
  private final LoadHistory history = new LoadHistory();
  private ClusterPulse pulse = ClusterPulse.NONE;
  /** How many more rounds ask all nodes. */
  private int watchedRounds;
  /** The latest round that has ended left nodes out. */
  private boolean partial;
  private boolean asking;
  /** The pages that wait for a round of all nodes. */
  private final List<Runnable> waiting = new ArrayList<>();
  private Loop.Cancellable timer;
  private volatile boolean stopped;

  private InsightService(NodeContext context, StoreService store, FrontEnd frontEnd, Supplier<JobsStatus> jobs,
      Supplier<List<IndexStatus>> indexes, NodeQuestions questions) {
    this.questions = questions;
    loop = store.loop();
    own = new OwnPulse(context, store, frontEnd, jobs, indexes);
    placement = new PlacementCopy(loop, new PlacementPages(loop, store.core().placement().client())::look);
    questions.serve(NodePulse.TOPIC, (_, answer) -> answer.accept(own.answer()));
    canaries = new StoreCanaries(loop, store.core().loops().all());
    questions.serve(CanaryReport.TOPIC, (_, answer) -> canaries.test(answer));
    Gauge.builder("vertikv.canary.wait.seconds", canaries::scrapeWaitSeconds)
        .description("For how long a canary write to a region that this store leads has not been committed.")
        .register(context.meters());
    turn = new StopTurn(store.core().store().ports().member().store(),
        () -> context.readiness().now().values().stream().allMatch(Readiness.Check::passes),
        () -> store.core().placement().host().overview().map(PlacementQueries::storesWithLaggingVoters)
            .orElse(List.of()));
    questions.serve(StopTurn.TOPIC, (_, answer) -> answer.accept(turn.answer()));
    ClientPages.serve(questions, loop, frontEnd);
  }

  /** Adds the pages to the admin port, and the topics to the store. Before the store starts. */
  public static InsightService open(NodeContext context, StoreService store, FrontEnd frontEnd,
      Supplier<JobsStatus> jobs,
      Supplier<List<IndexStatus>> indexes, AdminBackend admin) {
    InsightService service = new InsightService(context, store, frontEnd, jobs, indexes, admin.questions());
    new InsightPages(context.vertx(), store.core(), frontEnd, service, jobs).addTo(admin);
    admin.get("/jobs",
        _ -> Future.succeededFuture(
            AdminPage.json(BackupsPage.jobs(jobs.get(), Timestamps.millis(store.leases().lastBackupTs())))));
    return service;
  }

  @Override
  public String name() { return "insight"; }

  @Override
  public Future<?> start() {
    loop.execute(this::tick);
    return Future.succeededFuture();
  }

  private void tick() {
    if (stopped) return;
    timer = loop.schedule(ClusterPulse.INTERVAL_MILLIS, this::tick);
    own.look();
    ask(watchedRounds > 0 ? Set.of() : pulse.skippable(questions.connected()));
    if (watchedRounds > 0) watchedRounds--;
    placement.keepRecent();
    canaries.tick();
  }

  private void ask(Set<Long> skipped) {
    if (asking) return;
    asking = true;
    questions.askAllBut(skipped, NodePulse.TOPIC, new JsonObject(), answers -> heard(answers, skipped));
  }

  private void heard(NodeQuestions.Answers answers, Set<Long> skipped) {
    boolean first = pulse.nodes().isEmpty();
    asking = false;
    partial = !skipped.isEmpty();
    pulse = pulse.next(answers, skipped, loop.nanoTime());
    if (!first)
      history.add(loop.wallMillis(), pulse.rates(), pulse.clients(), answers.missing().size(), pulse.hotKeys());
    List<Runnable> pages = List.copyOf(waiting);
    waiting.clear();
    pages.forEach(this::watch);
  }

  /** A console or {@code ctl} wants a page. The task runs once the pulse is of all nodes, perhaps within this call. */
  void watch(Runnable page) {
    watchedRounds = WATCHED_ROUNDS;
    if (!partial) {
      page.run();
      return;
    }
    waiting.add(page);
    ask(Set.of());
  }

  @Override
  public Future<?> turnToStop() {
    Promise<Void> come = Promise.promise();
    loop.execute(() -> awaitTurn(come));
    return come.future();
  }

  private void awaitTurn(Promise<Void> come) {
    if (stopped) return;
    placement.stores(told -> questions.askAll(StopTurn.TOPIC, new JsonObject(), round -> {
      if (turn.hasCome(round, told.value() == null ? Set.of() : withoutData(told.value()))) come.complete();
      else loop.schedule(StopTurn.ROUND_MILLIS, () -> awaitTurn(come));
    }));
  }

  private static Set<Long> withoutData(JsonObject page) {
    return NodeQuestions.objects(page, "stores").stream()
        .filter(store -> store.getBoolean("gateway", false) || store.getString("state").equals("removed"))
        .map(store -> store.getLong("store")).collect(Collectors.toSet());
  }

  @Override
  public Future<?> stop() {
    stopped = true;
    loop.execute(() -> {
      if (timer != null) timer.cancel();
    });
    return Future.succeededFuture();
  }

  /** False until the first round of questions has ended. */
  boolean hasPulse() { return !pulse.nodes().isEmpty(); }

  ClusterPulse pulse() { return pulse; }

  LoadHistory history() { return history; }

  PlacementCopy placement() { return placement; }

  NodeQuestions questions() { return questions; }

  Set<Long> leaderless() { return own.leaderless(); }
}
