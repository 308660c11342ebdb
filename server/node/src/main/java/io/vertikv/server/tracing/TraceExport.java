package io.vertikv.server.tracing;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.autoconfigure.ResourceConfiguration;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.internal.DefaultConfigProperties;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.vertikv.resp.trace.CommandTrace;
import io.vertikv.resp.trace.TraceSink;
import io.vertikv.server.config.TracingConfig;
import io.vertikv.server.node.ProductVersion;
import io.vertikv.server.node.Service;
import io.vertikv.store.loop.Backoff;
import io.vertikv.store.loop.SystemClock;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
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
  /** Spans in a request, which then has less than 3 MB. */
  private static final int BATCH_MAX = 16_384;
  /** A request costs far more than a trace in it, so there are few. */
  private static final Duration PERIOD = Duration.ofMillis(500);
  /** The exporter backs off between the attempts of one request. The pause between requests that fail doubles up to this. */
  private static final long BACK_OFF_MILLIS_MAX = 16_000;
  private static final Duration LAST_REQUESTS = Duration.ofSeconds(5);
  private static final long WARNING_GAP_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final TracingConfig config;
  private final TraceCounts counts;
  private final Resource resource;
  private final long periodMillis;
  private final int batchSpans;
  private final CollectorLink collector;
  private final BlockingQueue<CommandTrace> queue = new ArrayBlockingQueue<>(QUEUE_MAX);
  private final Thread thread = Thread.ofPlatform().name("trace-export").daemon().unstarted(this::run);
  private final CountDownLatch stopping = new CountDownLatch(1);
  private volatile boolean failing;
  private boolean warned;
  private long nextWarningNanos = SystemClock.nanos();

  private TraceExport(TracingConfig config, String cluster, long store, TraceCounts counts) {
    this.config = config;
    this.counts = counts;
    ConfigProperties properties = DefaultConfigProperties.createFromMap(config.exporterProperties());
    resource = Resource.create(Attributes.builder().put("service.name", "vertikv").put("service.namespace", cluster)
        .put("service.instance.id", String.valueOf(store)).put("service.version", ProductVersion.number())
        .putAll(ResourceConfiguration.createEnvironmentResource(properties).getAttributes()).build());
    periodMillis = Math.max(1, properties.getDuration("otel.bsp.schedule.delay", PERIOD).toMillis());
    batchSpans = Math.clamp(properties.getInt("otel.bsp.max.export.batch.size", BATCH_MAX), FinishedSpan.OF_A_TRACE_MAX,
        BATCH_MAX);
    collector = new CollectorLink(properties, config.headers());
  }

  /** Blocks. Empty, with the cause in the log, if the exporter refuses a variable or header. @param store this node's id */
  public static Optional<TraceExport> open(TracingConfig config, String cluster, long store, TraceCounts counts) {
    try {
      return Optional.of(new TraceExport(config, cluster, store, counts));
    } catch (RuntimeException refused) {
      LOG.error("tracing is off; correct tracing.headers or the OTEL_ variables: {}", refused.getMessage());
      return Optional.empty();
    }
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
    thread.start();
    return Future.succeededFuture();
  }

  @Override
  public Future<?> stop() {
    stopping.countDown();
    return Future.fromCompletionStage(
        CompletableFuture.runAsync(this::close, Thread.ofPlatform().name("trace-export-stop").daemon()::start));
  }

  @Override
  public Duration closingTime() { return LAST_REQUESTS.multipliedBy(2); }

  private void close() {
    try {
      if (!failing) thread.join(LAST_REQUESTS.toMillis());
      thread.interrupt();
      thread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    collector.close();
  }

  private void run() {
    try {
      Backoff backoff = new Backoff(periodMillis, BACK_OFF_MILLIS_MAX);
      for (boolean last = false; !last;) {
        last = stopping.await(backoff.millis(), TimeUnit.MILLISECONDS);
        sendQueued();
        if (failing) backoff.grow();
        else backoff.reset();
      }
    } catch (InterruptedException _) {
      LOG.info("the node stops without waiting for {}", config.url());
    }
  }

  /** Ends with a request that empties the queue or fails. */
  private void sendQueued() throws InterruptedException {
    for (boolean more = !queue.isEmpty(); more;) {
      long epochNanos = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()) - SystemClock.nanos();
      List<SpanData> spans = new ArrayList<>();
      int traces = 0;
      while (more && spans.size() + FinishedSpan.OF_A_TRACE_MAX <= batchSpans) {
        FinishedSpan.addAll(queue.remove(), resource, epochNanos, spans);
        traces++;
        more = !queue.isEmpty();
      }
      CollectorLink.Receipt receipt = collector.send(spans);
      failing = receipt.lostSpans() == spans.size();
      // The collector does not say which spans it has rejected.
      long lost = Math.ceilDiv(receipt.lostSpans() * traces, spans.size());
      counts.dropped().add(lost);
      counts.sent().add(traces - lost);
      report(lost, receipt.problem());
      if (failing) return;
    }
  }

  private void report(long lost, String problem) {
    if (problem.isEmpty()) {
      if (warned) LOG.info("{} takes traces again", config.url());
      warned = false;
    } else if (SystemClock.nanos() - nextWarningNanos >= 0) {
      if (lost == 0) LOG.warn("{} takes traces, with a warning: {}", config.url(), problem);
      else LOG.warn("traces are dropped, because {} does not take them: {}", config.url(), problem);
      warned = true;
      nextWarningNanos = SystemClock.nanos() + WARNING_GAP_NANOS;
    }
  }
}
