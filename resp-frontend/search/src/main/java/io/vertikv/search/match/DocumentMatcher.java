package io.vertikv.search.match;

import io.vertikv.redis.type.Slice;
import io.vertikv.search.document.DocumentText;
import io.vertikv.search.document.IndexedDocument;
import io.vertikv.search.document.TextLayout;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.SearchMatch;
import io.vertikv.search.query.Clause;
import io.vertikv.search.query.Proximity;
import io.vertikv.search.query.ScoreFormula;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.search.query.TermPattern;
import io.vertikv.search.query.TextFields;
import io.vertikv.search.query.VectorArithmetic;
import io.vertikv.search.query.VectorProbe;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoublePredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Tests documents in the heap against one query. For one thread. */
final class DocumentMatcher implements SearchMatch {
  private final TextLayout layout;
  private final SearchQuery query;
  private final WordStatistics statistics;
  private final VectorArithmetic arithmetic;
  private final QueryBudget budget;
  private float[] scratch = new float[0];
  private IndexedDocument document;
  private Predicate<TermPattern> mayFit;
  /** What the phrases that are being tested have taken from the budget. */
  private long placesBytes;

  DocumentMatcher(HeldDocuments.Schema schema, SearchQuery query, WordStatistics statistics, QueryBudget budget) {
    layout = schema.layout();
    arithmetic = schema.arithmetic();
    this.query = query;
    this.statistics = statistics;
    this.budget = budget;
  }

  /** Moves to a document, and says whether it meets the query's clause. @param patterns those that it may have */
  boolean test(IndexedDocument next, Predicate<TermPattern> patterns) {
    document = next;
    mayFit = patterns;
    return next.failure() == null && meets(query.clause());
  }

  /** Moves to a document that has passed the {@link #test}. */
  void moveTo(IndexedDocument next) {
    document = next;
    mayFit = _ -> true;
  }

  private boolean meets(Clause clause) {
    budget.spend(1);
    return switch (clause) {
      case Clause.Everything _, Clause.Preferred _ -> true;
      case Clause.Word word -> isIn(document.text().get(word.term()), word.fields());
      case Clause.Words words -> !fitting(words).isEmpty();
      case Clause.Tags tags -> hasTag(tags);
      case Clause.Between range -> hasNumber(range.field(), number -> number >= range.min() && number <= range.max());
      case Clause.Circle circle -> hasNumber(circle.field(), circle::contains);
      case Clause.Ball ball -> distanceTo(ball.probe()) instanceof Double distance && distance <= ball.radius();
      case Clause.Missing missing -> document.fields().get(missing.field()) == null;
      case Clause.Named named -> named.keys().contains(Bytes.of(document.key().name()));
      case Clause.And and -> meetsAll(and);
      case Clause.Or or -> meetsAny(or.parts());
      case Clause.Not not -> !meets(not.part());
      case Clause.Weighted weighted -> meets(weighted.part());
    };
  }

  private boolean meetsAll(Clause.And and) {
    for (Clause part : and.parts()) if (!meets(part)) return false;
    if (and.proximity() == null) return true;
    long before = placesBytes;
    boolean holds = and.proximity().holds(placesOfEach(and.parts()), budget::spend);
    budget.release(placesBytes - before);
    placesBytes = before;
    return holds;
  }

  private boolean meetsAny(List<Clause> parts) {
    for (Clause part : parts) if (meets(part)) return true;
    return false;
  }

  private boolean isIn(DocumentText.Occurrences term, TextFields fields) {
    for (int i = 0; term != null && i < term.count(); i++) if (layout.isIn(term.position(i), fields)) return true;
    return false;
  }

  private List<DocumentText.Occurrences> fitting(Clause.Words words) {
    if (!mayFit.test(words.pattern())) return List.of();
    List<DocumentText.Occurrences> fitting = new ArrayList<>();
    for (DocumentText.Occurrences term : document.text().terms()) {
      budget.spend(words.pattern().steps(term.term().length()));
      if (words.pattern().fits(term.term()) && isIn(term, words.fields())) fitting.add(term);
    }
    return fitting;
  }

