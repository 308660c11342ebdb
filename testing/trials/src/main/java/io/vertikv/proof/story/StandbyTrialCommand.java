package io.vertikv.proof.story;

import io.vertikv.proof.chaos.OlderBuild;
import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.trial.TrialCommand;
import io.vertikv.store.version.Feature;
import io.vertikv.tools.Main;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial standby}. */
@Command(name = "standby", header = "Run a bank on a primary and its standby, through failovers and a disaster.",
    description = "Nodes are killed on both sides, also within a switchover, and at last the whole primary. "
        + "Every sum at every node must be exact.")
public final class StandbyTrialCommand extends TrialCommand {
  private static final int NODES = 3;
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final int VERSION_POLL_MILLIS = 200;

  @Option(names = "--from", paramLabel = "COMMIT",
      description = "Begin with this release, which must have standbys, and upgrade both clusters node by node. "
          + "The standby, a consumer and a backup chain must go on.")
  private String from;

  private final List<StoryNode> all = new ArrayList<>();
  private final List<Integer> published = new CopyOnWriteArrayList<>();
  private final TwoSiteBank bank = new TwoSiteBank(published);
  private StoryRelease release;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    return ScratchFolder.use("vertikv-standby", out, folder -> {
      StoryRelease present = StoryRelease.of(Program.own(Main.class), folder, out);
      Path older = from == null ? null : OlderBuild.of(from, out);
      release = older == null ? present : StoryRelease.of(Program.of(older), folder, out);
      int clusterVersion = older == null ? Feature.NEWEST : OlderBuild.clusterVersion(older);
      try (bank) {
        List<StoryNode> east = start("east", clusterVersion);
        List<StoryNode> west = start("west", clusterVersion);
        east.forEach(node -> published.add(node.ports().redis()));
        bank.open();
        follow(west, east);
        west.forEach(node -> published.add(node.ports().redis()));
        CarriedCopies copies = new CarriedCopies(release, east.getLast());
        if (from != null) {
          release = present;
          upgrade(west, east, west);
          copies.requireBothGoOn(release, east.getLast());
          upgrade(east, east, west);
          copies.requireBothGoOn(release, east.getLast());
        }
        failOver(east, west);
        copies.requireBothGoOn(release, east.getLast());
        switchOver(east, west);
        lose(west, east);
        out.println("PASSED: " + bank);
        return true;
      } catch (TrialFailed failed) {
        out.println("FAILED: " + failed.getMessage());
        return false;
      } finally {
        all.forEach(StoryNode::close);
      }
    });
  }

  private List<StoryNode> start(String site, int clusterVersion) throws IOException, InterruptedException {
    List<StoryNode> nodes = new ArrayList<>();
    for (int i = 1; i <= NODES; i++) nodes.add(new StoryNode(release.folder().resolve(site + "-" + i)));
    all.addAll(nodes);
    StoryTrial.startAll(release, nodes, "--join", StoryTrial.addresses(nodes, ChaosPorts::node));
    Shape.PRODUCTION.establish(nodes.stream().map(node -> node.ports().redis()).toList(),
        nodes.getFirst().ports().admin(), clusterVersion);
    return nodes;
  }

  /** With one address, so the standby must find the other nodes. */
  private void follow(List<StoryNode> standby, List<StoryNode> primary) throws IOException, InterruptedException {
    release.run("ctl", "--admin", standby.getFirst().admin(), "follow",
        StoryTrial.addresses(primary.subList(0, 1), ChaosPorts::redis), "--standby", "--wait", "--force");
    reached("a standby follows", primary.getLast(), standby.getLast());
  }

  /** A standby begins a new copy only on an operator's order, so its progress shows that it has needed none. */
  private void upgrade(List<StoryNode> site, List<StoryNode> primary, List<StoryNode> standby)
      throws IOException, InterruptedException {
    for (StoryNode node : site) {
      node.stop();
      node.start(release).awaitPort();
      reached(node + " is upgraded", primary.getLast(), standby.getLast());
    }
    for (StoryNode node : site)
      if (!Poll.until(PATIENCE, VERSION_POLL_MILLIS,
          () -> node.ask("INFO", "server").contains("vertikv_cluster_version:" + Feature.NEWEST)))
        throw new TrialFailed("the cluster version does not rise at " + node);
  }

  /** The first node of the standby has taken the order, and so applies the commits. */
  private void failOver(List<StoryNode> primary, List<StoryNode> standby) throws IOException, InterruptedException {
    for (StoryNode victim : List.of(primary.getFirst(), standby.getFirst())) {
      victim.process().kill();
      reached(victim + " is killed", primary.getLast(), standby.getLast());
    }
    StoryTrial.startAll(release, List.of(primary.getFirst(), standby.getFirst()));
  }

  /** Kills the node that makes the switchover, once the primary has stopped its writes. */
  private void switchOver(List<StoryNode> primary, List<StoryNode> standby) throws IOException, InterruptedException {
    StoryNode owner = owner(standby);
    StoryNode other = standby.stream().filter(node -> !node.equals(owner)).findFirst().orElseThrow();
    FutureTask<String> command = new FutureTask<>(() -> release.run("ctl", "--admin", other.admin(), "switchover"));
    Thread.ofPlatform().daemon().start(command);
    if (!Poll.until(PATIENCE, 1, () -> primary.getLast().ask("STANDBY", "GET").contains("phase") || command.isDone()))
      throw new TrialFailed("the primary does not yield");
    owner.process().kill();
    String state = page(other, "/standby").getString("state");
    try {
      command.get();
    } catch (ExecutionException failed) {
      throw new TrialFailed("the switchover has failed", failed.getCause());
    }
    reached("switched, with " + owner + " killed in the state " + state, other, primary.getLast());
    owner.start(release).awaitPort();
  }

  private void lose(List<StoryNode> primary, List<StoryNode> standby) throws IOException, InterruptedException {
    for (StoryNode node : primary) node.process().kill();
    release.out().println("== the primary is killed after " + bank);
    release.run("ctl", "--admin", standby.getLast().admin(), "follow");
    release.out().println("== the standby has " + bank.auditAt(standby.getLast().ports().redis()));
    release.run("ctl", "--admin", standby.getLast().admin(), "promote", "--yes");
    bank.awaitProgressAt(standby.getFirst().ports().redis());
  }

  private static StoryNode owner(List<StoryNode> standby) throws IOException, InterruptedException {
    long store = page(standby.getFirst(), "/standby").getLong("store");
    for (StoryNode node : standby) if (page(node, "/cluster").getLong("store") == store) return node;
    throw new TrialFailed("no node has store " + store);
  }

  private static JsonObject page(StoryNode node, String path) throws IOException, InterruptedException {
    try (AdminPort admin = new AdminPort(node.ports().admin(), Credentials.DEFAULT)) {
      return new JsonObject(admin.page(path));
    }
  }

  private void reached(String step, StoryNode ofPrimary, StoryNode ofStandby) throws IOException, InterruptedException {
    bank.awaitProgressAt(ofStandby.ports().redis());
    bank.requireAllAt(ofPrimary.ports().redis());
    release.out()
        .println("== " + step + ": " + bank + ", lag " + page(ofStandby, "/standby").getLong("lagMillis") + " ms");
  }
}
