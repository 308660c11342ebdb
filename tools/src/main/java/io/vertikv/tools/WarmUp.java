package io.vertikv.tools;

import io.vertikv.tools.warmup.WarmUpSql;
import java.util.ArrayList;
import io.vertikv.server.config.EffectiveConfig;
import io.vertikv.server.config.setting.Machine;
import io.vertikv.server.node.ProductVersion;
import io.vertikv.server.shell.ExitCode;
import io.vertikv.server.shell.NodeServices;
import io.vertikv.server.shell.NodeShell;
import io.vertikv.server.shell.StopSignal;
import io.vertikv.tools.folder.Folders;
import io.vertikv.tools.warmup.WarmUpCluster;
import io.vertikv.tools.warmup.WarmUpImport;
import io.vertikv.tools.warmup.WarmUpPart;
import io.vertikv.tools.warmup.WarmUpTraffic;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * {@code vertikv warm-up}, for the build: a single node, started as every later one is, and a cluster run on throw-away data, while Java records what
 * it loads and compiles. It is no command for people and not in the help.
 */
final class WarmUp {
  static final String NAME = "warm-up";
  private static final Duration SINGLE_NODE_TRAFFIC = Duration.ofSeconds(6);
  private static final Duration SQL_TRAFFIC = Duration.ofSeconds(10);
  private static final Duration CLUSTER_TRAFFIC = Duration.ofSeconds(12);
  private static final Duration SPLIT_PATIENCE = Duration.ofMinutes(2);
  private static final int CONNECTIONS = 24;

  private WarmUp() {}

  static int run(NodeServices services, PrintWriter out) {
    try {
      Path data = Files.createTempDirectory("vertikv-warm-up");
      try {
        exercise(data, services, out);
      } finally {
        Folders.delete(data);
      }
      return ExitCode.OK;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static void exercise(Path data, NodeServices services, PrintWriter out) throws IOException {
    List<String> start = new ArrayList<>(
        List.of("start", "--port=0", "--admin-port=0", "--node-port=0", "--server-event-loops=2",
            "--data=" + data.resolve("single")));
    start.addAll(WarmUpSql.flags());
    Map<String, String> flags = PlainStart.flags(start.toArray(String[]::new)).orElseThrow();
    EffectiveConfig config = ConfigLoader.read(flags, Map.of(), Machine.measured());
    StopSignal signal = StopSignal.await();
    NodeShell shell = NodeShell.start(config, services, ProductVersion.number(), out);
    try (WarmUpCluster cluster = new WarmUpCluster(); WarmUpTraffic traffic = new WarmUpTraffic()) {
      WarmUpPart.attempt("the import", out, () -> importKeys(data, shell, services));
      // A new cluster mostly waits for elections and reports, so the single node works meanwhile.
      cluster.start(data);
      WarmUpPart.attempt("SQL", out, () -> WarmUpSql.run(shell, SQL_TRAFFIC));
      WarmUpPart.attempt("the single node", out, () -> exercise(shell, traffic));
      WarmUpPart.attempt("the cluster", out, () -> cluster.exercise(CLUSTER_TRAFFIC));
    } finally {
      shell.stop();
      signal.ignore();
    }
  }

  /** Before all other writes, because an import takes another path into an empty node. */
  private static void importKeys(Path data, NodeShell node, NodeServices services) throws IOException {
    String[] arguments = WarmUpImport.prepare(data, node);
    int code = Commands.toRun(arguments, services, List::of).execute(arguments);
    if (code != ExitCode.OK) throw new IOException("exit code " + code);
  }

  private static void exercise(NodeShell node, WarmUpTraffic traffic) throws IOException {
    traffic.connect(node, CONNECTIONS);
    traffic.split(node, System.nanoTime() + SPLIT_PATIENCE.toNanos());
    traffic.run(SINGLE_NODE_TRAFFIC);
  }
}
