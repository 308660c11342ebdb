package io.vertikv.search.text;

import io.vertikv.redis.index.IndexField;
import io.vertikv.store.bytes.Bytes;
import java.util.Arrays;
import java.util.function.Consumer;

/** The tags in a value of a tag field. */
public final class TagSplitter {
  /** Redis cuts a longer tag, if the field has a separator. */
  private static final int TAG_BYTES_MAX = 4096;

  private TagSplitter() {}

  public static void split(IndexField field, byte[] value, Consumer<Bytes> tags) {
    int end = Letters.endOf(value);
    if (field.separator() == 0) {
      add(field, value, 0, end, tags);
      return;
    }
    for (int from = 0, at = 0; at <= end; at++) {
      if (at < end && value[at] != field.separator()) continue;
      int to = at;
      while (from < to && Letters.isSpace(value[from])) from++;
      while (from < to && Letters.isSpace(value[to - 1])) to--;
      add(field, value, from, Math.min(to, from + TAG_BYTES_MAX), tags);
      from = at + 1;
    }
  }

  private static void add(IndexField field, byte[] value, int from, int to, Consumer<Bytes> tags) {
    if (from == to && !field.is(IndexField.Flag.INDEXEMPTY)) return;
    tags.accept(Bytes.of(LongTerms.fit(field.is(IndexField.Flag.CASESENSITIVE)
        ? Arrays.copyOfRange(value, from, to)
        : Letters.lower(value, from, to))));
  }
}
