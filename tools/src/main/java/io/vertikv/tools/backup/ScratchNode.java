package io.vertikv.tools.backup;

import io.vertikv.client.ClientOptions;
import io.vertikv.client.VertikvClient;
import io.vertikv.client.tcp.TcpOptions;
import io.vertikv.server.NodeAssembly;
import io.vertikv.server.config.ConfigReader;
import io.vertikv.server.config.ConfigRefused;
import io.vertikv.server.config.ConfigSources;
import io.vertikv.server.config.setting.Machine;
import io.vertikv.server.node.Lifetime;
import io.vertikv.server.node.StartRefused;
import io.vertikv.server.shell.NodeShell;
import io.vertikv.tools.folder.Folders;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.load.Report;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A node in this process, in which a partial restore replays a backup. It has decrypted data, so it listens on the loopback address
 * with a random password, and only its owner may read its folder. The folder is deleted at the end, also after SIGINT and SIGTERM.
 */
final class ScratchNode implements Closeable {
  private static final String HOST = "127.0.0.1";
  private static final Map<String, String> SETTINGS = Map.of("bind", HOST, "port", "0", "admin-port", "0", "node-port",
      "0", "sync", "never", "console.enabled", "false", "gc.snapshot-age-max", "7d", "memory.block-cache", "64MiB");
  /** The highest, since those of the cluster that was backed up are not known. */
  private static final Map<String, String> LIMITS = Map.of("server.databases", "16384", "limits.multibulk-count",
      "16777216", "limits.bulk-length", "64MiB", "limits.pipeline-bytes", "1GiB");

  private final String password = UUID.randomUUID().toString();
  private final Thread onSignal = new Thread(this::discard, "scratch node");
  private final Report report;
  private final Path folder;
  private NodeShell shell;

  ScratchNode(Path parent, Report report) throws IOException {
    this.report = report;
    folder = Files.createTempDirectory(parent, "vertikv-restore-");
    Runtime.getRuntime().addShutdownHook(onSignal);
    report.say("replaying the backup in " + folder);
    try {
      start();
    } catch (ConfigRefused | StartRefused refused) {
      close();
      throw new IOException("the scratch node cannot start: " + refused.getMessage(), refused);
    }
  }

  private synchronized void start() {
    Map<String, String> flags = new HashMap<>(SETTINGS);
    flags.putAll(LIMITS);
    flags.putAll(Map.of("data", folder.resolve("data").toString(), "server.requirepass", password));
    shell = NodeShell.embed(ConfigReader.read(new ConfigSources(flags, Map.of(), Optional.empty()), Machine.measured()),
        new NodeAssembly(), Optional.empty(),
        new Lifetime(() -> {}, failure -> report.warn("the scratch node has failed: " + failure)));
  }

  RedisServer server() {
    return new RedisServer(HOST,
        shell.listening().stream().filter(port -> port.what().startsWith("Redis")).findFirst().orElseThrow().port(), "",
        password, null);
  }

  Future<VertikvClient> client(Vertx vertx) {
    return VertikvClient.connect(vertx, TcpOptions.of(server().toString()),
        ClientOptions.defaults().withPassword(password));
  }

  private synchronized void discard() {
    try (Closeable _ = () -> Folders.delete(folder)) {
      if (shell != null) shell.stop();
    } catch (IOException failure) {
      report.warn("delete " + folder + ", which has data of the backup: " + failure);
    }
  }

  @Override
  public void close() {
    discard();
    if (onSignal.getState() == Thread.State.NEW) Runtime.getRuntime().removeShutdownHook(onSignal);
  }
}
