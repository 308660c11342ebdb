package io.vertikv.server;

import io.micrometer.core.instrument.Gauge;
import io.vertikv.search.graph.GraphFolders;
import io.vertikv.search.graph.GraphPorts;
import io.vertikv.search.index.SearchMemory;
import io.vertikv.server.feature.VectorGraphsFeature;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.node.Service;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;

/** The threads and files of the graphs of vector sets. It stops before the store, whose engine its threads read. */
final class VectorGraphsService implements Service {
  private static final String FOLDER = "graphs";
  private static final int THREADS_MIN = 2;
  /** A smaller set is scanned in about a millisecond. */
  private static final long SIZE_MIN = 1000;
  /** Each search scans the backlog. */
  private static final long BACKLOG_MAX = 20_000;
  private static final Duration CLOSING_TIME = Duration.ofSeconds(60);

  private final NodeContext context;
  private final GrowingPool builders;
  private final VectorGraphsFeature feature;

  VectorGraphsService(NodeContext context, SearchMemory memory) {
    this.context = context;
    builders = new GrowingPool("graph-", Math.max(THREADS_MIN, context.config().server().eventLoops() / 2),
        context.fatal());
    feature = new VectorGraphsFeature(
        new GraphPorts(new GraphFolders(context.data().resolve(FOLDER), memory), builders, SIZE_MIN, BACKLOG_MAX));
  }

  VectorGraphsFeature feature() { return feature; }

  @Override
  public String name() { return "graphs"; }

  @Override
  public Future<?> start() {
    Gauge.builder("vertikv.vectors.graphs", feature.graphs()::count)
        .description("The vector sets that have a graph on this store.").register(context.meters());
    Gauge.builder("vertikv.vectors.backlog", feature.graphs()::backlog)
        .description("Vectors of those sets that are not in their graph yet.").register(context.meters());
    return Future.succeededFuture();
  }

  @Override
  public Duration closingTime() { return CLOSING_TIME; }

  @Override
  public Future<?> stop() {
    Promise<Void> idle = Promise.promise();
    feature.graphs().stop(idle::complete);
    return idle.future().compose(_ -> context.vertx().executeBlocking(() -> {
      builders.close();
      feature.graphs().close();
      return null;
    }));
  }
}
