package io.vertikv.search.lucene;

import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.query.Proximity;
import io.vertikv.search.query.ScoreFormula;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The cursors that combine others. */
final class CompoundCursors {
  private CompoundCursors() {}

  /** Of those parts that have the document, and words in it. */
  private static List<int[]> placesOfEach(DocCursor[] parts, int doc) throws IOException {
    List<int[]> all = new ArrayList<>(parts.length);
    for (DocCursor part : parts) {
      int[] places = part.has(doc) ? part.places(doc) : DocCursor.NO_PLACES;
      if (places.length > 0) all.add(places);
    }
    return all;
  }

  /** The cheapest part leads. */
  static final class All extends DocCursor {
    private final DocCursor[] parts;
    private final DocCursor[] cheapestFirst;
    private final Proximity proximity;
    private final QueryBudget budget;

    /** @param proximity may be null */
    All(List<DocCursor> parts, Proximity proximity, QueryBudget budget) {
      this.parts = parts.toArray(DocCursor[]::new);
      this.proximity = proximity;
      this.budget = budget;
      cheapestFirst = parts.stream().sorted(Comparator.comparingLong(DocCursor::cost)).toArray(DocCursor[]::new);
    }

    @Override
    long cost() { return cheapestFirst[0].cost(); }

    @Override
    int seek(int target) throws IOException {
      int doc = cheapestFirst[0].advance(target);
      while (doc != END && !test(doc)) doc = cheapestFirst[0].advance(doc + 1);
      return doc;
    }

    @Override
    boolean test(int doc) throws IOException {
      budget.spend(parts.length);
      for (DocCursor part : cheapestFirst) if (!part.has(doc)) return false;
      return proximity == null || proximity.holds(placesOfEach(parts, doc), budget::spend);
    }

    @Override
    double score(int doc) throws IOException {
      double sum = 0;
      for (DocCursor part : parts) sum += part.score(doc);
      return sum;
    }

    @Override
    int[] places(int doc) throws IOException { return Proximity.union(placesOfEach(parts, doc)); }
  }

  static final class Any extends DocCursor {
    private final DocCursor[] parts;
    private final ScoreFormula formula;
    private final QueryBudget budget;
    private final long cost;

    Any(List<DocCursor> parts, ScoreFormula formula, QueryBudget budget) {
      this.parts = parts.toArray(DocCursor[]::new);
      this.formula = formula;
      this.budget = budget;
      cost = parts.stream().mapToLong(DocCursor::cost).sum();
    }

    @Override
    long cost() { return cost; }

    @Override
    int seek(int target) throws IOException {
      budget.spend(parts.length);
      int first = END;
      for (DocCursor part : parts) first = Math.min(first, part.advance(target));
      return first;
    }

    @Override
    boolean test(int doc) throws IOException {
      budget.spend(parts.length);
      for (DocCursor part : parts) if (part.has(doc)) return true;
      return false;
    }

    @Override
    double score(int doc) throws IOException {
      double sum = 0;
      for (DocCursor part : parts) if (part.has(doc)) sum = formula.ofEither(sum, part.score(doc));
      return sum;
    }

    @Override
    int[] places(int doc) throws IOException { return Proximity.union(placesOfEach(parts, doc)); }
  }

  static final class Without extends DocCursor.Scanning {
    private final DocCursor part;

    Without(DocCursor part, int documents, QueryBudget budget) {
      super(documents, budget);
      this.part = part;
    }

    @Override
    boolean test(int doc) throws IOException { return !part.has(doc); }
  }

  /** Has every document, with the score and the words of the part. */
  static final class Regardless extends DocCursor.Scanning {
    private final DocCursor part;

    Regardless(DocCursor part, int documents, QueryBudget budget) {
      super(documents, budget);
      this.part = part;
    }

    @Override
    boolean test(int doc) { return true; }

    @Override
    double score(int doc) throws IOException { return part.has(doc) ? part.score(doc) : 0; }

    @Override
    int[] places(int doc) throws IOException { return part.has(doc) ? part.places(doc) : NO_PLACES; }
  }

  static final class Times extends DocCursor {
    private final DocCursor part;
    private final double weight;

    Times(DocCursor part, double weight) {
      this.part = part;
      this.weight = weight;
    }

    @Override
    long cost() { return part.cost(); }

    @Override
    int seek(int target) throws IOException { return part.advance(target); }

    @Override
    boolean test(int doc) throws IOException { return part.has(doc); }

    @Override
    double score(int doc) throws IOException { return weight * part.score(doc); }

    @Override
    int[] places(int doc) throws IOException { return part.places(doc); }
  }
}
