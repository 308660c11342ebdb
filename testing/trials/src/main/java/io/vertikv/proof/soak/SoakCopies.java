package io.vertikv.proof.soak;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.copies.ToolProcess;
import io.vertikv.proof.copy.ExactComparison;
import io.vertikv.proof.copy.MoveTrial;
import io.vertikv.proof.run.NodeProcess;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.server.shell.ExitCode;
import io.vertikv.tools.Main;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.ReplyParts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The standby and the backups of the cluster. Both must equal the cluster at the end. All methods block. */
final class SoakCopies implements AutoCloseable {
  private static final int ROUNDS_PER_FULL_BACKUP = 3;
  private static final int FULL_BACKUPS_KEPT = 2;
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int LOOK_MILLIS = 100;
  private static final String MARK = "soak:mark";

  private final ChaosCluster cluster;
  private final Path folder;
  private final Path storage;
  private final Path toolOutput;
  private final NodeProcess standby;
  private int fullBackups;
  private int incrementalBackups;
  private long marks;

  /** Starts the standby's node, which follows nothing yet. */
  SoakCopies(ChaosCluster cluster, Path folder) throws IOException {
    this.cluster = cluster;
    this.folder = folder;
    storage = folder.resolve("backups").toAbsolutePath();
    toolOutput = Files.createDirectories(folder.resolve("commands"));
    standby = SoakNodes.launchSingle(cluster.shape(), standbyData());
  }

  Path standbyData() { return folder.resolve("standby"); }

  long standbyPid() { return standby.pid(); }

  /** Gives the standby its first copy, and begins the chain of backups with a full one. */
  void begin() throws IOException, InterruptedException {
    establish(standby);
    tool("ctl", "--admin", "127.0.0.1:" + standby.adminPort(), "standby", "follow", nodes(), "--wait", "--force");
    createBackup("--incremental");
    fullBackups++;
  }

  /** Takes the backups of one round. Every second round leaves them to a job of the nodes. */
  void backUp(int round) throws IOException, InterruptedException {
    List<String> place = round % 2 == 0 ? List.of("--on-nodes", "--cpu-percent", "50") : List.of();
    createBackup("--incremental", place);
    incrementalBackups++;
    if (round % ROUNDS_PER_FULL_BACKUP != 1) return;
    createBackup(place);
    fullBackups++;
    tool("backup", "prune", storage, "--keep", FULL_BACKUPS_KEPT);
  }

  private void createBackup(Object... options) throws IOException, InterruptedException {
    tool("backup", "create", storage, "--nodes", nodes(), options);
  }

  /** Returns when the standby has all that the cluster had acknowledged before the call. */
  void awaitStandby() throws IOException, InterruptedException {
    if (!standby.isAlive()) throw new TrialFailed("the standby has ended by itself");
    String mark = Long.toString(++marks);
    try (ClusterLink primary = new ClusterLink(primary()); ClusterLink copy = new ClusterLink(server(standby))) {
      primary.call("SET", MARK, mark);
      if (!Poll.until(PATIENCE, LOOK_MILLIS,
          () -> copy.call("GET", MARK) instanceof RespReply.Bulk found && ReplyParts.text(found).equals(mark)))
        throw new TrialFailed("the standby does not catch up in " + PATIENCE.toSeconds() + " s");
    }
  }

  /** Needs a cluster without writers. Returns a line for the trial's output. */
  String compareStandby() throws IOException, InterruptedException {
    awaitStandby();
    return String.format(Locale.ROOT, "the standby equals the primary in %,d keys",
        requireEqual("the standby", standby));
  }

  /** Takes a last backup of a cluster without writers, and restores it to a new node. Returns a line for the trial's output. */
  String compareRestored() throws IOException, InterruptedException {
    try (NodeProcess restored = SoakNodes.launchSingle(cluster.shape(), folder.resolve("restored"))) {
      createBackup("--incremental");
      incrementalBackups++;
      establish(restored);
      tool("restore", storage, "--port", restored.awaitPort());
      return String.format(Locale.ROOT,
          "after %d full and %d incremental backups, the restored node equals the primary in %,d keys", fullBackups,
          incrementalBackups, requireEqual("the restored node", restored));
    }
  }

  private void establish(NodeProcess single) throws InterruptedException {
    cluster.shape().establish(List.of(single.awaitPort()), single.adminPort());
  }

  private long requireEqual(String name, NodeProcess copy) throws IOException, InterruptedException {
    ExactComparison comparison = ExactComparison.of(primary(), server(copy));
    if (!comparison.differences().isEmpty())
      throw new TrialFailed(name + " differs from the primary: " + comparison.differences());
    return comparison.keys();
  }

  private RedisServer primary() { return MoveTrial.local(cluster.shape().defaultLogin(), cluster.node(0).redisPort()); }

  private RedisServer server(NodeProcess node) throws InterruptedException {
    return MoveTrial.local(cluster.shape().defaultLogin(), node.awaitPort());
  }

  private String nodes() {
    return cluster.nodes().stream().map(node -> "127.0.0.1:" + node.redisPort()).collect(Collectors.joining(","));
  }

  private void tool(Object... words) throws IOException, InterruptedException {
    ToolProcess.start(Program.own(Main.class), toolOutput, words).await(ExitCode.OK);
  }

  @Override
  public void close() { standby.close(); }
}
