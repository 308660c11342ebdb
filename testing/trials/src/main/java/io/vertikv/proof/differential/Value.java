package io.vertikv.proof.differential;

import io.vertikv.proof.generate.CommandWords;
import io.vertikv.proof.wire.RespReader;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A reply as it came, or what came instead of one.
 *
 * @param type the byte that it began with; {@link #NULL} and {@link #NOTHING} have letters of their own
 * @param text of those without items, byte by byte; of a null how it was written
 * @param items of aggregates; of maps keys and values in turn
 */
record Value(char type, String text, List<Value> items) {
  static final char NULL = RespReader.NULL;
  /** No reply: the connection was closed, or nothing came in time. */
  static final char NOTHING = '?';
  private static final int SHOWN_CHARS_MAX = 300;

  static Value of(char type, String text) { return new Value(type, text, List.of()); }

  static Value of(char type, List<Value> items) { return new Value(type, "", List.copyOf(items)); }

  static Value nothing(String why) { return of(NOTHING, why); }

  boolean isError() { return type == '-' || type == '!'; }

  boolean isNothing() { return type == NOTHING; }

  boolean isAggregate() { return "*~%>|".indexOf(type) >= 0; }

  /** Whether it is an error that begins with this word, or holds one. */
  boolean refuses(String word) {
    return isError() && text.startsWith(word) || items.stream().anyMatch(item -> item.refuses(word));
  }

  /** As it came. */
  String encoded() {
    if (isAggregate())
      return items.stream().map(Value::encoded)
          .collect(Collectors.joining("", "" + type + (type == '%' ? items.size() / 2 : items.size()) + "\r\n", ""));
    return switch (type) {
      case NULL -> text + "\r\n";
      case '$', '=', '!' -> "" + type + text.length() + "\r\n" + text + "\r\n";
      default -> type + text + "\r\n";
    };
  }

  /** For people; long ones are cut. */
  String shown() {
    String all = toString();
    return all.length() <= SHOWN_CHARS_MAX
        ? all
        : all.substring(0, SHOWN_CHARS_MAX) + "… (" + all.length() + " characters)";
  }

  @Override
  public String toString() {
    if (isAggregate())
      return items.stream().map(Value::toString).collect(Collectors.joining(", ", type == '*' ? "[" : type + "[", "]"));
    return switch (type) {
      case '$' -> CommandWords.quoted(text);
      case NULL -> "(nil " + text + ")";
      case NOTHING -> "(" + text + ")";
      default -> type + text;
    };
  }
}
