package io.vertikv.tools;

import io.vertikv.server.config.EffectiveConfig;
import io.vertikv.server.config.setting.Machine;
import io.vertikv.server.node.ProductVersion;
import io.vertikv.server.node.WarmUpTraffic;
import io.vertikv.server.shell.ExitCode;
import io.vertikv.server.shell.NodeServices;
import io.vertikv.server.shell.NodeShell;
import io.vertikv.server.shell.StopSignal;
import io.vertikv.tools.folder.Folders;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * {@code vertikv warm-up}, for the build: a node on throw-away data is started the way of every later start, exercised and
 * stopped, while Java records what it loads and compiles. It is no command for people and not in the help.
 */
final class WarmUp {
  static final String NAME = "warm-up";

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
    List<String> start = List.of("start", "--port=0", "--admin-port=0", "--node-port=0", "--sync=never",
        "--data=" + data);
    Map<String, String> flags = PlainStart.flags(start.toArray(String[]::new)).orElseThrow();
    EffectiveConfig config = ConfigLoader.read(flags, Map.of(), Machine.measured());
    StopSignal signal = StopSignal.await();
    NodeShell shell = NodeShell.start(config, services, ProductVersion.number(), out);
    try {
      WarmUpTraffic.run(shell.listening());
    } finally {
      shell.stop();
      signal.ignore();
    }
  }
}