  private boolean hasTag(Clause.Tags wanted) {
    IndexedDocument.Field field = document.fields().get(wanted.field());
    if (field == null) return false;
    budget.spend(wanted.tags().size() + wanted.patterns().size());
    for (Bytes tag : wanted.tags()) if (field.tags().contains(tag)) return true;
    for (TermPattern pattern : wanted.patterns()) {
      for (Bytes tag : field.tags()) {
        budget.spend(pattern.steps(tag.length()));
        if (pattern.fits(tag)) return true;
      }
    }
    return false;
  }

  private boolean hasNumber(int position, DoublePredicate test) {
    IndexedDocument.Field field = document.fields().get(position);
    if (field != null) for (double number : field.numbers()) if (test.test(number)) return true;
    return false;
  }

  /** Null: the document has no vector. */
  Double distanceTo(VectorProbe probe) {
    IndexedDocument.Field field = document.fields().get(probe.field());
    if (field == null || field.vectors() == null) return null;
    if (scratch.length != probe.floats().length) scratch = new float[probe.floats().length];
    return probe.distanceTo(field.vectors().array(), 0, field.vectors().length(), scratch, arithmetic);
  }

  /** Of those parts that have words. The document meets all parts. */
  private List<int[]> placesOfEach(List<Clause> parts) {
    return parts.stream().map(this::places).filter(places -> places.length > 0).toList();
  }

  /** The places of the words by which the document meets the clause. */
  private int[] places(Clause clause) {
    return switch (clause) {
      case Clause.Word word -> places(document.text().get(word.term()));
      case Clause.Words words -> Proximity.union(fitting(words).stream().map(this::places).toList());
      case Clause.Not _ -> new int[0];
      case Clause.And _, Clause.Weighted _ -> Proximity.union(placesOfEach(clause.parts()));
      case Clause.Or _, Clause.Preferred _, Clause.Everything _, Clause.Tags _, Clause.Between _, Clause.Circle _,
          Clause.Ball _, Clause.Missing _, Clause.Named _ ->
        Proximity.union(placesOfEach(clause.parts().stream().filter(this::meets).toList()));
    };
  }

  private int[] places(DocumentText.Occurrences term) {
    budget.spend(term.count());
    long bytes = (long) Proximity.HEAP_BYTES_PER_PLACE * term.count();
    budget.keep(bytes);
    placesBytes += bytes;
    return IntStream.range(0, term.count()).map(i -> layout.place(term.position(i))).toArray();
  }

  /** Of a clause that the document meets. */
  private double score(Clause clause) {
    return switch (clause) {
      case Clause.Word word -> statistics.ofWord(statistics.rarity(word),
          document.text().get(word.term()).frequency(), document.text().length());
      case Clause.Words words -> {
        int highest = fitting(words).stream().mapToInt(DocumentText.Occurrences::frequency).max().orElseThrow();
        yield statistics.ofWord(statistics.rarity(words), Math.min(highest, ScoreFormula.PATTERN_FREQUENCY_MAX),
            document.text().length());
      }
      case Clause.Everything _, Clause.Tags _ -> ScoreFormula.FLAT;
      case Clause.Between _, Clause.Circle _, Clause.Ball _, Clause.Missing _, Clause.Named _, Clause.Not _ -> 0;
      case Clause.Weighted weighted -> weighted.weight() * score(weighted.part());
      case Clause.Preferred preferred -> meets(preferred.part()) ? score(preferred.part()) : 0;
      case Clause.And and -> {
        double sum = 0;
        for (Clause part : and.parts()) sum += score(part);
        yield sum;
      }
      case Clause.Or or -> {
        double sum = 0;
        for (Clause part : or.parts()) if (meets(part)) sum = query.formula().ofEither(sum, score(part));
        yield sum;
      }
    };
  }

  @Override
  public Slice name() { return Slice.of(document.key().name()); }

  @Override
  public double score() {
    double sum = query.formula().countsWords() ? score(query.clause()) : 0;
    return query.formula().total(sum, document.score(), document.text()::length, document.text()::highestFrequency);
  }

  @Override
  public Double distance(int which) {
    SearchQuery.Distance wanted = query.distances().get(which);
    return wanted.shown(distanceTo(wanted.probe()));
  }

  @Override
  public double number(int field) {
    return document.fields().get(field) instanceof IndexedDocument.Field values ? values.first() : Double.NaN;
  }

  @Override
  public byte[] sortText(int field) {
    IndexedDocument.Field values = document.fields().get(field);
    return values == null || values.sortText() == null ? null : values.sortText().array();
  }
}
