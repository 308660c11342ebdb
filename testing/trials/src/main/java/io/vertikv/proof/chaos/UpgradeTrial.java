package io.vertikv.proof.chaos;

import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.side.SideKind;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.Shape;
import io.vertikv.server.shell.ExitCode;
import io.vertikv.store.version.Feature;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * A cluster is upgraded as operators do it: drain a node, stop it, start it with the new program, go on with the next. Meanwhile
 * regions split, a further node joins and is given its share, and nodes of both programs lead everything in turn. Then the cluster's
 * version must rise by itself, regions merge, and the earlier program is refused. If both programs have the same cluster version,
 * the earlier one must run again instead.
 */
final class UpgradeTrial {
  private static final int REPLICAS = 3;
  private static final int REGIONS = 4;
  private static final int LOOK_MILLIS = 200;
  /** They would take leaders away from a node that is to have all of them. */
  private static final List<SchedulerName> BALANCING = List.of(SchedulerName.BALANCE_LEADERS,
      SchedulerName.HOT_REGIONS);
  private static final long GOAL_MINUTES = 5;
  private static final String VERSION = "vertikv_cluster_version";
  private static final String MERGE = "regions/merge?even=" + REGIONS;
  private static final String REFUSAL = "use the version that wrote it";

  private final TrialRun stage;
  private final Program older;
  private final int olderVersion;
  private final Program newer;
  /** Odd, so that each split makes new boundaries. */
  private int pieces = 3;

  private UpgradeTrial(TrialRun stage, Program older, int olderVersion, Program newer) {
    this.stage = stage;
    this.older = older;
    this.olderVersion = olderVersion;
    this.newer = newer;
  }

  /** True when all held and nothing failed. @param olderVersion the newest cluster version of the older program */
  static boolean run(TrialPlan plan, Program older, int olderVersion, boolean downgrade, PrintWriter out)
      throws IOException, InterruptedException {
    return TrialRun.play(plan, 1, out, stage -> {
      stage.say("upgrade of %d nodes, %d clients, in %s", plan.nodes(), plan.load().clients(), plan.folder());
      UpgradeTrial trial = new UpgradeTrial(stage, older, olderVersion, Program.own(plan.mainClass()));
      for (ChaosNode node : stage.cluster().nodes()) node.configure("--sql-read-committed", "true");
      try (UpgradedTables tables = new UpgradedTables(stage.cluster().serveSql(), stage.cluster().shape().login())) {
        trial.run(downgrade, tables);
      }
      return stage.finish(RollingTrial.failures(stage.meter()));
    });
  }

  private void run(boolean downgrade, UpgradedTables tables) throws IOException, InterruptedException {
    List<ChaosNode> all = stage.cluster().nodes();
    List<ChaosNode> founders = all.subList(0, all.size() - 1);
    Shape shape = stage.cluster().shape();
    founders.forEach(node -> node.run(older));
    stage.open(olderVersion);
    stage.cluster().split(REGIONS);
    ChaosNode last = founders.getLast();
    tables.create(last);
    UpgradedIndex.writeDocuments(last);
    for (ChaosNode node : founders.subList(0, founders.size() - 1)) {
      restart(node, newer, "upgraded");
      if (node == founders.getFirst()) join(all.getLast());
      split();
      leadEverything(node);
      leadEverything(last);
      expectVersion(node, olderVersion);
    }
    if (downgrade) {
      for (ChaosNode node : founders.subList(0, founders.size() - 1)) restart(node, older, "downgraded");
      for (ChaosNode node : founders.subList(0, founders.size() - 1)) restart(node, newer, "upgraded again");
    }
    tables.useTogether(founders.getFirst());
    stage.say("SQL sessions of both programs have worked on one table");
    expectRefusals(founders.getFirst());
    if (olderVersion >= Feature.SEARCH.since()) {
      UpgradedIndex.expectAnswers(all);
      stage.say("nodes of both programs search the hashes together");
    }
    restart(last, newer, "upgraded, the last one");
    for (ChaosNode node : all)
      await(node.name() + " knows of cluster version " + Feature.NEWEST,
          () -> version(node) == Feature.NEWEST);
    stage.say("the cluster's version was %d, and is %d", olderVersion, Feature.NEWEST);
    stage.add(List.of(SideKind.SERIES));
    merge(last);
    tables.useUpgraded(last);
    stage.say("the tables have the catalog of this program");
    UpgradedIndex.expectAnswers(all);
    stage.say("every node searches the hashes of the earlier program, and a new vector set");
    UpgradedTypes.expectEqualAnswers(all);
    stage.say("every node reads a new value of each module type");
    if (shape.lease()) expectLease(last);
    if (olderVersion < Feature.NEWEST) refuse(founders.getFirst());
    else restart(founders.getFirst(), older, "downgraded: no format is new");
  }

  /** An upgraded node must refuse what the earlier program lacks. */
  private void expectRefusals(ChaosNode upgraded) throws IOException {
    if (olderVersion < Feature.SEARCH.since()) {
      UpgradedIndex.expectRefusals(upgraded);
      stage.say("an upgraded node refuses indexes and vector sets");
    }
    List<String> types = UpgradedTypes.expectRefusals(upgraded, olderVersion);
    if (!types.isEmpty()) stage.say("an upgraded node refuses the types %s", types);
  }

  /** 0: the node does not answer. */
  private static int version(ChaosNode node) throws InterruptedException {
    try (AdminPort admin = node.admin()) {
      return (int) admin.figure(VERSION);
    } catch (IOException unanswered) {
      return 0;
    }
  }

