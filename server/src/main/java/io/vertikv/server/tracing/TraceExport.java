package io.vertikv.server.tracing;

import io.opentelemetry.exporter.internal.FailedExportException;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporterBuilder;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.vertikv.resp.trace.CommandTrace;
import io.vertikv.resp.trace.TraceSink;
import io.vertikv.server.config.TracingConfig;
import io.vertikv.server.node.ProductVersion;
import io.vertikv.server.node.Service;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.logging.Level;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Samples commands, and sends their traces in batches from a thread of its own. Event loops only add to a bounded queue. Traces that do
 * not fit, or that the collector does not take, are dropped and counted, so that a collector cannot slow down a client.
 */
public final class TraceExport implements Service, TraceSink {
  private static final Logger LOG = LoggerFactory.getLogger(TraceExport.class);
  /** Held here because java.util.logging forgets the level of a logger that is not referenced. */
  private static final java.util.logging.Logger LIBRARY_LOG = java.util.logging.Logger.getLogger("io.opentelemetry");
  /** Traces; about 300 bytes each. */
  private static final int QUEUE_MAX = 16_384;
  /** Traces in a request; below 1 MiB, where collectors accept at least 4. */
  private static final int BATCH_MAX = 1_024;
  private static final long PERIOD_MILLIS = 200;
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final TracingConfig config;
  private final TraceSpans spans;
  private final BlockingQueue<CommandTrace> queue = new ArrayBlockingQueue<>(QUEUE_MAX);
  private final LongAdder sent;
  private final LongAdder dropped;
  private final ScheduledExecutorService thread = Executors
      .newSingleThreadScheduledExecutor(Thread.ofPlatform().name("trace-export").daemon().factory());
  private final SpanExporter exporter;
  private boolean failing;

  /** Blocks. @param store this node's id */
  public TraceExport(TracingConfig config, String cluster, long store, TraceCounts counts) {
    this.config = config;
    sent = counts.sent();
    dropped = counts.dropped();
    spans = new TraceSpans(cluster, store, ProductVersion.number());
    OtlpHttpSpanExporterBuilder builder = OtlpHttpSpanExporter.builder().setEndpoint(config.url()).setTimeout(TIMEOUT)
        .setConnectTimeout(TIMEOUT).setRetryPolicy(null);
    for (String header : config.headers()) {
      int equals = header.indexOf('=');
      builder.addHeader(header.substring(0, equals), header.substring(equals + 1));
    }
    exporter = builder.build();
  }

  /** For a node that owns its process. The library would report each failed request on standard error, outside the log's format. */
  public static void silenceLibrary() {
    LIBRARY_LOG.setLevel(Level.OFF);
  }

  /** The gaps vary, since a fixed one could meet the same command of a repeating pattern each time. */
  @Override
  public long nextGap() { return ThreadLocalRandom.current().nextLong(1, 2L * config.oneIn()); }

  /** Leaves room for the ids of its stages, which follow it. */
  @Override
  public long newId() { return ThreadLocalRandom.current().nextLong() & -0x100 | 0x10; }

  @Override
  public void accept(CommandTrace trace) {
    if (!queue.offer(trace)) dropped.increment();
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
      exporter.shutdown().whenComplete(stopped::complete);
    });
    thread.shutdown();
    return stopped.future();
  }

  private void sendQueued() {
    List<CommandTrace> batch = new ArrayList<>(BATCH_MAX);
    do {
      batch.clear();
      if (queue.drainTo(batch, BATCH_MAX) == 0) return;
      String problem = send(batch);
      (problem == null ? sent : dropped).add(batch.size());
      if (problem != null && !failing)
        LOG.warn("traces are dropped, because {} does not take them: {}", config.url(), problem);
      if (problem == null && failing) LOG.info("{} takes traces again", config.url());
      failing = problem != null;
    } while (!failing && batch.size() == BATCH_MAX);
  }

  /** Returns the problem, or null. An exception would end the periodic task. */
  private String send(List<CommandTrace> batch) {
    try {
      long epochNanos = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()) - System.nanoTime();
      List<SpanData> all = new ArrayList<>();
      for (CommandTrace trace : batch) spans.add(trace, epochNanos, all);
      CompletableResultCode result = exporter.export(all).join(2 * TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      return result.isSuccess() ? null : problemOf(result.getFailureThrowable());
    } catch (RuntimeException defect) {
      return defect.toString();
    }
  }

  private static String problemOf(Throwable failure) {
    if (failure == null) return "no answer in time";
    if (failure instanceof FailedExportException.HttpExportException http && http.failedWithResponse())
      return "HTTP status " + http.getResponse().getStatusCode();
    return String.valueOf(failure.getCause() == null ? failure : failure.getCause());
  }
}
