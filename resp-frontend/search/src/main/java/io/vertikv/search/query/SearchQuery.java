package io.vertikv.search.query;

import io.vertikv.redis.index.VectorOptions;
import io.vertikv.search.hnsw.NearestNodes;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A parsed query. Immutable.
 *
 * @param nearest   null: all documents that meet the clause are hits
 * @param distances that the hits yield. With {@code nearest}, the first is the distance to that vector.
 */
public record SearchQuery(Clause clause, Nearest nearest, List<Distance> distances, ScoreFormula formula) {
  /**
   * KNN. Each store finds its own nearest documents, so a merge must keep the nearest of all.
   *
   * @param effort EF_RUNTIME; 0: all vectors are compared
   */
  public record Nearest(VectorProbe probe, int count, int effort) {
    /** The effort of a query that names none. Redis' default for an index, 10, misses too many neighbours. */
    public static int usualEffort(VectorOptions options) {
      return options.algorithm() == VectorOptions.Algorithm.HNSW
          ? Math.max(options.searchEffort(), NearestNodes.USUAL_EFFORT)
          : 0;
    }
  }

  /** @param radius infinite for KNN */
  public record Distance(String name, VectorProbe probe, double radius) {
    /** Null if the hit has no vector, or is outside of the range. */
    public Double shown(Double distance) {
      return distance != null && (distance <= radius || radius == Double.POSITIVE_INFINITY) ? distance : null;
    }
  }

  /** The same hits, all with the score 0, which takes less time. */
  public SearchQuery withoutScores() {
    return new SearchQuery(clause, nearest, distances, ScoreFormula.NONE);
  }

  /** The different {@link Clause.Word}s and {@link Clause.Words} that add to a hit's score, in the order of the query. */
  public List<Clause> scoredWords() {
    Set<Clause> words = new LinkedHashSet<>();
    if (formula.countsWords()) clause.eachWanted(words::add);
    return List.copyOf(words);
  }

  /** True: a hit's score depends on the other documents. */
  public boolean needsCounts() {
    return formula.hasRarity() && !scoredWords().isEmpty();
  }

  /** The position of a name in {@link #distances}; -1: it is none of them. */
  public int distanceNamed(String name) {
    for (int i = 0; i < distances.size(); i++) if (distances.get(i).name().equals(name)) return i;
    return -1;
  }
}
