package io.vertikv.server;

import io.micrometer.core.instrument.Gauge;
import io.vertikv.search.index.SearchMemory;
import io.vertikv.search.lucene.LuceneStorage;
import io.vertikv.search.store.IndexStatus;
import io.vertikv.search.store.SearchPorts;
import io.vertikv.server.feature.SearchFeature;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.node.Service;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.List;
import java.util.function.ToLongFunction;

/** The threads and files of search. It stops after the clients and before the store, whose engine its threads read. */
final class SearchService implements Service {
  private static final String FOLDER = "search";
  /** Far more than processors, so that long queries only slow the others down. Threads are started when they are needed. */
  private static final int QUERY_THREADS_MAX = 64;
  private static final int INDEX_THREADS_MIN = 4;
  /** The property is for trials whose nodes live for less than a minute. */
  private static final int COMMIT_SECONDS = Math.max(1, Integer.getInteger("vertikv.search.commit.seconds", 60));
  private static final long BACKLOG_KEYS_MAX = 1_000_000;
  /** A small open index takes about a third of this, so the most indexes that a store opens take half its heap. */
  private static final long HEAP_BYTES_PER_INDEX = 256 << 10;
  private static final Duration CLOSING_TIME = Duration.ofSeconds(60);

  private final NodeContext context;
  private final LuceneStorage storage;
  private final GrowingPool indexers;
  private final GrowingPool queries;
  private final SearchFeature feature;

  SearchService(NodeContext context, SearchMemory memory) {
    this.context = context;
    storage = new LuceneStorage(context.data().resolve(FOLDER), memory);
    indexers = new GrowingPool("index-", Math.max(INDEX_THREADS_MIN, context.config().server().eventLoops()),
        context.fatal());
    queries = new GrowingPool("query-", QUERY_THREADS_MAX, context.fatal());
    feature = new SearchFeature(new SearchPorts(storage, indexers, queries, context.config().limits().searchMillisMax(),
        COMMIT_SECONDS, BACKLOG_KEYS_MAX, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_INDEX));
  }

  /** Any thread, once the front end is open. */
  List<IndexStatus> indexes() { return feature.node().indexes(); }

  private void gauge(String name, String description, ToLongFunction<IndexStatus> ofIndex) {
    Gauge.builder("vertikv.search." + name, () -> indexes().stream().mapToLong(ofIndex).sum()).description(description)
        .register(context.meters());
  }

  SearchFeature feature() { return feature; }

  @Override
  public String name() { return "search"; }

  @Override
  public Future<?> start() {
    gauge("indexes", "The indexes on this store.", _ -> 1);
    gauge("building", "The indexes that this store is building from its rows.", index -> index.built() < 1 ? 1 : 0);
    gauge("failed", "The indexes that this store cannot write, or has no room for.",
        index -> index.failure() == null ? 0 : 1);
    gauge("lagging", "The indexes whose backlog delays writers.", index -> index.lags() ? 1 : 0);
    gauge("backlog.keys", "Written keys that wait for an index.", IndexStatus::backlog);
    return Future.succeededFuture();
  }

  @Override
  public Duration closingTime() { return CLOSING_TIME; }

  @Override
  public Future<?> stop() {
    Promise<Void> committed = Promise.promise();
    feature.stop(committed::complete);
    return committed.future().compose(_ -> context.vertx().executeBlocking(() -> {
      indexers.close();
      queries.close();
      storage.close();
      return null;
    }));
  }
}
