package io.vertikv.search.query;

import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import java.util.function.Predicate;

/** A set of an index's text fields, of which there are at most 128. They are numbered from 0 in the order of the schema. */
public record TextFields(long low, long high) {
  public static final TextFields ALL = new TextFields(-1, -1);
  static final TextFields NONE = new TextFields(0, 0);

  /** Those that pass the test. */
  static TextFields of(IndexSpec index, Predicate<IndexField> test) {
    long low = 0;
    long high = 0;
    int number = 0;
    for (IndexField field : index.fields()) {
      if (field.type() != IndexField.Type.TEXT) continue;
      if (test.test(field)) {
        if (number < Long.SIZE) low |= 1L << number;
        else high |= 1L << number - Long.SIZE;
      }
      number++;
    }
    return new TextFields(low, high);
  }

  public boolean has(int number) { return ((number < Long.SIZE ? low : high) >>> number % Long.SIZE & 1) != 0; }

  /** Whether it has all of so many fields. */
  public boolean hasAll(int count) {
    for (int number = 0; number < count; number++) if (!has(number)) return false;
    return true;
  }

  TextFields and(TextFields other) { return new TextFields(low & other.low, high & other.high); }

  TextFields or(TextFields other) { return new TextFields(low | other.low, high | other.high); }
}
