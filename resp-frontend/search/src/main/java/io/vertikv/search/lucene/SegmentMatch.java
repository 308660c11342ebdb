package io.vertikv.search.lucene;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.type.Slice;
import io.vertikv.search.index.SearchMatch;
import io.vertikv.search.query.SearchQuery;
import java.io.IOException;
import java.util.function.IntSupplier;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.util.BytesRef;

/** Reads the values of a segment's hits, which must come in rising order. */
final class SegmentMatch implements SearchMatch {
  private final IndexSpec index;
  private final SegmentSearch search;
  private final SearchQuery query;
  private final DocCursor cursor;
  private final SegmentVectors[] vectors;
  /** By the positions of the fields; opened when they are first read. */
  private final NumericDocValues[] numbers;
  private final BinaryDocValues[] sortTexts;
  private final IntSupplier length = this::length;
  private final IntSupplier highestFrequency = this::highestFrequency;
  private BinaryDocValues names;
  private NumericDocValues places;
  private NumericDocValues scores;
  private NumericDocValues frequencies;
  private int doc;

  /** @param cursor has each hit; may be null if the query's formula counts no words */
  SegmentMatch(IndexSpec index, SegmentSearch search, SearchQuery query, DocCursor cursor) {
    this.index = index;
    this.search = search;
    this.query = query;
    this.cursor = cursor;
    vectors = new SegmentVectors[query.distances().size()];
    numbers = new NumericDocValues[index.fields().size()];
    sortTexts = new BinaryDocValues[index.fields().size()];
  }

  SegmentMatch at(int next) {
    doc = next;
    return this;
  }

  @Override
  public Slice name() {
    try {
      if (names == null) names = DocValues.getBinary(search.reader(), LuceneLayout.NAME);
      if (!names.advanceExact(doc)) throw new IllegalStateException("a document has no name");
      BytesRef name = names.binaryValue();
      return new Slice(name.bytes, name.offset, name.length);
    } catch (IOException failure) {
      throw LuceneFailures.of(failure);
    }
  }

  @Override
  public long place() {
    try {
      if (places == null) places = DocValues.getNumeric(search.reader(), LuceneLayout.PLACE);
      if (!places.advanceExact(doc)) throw new IllegalStateException("a document has no place");
      return places.longValue() << Short.SIZE >>> Short.SIZE;
    } catch (IOException failure) {
      throw LuceneFailures.of(failure);
    }
  }

  @Override
  public double score() {
    try {
      double sum = query.formula().countsWords() && cursor.has(doc) ? cursor.score(doc) : 0;
      return query.formula().total(sum, givenScore(), length, highestFrequency);
    } catch (IOException failure) {
      throw LuceneFailures.of(failure);
    }
  }

  private float givenScore() throws IOException {
    if (index.rules().scoreField() == null) return (float) index.rules().score();
    if (scores == null) scores = DocValues.getNumeric(search.reader(), LuceneLayout.SCORE);
    return scores.advanceExact(doc) ? Float.intBitsToFloat((int) scores.longValue()) : 0;
  }

  private int length() {
    try {
      return search.length(doc);
    } catch (IOException failure) {
      throw LuceneFailures.of(failure);
    }
  }

  private int highestFrequency() {
    try {
      if (frequencies == null) frequencies = DocValues.getNumeric(search.reader(), LuceneLayout.HIGHEST_FREQUENCY);
      return frequencies.advanceExact(doc) ? (int) frequencies.longValue() : 0;
    } catch (IOException failure) {
      throw LuceneFailures.of(failure);
    }
  }

  @Override
  public Double distance(int which) {
    SearchQuery.Distance wanted = query.distances().get(which);
    if (vectors[which] == null) vectors[which] = new SegmentVectors(search, wanted.probe());
    try {
      return wanted.shown(vectors[which].distance(doc));
    } catch (IOException failure) {
      throw LuceneFailures.of(failure);
    }
  }

  @Override
  public double number(int field) {
    try {
      if (numbers[field] == null)
        numbers[field] = DocValues.getNumeric(search.reader(), LuceneLayout.Part.SORT_VALUE.of(field));
      return numbers[field].advanceExact(doc) ? Double.longBitsToDouble(numbers[field].longValue()) : Double.NaN;
    } catch (IOException failure) {
      throw LuceneFailures.of(failure);
    }
  }

  @Override
  public byte[] sortText(int field) {
    try {
      if (sortTexts[field] == null)
        sortTexts[field] = DocValues.getBinary(search.reader(), LuceneLayout.Part.SORT_VALUE.of(field));
      return sortTexts[field].advanceExact(doc) ? BytesRef.deepCopyOf(sortTexts[field].binaryValue()).bytes : null;
    } catch (IOException failure) {
      throw LuceneFailures.of(failure);
    }
  }
}
