package io.vertikv.sql.type;

import io.vertikv.sql.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The values of an enum type in their order. Immutable.
 *
 * <p>A rank is a fraction whose digits are the characters from 0 to z, and whose last digit is not 0. So another rank fits between
 * any two, and a value can be added at any position without changing a row.
 */
public final class EnumLabels {
  private static final int LABEL_BYTES_MAX = 63;
  private static final char ZERO = '0';
  private static final char LAST_DIGIT = 'z';

  private final List<EnumValue> values;
  /** The ranks of the values that this transaction has added. */
  private final Set<String> uncommitted;
  private final Map<String, EnumValue> byLabel = new HashMap<>();
  private final Map<String, EnumValue> byRank = new HashMap<>();

  public EnumLabels(List<EnumValue> values) { this(values, Set.of()); }

  private EnumLabels(List<EnumValue> values, Set<String> uncommitted) {
    this.values = List.copyOf(values);
    this.uncommitted = uncommitted;
    for (EnumValue value : values) {
      if (byLabel.put(value.label(), value) != null)
        throw SqlState.UNIQUE_VIOLATION.error("enum label \"" + value.label() + "\" is used more than once");
      byRank.put(value.rank(), value);
    }
  }

  /** For a new type. Its ranks have one length, and no digit 0. */
  public static EnumLabels of(List<String> labels, LongSupplier oids) {
    int base = LAST_DIGIT - ZERO;
    int digits = 1;
    for (long room = base; room < labels.size(); room *= base) digits++;
    List<EnumValue> values = new ArrayList<>();
    for (String label : labels) {
      char[] rank = new char[digits];
      for (int i = digits - 1, rest = values.size(); i >= 0; i--, rest /= base)
        rank[i] = (char) (ZERO + 1 + rest % base);
      values.add(new EnumValue(oids.getAsLong(), valid(label), new String(rank), values.size() + 1));
    }
    return new EnumLabels(values);
  }

  /** @throws SqlError if the label is too long */
  public static String valid(String label) {
    if (label.length() <= LABEL_BYTES_MAX && label.getBytes(StandardCharsets.UTF_8).length <= LABEL_BYTES_MAX)
      return label;
    throw SqlState.INVALID_NAME
        .error("invalid enum label \"" + label + "\"\nLabels must be " + LABEL_BYTES_MAX + " bytes or less.");
  }

  public List<EnumValue> values() { return values; }

  /** Null if there is none, as for the next. */
  public EnumValue named(String label) { return byLabel.get(label); }

  public EnumValue ranked(String rank) { return byRank.get(rank); }

  public int positionOf(EnumValue value) { return Collections.binarySearch(values, value); }

  boolean isCommitted(EnumValue value) { return !uncommitted.contains(value.rank()); }

  public boolean areCommitted() { return uncommitted.isEmpty(); }

  /** With one more value, which cannot be used until the transaction has committed. */
  public EnumLabels inserted(int position, long oid, String label) {
    EnumValue before = position == 0 ? null : values.get(position - 1);
    EnumValue after = position == values.size() ? null : values.get(position);
    float order;
    if (after == null) order = before == null ? 1 : before.sortOrder() + 1;
    else if (before == null) order = after.sortOrder() - 1;
    else {
      order = (before.sortOrder() + after.sortOrder()) / 2;
      if (order <= before.sortOrder() || order >= after.sortOrder()) return renumbered().inserted(position, oid, label);
    }
    String rank = rankBetween(before == null ? "" : before.rank(), after == null ? null : after.rank());
    List<EnumValue> all = new ArrayList<>(values);
    all.add(position, new EnumValue(oid, label, rank, order));
    Set<String> added = new HashSet<>(uncommitted);
    added.add(rank);
    return new EnumLabels(all, added);
  }

  /** The sort orders become whole numbers again, as in PostgreSQL when no float lies between two. */
  private EnumLabels renumbered() {
    List<EnumValue> all = new ArrayList<>();
    for (EnumValue each : values) all.add(new EnumValue(each.oid(), each.label(), each.rank(), all.size() + 1));
    return new EnumLabels(all, uncommitted);
  }

  /** @param high null at the end, where the least step leaves the most room for later values */
  private static String rankBetween(String low, String high) {
    StringBuilder rank = new StringBuilder();
    for (boolean isBelowHigh = high == null;;) {
      int at = rank.length();
      int lowDigit = at < low.length() ? low.charAt(at) : ZERO;
      int highDigit = isBelowHigh ? LAST_DIGIT + 1 : high.charAt(at);
      if (highDigit - lowDigit > 1)
        return rank.append((char) (high == null ? lowDigit + 1 : (lowDigit + highDigit) / 2)).toString();
      rank.append((char) lowDigit);
      isBelowHigh |= lowDigit < highDigit;
    }
  }

  public EnumLabels renamed(EnumValue value, String label) {
    List<EnumValue> all = new ArrayList<>(values);
    all.set(positionOf(value), new EnumValue(value.oid(), label, value.rank(), value.sortOrder()));
    return new EnumLabels(all, uncommitted);
  }

  /** Compares what the catalog stores. */
  @Override
  public boolean equals(Object other) { return other instanceof EnumLabels that && values.equals(that.values); }

  @Override
  public int hashCode() { return values.hashCode(); }
}
