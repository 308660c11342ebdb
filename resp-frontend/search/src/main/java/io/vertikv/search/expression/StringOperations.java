package io.vertikv.search.expression;

import io.vertikv.search.expression.ExpressionFunction.Operands;
import io.vertikv.search.text.Letters;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** The functions on strings. As in Redis, they count bytes, and only ASCII letters have a case. */
final class StringOperations {
  /** Redis' limit, at which it drops the rest. */
  private static final int SPLIT_ITEMS_MAX = 1024;
  private static final int LETTERS = 26;

  private StringOperations() {}

  /** @param from the letter A in the case that is replaced */
  static RowValue withCase(Operands operands, char from, char to) {
    if (!(operands.get(0) instanceof RowValue.Text(Bytes bytes))) return RowValue.NULL;
    operands.run().make(bytes.length());
    byte[] text = bytes.array().clone();
    for (int i = 0; i < text.length; i++)
      if (text[i] >= from && text[i] < from + LETTERS) text[i] = (byte) (text[i] - from + to);
    return RowValue.of(text);
  }

  /** A negative offset counts from the end, and a negative length leaves out so many bytes at the end. */
  static RowValue substring(Operands operands) {
    long offset = (int) operands.number(1);
    long length = (int) operands.number(2);
    byte[] text = operands.string(0);
    // As in Redis, an offset before the beginning gives nothing.
    int start = Math.abs(offset) > text.length ? text.length : (int) (offset < 0 ? text.length + offset : offset);
    int end = Math.clamp(length < 0 ? text.length + length : start + length, start, text.length);
    operands.run().make(end - start);
    return RowValue.of(Arrays.copyOfRange(text, start, end));
  }

  static RowValue startsWith(Operands operands) {
    return RowValue.of(Bytes.of(operands.string(0)).startsWith(Bytes.of(operands.string(1))));
  }

  /** Counts those that overlap too. The method of Knuth, Morris and Pratt needs linear time for any input. */
  static RowValue occurrences(Operands operands) {
    byte[] text = operands.string(0);
    byte[] part = operands.string(1);
    if (part.length == 0) return RowValue.of(text.length + 1.0);
    if (part.length > text.length) return RowValue.of(0);
    operands.run().make((long) Integer.BYTES * part.length);
    int[] borders = new int[part.length];
    for (int i = 1; i < part.length; i++) borders[i] = matchedAfter(part[i], borders[i - 1], part, borders);
    int count = 0;
    int matched = 0;
    for (byte next : text) {
      matched = matchedAfter(next, matched, part, borders);
      if (matched == part.length) count++;
    }
    return RowValue.of(count);
  }

  private static int matchedAfter(byte next, int matchedBefore, byte[] part, int[] borders) {
    int matched = matchedBefore;
    while (matched == part.length || (matched > 0 && part[matched] != next)) matched = borders[matched - 1];
    return part[matched] == next ? matched + 1 : 0;
  }

  static RowValue format(Operands operands) {
    byte[] pattern = operands.string(0);
    operands.run().make(pattern.length);
    ByteWriter result = new ByteWriter(pattern.length);
    int next = 1;
    for (int i = 0; i < pattern.length; i++) {
      if (pattern[i] == '%' && i + 1 == pattern.length) throw new ExpressionFailure("Bad format string!");
      if (pattern[i] != '%' || pattern[++i] == '%') {
        result.u8(pattern[i] & 0xFF);
        continue;
      }
      if (next == operands.count()) throw new ExpressionFailure("Not enough arguments for format");
      if (pattern[i] != 's') throw new ExpressionFailure("Unknown format specifier passed");
      RowValue value = operands.get(next++);
      byte[] text = value instanceof RowValue.Null ? Bytes.utf8("(null)").array() : value.text();
      operands.run().make(text.length);
      result.raw(text);
    }
    return RowValue.of(result.toByteArray());
  }

  /** Divides at each byte of the second argument, strips those of the third, and drops empty items. */
  static RowValue split(Operands operands) {
    byte[] text = operands.string(0);
    BitSet separators = setOf(operands.count() > 1 ? operands.string(1) : new byte[]{','});
    BitSet stripped = setOf(operands.count() > 2 ? operands.string(2) : new byte[]{' '});
    List<RowValue> items = new ArrayList<>();
    for (int at = 0; at < text.length && items.size() < SPLIT_ITEMS_MAX; at++) {
      int start = at;
      while (at < text.length && !separators.get(text[at] & 0xFF)) at++;
      int end = at;
      while (start < end && stripped.get(text[start] & 0xFF)) start++;
      while (start < end && stripped.get(text[end - 1] & 0xFF)) end--;
      if (start == end) continue;
      operands.run().make((long) RowValue.OVERHEAD_BYTES + end - start);
      items.add(RowValue.of(Arrays.copyOfRange(text, start, end)));
    }
    return new RowValue.Items(items);
  }

  private static BitSet setOf(byte[] members) {
    BitSet set = new BitSet();
    for (byte member : members) set.set(member & 0xFF);
    return set;
  }

  static RowValue toNumber(Operands operands) {
    RowValue value = operands.get(0);
    return RowValue.of(value.number().orElseThrow(
        () -> new ExpressionFailure(
            "to_number: cannot convert string '" + Letters.shown(value.text()) + "'")));
  }
}
