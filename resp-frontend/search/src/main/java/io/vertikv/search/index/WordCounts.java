package io.vertikv.search.index;

import io.vertikv.search.query.SearchQuery;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * The counts behind the scores of one query, over the documents of some ranges. They depend only on those documents, so
 * the counts of ranges that do not overlap add up. A key that has expired counts until it is deleted.
 *
 * <pre>
 * documents varint | length varint | count varint | having varint*
 * </pre>
 *
 * @param length of all texts together
 * @param having for each of the query's {@link SearchQuery#scoredWords}, the documents that have it in any field
 */
public record WordCounts(long documents, long length, List<Long> having) {
  /** For a query that {@linkplain SearchQuery#needsCounts needs none}. */
  public static final WordCounts NONE = new WordCounts(0, 0, List.of());

  /** False: they are of another query. */
  public boolean fits(WordCounts other) {
    return other.having.size() == having.size();
  }

  /** @param other {@link #fits} */
  public WordCounts plus(WordCounts other) {
    List<Long> sums = new ArrayList<>(having.size());
    for (int i = 0; i < having.size(); i++) sums.add(having.get(i) + other.having.get(i));
    return new WordCounts(documents + other.documents, length + other.length, sums);
  }

  public ByteWriter writeTo(ByteWriter out) {
    out.varint(documents).varint(length).varint(having.size());
    having.forEach(out::varint);
    return out;
  }

  public static WordCounts readFrom(ByteReader in) {
    return new WordCounts(in.varint(), in.varint(), in.list(in.count(), ByteReader::varint));
  }
}
