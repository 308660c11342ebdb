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
  static final int ITEMS_MAX = 1 << 16;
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
    } while (in.skipValue() && in.take(','));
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

  /** False: no value begins here. As in Redis, only the brackets of an array or object are looked at. */
  private boolean skipValue() {
    if (take('"')) skipString();
    else if (take('[')) skipNested('[', ']');
    else if (take('{')) skipNested('{', '}');
    else return literal() != null || !numeral().isEmpty();
    return true;
  }

  private void skipNested(char opening, char closing) {
    for (int depth = 1; depth > 0 && at < json.length();) {
      char c = json.charAt(at++);
      if (c == '"') skipString();
      else if (c == opening) depth++;
      else if (c == closing) depth--;
    }
  }

  private FilterValue value(int depth) {
    if (take('"')) return string();
    if (take('[')) return depth == DEPTH_MAX ? null : array(depth);
    FilterValue literal = literal();
    if (literal != null) return literal;
    double number = json.startsWith(".", at) ? Double.NaN : FilterValue.parse(numeral());
    return Double.isNaN(number) ? null : new FilterValue.Num(number);
  }

  /** Null: there is none here. */
  private FilterValue literal() {
    if (takeWord("true")) return FilterValue.of(true);
    if (takeWord("false")) return FilterValue.of(false);
    return takeWord("null") ? new FilterValue.Null() : null;
  }

  private boolean takeWord(String word) {
    int end = at + word.length();
    boolean found = json.startsWith(word, at)
        && (end == json.length() || isSpace(json.charAt(end)) || ",]}".indexOf(json.charAt(end)) >= 0);
    if (found) at = end;
    return found;
  }

  /** The characters that a number may have. */
  private String numeral() {
    int start = at;
    while (at < json.length() && "0123456789+-.eE".indexOf(json.charAt(at)) >= 0) at++;
    return json.substring(start, at);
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
