package io.vertikv.search.lucene;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.query.Clause;
import io.vertikv.search.query.ScoreFormula;
import io.vertikv.search.query.TermPattern;
import io.vertikv.search.query.TextFields;
import io.vertikv.store.bytes.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoublePredicate;
import org.apache.lucene.document.LatLonPoint;
import org.apache.lucene.document.LongPoint;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScorerSupplier;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.NumericUtils;

/** Makes the cursors of a query's clauses in one segment. Null stands for a cursor without documents. */
final class ClauseCursors {
  /** Of one pattern that is a part of a phrase, where each term needs a cursor. Elsewhere a pattern may fit any number of terms. */
  private static final int EXPANSIONS_MAX = 1024;
  private static final int POSTINGS_BYTES = 5 << 10;
  /** Lucene's Earth and its distances differ a little from those of Redis. */
  private static final double CIRCLE_MARGIN = 1.01;
  private static final double CIRCLE_MARGIN_METERS = 10;

  private final SegmentSearch search;
  private final QueryBudget budget;

  ClauseCursors(SegmentSearch search) {
    this.search = search;
    budget = search.budget();
  }

  /** @param inPhrase whether the places of its words are needed */
  DocCursor of(Clause clause, boolean inPhrase) throws IOException {
    budget.spend(1);
    return switch (clause) {
      case Clause.Everything _ -> everything(ScoreFormula.FLAT);
      case Clause.Word word ->
        search.seekWord(word.term()) instanceof TermsEnum at ? word(word, at, word.fields(), inPhrase) : null;
      case Clause.Words words -> inPhrase ? expansions(words) : words(words);
      case Clause.Tags tags -> tags(tags);
      case Clause.Between range -> between(range);
      case Clause.Circle circle -> circle(circle);
      case Clause.Ball ball -> new BallCursor(search, ball);
      case Clause.Missing missing -> listed(new Term(LuceneLayout.MISSING, LuceneLayout.mark(missing.field())), 0);
      case Clause.Named named -> named(named);
      case Clause.And and -> all(and, inPhrase);
      case Clause.Or or -> any(or, inPhrase);
      case Clause.Not not -> of(not.part(), false) instanceof DocCursor part
          ? new CompoundCursors.Without(part, search.documents(), budget)
          : everything(0);
      case Clause.Preferred preferred -> of(preferred.part(), inPhrase) instanceof DocCursor part
          ? new CompoundCursors.Regardless(part, search.documents(), budget)
          : everything(0);
      case Clause.Weighted weighted -> of(weighted.part(), inPhrase) instanceof DocCursor part
          ? new CompoundCursors.Times(part, weighted.weight())
          : null;
    };
  }

  private DocCursor everything(double score) {
    return new DocCursor.Listed(DocIdSetIterator.all(search.documents()), score);
  }

  private DocCursor all(Clause.And and, boolean inPhrase) throws IOException {
    List<DocCursor> parts = new ArrayList<>();
    for (Clause part : and.parts()) {
      DocCursor cursor = of(part, inPhrase || and.proximity() != null);
      if (cursor == null) return null;
      parts.add(cursor);
    }
    return new CompoundCursors.All(parts, and.proximity(), budget);
  }

  private DocCursor any(Clause.Or or, boolean inPhrase) throws IOException {
    List<DocCursor> parts = new ArrayList<>();
    for (Clause part : or.parts()) if (of(part, inPhrase) instanceof DocCursor cursor) parts.add(cursor);
    if (parts.size() < 2) return parts.isEmpty() ? null : parts.getFirst();
    return new CompoundCursors.Any(parts, search.statistics().formula(), budget);
  }

  /** @param clause the word, or a pattern that it fits */
  private WordCursor word(Clause clause, TermsEnum at, TextFields fields, boolean inPhrase) throws IOException {
    search.keep(POSTINGS_BYTES);
    int flags = WordCursor.flags(search.layout(), fields, search.statistics().scores(clause), inPhrase);
    return new WordCursor(search, clause, at.postings(null, flags), fields);
  }

