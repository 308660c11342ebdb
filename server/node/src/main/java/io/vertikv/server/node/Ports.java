package io.vertikv.server.node;

import io.vertikv.server.config.NodeConfig;
import io.vertikv.store.loop.SystemClock;
import io.vertikv.store.os.SystemError;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** Words about ports. */
public final class Ports {
  private static final Duration PROBE_PAUSE = Duration.ofMillis(100);

  private Ports() {}

  /** Turns the failure to open a port into one that says which setting to change. */
  public static <T> Future<T> explain(Future<T> listening, String setting, String host, int port) {
    return listening.recover(failure -> Future.failedFuture(refused(failure, setting, host, port)));
  }

  /**
   * Refuses the start when one of the node's ports cannot be opened: before anything else is, and in one line, whoever would
   * open it. Blocks.
   *
   * @param member whether the node takes part in a cluster, and opens the ports for that
   */
  public static void requireFree(NodeConfig config, boolean member) {
    String host = config.listen().bind();
    Map<String, Integer> ports = new LinkedHashMap<>();
    ports.put("admin-port", config.listen().adminPort());
    if (config.tls().plainPort()) ports.put("port", config.listen().port());
    ports.put("tls.port", config.tls().port());
    ports.put("sql-port", config.sql().port());
    ports.put("tikv.port", config.tikv().port());
    ports.put("tikv.raw-port", config.tikv().rawPort());
    ports.put("sentinel.port", config.sentinel().ports().port());
    ports.put("sentinel.replica-port", config.sentinel().ports().replicaPort());
    if (member) {
      ports.put("node-port", config.listen().nodePort());
      ports.put("discovery.port", config.discoveryPort());
      ports.put("discovery.bus-port", config.busPort());
    }
    ports.forEach((setting, port) -> {
      if (port != 0) requireFree(setting, host, port);
    });
  }

  /** Blocks until all ports of a cluster's node can be opened. Returns false if one still cannot after the timeout. */
  public static boolean awaitFree(NodeConfig config, Duration timeout) {
    for (long startNanos = SystemClock.nanos();; LockSupport.parkNanos(PROBE_PAUSE.toNanos())) {
      try {
        requireFree(config, true);
        return true;
      } catch (StartRefused taken) {
        if (SystemClock.nanos() - startNanos >= timeout.toNanos()) return false;
      }
    }
  }

  private static void requireFree(String setting, String host, int port) {
    try {
      probe(host, port);
    } catch (IOException failure) {
      throw refused(failure, setting, host, port);
    }
  }

  /** Opens the port and closes it again. Blocks. */
  public static void probe(String host, int port) throws IOException {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      InetSocketAddress address = new InetSocketAddress(host, port);
      if (address.isUnresolved()) throw new UnknownHostException(host);
      socket.bind(address);
    }
  }

  /** The host to connect to: a port that listens everywhere is reached on this machine. */
  public static String reachable(String host) {
    return switch (host) {
      case "0.0.0.0" -> "127.0.0.1";
      case "::" -> "::1";
      default -> host;
    };
  }

  /** The same with the port, as in a URL. */
  public static String reachable(String host, int port) {
    String reached = reachable(host);
    return (reached.indexOf(':') >= 0 ? "[" + reached + "]" : reached) + ":" + port;
  }

  private static StartRefused refused(Throwable failure, String setting, String host, int port) {
    String reason = reason(failure, setting, "--" + setting.replace('.', '-'), host, port);
    return isTaken(failure) ? StartRefused.forNow(reason, failure) : new StartRefused(reason, failure);
  }

  private static boolean isTaken(Throwable failure) { return SystemError.ADDRESS_IN_USE.isIn(failure.getMessage()); }

  private static String reason(Throwable failure, String setting, String flag, String host, int port) {
    String at = setting + " = " + port + " on " + host;
    String message = String.valueOf(failure.getMessage());
    if (isTaken(failure))
      return at + " is taken by another process: stop that one, or choose another port with " + flag;
    if (SystemError.PERMISSION_DENIED.isIn(message))
      return at + " may not be opened by this user: choose a port from 1024 up with " + flag;
    if (SystemError.NO_SUCH_ADDRESS.isIn(message) || failure instanceof UnknownHostException)
      return "bind = " + host + " is not an address of this machine: choose one that is with --bind";
    return at + " cannot be opened: " + message;
  }
}
