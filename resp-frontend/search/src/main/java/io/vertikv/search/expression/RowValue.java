package io.vertikv.search.expression;

import io.vertikv.store.bytes.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalDouble;

/** The value of a property or an expression. Immutable. A property that a row lacks has no value, which is not {@link #NULL}. */
public sealed interface RowValue {
  RowValue NULL = new Null();
  /** An estimate of the objects around each value. */
  int OVERHEAD_BYTES = 64;

  record Null() implements RowValue {}

  record Numeric(double value) implements RowValue {}

  record Text(Bytes bytes) implements RowValue {}

  record Items(List<RowValue> items) implements RowValue {}

  /** The matches of a JSON path in dialect 3. Steps compute with the first, and a reply shows all as {@code json}. */
  record Matches(RowValue first, Bytes json) implements RowValue {}

  static RowValue of(double number) { return new Numeric(number); }

  static RowValue of(boolean truth) { return new Numeric(truth ? 1 : 0); }

  /** Takes ownership of the array. */
  static RowValue of(byte[] text) { return new Text(Bytes.of(text)); }

  static RowValue of(String text) { return new Text(Bytes.utf8(text)); }

  /** The value to compute with; never {@link Matches}. */
  default RowValue plain() {
    return this instanceof Matches matches ? matches.first : this;
  }

  default boolean isTrue() {
    return switch (this) {
      case Null _ -> false;
      case Numeric(double value) -> value != 0;
      case Text(Bytes bytes) -> bytes.length() > 0;
      case Items(List<RowValue> items) -> !items.isEmpty();
      case Matches matches -> matches.first.isTrue();
    };
  }

  /** Empty: it is neither a number nor the text of one. */
  default OptionalDouble number() {
    return switch (this) {
      case Numeric(double value) -> OptionalDouble.of(value);
      case Text(Bytes bytes) -> PropertyNumbers.parse(bytes.array());
      case Matches matches -> matches.first.number();
      case Null _, Items _ -> OptionalDouble.empty();
    };
  }

  /** As {@link #number}, but an empty text is 0, as in the expressions of Redis Stack 7. */
  default OptionalDouble operand() {
    return plain() instanceof Text(Bytes bytes) && bytes.length() == 0 ? OptionalDouble.of(0) : number();
  }

  /** Read only. Empty for a null or a list. */
  default byte[] text() {
    return switch (this) {
      case Numeric(double value) -> PropertyNumbers.of(value).getBytes(StandardCharsets.US_ASCII);
      case Text(Bytes bytes) -> bytes.array();
      case Matches matches -> matches.first.text();
      case Null _, Items _ -> Bytes.EMPTY.array();
    };
  }

  default long heapBytes() {
    return OVERHEAD_BYTES + switch (this) {
      case Null _, Numeric _ -> 0L;
      case Text(Bytes bytes) -> bytes.length();
      case Items(List<RowValue> items) -> items.stream().mapToLong(RowValue::heapBytes).sum();
      case Matches(RowValue first, Bytes json) -> first.heapBytes() + json.length();
    };
  }
}
