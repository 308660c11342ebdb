package io.vertikv.search.graph;

import io.vertikv.redis.datatype.graph.GraphedValue;
import io.vertikv.redis.datatype.graph.VectorGraphs;
import io.vertikv.redis.datatype.graph.VectorGraphs.Candidates;
import io.vertikv.search.graph.StoredGraph.Compaction;
import io.vertikv.search.graph.StoredGraph.Coverage;
import io.vertikv.search.graph.StoredGraph.Hits;
import io.vertikv.search.index.DamagedIndex;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.EngineFailure;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The graph of one key on this store, and what is to be done for it. One builder at a time visits it. Times are ticks of a second. */
final class LocalGraph {
  private static final Logger LOG = LoggerFactory.getLogger(LocalGraph.class);
  /** The deletion of a key is not observed, so each graph is visited at least this often. */
  private static final int CHECK_TICKS = 10;
  /** After a start, the engine may be behind a graph until the log has been applied again. */
  private static final int REPLAY_TICKS = 30;
  private static final int QUIET_TICKS = 2;
  private static final int RETRY_TICKS = 5;
  /** Removed vectors leave the graph once they are this share of it, or after the time below. */
  private static final int REMOVED_SHARE = 16;
  /** Pruning reads all rows. With a tick of rest for so many of them, it takes about a percent of a processor. */
  private static final int ROWS_PER_REST_TICK = 5000;

  enum Outcome { CONTINUE, REST, GONE }

  /** What all graphs of a store share. */
  record Surroundings(CommittedVectors rows, GraphPorts ports, LongSupplier ticks, BooleanSupplier isStopped,
      BiConsumer<byte[], EngineFailure> damagedRows) {}

  private final byte[] header;
  private final Surroundings store;
  /** Null: closed. */
  private volatile StoredGraph graph;
  /** Whether the graph was compared with the rows since the node's start. Only then is it searched. */
  private volatile boolean isVerified;
  /** Set by a search. */
  private volatile DamagedIndex damage;
  /** Whether the set may have changed since the last visit began. */
  private volatile boolean isWritten = true;
  private volatile long writtenTick;
  private volatile long usedTick;
  private volatile long dueTick;
  private volatile long retryTick;
  private volatile boolean isFailing;
  // The set's count of insertions: at present, as far as the graph has them, and how many were missing at the start of a build.
  private volatile long insertions;
  private volatile long covered;
  private volatile long allowance;
  // The rest is for the builder.
  private long generation;
  private long prunedTick;
  /** The state of the set whose vectors the graph has; null: unknown, or some are missing. */
  private GraphedValue reached;
  /** The set's last id when nothing was left to do. */
  private long settledId;

  LocalGraph(byte[] header, Surroundings store) {
    this.header = header;
    this.store = store;
  }

  byte[] header() {
    return header;
  }

  private long now() {
    return store.ticks().getAsLong();
  }

  void written() {
    writtenTick = now();
    isWritten = true;
  }

  boolean isWritten() { return isWritten; }

  boolean isDue() { return now() >= retryTick && (isWritten || damage != null || now() >= dueTick); }

  /** A search wants the graph. False: it is not ready, and a visit is due. */
  boolean use() {
    usedTick = now();
    if (graph != null && isVerified) return true;
    dueTick = 0;
    return false;
  }

  /** {@link Long#MAX_VALUE} if it is closed. */
  long usedTick() {
    return graph == null ? Long.MAX_VALUE : Math.max(usedTick, writtenTick);
  }

  /** About how many vectors wait for the graph; at least 1 until a visit has looked at the last write. */
  long backlog() {
    return Math.max(isWritten ? 1 : 0, insertions - covered);
  }

  /** A graph that cannot be written delays nobody. */
  boolean lags() {
    return !isFailing && backlog() - allowance > store.ports().backlogMax();
  }

  /** Updates the backlog, also during a long visit. Blocks briefly. */
  void measure() {
    try {
      GraphedValue value = store.rows().outline(header);
      if (value != null) insertions = value.insertions();
    } catch (CommittedVectors.Arriving | EngineFailure | MalformedBytes unreadable) {
      LOG.debug("the backlog of a vector set stays unknown until its next visit", unreadable);
    }
  }

  /** See {@link VectorGraphs#nearest}. */
  Candidates nearest(GraphedValue value, float[] direction, int count) {
    StoredGraph open = graph;
    if (open == null || !isVerified || damage != null || !covers(open.coverage(), value)) return null;
    try {
      Hits hits = open.nearest(direction, count);
      return hits != null && covers(hits.coverage(), value)
          ? new Candidates(hits.ids(), hits.coverage().lastId())
          : null;
    } catch (DamagedIndex found) {
      damage = found;
      return null;
    }
  }

  private static boolean covers(Coverage coverage, GraphedValue value) {
    return coverage.generation() == value.generation() && coverage.prunedAt() <= value.lastId();
  }

