package io.vertikv.proof.copies;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.copy.MoveTrial;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.NodeProcess;
import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.scale.cluster.RegionSetUp;
import io.vertikv.proof.volume.IdleDisks;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.server.shell.ExitCode;
import io.vertikv.tools.Main;
import io.vertikv.tools.bench.ProcessUsage;
import io.vertikv.tools.folder.Folders;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Three nodes of one build, and that build's command line. All methods block. */
final class CopiedCluster implements AutoCloseable {
  static final int NODES = 3;
  private static final int CONNECT_MILLIS = 5_000;
  /** A command that visits thousands of regions can take minutes on a small machine. */
  private static final int SILENCE_MILLIS = 300_000;
  /** From so many regions on, a node gets a larger heap than usual in trials. */
  private static final int MANY_REGIONS = 1_000;
  private static final int MANY_REGIONS_HEAP_MEGABYTES = 1_024;

  private final Program program;
  private final Path folder;
  private final ChaosCluster processes;
  private final List<Integer> sqlPorts;

  CopiedCluster(Program program, Shape shape, Path folder) throws IOException {
    this.program = program;
    this.folder = folder;
    processes = ChaosCluster.of(shape.withRegions(1), NODES, Main.class, folder, List.of("--sync", "always"));
    sqlPorts = processes.serveSql();
    for (ChaosNode node : nodes()) node.run(program);
  }

  void start(int regions, int clusterVersion) throws IOException, InterruptedException {
    if (regions >= MANY_REGIONS)
      for (ChaosNode node : nodes()) node.useJavaFlags(NodeProcess.memoryFlags(MANY_REGIONS_HEAP_MEGABYTES, folder));
    processes.startFounders(clusterVersion);
    new RegionSetUp(processes, NODES, regions).establish();
  }

  List<ChaosNode> nodes() { return processes.nodes(); }

  List<Integer> redisPorts() { return nodes().stream().map(ChaosNode::redisPort).toList(); }

  List<Integer> sqlPorts() { return sqlPorts; }

  Credentials login() { return processes.login(); }

  ChaosNode placementLeader() throws InterruptedException { return processes.node(processes.awaitLeader()); }

  /** The first node that is up. */
  ChaosNode anyNode() {
    return nodes().stream().filter(ChaosNode::isUp).findFirst().orElseThrow(() -> new TrialFailed("no node is up"));
  }

  RespLink.Opener opener() {
    return () -> MoveTrial.local(login(), anyNode().redisPort()).open(CONNECT_MILLIS, SILENCE_MILLIS);
  }

  ClusterLink link() { return new ClusterLink(opener()); }

  /** Sends a command that may be repeated. */
  RespReply call(Object... words) throws IOException {
    try (ClusterLink link = link()) {
      return link.call(words);
    }
  }

  long keyCount() throws IOException { return ReplyParts.integer(call("DBSIZE")); }

  JsonObject job(String id) throws IOException {
    return new JsonArray(ReplyParts.text(call("JOB", "LIST", id))).getJsonObject(0);
  }

  Set<String> leases() throws IOException {
    try (ClusterLink link = link()) {
      return new TreeSet<>(LeaseKeeper.all(link).keySet());
    }
  }

  /** Starts a command of {@code vertikv} that talks to this node's Redis port. A word may be a list of words. */
  ToolProcess startTool(ChaosNode node, Object... words) throws IOException {
    return ToolProcess.start(program, folder, words, "--port", node.redisPort());
  }

  /** Runs such a command, which must succeed. */
  ToolProcess.Ended tool(Object... words) throws IOException, InterruptedException {
    return startTool(anyNode(), words).await(ExitCode.OK);
  }

  ToolProcess.Ended ctl(Object... words) throws IOException, InterruptedException {
    return ToolProcess.start(program, folder, "ctl", "--admin", anyNode().adminAddress(), words).await(ExitCode.OK);
  }

  ToolProcess.Ended importFile(SeededDump dump) throws IOException, InterruptedException {
    return tool("import", dump.file());
  }

  /** The CPU time of all nodes since they started. */
  double cpuSeconds() {
    requireNoCrash();
    return nodes().stream().mapToLong(node -> ProcessUsage.of(node.pid()).cpuNanos()).sum() / 1e9;
  }

  void awaitIdleDisks() throws IOException, InterruptedException { IdleDisks.await(nodes()); }

  void requireNoCrash() {
    for (ChaosNode node : nodes())
      if (node.hasEndedByItself()) throw new TrialFailed(node.name() + " has ended by itself; see " + node.output());
  }

  /** Ends the nodes and deletes their data, which takes several times the size of the keys. Their output stays. */
  void discard() throws IOException {
    requireNoCrash();
    close();
    for (ChaosNode node : nodes()) Folders.delete(node.data());
  }

  @Override
  public void close() throws IOException { processes.close(); }
}
