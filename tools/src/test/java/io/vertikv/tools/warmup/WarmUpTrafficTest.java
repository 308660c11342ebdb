package io.vertikv.tools.warmup;

import static org.junit.jupiter.api.Assertions.assertThrows;
import java.util.HashMap;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.server.NodeAssembly;
import io.vertikv.server.config.ConfigReader;
import io.vertikv.server.config.ConfigSources;
import io.vertikv.server.config.setting.Machine;
import io.vertikv.server.node.Lifetime;
import io.vertikv.server.shell.NodeShell;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WarmUpTrafficTest {
  /** The build only sees that the training ends, so it would not notice commands that never run. */
  @Test
  @Tag("slow")
  void everyCommandReachesTheNodeAndSucceeds(@TempDir Path data) throws IOException {
    NodeShell node = start(data, Map.of());
    try (WarmUpTraffic traffic = new WarmUpTraffic()) {
      traffic.connect(node, 4);
      for (int i = 0; i < 50; i++) traffic.round();
      traffic.run(Duration.ZERO);
      try (RespLink link = WarmUpTraffic.redis(node)) {
        assertEquals("# Errorstats", ReplyParts.text(link.call("INFO", "errorstats")).strip());
        String statistics = ReplyParts.text(link.call("INFO", "commandstats"));
        for (String command : List.of("hello", "get", "set", "exec", "eval", "evalsha", "mset", "auth"))
          assertTrue(statistics.contains("cmdstat_" + command + ":"), command + " in " + statistics);
      }
    } finally {
      node.stop();
    }
  }

  @Test
  @Tag("slow")
  void everySqlStatementSucceeds(@TempDir Path data) throws IOException {
    NodeShell node = start(data,
        Map.of("sql-port", WarmUpCluster.freePorts(1).getFirst().toString(), "sql-read-committed", "true"));
    try {
      WarmUpSql.run(node, Duration.ZERO);
      try (WarmUpSqlLink link = new WarmUpSqlLink(WarmUpTraffic.port(node, "SQL"))) {
        // The link reports only errors, so the answer is in one.
        String error = assertThrows(IOException.class,
            () -> link.run("select (count(*) || ' sales')::int from sales")).getMessage();
        assertTrue(error.contains("8 sales"), error);
      }
    } finally {
      node.stop();
    }
  }

  private static NodeShell start(Path data, Map<String, String> further) {
    Map<String, String> settings = new HashMap<>(further);
    settings.putAll(Map.of("port", "0", "admin-port", "0", "sync", "never", "data", data.toString()));
    return NodeShell.embed(
        ConfigReader.read(new ConfigSources(settings, Map.of(), Optional.empty()), new Machine(2, 1 << 30, 256 << 20)),
        new NodeAssembly(), Optional.empty(), new Lifetime(() -> {}, Throwable::printStackTrace));
  }
}
