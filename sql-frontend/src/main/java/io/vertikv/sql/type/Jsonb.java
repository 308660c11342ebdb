package io.vertikv.sql.type;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.memory.RunningWork;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.TreeMap;

/** A value of jsonb. It is held as the text that PostgreSQL prints: keys sorted and unique, numbers without an exponent. */
public final class Jsonb implements Comparable<Jsonb> {
  /** Of an object together with those around it, because they are sorted in memory at the same time. */
  public static final int KEYS_MAX = 200_000;
  private static final long KEY_BYTES = 200;
  private static final Comparator<byte[]> KEY_ORDER = Comparator.<byte[]>comparingInt(key -> key.length)
      .thenComparing(Arrays::compareUnsigned);

  private final String text;

  private Jsonb(String text) { this.text = text; }

  /** @throws SqlError if the text is not JSON, or exceeds a limit */
  public static Jsonb parse(String text) {
    BoundedText out = new BoundedText();
    normalize(JsonSpan.of(JsonSpan.validated(text)), KEYS_MAX, out);
    return new Jsonb(out.toString());
  }

  /** @param part of another jsonb */
  public static Jsonb of(JsonSpan part) { return new Jsonb(part.toString()); }

  private static void normalize(JsonSpan value, int keysLeft, BoundedText out) {
    switch (value.kind()) {
      case NULL, BOOLEAN -> out.add(value.toString());
      case STRING -> JsonSpan.quote(value.unquoted(), out);
      case NUMBER -> out.add(NumberForms.decimal(value.toString()).toPlainString());
      case OBJECT -> normalizeObject(value, keysLeft, out);
      case ARRAY -> {
        int empty = out.add('[').length();
        for (JsonSpan.Child child = value.first(); child != null; child = value.after(child))
          normalize(child.value(), keysLeft, out.add(out.length() > empty ? ", " : ""));
        out.add(']');
      }
    }
  }

  private static void normalizeObject(JsonSpan object, int keysLeft, BoundedText out) {
    TreeMap<byte[], JsonSpan.Child> sorted = new TreeMap<>(KEY_ORDER);
    for (JsonSpan.Child child = object.first(); child != null; child = object.after(child)) {
      if (sorted.size() == keysLeft)
        throw SqlState.PROGRAM_LIMIT_EXCEEDED.error("a jsonb object has more than " + KEYS_MAX + " keys");
      RunningWork.scratch(KEY_BYTES * (KEYS_MAX - keysLeft + sorted.size()));
      sorted.put(child.key().getBytes(StandardCharsets.UTF_8), child);
    }
    int empty = out.add('{').length();
    for (JsonSpan.Child child : sorted.values()) {
      JsonSpan.quote(child.key(), out.add(out.length() > empty ? ", " : ""));
      normalize(child.value(), keysLeft - sorted.size(), out.add(": "));
    }
    out.add('}');
  }

  @Override
  public int compareTo(Jsonb other) {
    if (text.equals(other.text)) return 0;
    // At the top level, PostgreSQL sorts the empty array even before null.
    if (text.equals("[]") || other.text.equals("[]")) return text.equals("[]") ? -1 : 1;
    return compare(JsonSpan.of(this), JsonSpan.of(other));
  }

  /** Of parts of jsonb values. */
  public static int compare(JsonSpan one, JsonSpan other) {
    if (one.kind() != other.kind()) return one.kind().compareTo(other.kind());
    if (one.kind() == JsonSpan.Kind.NUMBER)
      return new BigDecimal(one.toString()).compareTo(new BigDecimal(other.toString()));
    if (one.isScalar()) return SqlValues.compare(one.unquoted(), other.unquoted());
    int order = Long.compare(one.size(), other.size());
    for (JsonSpan.Child left = one.first(), right = other.first(); order == 0
        && left != null; left = one.after(left), right = other.after(right)) {
      order = SqlValues.compare(left.key(), right.key());
      if (order == 0) order = compare(left.value(), right.value());
    }
    return order;
  }

  /** As with BigDecimal, 1.0 and 1 only compare as equal: a result that was kept for one must not serve for the other. */
  @Override
  public boolean equals(Object other) { return other instanceof Jsonb json && text.equals(json.text); }

  /** Without zeros and points, because 1.0 and 1 belong to one group. */
  @Override
  public int hashCode() { return text.replace("0", "").replace(".", "").hashCode(); }

  @Override
  public String toString() { return text; }
}
