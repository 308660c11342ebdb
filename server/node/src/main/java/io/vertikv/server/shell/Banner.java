package io.vertikv.server.shell;

import io.vertikv.server.config.NodeConfig;
import io.vertikv.server.node.OpenPort;
import io.vertikv.server.node.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** What a person sees when the node is ready: where it listens, how to connect, what to mind. */
final class Banner {
  private Banner() {}

  static String text(String version, NodeConfig config, Path data, List<OpenPort> open, Duration sinceLaunch) {
    StringBuilder text = new StringBuilder(
        "VertiKV %s, process %s%n".formatted(version, ProcessHandle.current().pid()));
    for (OpenPort port : open)
      text.append(
          "  %-11s %-21s  %s%n".formatted(port.what(), Ports.reachable(port.host(), port.port()), port.howToConnect()));
    String socket = config.unixSocket().path();
    if (!socket.isEmpty()) text.append("  %-11s %-21s  redis-cli -s %s%n".formatted("Unix socket", socket, socket));
    if (config.console().enabled())
      text.append("  %-11s %s%n".formatted("console", consoleUrl(config, open.getFirst())));
    text.append(
        "  %-11s %s (sync = %s)%n".formatted("data", data, config.storage().sync().name().toLowerCase(Locale.ROOT)));
    for (String warning : warnings(config, OpenFiles.limit())) text.append("  WARNING     %s%n".formatted(warning));
    double seconds = sinceLaunch.toMillis() / 1000.0;
    return text + String.format(Locale.ROOT, "Ready after %.2f s. Stop with Ctrl-C or SIGTERM.%n", seconds);
  }

  /** The same in one line and without the warnings, for a log of JSON lines. */
  static String line(String version, Path data, List<OpenPort> open, Duration sinceLaunch) {
    String ports = open.stream().map(port -> Ports.reachable(port.host(), port.port()) + " (" + port.what() + ")")
        .collect(Collectors.joining(", "));
    return "VertiKV %s ready after %s ms, listening on %s, data in %s".formatted(version, sinceLaunch.toMillis(), ports,
        data);
  }

  private static String consoleUrl(NodeConfig config, OpenPort admin) {
    return (config.tls().admin() ? "https://" : "http://") + Ports.reachable(admin.host(), admin.port()) + "/console/";
  }

  static List<String> warnings(NodeConfig config, OptionalLong openFiles) {
    List<String> warnings = new ArrayList<>();
    String bind = config.listen().bind();
    if (!config.listen().onlyThisMachine() && config.server().requirepass().isEmpty() && config.acl().file().isEmpty())
      warnings.add(bind + " can be reached from other machines and no password is set: see server.requirepass"
          + (config.acl().protectedMode()
              ? ". Their clients are refused unless the default user has one (acl.protected-mode)"
              : ""));
    int connections = config.limits().connections();
    boolean twice = config.sentinel().ports().port() != 0;
    if (openFiles.isPresent() && openFiles.getAsLong() < (twice ? 2L : 1L) * connections + OpenFiles.OWN)
      warnings.add("limits.connections = "
          + connections + (twice ? ", and as many on sentinel.port" : "")
          + ", but this process may open only " + openFiles.getAsLong() + " files: see ulimit -n");
    return warnings;
  }
}
