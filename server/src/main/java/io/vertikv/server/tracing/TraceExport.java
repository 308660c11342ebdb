package io.vertikv.server.tracing;

import io.vertikv.resp.trace.CommandTrace;
import io.vertikv.resp.trace.TraceSink;
import io.vertikv.server.config.TracingConfig;
import io.vertikv.server.node.ProductVersion;
import io.vertikv.server.node.Service;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Samples commands, and sends their traces in batches from a thread of its own. Event loops only add to a bounded queue. Traces that do
 * not fit, or that the collector does not take, are dropped and counted, so that a collector cannot slow down a client.
 */
public final class TraceExport implements Service, TraceSink {
  private static final Logger LOG = LoggerFactory.getLogger(TraceExport.class);
  /** Traces; about 300 bytes each. */
  private static final int QUEUE_MAX = 16_384;
  /** Traces in a request, which then has at most 3 MB. */
  private static final int BATCH_MAX = 4_096;
  /** A request costs far more than a trace in it, so there are few. */
  private static final long PERIOD_MILLIS = 500;
  private static final long TIMEOUT_SECONDS = 5;

  private final TracingConfig config;
  private final TraceCounts counts;
  private final OtlpEncoder encoder;
  private final BlockingQueue<CommandTrace> queue = new ArrayBlockingQueue<>(QUEUE_MAX);
  private final ScheduledExecutorService thread = Executors
      .newSingleThreadScheduledExecutor(Thread.ofPlatform().name("trace-export").daemon().factory());
  private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private boolean failing;

  /** Blocks. @param store this node's id */
  public TraceExport(TracingConfig config, String cluster, long store, TraceCounts counts) {
    this.config = config;
    this.counts = counts;
    encoder = new OtlpEncoder(cluster, store, ProductVersion.number());
  }

  /** The gaps vary, since a fixed one could meet the same command of a repeating pattern each time. */
  @Override
  public long nextGap() { return ThreadLocalRandom.current().nextLong(1, 2L * config.oneIn()); }

  /** Leaves room for the ids of its stages, which follow it. */
  @Override
  public long newId() { return ThreadLocalRandom.current().nextLong() & -0x100 | 0x10; }

  @Override
  public void accept(CommandTrace trace) {
    if (!queue.offer(trace)) counts.dropped().increment();
  }

  @Override
  public String name() { return "tracing"; }

  @Override
  public Future<?> start() {
    var _ = thread.scheduleWithFixedDelay(this::sendQueued, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    return Future.succeededFuture();
  }

  @Override
  public Future<?> stop() {
    Promise<Void> stopped = Promise.promise();
    thread.execute(() -> {
      if (!failing) sendQueued();
      client.shutdownNow();
      stopped.complete();
    });
    thread.shutdown();
    return stopped.future();
  }

  /** A request that is under way, and the last one. */
  @Override
  public Duration closingTime() { return Duration.ofSeconds(2 * TIMEOUT_SECONDS + 1); }

  private void sendQueued() {
    List<CommandTrace> batch = new ArrayList<>(BATCH_MAX);
    do {
      batch.clear();
      if (queue.drainTo(batch, BATCH_MAX) == 0) return;
      String problem = send(batch);
      (problem == null ? counts.sent() : counts.dropped()).add(batch.size());
      if (problem != null && !failing)
        LOG.warn("traces are dropped, because {} does not take them: {}", config.url(), problem);
      if (problem == null && failing) LOG.info("{} takes traces again", config.url());
      failing = problem != null;
    } while (!failing && batch.size() == BATCH_MAX);
  }

  /** Returns the problem, or null. An exception would end the periodic task. */
  private String send(List<CommandTrace> batch) {
    CompletableFuture<HttpResponse<Void>> answer = new CompletableFuture<>();
    try {
      answer = client.sendAsync(request(batch), HttpResponse.BodyHandlers.discarding());
      int status = answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS).statusCode();
      return status / 100 == 2 ? null : "HTTP status " + status;
    } catch (TimeoutException _) {
      answer.cancel(true);
      return "no answer within " + TIMEOUT_SECONDS + " s";
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return "interrupted";
    } catch (ExecutionException failed) {
      return failed.getCause().toString();
    } catch (RuntimeException refused) {
      return refused.toString();
    }
  }

  private HttpRequest request(List<CommandTrace> batch) {
    long epochNanos = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()) - System.nanoTime();
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(config.url()));
    for (String header : config.headers()) {
      int equals = header.indexOf('=');
      request.header(header.substring(0, equals), header.substring(equals + 1));
    }
    return request.setHeader("content-type", "application/x-protobuf")
        .POST(HttpRequest.BodyPublishers.ofByteArray(encoder.encode(batch, epochNanos))).build();
  }
}
