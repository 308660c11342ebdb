package io.vertikv.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.pg.SqlMonitor;
import io.vertikv.sql.pg.SqlServer;
import io.vertikv.store.admission.AdmissionWaits;
import io.vertikv.store.loop.SystemClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** The metrics of a SQL server, on a node or alone, and its slow statements. Any thread. */
public final class SqlMeters implements SqlMonitor {
  private static final double NANOS_PER_SECOND = 1e9;
  /** From 0.1 ms to 26 s. */
  private static final List<Duration> BOUNDS = IntStream.range(0, 19)
      .mapToObj(doublings -> Duration.ofNanos(100_000L << doublings)).toList();

  public record SlowStatement(String text, long micros, String peerAddress, String application) {}

  private final MeterRegistry registry;
  private final LongSupplier slowMicros;
  private final Consumer<SlowStatement> slowLog;
  private final Map<String, Timer> timers = new ConcurrentHashMap<>();
  private final Counter retries;
  private volatile SqlServer server;

  /** @param slowMicros negative: no statement is slow */
  public SqlMeters(MeterRegistry registry, LongSupplier slowMicros, Consumer<SlowStatement> slowLog) {
    this.registry = registry;
    this.slowMicros = slowMicros;
    this.slowLog = slowLog;
    retries = Counter.builder("vertikv.sql.retries")
        .description("Times that the server ran a statement again after a conflict.").register(registry);
    gauge("vertikv.sql.connections", "Open SQL connections.", SqlServer::connections);
    gauge("vertikv.sql.memory.bytes", "Heap that all SQL connections hold, as they count it.",
        running -> running.memory().used());
    // One series of each is there from the start, so that every metric exists.
    timers.put("select", timer("select"));
    errors(SqlState.SERIALIZATION_FAILURE).increment(0);
  }

  public void watch(SqlServer running) { server = running; }

  /** For a server without a node, whose metrics would include these. */
  public void watch(AdmissionWaits waits) {
    Gauge.builder("vertikv.admission.waiting.connections", waits::waiting)
        .description("Connections that wait because the cluster is at its limit.").register(registry);
    FunctionCounter.builder("vertikv.admission.waits", waits, AdmissionWaits::ended)
        .description("Times that a connection has waited for that reason.").register(registry);
    FunctionCounter.builder("vertikv.admission.wait.seconds", waits, all -> all.nanos() / NANOS_PER_SECOND)
        .description("The sum of those waits.").register(registry);
  }

  private void gauge(String name, String help, ToLongFunction<SqlServer> figure) {
    Gauge.builder(name, () -> server == null ? 0 : figure.applyAsLong(server)).description(help).register(registry);
  }

  private Timer timer(String kind) {
    return Timer.builder("vertikv.sql.statement").description("SQL statements, from their start to their last row.")
        .tag("kind", kind)
        .serviceLevelObjectives(BOUNDS.toArray(Duration[]::new)).register(registry);
  }

  private Counter errors(SqlState state) {
    return Counter.builder("vertikv.sql.errors").description("Errors sent to SQL clients.")
        .tag("sqlstate", state.code()).register(registry);
  }

  @Override
  public long nanoTime() { return SystemClock.nanos(); }

  @Override
  public void statement(String kind, long nanos, Supplier<String> text, String peerAddress, String application) {
    timers.computeIfAbsent(kind, this::timer).record(nanos, TimeUnit.NANOSECONDS);
    long micros = TimeUnit.NANOSECONDS.toMicros(nanos);
    long threshold = slowMicros.getAsLong();
    if (threshold >= 0 && micros >= threshold)
      slowLog.accept(new SlowStatement(text.get(), micros, peerAddress, application));
  }

  @Override
  public void failed(SqlState state) { errors(state).increment(); }

  @Override
  public void retried(int times) { retries.increment(times); }
}
