package io.vertikv.proof.soak;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.copies.ToolProcess;
import io.vertikv.proof.copy.MoveTrial;
import io.vertikv.proof.run.NodeProcess;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.server.shell.ExitCode;
import io.vertikv.tools.Main;
import io.vertikv.tools.folder.Folders;
import io.vertikv.transfer.compare.KeyComparison;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.load.KeySelection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The standby and the backups of the cluster. Both must equal the cluster whenever its writers rest. All methods block. */
final class SoakCopies implements AutoCloseable {
  private static final int ROUNDS_PER_FULL_BACKUP = 3;
  private static final int FULL_BACKUPS_KEPT = 2;
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int LOOK_MILLIS = 100;
  /** A key may expire between the two reads of a comparison. Any other difference stays, because no client writes. */
  private static final KeyComparison.Rules EXACTLY = new KeyComparison.Rules(
      new KeySelection(List.of(), List.of(), List.of()), 0, 3, 2_000, 5, Set.of());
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
  private void awaitStandby() throws IOException, InterruptedException {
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

  /** Backs up a cluster without writers, and restores the chain to a new node. Returns a line for the trial's output. */
  String compareRestored() throws IOException, InterruptedException {
    Path data = folder.resolve("restored");
    long keys;
    try (NodeProcess restored = SoakNodes.launchSingle(cluster.shape(), data)) {
      createBackup("--incremental");
      incrementalBackups++;
      establish(restored);
      tool("restore", storage, "--port", restored.awaitPort());
      keys = requireEqual("the restored node", restored);
    }
    Folders.delete(data);
    return String.format(Locale.ROOT,
        "after %d full and %d incremental backups, the restored node equals the primary in %,d keys", fullBackups,
        incrementalBackups, keys);
  }

  private void establish(NodeProcess single) throws InterruptedException {
    cluster.shape().establish(List.of(single.awaitPort()), single.adminPort());
  }

  private long requireEqual(String name, NodeProcess copy) throws IOException, InterruptedException {
    List<String> differences = new ArrayList<>();
    long keys = KeyComparison.run(primary(), server(copy), EXACTLY, differences::add);
    if (!differences.isEmpty()) throw new TrialFailed(name + " differs from the primary: " + differences);
    return keys;
  }

  private RedisServer primary() { return MoveTrial.local(cluster.shape().defaultLogin(), cluster.node(0).redisPort()); }

  private RedisServer server(NodeProcess node) throws InterruptedException {
    return MoveTrial.local(cluster.shape().defaultLogin(), node.awaitPort());
  }

  private String nodes() {
    return cluster.nodes().stream().map(node -> "127.0.0.1:" + node.redisPort()).collect(Collectors.joining(","));
  }

  private void tool(Object... words) throws IOException, InterruptedException {
    Program own = Program.own(Main.class);
    List<String> flags = Stream.concat(own.flags().stream(), Stream.of(SoakNodes.FIRST_COMPILER_ONLY)).toList();
    ToolProcess.start(new Program(own.classPath(), own.mainClass(), flags), toolOutput, words).await(ExitCode.OK);
  }

  @Override
  public void close() { standby.close(); }
}
