package io.vertikv.search.match;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.type.Key;
import io.vertikv.search.document.Deadlines;
import io.vertikv.search.document.DocumentText;
import io.vertikv.search.document.IndexedDocument;
import io.vertikv.search.document.TextLayout;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchMatch;
import io.vertikv.search.index.SearchView;
import io.vertikv.search.index.WordCounts;
import io.vertikv.search.query.Clause;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.search.query.TermPattern;
import io.vertikv.search.query.VectorArithmetic;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Documents in the heap, which a query tests one by one. Immutable. */
public final class HeldDocuments {
  /** What all documents of an index share. */
  public record Schema(IndexSpec index, TextLayout layout, VectorArithmetic arithmetic) {}

  private static final int HEAP_BYTES_PER_PATTERN = 96;

  private final Schema schema;
  private final List<HeldDocument> documents;

  public HeldDocuments(Schema schema, List<HeldDocument> documents) {
    this.schema = schema;
    this.documents = documents;
  }

  /** Those that are no failures. */
  private Stream<IndexedDocument> indexed() {
    return documents.stream().map(HeldDocument::document).filter(document -> document.failure() == null);
  }

  /** See {@link SearchView#count}. @param words see {@link SearchQuery#scoredWords}. @param holders is filled */
  public WordCounts count(QueryScope scope, List<Clause> words, PatternHolders holders) {
    // Null stands for a document that does not count.
    DocumentText[] texts = new DocumentText[documents.size()];
    long count = 0;
    long length = 0;
    for (int i = 0; i < texts.length; i++) {
      HeldDocument held = documents.get(i);
      if (held.document().failure() != null || !scope.isWhole() && !held.liesIn(scope.ranges())) continue;
      texts[i] = held.document().text();
      count++;
      length += texts[i].length();
    }
    List<Long> having = new ArrayList<>(words.size());
    for (Clause word : words) {
      scope.budget().spend(texts.length);
      having.add(word instanceof Clause.Words(TermPattern pattern, _)
          ? having(texts, pattern, holders, scope.budget())
          : having(texts, ((Clause.Word) word).term()));
    }
    return new WordCounts(count, length, having);
  }

  private static long having(DocumentText[] texts, Bytes word) {
    long count = 0;
    for (DocumentText text : texts) if (text != null && text.get(word) != null) count++;
    return count;
  }

  private static long having(DocumentText[] texts, TermPattern pattern, PatternHolders holders, QueryBudget budget) {
    budget.keep(HEAP_BYTES_PER_PATTERN + texts.length / Byte.SIZE);
    BitSet numbers = new BitSet(texts.length);
    for (int i = 0; i < texts.length; i++) if (texts[i] != null && has(texts[i], pattern, budget)) numbers.set(i);
    holders.put(pattern, numbers);
    return numbers.cardinality();
  }

  private static boolean has(DocumentText text, TermPattern pattern, QueryBudget budget) {
    for (DocumentText.Occurrences term : text.terms()) {
      budget.spend(pattern.steps(term.term().length()));
      if (pattern.fits(term.term())) return true;
    }
    return false;
  }

  /** Visits the documents in the scope that meet the query's clause. @param holders of {@link #count}, or empty */
  public void search(QueryScope scope, SearchQuery query, WordStatistics statistics, PatternHolders holders,
      Consumer<SearchMatch> visitor) {
    DocumentMatcher matcher = new DocumentMatcher(schema, query, statistics, scope.budget());
    for (int i = 0; i < documents.size(); i++) {
      int number = i;
      HeldDocument held = documents.get(i);
      if (matcher.test(held.document(), pattern -> holders.mayHave(number, pattern)) && held.isIn(scope))
        visitor.accept(matcher);
    }
  }

  /** Offers the same documents as the query's nearest. */
  public void offer(QueryScope scope, SearchQuery query, WordStatistics statistics, NearestDocuments nearest) {
    DocumentMatcher matcher = new DocumentMatcher(schema, query, statistics, scope.budget());
    for (int i = 0; i < documents.size(); i++) {
      HeldDocument held = documents.get(i);
      if (matcher.test(held.document(), _ -> true) && held.isIn(scope)
          && matcher.distanceTo(query.nearest().probe()) instanceof Double distance)
        nearest.offer(distance, NearestDocuments.HELD, i, matcher::name);
    }
  }

  /** Visits those that were {@linkplain #offer offered} and are among the nearest. */
  public void visit(QueryScope scope, SearchQuery query, WordStatistics statistics, NearestDocuments nearest,
      Consumer<SearchMatch> visitor) {
    DocumentMatcher matcher = new DocumentMatcher(schema, query, statistics, scope.budget());
    for (int number : nearest.of(NearestDocuments.HELD)) {
      matcher.moveTo(documents.get(number).document());
      visitor.accept(matcher);
    }
  }

  /** Visits the tags of a field in the scope, perhaps several times each. */
  public void tags(QueryScope scope, int field, Consumer<Bytes> visitor) {
    for (HeldDocument held : documents) {
      scope.budget().spend(1);
      if (held.document().failure() == null && held.isIn(scope)
          && held.document().fields().get(field) instanceof IndexedDocument.Field values)
        values.tags().forEach(visitor);
    }
  }

  public SearchView.Figures figures(QueryScope scope) {
    List<IndexedDocument> inScope = documents.stream().filter(held -> held.isIn(scope)).map(HeldDocument::document)
        .toList();
    List<IndexedDocument> failed = inScope.stream().filter(document -> document.failure() != null).toList();
    long terms = indexed().flatMap(document -> document.text().terms().stream()).map(DocumentText.Occurrences::term)
        .distinct().count();
    return new SearchView.Figures(inScope.size() - failed.size(), failed.size(),
        failed.isEmpty() ? null : failed.getLast().failure(), failed.isEmpty() ? null : failed.getLast().key().name(),
        terms, indexed().mapToLong(document -> document.text().terms().size()).sum(), 0);
  }

  public long fieldDeadlineMillis() {
    long first = Deadlines.NEVER;
    for (HeldDocument held : documents) first = Math.min(first, held.deadlines().fieldMillis());
    return first;
  }

  public void withExpiredFields(long nowMillis, Consumer<Key> visitor) {
    for (HeldDocument held : documents) if (held.deadlines().fieldMillis() < nowMillis) visitor.accept(held.key());
  }
}
