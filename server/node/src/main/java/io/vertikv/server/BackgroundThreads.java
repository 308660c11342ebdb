package io.vertikv.server;

import io.vertikv.server.cluster.ClusterNode;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.shell.ThreadPriorities;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a cluster node's requests the processor before discovery, and after a restart also before Java's optimizing compiler. Each of the two keeps a
 * processor busy for many seconds after a restart, just when the node takes over clients and leaders with code that is still slow.
 *
 * <p>The compiler of a new node keeps its priority, because a new cluster under full load would otherwise stay slow for longer.
 */
final class BackgroundThreads {
  private static final Logger LOG = LoggerFactory.getLogger(BackgroundThreads.class);
  private static final String OPTIMIZING_COMPILER = "C2 Compiler";
  /** Both Java and discovery start further threads later. */
  private static final long PERIOD_MILLIS = 2_000;
  /** A new node needs discovery to form its cluster, and to admit the nodes that start with it. */
  private static final long FORMATION_MILLIS = 60_000;

  private final Vertx vertx;
  private volatile long timer = -1;

  BackgroundThreads(Vertx vertx) { this.vertx = vertx; }

  /** @param restarted the node belonged to its cluster before this start */
  void start(NodeContext context, boolean restarted) {
    List<String> names = names(restarted, context.config().server().eventBus());
    // The threads of an embedded node's process belong to its program.
    if (context.embedded() || names.isEmpty() || !ThreadPriorities.canBeLowered()) return;
    timer = vertx.setPeriodic(restarted ? 1 : FORMATION_MILLIS, PERIOD_MILLIS, id -> vertx.executeBlocking(() -> {
      ThreadPriorities.lower(names);
      return null;
    }, false).onFailure(failure -> {
      if (vertx.cancelTimer(id)) LOG.warn("background threads keep their priority: {}", failure.toString());
    }));
  }

  /** @param servesEventBus clients' requests pass the threads of discovery */
  private static List<String> names(boolean restarted, boolean servesEventBus) {
    List<String> names = new ArrayList<>(servesEventBus ? List.of() : ClusterNode.DISCOVERY_THREADS);
    if (restarted) names.add(OPTIMIZING_COMPILER);
    return names;
  }

  void stop() { vertx.cancelTimer(timer); }
}
