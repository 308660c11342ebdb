package io.vertikv.redis.vector;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds one member of a JSON object. Attributes are stored unchecked, and as in Redis only the text up to the end of that
 * member has to be JSON. The text holds one char for each byte.
 */
final class AttributeReader {
  private static final int DEPTH_MAX = 32;
  /** A filter could use no more in reasonable time and memory. */
  private static final int ITEMS_MAX = 1 << 16;
  private static final String ESCAPES = "bfnrt";
  private static final String ESCAPED = "\b\f\n\r\t";

  private final String json;
  private int at;
  private int items;

  private AttributeReader(String json) {
    this.json = json;
  }

  /** Null: there is no such member, or it is or contains an object. */
  static FilterValue read(String json, String name) {
    AttributeReader in = new AttributeReader(json);
    if (!in.take('{')) return null;
    do {
      if (!in.take('"')) return null;
      int start = in.at;
      in.skipString();
      boolean wanted = in.at - 1 - start == name.length() && json.startsWith(name, start);
      if (!in.take(':')) return null;
      if (wanted) return in.value(0);
      in.skipValue();
    } while (in.take(','));
    return null;
  }

  static boolean isSpace(char c) {
    return c == ' ' || c >= '\t' && c <= '\r';
  }

  private boolean take(char wanted) {
    while (at < json.length() && isSpace(json.charAt(at))) at++;
    boolean found = at < json.length() && json.charAt(at) == wanted;
    if (found) at++;
    return found;
  }

  /** From behind the opening quote to behind the closing one. */
  private void skipString() {
    while (at < json.length() && json.charAt(at) != '"') at += json.charAt(at) == '\\' ? 2 : 1;
    at++;
  }

  /** To the comma or brace behind the value. */
  private void skipValue() {
    for (int depth = 0; at < json.length();) {
      char c = json.charAt(at);
      if (depth == 0 && (c == ',' || c == '}')) return;
      at++;
      if (c == '"') skipString();
      else if (c == '[' || c == '{') depth++;
      else if (c == ']' || c == '}') depth--;
    }
  }

  private FilterValue value(int depth) {
    if (take('"')) return string();
    if (take('[')) return depth == DEPTH_MAX ? null : array(depth);
    int start = at;
    while (at < json.length() && !isSpace(json.charAt(at)) && ",]}".indexOf(json.charAt(at)) < 0) at++;
    String word = json.substring(start, at);
    return switch (word) {
      case "true" -> FilterValue.of(true);
      case "false" -> FilterValue.of(false);
      case "null" -> new FilterValue.Null();
      default -> {
        double number = FilterValue.parse(word);
        yield Double.isNaN(number) ? null : new FilterValue.Num(number);
      }
    };
  }

  private FilterValue array(int depth) {
    List<FilterValue> all = new ArrayList<>();
    if (take(']')) return new FilterValue.Tuple(all);
    do {
      FilterValue item = ++items > ITEMS_MAX ? null : value(depth + 1);
      if (item == null) return null;
      all.add(item);
    } while (take(','));
    return take(']') ? new FilterValue.Tuple(all) : null;
  }

  /** As in Redis, escapes of code points are not decoded. */
  private FilterValue string() {
    StringBuilder text = new StringBuilder();
    while (at < json.length()) {
      char c = json.charAt(at++);
      if (c == '"') return new FilterValue.Text(text.toString());
      if (c == '\\' && at < json.length()) {
        c = json.charAt(at++);
        if (ESCAPES.indexOf(c) >= 0) c = ESCAPED.charAt(ESCAPES.indexOf(c));
      }
      text.append(c);
    }
    return null;
  }
}