  private DocCursor expansions(Clause.Words words) throws IOException {
    List<WordCursor> parts = new ArrayList<>();
    search.eachWord(words.pattern(), at -> {
      if (parts.size() == EXPANSIONS_MAX)
        throw new CommandError("ERR with SLOP or INORDER, a pattern may fit at most " + EXPANSIONS_MAX + " words");
      parts.add(word(words, at, words.fields(), true));
    });
    if (parts.isEmpty()) return null;
    return scored(words, new CompoundCursors.Any(List.copyOf(parts), search.statistics().formula(), budget), doc -> {
      int highest = 0;
      for (WordCursor part : parts) if (part.has(doc)) highest = Math.max(highest, part.frequency());
      return highest;
    });
  }

  private DocCursor words(Clause.Words words) throws IOException {
    TermUnion union = search.meeting(words);
    return union.cursor(0) instanceof DocCursor documents ? scored(words, documents, union::frequency) : null;
  }

  private DocCursor scored(Clause.Words words, DocCursor documents, PatternCursor.Frequencies frequencies) {
    return search.statistics().scores(words)
        ? new PatternCursor(search, search.statistics().rarity(words), documents, frequencies)
        : documents;
  }

  private DocCursor tags(Clause.Tags tags) throws IOException {
    String field = LuceneLayout.Part.TAGS.of(tags.field());
    if (tags.tags().size() == 1 && tags.patterns().isEmpty())
      return listed(new Term(field, new BytesRef(tags.tags().getFirst().array())), ScoreFormula.FLAT);
    TermUnion union = new TermUnion(search);
    Terms all = Terms.getTerms(search.reader(), field);
    TermsEnum terms = all.iterator();
    for (Bytes tag : tags.tags()) {
      budget.spend(1);
      if (terms.seekExact(new BytesRef(tag.array()))) union.add(terms);
    }
    for (TermPattern pattern : tags.patterns()) FittingTerms.each(all, pattern, budget, union::add);
    return union.cursor(ScoreFormula.FLAT);
  }

  private DocCursor named(Clause.Named named) throws IOException {
    TermUnion union = new TermUnion(search);
    TermsEnum ids = Terms.getTerms(search.reader(), LuceneLayout.ID).iterator();
    for (Bytes key : named.keys()) {
      budget.spend(1);
      if (ids.seekExact(LuceneLayout.id(key.array()).bytes())) union.add(ids);
    }
    return union.cursor(0);
  }

  private DocCursor listed(Term term, double score) throws IOException {
    PostingsEnum postings = search.reader().postings(term, PostingsEnum.NONE);
    if (postings == null) return null;
    search.keep(POSTINGS_BYTES);
    return new DocCursor.Listed(postings, score);
  }

  private DocCursor between(Clause.Between range) throws IOException {
    Query points = LongPoint.newRangeQuery(LuceneLayout.Part.POINTS.of(range.field()),
        NumericUtils.doubleToSortableLong(range.min()), NumericUtils.doubleToSortableLong(range.max()));
    return numbers(range.field(), points, number -> number >= range.min() && number <= range.max());
  }

  private DocCursor circle(Clause.Circle circle) throws IOException {
    Query points = LatLonPoint.newDistanceQuery(LuceneLayout.Part.POINTS.of(circle.field()), circle.center().latitude(),
        circle.center().longitude(), Math.min(Float.MAX_VALUE, circle.meters() * CIRCLE_MARGIN + CIRCLE_MARGIN_METERS));
    return numbers(circle.field(), points, circle::contains);
  }

  private DocCursor numbers(int field, Query points, DoublePredicate test) throws IOException {
    ScorerSupplier candidates = search.candidates(points);
    if (candidates == null) return null;
    search.keep(POSTINGS_BYTES);
    return new NumberCursor(search, candidates,
        DocValues.getSortedNumeric(search.reader(), LuceneLayout.Part.NUMBERS.of(field)), test);
  }
}
