package io.vertikv.redis.vector;

import io.vertikv.redis.type.Numbers;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A value in a FILTER expression. Texts hold one char for each byte. True and false are the numbers 1 and 0. */
sealed interface FilterValue extends AttributeFilter.Step {
  record Num(double value) implements FilterValue {}

  final class Text implements FilterValue {
    private final String value;
    /** Null until it is needed. To find that a text is no number takes long. */
    private Double number;

    Text(String value) {
      this.value = value;
    }

    private double parsed() {
      if (number == null) {
        String word = value.stripLeading();
        double parsed = parse(word);
        number = Double.isNaN(parsed) && !word.equalsIgnoreCase("nan") ? 0 : parsed;
      }
      return number;
    }
  }

  record Tuple(List<FilterValue> items) implements FilterValue {}

  record Null() implements FilterValue {}

  static FilterValue of(boolean value) {
    return new Num(value ? 1 : 0);
  }

  /** What is no number counts as 0. */
  default double number() {
    return switch (this) {
      case Num(double value) -> value;
      case Text text -> text.parsed();
      case Tuple _, Null _ -> 0;
    };
  }

  /** NaN: it is no number, or longer than Redis allows. */
  static double parse(String text) {
    int lengthMax = 255;
    if (text.length() > lengthMax) return Double.NaN;
    return Numbers.toDouble(text.getBytes(StandardCharsets.ISO_8859_1), 0, text.length());
  }

  default boolean isTrue() {
    return switch (this) {
      case Num(double value) -> value != 0;
      case Text text -> !text.value.isEmpty();
      case Tuple _ -> true;
      case Null _ -> false;
    };
  }

  default boolean matches(FilterValue other) {
    if (this instanceof Text one && other instanceof Text two) return one.value.equals(two.value);
    return this instanceof Null || other instanceof Null ? equals(other) : number() == other.number();
  }

  default boolean isIn(FilterValue other) {
    if (other instanceof Tuple(List<FilterValue> items)) return items.stream().anyMatch(this::matches);
    return this instanceof Text part && other instanceof Text whole && whole.value.contains(part.value);
  }

  /** About how many steps a comparison with it takes. */
  default long weight() {
    return switch (this) {
      case Text text -> 1 + text.value.length() / Long.BYTES;
      case Tuple(List<FilterValue> items) -> 1 + items.size();
      case Num _, Null _ -> 1;
    };
  }
}
