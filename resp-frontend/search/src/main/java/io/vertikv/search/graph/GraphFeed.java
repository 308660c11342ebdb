package io.vertikv.search.graph;

import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.datatype.graph.GraphedValue;
import io.vertikv.search.graph.CommittedVectors.Row;
import io.vertikv.search.graph.CommittedVectors.Step;
import io.vertikv.search.graph.StoredGraph.Change;
import io.vertikv.search.graph.StoredGraph.Coverage;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/**
 * Brings the rows of one generation of a set into its graph. Each step reads another state of the set. That is enough,
 * because ids are committed in rising order, and a removed id never returns. For one builder; blocks.
 */
final class GraphFeed {
  private static final int REMOVALS_MAX = 1 << 16;

  /** The graph cannot be continued. */
  static final class Diverged extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Diverged(String reason) {
      super(reason, null, false, false);
    }
  }

  private final CommittedVectors rows;
  private final StoredGraph graph;
  private final GraphedValue value;
  private final BooleanSupplier isStopped;

  GraphFeed(CommittedVectors rows, StoredGraph graph, GraphedValue value, BooleanSupplier isStopped) {
    this.rows = rows;
    this.graph = graph;
    this.value = value;
    this.isStopped = isStopped;
  }

  private Step after(long id) {
    Step step = rows.after(value.key().header(), id);
    if (step == null || step.value().generation() != value.generation()) throw new Diverged("its set is gone");
    return step;
  }

  /**
   * Adds as many vectors as memory allows.
   *
   * @param expected about how many are missing
   * @param previous what the last call has returned
   * @return the state of the set whose vectors the graph has now; null: more are missing
   */
  GraphedValue append(long expected, GraphedValue previous) {
    Coverage before = graph.coverage();
    if (before.lastId() >= value.lastId()) return value;
    try (Change change = graph.change(value, Math.max(1, expected))) {
      if (change == null) return null;
      long lastId = before.lastId();
      long added = 0;
      GraphedValue seen = value;
      GraphedValue reached = null;
      while (added < change.room() && reached == null && !isStopped.getAsBoolean()) {
        Step step = after(lastId);
        seen = step.value();
        List<Row> taken = step.rows().subList(0, (int) Math.min(change.room() - added, step.rows().size()));
        for (Row row : taken) change.add(row.id(), DataTypes.VECTORS.direction(step.header(), row.value()));
        added += taken.size();
        if (step.isLast() && taken.size() == step.rows().size()) reached = step.value();
        lastId = reached == null ? taken.getLast().id() : reached.lastId();
      }
      // A vector that was removed before it was read never gets into the graph, yet a snapshot may still have it.
      boolean skippedNone = seen.insertions() == seen.size() || previous != null
          && previous.lastId() == before.lastId() && seen.insertions() - previous.insertions() == added;
      change.publish(new Coverage(value.generation(), lastId, skippedNone ? before.prunedAt() : seen.lastId()));
      return reached;
    }
  }

  /**
   * Compares all ids, and removes those that the set has lost.
   *
   * @return false: it has not finished
   * @throws Diverged the graph lacks a vector, as after a power failure that has undone a removal
   */
  boolean prune() {
    Coverage before = graph.coverage();
    Comparison comparison = new Comparison(graph.ids());
    long passed = 0;
    long prunedAt = 0;
    while (passed < before.lastId() && comparison.goneCount < REMOVALS_MAX) {
      if (isStopped.getAsBoolean()) return false;
      Step step = after(passed);
      for (Row row : step.rows()) if (row.id() <= before.lastId()) comparison.expect(row.id());
      passed = step.isLast() ? before.lastId() : Math.min(before.lastId(), step.rows().getLast().id());
      comparison.passUpTo(passed);
      prunedAt = step.value().lastId();
    }
    if (comparison.goneCount == 0) return true;
    try (Change change = graph.change(value, 0)) {
      if (change == null) return false;
      change.remove(comparison.gone.build().toArray());
      change.publish(new Coverage(value.generation(), before.lastId(), prunedAt));
    }
    return comparison.goneCount < REMOVALS_MAX;
  }

  /** Walks the graph's ids beside those of the rows. */
  private static final class Comparison {
    private final PrimitiveIterator.OfLong ids;
    private final LongStream.Builder gone = LongStream.builder();
    private int goneCount;
    private long next;

    Comparison(PrimitiveIterator.OfLong ids) {
      this.ids = ids;
      advance();
    }

    private void advance() {
      next = ids.hasNext() ? ids.nextLong() : Long.MAX_VALUE;
    }

    void passUpTo(long id) {
      for (; next <= id; advance()) {
        if (goneCount == REMOVALS_MAX) continue;
        gone.add(next);
        goneCount++;
      }
    }

    void expect(long id) {
      passUpTo(id - 1);
      if (next != id) throw new Diverged("it lacks a vector");
      advance();
    }
  }
}
