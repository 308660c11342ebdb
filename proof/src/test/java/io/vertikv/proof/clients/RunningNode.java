package io.vertikv.proof.clients;

import io.vertikv.embedded.Vertikv;
import io.vertikv.embedded.VertikvOptions;
import java.util.Map;

/** An embedded node that does not fsync, started from a map of settings. */
public final class RunningNode implements AutoCloseable {
  private final Vertikv node;

  private RunningNode(Vertikv node) { this.node = node; }

  /** The settings are by name as in the configuration file. */
  public static RunningNode start(Map<String, String> settings) {
    return new RunningNode(Vertikv.start(VertikvOptions.defaults().with("sync", "never").with(settings)));
  }

  public String host() { return node.host(); }

  /** The Redis port. */
  public int port() { return node.port(); }

  public int adminPort() { return node.adminPort(); }

  @Override
  public void close() { node.close(); }
}