  /** Does one step of the work. Blocks. */
  Outcome visit() {
    dueTick = now() + 1;
    isFailing = false;
    try {
      return repairing();
    } catch (CommittedVectors.Arriving _) {
      return Outcome.REST;
    } catch (EngineFailure unreadable) {
      store.damagedRows().accept(header, unreadable);
      return fail(unreadable);
    } catch (DamagedIndex | MalformedBytes unusable) {
      return fail(unusable);
    }
  }

  private Outcome repairing() {
    try {
      if (damage != null) throw damage;
      return step();
    } catch (GraphFeed.Diverged diverged) {
      LOG.info("the graph of a vector set is dropped, because {}", diverged.getMessage());
      discard();
      return Outcome.REST;
    } catch (DamagedIndex damaged) {
      discard();
      throw damaged;
    }
  }

  private Outcome fail(RuntimeException cause) {
    LOG.warn("the graph of a vector set is built again in {} s, and searches read its rows meanwhile: {}", RETRY_TICKS,
        cause.toString());
    isFailing = true;
    retryTick = now() + RETRY_TICKS;
    return Outcome.REST;
  }

  private Outcome step() {
    boolean wasWritten = isWritten;
    // The backlog must not seem empty between here and the header's count.
    if (wasWritten) insertions = Math.max(insertions, covered + 1);
    isWritten = false;
    GraphedValue value = store.rows().outline(header);
    boolean mayBeReplaying = generation == 0 && now() < REPLAY_TICKS;
    if (value == null || 2 * value.size() < store.ports().sizeMin()) {
      insertions = covered;
      if (mayBeReplaying) return Outcome.REST;
      discard();
      return Outcome.GONE;
    }
    insertions = value.insertions();
    if (value.generation() == generation && value.lastId() == settledId && (graph != null || now() - usedTick > 1))
      return rest(CHECK_TICKS);
    if (graph == null) graph = store.ports().storage().open(header);
    if (value.generation() != generation && !adopt(value, mayBeReplaying)) return Outcome.REST;
    return follow(value);
  }

  private Outcome rest(long ticks) {
    dueTick = now() + ticks;
    return Outcome.REST;
  }

  /** Keeps what is stored only if it is of an earlier state of this generation. False: that cannot be told yet. */
  private boolean adopt(GraphedValue value, boolean mayBeReplaying) {
    Coverage stored = graph.coverage();
    boolean isAhead = stored.lastId() > value.lastId();
    if (isAhead && mayBeReplaying) return false;
    if (!stored.equals(Coverage.NONE) && (isAhead || stored.generation() != value.generation())) {
      discard();
      graph = store.ports().storage().open(header);
    }
    generation = value.generation();
    allowance = Math.max(0, value.size() - graph.size());
    insertions = value.insertions();
    covered = value.insertions() - allowance;
    return true;
  }

  private Outcome follow(GraphedValue value) {
    GraphFeed feed = new GraphFeed(store.rows(), graph, value, store.isStopped());
    if (!isVerified && !feed.prune()) return Outcome.REST;
    isVerified = true;
    long sizeBefore = graph.size();
    // Beyond the expected vectors, there is room for those that arrive meanwhile.
    reached = feed.append(2 * (value.insertions() - covered) + store.ports().sizeMin(), reached);
    covered = reached == null ? covered + graph.size() - sizeBefore : reached.insertions();
    boolean isQuiet = reached != null && now() - writtenTick >= QUIET_TICKS;
    if (reached == null) {
      insertions = Math.max(insertions, covered + 1);
      boolean progressed = graph.size() > sizeBefore;
      return graph.compact(value, false) == Compaction.ADVANCED || progressed ? Outcome.CONTINUE : Outcome.REST;
    }
    allowance = 0;
    long removed = graph.size() - reached.size();
    if (removed < 0) throw new GraphFeed.Diverged("it has fewer vectors than its set");
    if (removed > 0 && (removed > graph.size() / REMOVED_SHARE
        || isQuiet && now() - prunedTick > graph.size() / ROWS_PER_REST_TICK) && feed.prune())
      prunedTick = now();
    Compaction compaction = graph.compact(value, isQuiet);
    if (compaction == Compaction.ADVANCED) return Outcome.CONTINUE;
    if (isQuiet && removed == 0 && compaction == Compaction.NEEDLESS) settledId = reached.lastId();
    return Outcome.REST;
  }

  private void discard() {
    isVerified = false;
    close();
    damage = null;
    generation = 0;
    settledId = 0;
    reached = null;
    store.ports().storage().discard(header);
  }

  /** Any thread. */
  void stopCompacting() {
    StoredGraph open = graph;
    if (open != null) open.stopCompacting();
  }

  /** Not during a visit. Blocks. */
  void close() {
    StoredGraph open = graph;
    graph = null;
    if (open != null) open.close();
  }
}