  private static void expectVersion(ChaosNode node, int version) throws InterruptedException {
    int now = version(node);
    if (now != version)
      throw new ChaosFailed(
          node.name() + " takes the cluster for one of version " + now + ", and not all are upgraded");
  }

  private void restart(ChaosNode node, Program program, String how) throws IOException, InterruptedException {
    long store = node.storeId();
    change("stores/drain?store=" + store);
    awaitView(node.name() + " leads nothing", view -> view.shares().containsKey(store)
        && view.shares().get(store).leaders() == 0);
    long beganNanos = System.nanoTime();
    stage.cluster().endpoints().shut(node.index());
    while (stage.cluster().endpoints().visitors(node.index()) > 0) Thread.sleep(LOOK_MILLIS);
    node.stop();
    node.run(program);
    node.start();
    node.awaitReady();
    change("stores/undrain?store=" + store);
    stage.cluster().endpoints().open(node.index(), node.redisPort());
    awaitView("every region is whole", view -> view.known() && view.whole());
    stage.say("%s is %s, and was away for %.1f s; %s", node.name(), how,
        TrialRun.seconds(System.nanoTime() - beganNanos),
        failures());
  }

  private String failures() {
    List<String> failures = RollingTrial.failures(stage.meter());
    return failures.isEmpty() ? "nothing failed" : String.join(", ", failures);
  }

  /** With the new program, into a cluster of both. */
  private void join(ChaosNode spare) throws IOException, InterruptedException {
    stage.cluster().startSpares();
    int stores = stage.cluster().nodes().size();
    awaitView(spare.name() + " has replicas", view -> view.known() && view.whole() && view.shares().size() == stores
        && view.shares().values().stream().allMatch(share -> share.replicas() > 0));
    stage.say("%s has joined and has replicas; %s", spare.name(), failures());
  }

  private void split() throws InterruptedException {
    stage.cluster().split(pieces);
    stage.say("regions were split at %d boundaries; %s", pieces - 1, failures());
    pieces += 2;
  }

  /** Removes the boundaries that the earlier program has made. */
  private void merge(ChaosNode node) throws InterruptedException {
    await("the first regions have merged", () -> {
      try (AdminPort admin = node.admin()) {
        return new JsonObject(admin.changeOnce(MERGE)).getBoolean("done", false);
      } catch (IOException unanswered) {
        return false;
      }
    });
    stage.awaitWrite(System.nanoTime());
    stage.say("regions have merged at %d boundaries; %s", REGIONS - 1, failures());
  }

  /** A node drops a lease whose changes it cannot record, and no request would fail for that. */
  private static void expectLease(ChaosNode node) throws IOException {
    try (RespWire wire = node.connect()) {
      if (!wire.ask("RETENTION", "LIST").toString().contains(Shape.LEASE))
        throw new ChaosFailed("the lease that the earlier program has created is gone");
    }
  }

  private void leadEverything(ChaosNode node) throws InterruptedException {
    long store = node.storeId();
    for (SchedulerName each : BALANCING) change("schedulers/pause?name=" + each.label());
    await(node.name() + " leads all that it has", () -> {
      try (AdminPort admin = node.admin()) {
        admin.reach("transfer-leader", store);
        return true;
      } catch (IOException unanswered) {
        return false;
      }
    });
    for (SchedulerName each : BALANCING) change("schedulers/resume?name=" + each.label());
    stage.awaitWrite(System.nanoTime());
    stage.say("%s has led all that it has; %s", node.name(), failures());
  }

  /** Its data folder says that the program is too old for it; then it goes on with the new one. */
  private void refuse(ChaosNode node) throws IOException, InterruptedException {
    stage.cluster().endpoints().shut(node.index());
    while (stage.cluster().endpoints().visitors(node.index()) > 0) Thread.sleep(LOOK_MILLIS);
    node.stop();
    node.run(older);
    node.start();
    int code = node.awaitEnd();
    String said = Files.readAllLines(node.output()).stream().filter(line -> line.contains(REFUSAL)).findFirst()
        .orElseThrow(() -> new ChaosFailed("the earlier program did not say why it ended with code " + code));
    if (code != ExitCode.NOT_STARTED) throw new ChaosFailed("the earlier program ended with code " + code);
    stage.say("%s with the earlier program again: %s", node.name(), said);
    node.run(newer);
    node.start();
    node.awaitReady();
    stage.cluster().endpoints().open(node.index(), node.redisPort());
  }

  /** At whichever node answers. */
  private void change(String page) throws InterruptedException {
    await(page, () -> {
      for (ChaosNode node : stage.cluster().nodes()) {
        if (node.isUp() && changed(node, page)) return true;
      }
      return false;
    });
  }

  private static boolean changed(ChaosNode node, String page) throws InterruptedException {
    try (AdminPort admin = node.admin()) {
      admin.change(page);
      return true;
    } catch (IOException unanswered) {
      return false;
    }
  }

  private void awaitView(String goal, Predicate<PlacementView> reached) throws InterruptedException {
    await(goal, () -> PlacementView.of(stage.cluster().nodes(), REPLICAS).map(reached::test).orElse(false));
  }

  private static void await(String what, Poll.Condition<RuntimeException> goal) throws InterruptedException {
    if (!Poll.until(Duration.ofMinutes(GOAL_MINUTES), LOOK_MILLIS, goal))
      throw new ChaosFailed("not reached in " + GOAL_MINUTES + " minutes: " + what);
  }
}
