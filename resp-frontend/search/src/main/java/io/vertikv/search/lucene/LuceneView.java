package io.vertikv.search.lucene;

import io.vertikv.redis.type.Key;
import io.vertikv.search.document.Deadlines;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchMatch;
import io.vertikv.search.index.SearchView;
import io.vertikv.search.index.WordCounts;
import io.vertikv.search.match.HeldDocuments;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.store.bytes.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.BytesRef;

/** The files of an index as of a refresh, and the changes since. */
final class LuceneView implements SearchView {
  private final HeldDocuments.Schema schema;
  private final Supplier<RefreshedReader> latest;
  private final RefreshedReader files;
  private final HeldDocuments held;
  private final HeldChanges.Amendments amendments;
  private final long fieldDeadlineMillis;

  /** @param latest gives the files that the changes refer to, and later those of later refreshes */
  LuceneView(HeldDocuments.Schema schema, Supplier<RefreshedReader> latest, HeldDocuments held,
      HeldChanges.Amendments amendments) {
    this.schema = schema;
    this.latest = latest;
    this.held = held;
    this.amendments = amendments;
    files = latest.get();
    files.reader().incRef();
    long first = held.fieldDeadlineMillis();
    for (IndexSegment segment : files.segments()) first = Math.min(first, segment.firstFieldDeadline());
    for (HeldChanges.Amendment amendment : amendments.values())
      first = Math.min(first, amendment.deadlines().fieldMillis());
    fieldDeadlineMillis = first;
  }

  private List<VisibleDocuments> visible(QueryScope scope) throws IOException {
    List<VisibleDocuments> visible = new ArrayList<>(files.segments().size());
    for (int i = 0; i < files.segments().size(); i++)
      visible.add(new VisibleDocuments(files.segments().get(i), files.base(i), amendments, scope));
    return visible;
  }

  @Override
  public WordCounts count(QueryScope scope, SearchQuery query) {
    return LuceneFailures.get(files.reader(),
        () -> new IndexSearch(schema, files, visible(scope), held, scope, query).count());
  }

  @Override
  public void search(QueryScope scope, SearchQuery query, Consumer<SearchMatch> visitor) {
    LuceneFailures.run(files.reader(),
        () -> new IndexSearch(schema, files, visible(scope), held, scope, query).run(visitor));
  }

  @Override
  public void tags(QueryScope scope, int field, Consumer<Bytes> visitor) {
    LuceneFailures.run(files.reader(), () -> {
      List<VisibleDocuments> visible = visible(scope);
      for (int i = 0; i < visible.size(); i++) {
        TermsEnum tags = Terms.getTerms(files.segments().get(i).reader(), LuceneLayout.Part.TAGS.of(field)).iterator();
        PostingsEnum having = null;
        for (BytesRef tag = tags.next(); tag != null; tag = tags.next()) {
          having = tags.postings(having, PostingsEnum.NONE);
          int doc = having.nextDoc();
          for (; doc != DocCursor.END && !visible.get(i).get(doc); doc = having.nextDoc()) scope.budget().spend(1);
          scope.budget().spend(1);
          if (doc != DocCursor.END) visitor.accept(Bytes.of(BytesRef.deepCopyOf(tag).bytes));
        }
      }
    });
    held.tags(scope, field, visitor);
  }

  @Override
  public Figures figures(QueryScope scope) {
    return LuceneFailures.get(files.reader(), () -> {
      List<VisibleDocuments> visible = visible(scope);
      Figures sum = held.figures(scope);
      for (int i = visible.size() - 1; i >= 0; i--) {
        Figures more = figures(files.segments().get(i), visible.get(i), scope.budget());
        Figures failed = sum.lastError() != null ? sum : more;
        sum = new Figures(sum.documents() + more.documents(), sum.failures() + more.failures(), failed.lastError(),
            failed.lastErrorKey(), Math.max(sum.terms(), more.terms()), sum.records() + more.records(),
            sum.diskBytes() + more.diskBytes());
      }
      return sum;
    });
  }

  private static Figures figures(IndexSegment segment, VisibleDocuments visible, QueryBudget budget)
      throws IOException {
    BinaryDocValues failed = DocValues.getBinary(segment.reader(), LuceneLayout.FAILURE);
    long failures = 0;
    int last = -1;
    for (int doc = failed.nextDoc(); doc != DocCursor.END; doc = failed.nextDoc()) {
      budget.spend(1);
      if (!visible.isInScope(doc)) continue;
      failures++;
      last = doc;
    }
    BinaryDocValues reasons = DocValues.getBinary(segment.reader(), LuceneLayout.FAILURE);
    String why = last >= 0 && reasons.advanceExact(last) ? reasons.binaryValue().utf8ToString() : null;
    Terms words = Terms.getTerms(segment.reader(), LuceneLayout.TEXT);
    return new Figures(visible.count(budget), failures, why, why == null ? null : segment.key(last).name(),
        words.size(),
        words.getSumDocFreq(), segment.diskBytes());
  }

  @Override
  public long fieldDeadlineMillis() { return fieldDeadlineMillis; }

  @Override
  public void withExpiredFields(long nowMillis, Consumer<Key> visitor) {
    held.withExpiredFields(nowMillis, visitor);
    for (HeldChanges.Amendment amendment : amendments.values())
      if (amendment.deadlines().fieldMillis() < nowMillis) visitor.accept(amendment.key());
    LuceneFailures.run(files.reader(), () -> {
      for (int i = 0; i < files.segments().size(); i++) {
        IndexSegment segment = files.segments().get(i);
        if (segment.firstFieldDeadline() >= nowMillis) continue;
        NumericDocValues deadlines = DocValues.getNumeric(segment.reader(), LuceneLayout.FIELD_DEADLINE);
        long first = Deadlines.NEVER;
        for (int doc = deadlines.nextDoc(); doc != DocCursor.END; doc = deadlines.nextDoc()) {
          long millis = deadlines.longValue();
          if (millis >= Math.max(first, nowMillis) || !segment.isLive(doc)
              || Arrays.binarySearch(amendments.numbers(), files.base(i) + doc) >= 0)
            continue;
          first = Math.min(first, millis);
          if (millis < nowMillis) visitor.accept(segment.key(doc));
        }
        // Otherwise each query would read all these deadlines again, until the next refresh.
        segment.raiseFirstFieldDeadline(first);
      }
    });
  }

  @Override
  public boolean isSuperseded() { return !latest.get().reader().equals(files.reader()); }

  @Override
  public void verify(BooleanSupplier isCancelled) {
    for (IndexSegment segment : files.segments())
      if (!isCancelled.getAsBoolean()) LuceneFailures.verify(segment.reader());
  }

  @Override
  public void close() {
    try {
      files.reader().decRef();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
