package io.vertikv.search.lucene;

import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.index.QueryScope;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.KeyRange;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.search.ConstantScoreScorerSupplier;
import org.apache.lucene.search.ConstantScoreWeight;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.QueryVisitor;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.ScorerSupplier;
import org.apache.lucene.search.Weight;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.FixedBitSet;

/** The documents whose headers lie in some ranges. The first bytes of a header decide, unless a bound has the same. */
final class HeaderRanges extends Query {
  private static final int DATABASE_SHIFT = 48;

  private final List<KeyRange> ranges;
  /** Of each range's start and end, in turn; unsigned. */
  private final long[] places;

  /** @param ranges in order, among the keys of databases */
  HeaderRanges(List<KeyRange> ranges) {
    this.ranges = ranges;
    places = new long[2 * ranges.size()];
    for (int i = 0; i < ranges.size(); i++) {
      places[2 * i] = place(ranges.get(i).start());
      places[2 * i + 1] = ranges.get(i).unbounded() ? -1 : place(ranges.get(i).end());
    }
  }

  /** The database, slot and position of a header or bound, as an unsigned number in the order of keys. */
  static long place(byte[] bound) {
    int order = bound.length == 0 ? -1 : Byte.compareUnsigned(bound[0], RedisKeys.first()[0]);
    if (order != 0) return order < 0 ? 0 : -1;
    return new ByteReader(Arrays.copyOf(bound, RedisKeys.PLACE_BYTES), 1, Long.BYTES).u64();
  }

  static Key key(long place, BytesRef name) {
    return new Key((int) (place >>> DATABASE_SHIFT), BytesRef.deepCopyOf(name).bytes);
  }

  /** Whether the scope has all keys of its database. */
  static boolean coversDatabase(QueryScope scope) {
    if (scope.ranges().size() != 1) return false;
    KeyRange range = scope.ranges().getFirst();
    return Arrays.compareUnsigned(range.start(), RedisKeys.databaseFrom(scope.db(), 0, 0).start()) <= 0
        && (range.unbounded() || Long.compareUnsigned(place(range.end()), place(RedisKeys.catalog(scope.db()))) >= 0);
  }

  FixedBitSet documents(LeafReader segment) throws IOException {
    FixedBitSet found = new FixedBitSet(segment.maxDoc());
    NumericDocValues stored = DocValues.getNumeric(segment, LuceneLayout.PLACE);
    BinaryDocValues names = DocValues.getBinary(segment, LuceneLayout.NAME);
    for (int doc = stored.nextDoc(); doc != DocIdSetIterator.NO_MORE_DOCS; doc = stored.nextDoc()) {
      long place = stored.longValue();
      int before = boundsBefore(place);
      boolean isIn = before % 2 == 1;
      if (before < places.length && places[before] == place && names.advanceExact(doc)) {
        byte[] header = key(place, names.binaryValue()).header();
        isIn = ranges.stream().anyMatch(range -> range.contains(header));
      }
      if (isIn) found.set(doc);
    }
    return found;
  }

  private int boundsBefore(long place) {
    int low = 0;
    for (int high = places.length; low < high;) {
      int middle = (low + high) >>> 1;
      if (Long.compareUnsigned(places[middle], place) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  @Override
  public Weight createWeight(IndexSearcher searcher, ScoreMode mode, float boost) {
    return new ConstantScoreWeight(this, boost) {
      @Override
      public ScorerSupplier scorerSupplier(LeafReaderContext leaf) throws IOException {
        FixedBitSet found = documents(leaf.reader());
        return ConstantScoreScorerSupplier.fromIterator(new BitSetIterator(found, found.cardinality()), boost, mode,
            found.length());
      }

      @Override
      public boolean isCacheable(LeafReaderContext leaf) { return false; }
    };
  }

  @Override
  public void visit(QueryVisitor visitor) { visitor.visitLeaf(this); }

  @Override
  public String toString(String field) { return ranges.toString(); }

  @Override
  public boolean equals(Object other) { return other instanceof HeaderRanges that && ranges.equals(that.ranges); }

  @Override
  public int hashCode() { return ranges.hashCode(); }
}
