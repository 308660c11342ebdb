package io.vertikv.search.graph;

import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.datatype.graph.GraphedValue;
import io.vertikv.redis.datatype.graph.VectorGraphs;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.session.WriteDelays;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.txn.region.apply.RowObserver;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The graphs of a store: one for each large vector set of which it has a replica. It learns of a set from its writes, from
 * a search, or from the graphs of the last run. Any thread.
 */
public final class StoreGraphs implements VectorGraphs, RowObserver {
  /** Further sets are searched without a graph. */
  private static final int GRAPHS_MAX = 10_000;
  /** The least recently used one is closed to open another, which bounds the mapped files. */
  static final int OPEN_MAX = 256;
  private static final int TYPE_AT = 1;

  /**
   * What the graphs need of their store.
   *
   * @param hasReplica whether a replica here has the key; any thread
   * @param workers    for short reads
   */
  public record Host(Engine engine, Predicate<byte[]> hasReplica, Executor workers,
      BiConsumer<byte[], EngineFailure> damagedRows) {}

  private final Host host;
  private final GraphPorts ports;
  private final WriteDelays delays;
  private final LocalGraph.Surroundings surroundings;
  private final byte typeCode = (byte) DataTypes.VECTORS.tag().code();
  private final Map<byte[], LocalGraph> graphs = new ConcurrentSkipListMap<>(Arrays::compareUnsigned);
  private final AtomicLong ticks = new AtomicLong();
  private volatile boolean stopped;
  // The rest is guarded by this.
  /** The graphs that have a task. */
  private final Set<LocalGraph> busy = new HashSet<>();
  private int count;
  private boolean isMeasuring;
  private List<LocalGraph> delayed = List.of();
  private Runnable whenIdle;

  /** Finds the graphs of the last run. Blocks. */
  public StoreGraphs(Host host, GraphPorts ports, WriteDelays delays) {
    this.host = host;
    this.ports = ports;
    this.delays = delays;
    surroundings = new LocalGraph.Surroundings(new CommittedVectors(host.engine(), host.hasReplica()), ports,
        ticks::get,
        () -> stopped, host.damagedRows());
    ports.storage().headers().forEach(this::graphOf);
  }

  /** Null: there are too many. */
  private synchronized LocalGraph graphOf(byte[] header) {
    LocalGraph graph = graphs.get(header);
    if (graph != null || count == GRAPHS_MAX) return graph;
    graph = new LocalGraph(header, surroundings);
    graphs.put(header, graph);
    count++;
    return graph;
  }

  /** About how many vectors wait for a graph. */
  public long backlog() {
    return graphs.values().stream().mapToLong(LocalGraph::backlog).sum();
  }

  public synchronized int count() {
    return count;
  }

  @Override
  public boolean has(GraphedValue value) {
    if (value.size() < ports.sizeMin()) return false;
    byte[] header = value.key().header();
    LocalGraph graph = graphs.get(header);
    if (graph == null && host.hasReplica().test(header)) graph = graphOf(header);
    if (graph == null) return false;
    if (graph.use()) return true;
    startIfDue(graph);
    return false;
  }

  @Override
  public Candidates nearest(GraphedValue value, float[] direction, int wanted) {
    LocalGraph graph = graphs.get(value.key().header());
    return graph == null ? null : graph.nearest(value, direction, wanted);
  }

  @Override
  public boolean follows(Span key, Span value) {
    if (value == null || value.length() <= TYPE_AT || value.bytes()[value.at() + TYPE_AT] != typeCode) return false;
    return key.bytes()[key.at() + key.length() - 1] == RedisKeys.HEADER && RedisKeys.isOfKey(key.toByteArray())
        && Header.decode(value.toByteArray()).size() >= ports.sizeMin();
  }

  @Override
  public void applied(List<byte[]> headers, List<KeyRange> deletedRanges, EngineBatch batch) {
    if (!headers.isEmpty()) batch.whenCleared(() -> headers.forEach(this::written));
  }

