package io.vertikv.search.document;

import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.search.query.TextFields;
import java.util.Arrays;

/**
 * As in Redis, the words of all text fields of a document are numbered in one row. An index stores a word's number and its field as one
 * <em>position</em>, so that a query without fields reads one list for each word.
 */
public final class TextLayout {
  /** For each field of the schema, its number among the text fields. */
  private final int[] numbers;
  /** For each text field, how often a word in it counts. */
  private final int[] weights;
  private final boolean isUnweighted;

  TextLayout(IndexSpec index) {
    numbers = new int[index.fields().size()];
    int[] found = new int[numbers.length];
    int count = 0;
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] = count;
      IndexField field = index.fields().get(i);
      if (field.type() == IndexField.Type.TEXT) found[count++] = Math.max(1, (int) field.weight());
    }
    weights = Arrays.copyOf(found, count);
    isUnweighted = Arrays.stream(weights).allMatch(weight -> weight == 1);
  }

  int numberOf(int field) { return numbers[field]; }

  long position(long place, int textField) { return place * weights.length + textField; }

  /** The number of the word in its document. */
  public int place(int position) { return position / weights.length; }

  public boolean isIn(int position, TextFields fields) { return fields.has(position % weights.length); }

  public boolean coversAll(TextFields fields) { return fields.hasAll(weights.length); }

  /** Adds a word to a frequency or length, without overflow. */
  public int counted(int sum, int position) {
    return (int) Math.min(Integer.MAX_VALUE, (long) sum + weights[position % weights.length]);
  }

  /** True: each word counts once. */
  public boolean isUnweighted() { return isUnweighted; }
}
