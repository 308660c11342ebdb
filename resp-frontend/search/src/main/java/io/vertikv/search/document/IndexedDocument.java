package io.vertikv.search.document;

import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.geo.GeoPoint;
import io.vertikv.search.text.Letters;
import io.vertikv.search.text.TagSplitter;
import io.vertikv.store.bytes.Bytes;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * What an index holds of a key, but for its deadlines. Immutable.
 *
 * @param failure why the key could not be indexed; null: it was. Otherwise there are no text and no fields, and no query finds it.
 * @param score   from SCORE or SCORE_FIELD
 * @param fields  in the order of the schema; null for one that the key lacks
 */
public record IndexedDocument(Key key, String failure, float score, DocumentText text, List<Field> fields) {
  private static final int HEAP_BYTES = 400;
  private static final int HEAP_BYTES_PER_VALUE = 96;

  /**
   * @param tags     empty unless it is an indexed tag field
   * @param numbers  of a numeric field, or the {@link GeoPoint#score}s of a geo field; empty if it is NOINDEX
   * @param first    of a numeric field; NaN: there is none
   * @param sortText null unless it is SORTABLE and not numeric
   * @param vectors  in a row, as clients send them; null: there is none
   */
  public record Field(Set<Bytes> tags, List<Double> numbers, double first, Bytes sortText, Bytes vectors) {
    static Field of(IndexField field, FieldValues values) throws Unindexable {
      boolean isIndexed = !field.is(IndexField.Flag.NOINDEX);
      byte[] text = values.texts().isEmpty() ? null : values.texts().getFirst();
      boolean hasNumber = field.type() == IndexField.Type.NUMERIC && !values.numbers().isEmpty();
      return new Field(isIndexed && field.type() == IndexField.Type.TAG ? tags(field, values.texts()) : Set.of(),
          // Adding 0 turns -0 into 0.
          isIndexed ? values.numbers().stream().map(number -> number + 0.0).toList() : List.of(),
          hasNumber ? values.numbers().getFirst() : Double.NaN,
          text != null && field.is(IndexField.Flag.SORTABLE) ? Bytes.of(sortText(field, text)) : null,
          text != null && field.type() == IndexField.Type.VECTOR ? Bytes.of(text) : null);
    }

    private static byte[] sortText(IndexField field, byte[] text) {
      return field.is(IndexField.Flag.UNF) || field.is(IndexField.Flag.CASESENSITIVE) ? text : Letters.folded(text);
    }

    private static Set<Bytes> tags(IndexField field, List<byte[]> texts) throws Unindexable {
      Set<Bytes> tags = new LinkedHashSet<>();
      for (byte[] text : texts) {
        TagSplitter.split(field, text, tag -> {
          if (tags.size() <= DocumentText.TERMS_MAX) tags.add(tag);
        });
      }
      DocumentText.checkCount(tags.size());
      return tags;
    }

    private long heapBytes() {
      long bytes = (long) HEAP_BYTES_PER_VALUE * (2 + tags.size() + numbers.size());
      for (Bytes tag : tags) bytes += tag.length();
      return bytes + (sortText == null ? 0 : sortText.length()) + (vectors == null ? 0 : vectors.length());
    }
  }

  static IndexedDocument failed(Key key, String why) { return new IndexedDocument(key, why, 0, null, List.of()); }

  public long heapBytes() {
    long bytes = HEAP_BYTES + 2L * key.name().length + (text == null ? 0 : text.heapBytes());
    for (Field field : fields) if (field != null) bytes += field.heapBytes();
    return bytes;
  }
}