  private synchronized void written(byte[] header) {
    LocalGraph graph = graphOf(header);
    if (graph != null) graph.written();
  }

  @Override
  public void beforeSnapshot(KeyRange range, Runnable ready) {
    surroundings.rows().beforeSnapshot(range, ready);
  }

  @Override
  public void afterSnapshot(KeyRange range, boolean replaced) {
    surroundings.rows().afterSnapshot(range);
  }

  public synchronized void everySecond() {
    ticks.incrementAndGet();
    if (stopped || count == 0) return;
    List<LocalGraph> occupied = graphs.values().stream().filter(each -> each.isWritten() && busy.contains(each))
        .toList();
    graphs.values().forEach(this::startIfDue);
    if (isMeasuring || occupied.isEmpty()) return;
    isMeasuring = true;
    host.workers().execute(() -> {
      try {
        occupied.forEach(LocalGraph::measure);
      } finally {
        measured();
      }
    });
  }

  private synchronized void measured() {
    isMeasuring = false;
    delayWriters(graphs.values().stream());
    notifyIfIdle();
  }

  private void delayWriters(Stream<LocalGraph> suspects) {
    List<LocalGraph> lagging = suspects.filter(each -> !stopped && each.lags()).toList();
    if (lagging.equals(delayed)) return;
    delayed = lagging;
    delays.set(this,
        lagging.isEmpty() ? null : header -> lagging.stream().anyMatch(each -> Arrays.equals(each.header(), header)));
  }

  private synchronized void startIfDue(LocalGraph graph) {
    if (graph.isDue() && graphs.get(graph.header()) == graph) start(graph);
  }

  private void start(LocalGraph graph) {
    if (!stopped && busy.add(graph)) ports.builders().execute(() -> visit(graph));
  }

  private void visit(LocalGraph graph) {
    LocalGraph.Outcome outcome = LocalGraph.Outcome.REST;
    try {
      boolean wasClosed = graph.usedTick() == Long.MAX_VALUE;
      if (!stopped) outcome = graph.visit();
      if (wasClosed && graph.usedTick() != Long.MAX_VALUE) closeSurplus(graph);
    } finally {
      visited(graph, outcome);
    }
  }

  private synchronized void visited(LocalGraph graph, LocalGraph.Outcome outcome) {
    busy.remove(graph);
    if (outcome == LocalGraph.Outcome.CONTINUE) start(graph);
    if (outcome == LocalGraph.Outcome.GONE && !graph.isWritten()) {
      graphs.remove(graph.header());
      count--;
    }
    delayWriters(Stream.concat(delayed.stream(), Stream.of(graph)).distinct());
    notifyIfIdle();
  }

  private void closeSurplus(LocalGraph opened) {
    LocalGraph oldest = claimSurplus(opened);
    if (oldest == null) return;
    try {
      oldest.close();
    } finally {
      if (oldest != opened) visited(oldest, LocalGraph.Outcome.REST);
    }
  }

  /** If all others have a task, the graph that was just opened is the surplus. */
  private synchronized LocalGraph claimSurplus(LocalGraph opened) {
    List<LocalGraph> open = graphs.values().stream().filter(each -> each.usedTick() != Long.MAX_VALUE).toList();
    if (open.size() <= OPEN_MAX) return null;
    return open.stream().filter(each -> !busy.contains(each)).min(Comparator.comparingLong(LocalGraph::usedTick))
        .filter(busy::add).orElse(opened);
  }

  /** Ends all work on the engine. @param then runs on any thread, and must not block */
  public synchronized void stop(Runnable then) {
    stopped = true;
    whenIdle = then;
    graphs.values().forEach(LocalGraph::stopCompacting);
    delayWriters(Stream.empty());
    notifyIfIdle();
  }

  private void notifyIfIdle() {
    if (whenIdle == null || isMeasuring || !busy.isEmpty()) return;
    whenIdle.run();
    whenIdle = null;
  }

  /** After {@link #stop} has finished. Blocks. */
  public void close() {
    graphs.values().forEach(LocalGraph::close);
  }
}
