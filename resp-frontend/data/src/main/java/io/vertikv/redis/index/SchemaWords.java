package io.vertikv.redis.index;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Numbers;
import io.vertikv.store.bytes.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/** The arguments of a definition, read from left to right. */
final class SchemaWords {
  private static final String ABSENT = "Expected an argument, but none provided";

  private final List<Bytes> words;
  private int at;

  SchemaWords(List<Bytes> words) { this.words = words; }

  /** @throws CommandError the bytes are no UTF-8 */
  static String text(byte[] bytes, String what) {
    String text = new String(bytes, StandardCharsets.UTF_8);
    if (!Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes))
      throw new CommandError("ERR " + what + " must be UTF-8");
    return text;
  }

  /** A client's text as part of an error line. */
  static String shown(String text) {
    return Errors.shown(Args.of(0, text.getBytes(StandardCharsets.UTF_8)), 0, IndexCatalog.NAME_BYTES_MAX);
  }

  int remaining() { return words.size() - at; }

  /** Takes the next word if it is this one, in any case. */
  boolean skip(String option) {
    boolean found = remaining() > 0
        && option.equalsIgnoreCase(new String(words.get(at).array(), StandardCharsets.ISO_8859_1));
    if (found) at++;
    return found;
  }

  /** Takes the next word if it names one of the constants; null: it does not. */
  <E extends Enum<E>> E skipAny(Collection<E> constants) {
    for (E constant : constants) if (skip(constant.name())) return constant;
    return null;
  }

  Bytes bytes(String what) {
    if (remaining() == 0) throw bad(what, ABSENT);
    return words.get(at++);
  }

  String text(String what) { return text(bytes(what).array(), what); }

  int integer(String what, int min, int max) {
    byte[] word = bytes(what).array();
    if (!Numbers.isLong(word)) throw bad(what, "Could not convert argument to expected type");
    long value = Numbers.toLong(word, 0, word.length);
    if (value < min) throw bad(what, "Value is outside acceptable bounds");
    // Redis has no such limit, so the text names it.
    if (value > max) throw bad(what, "Value is outside acceptable bounds (at most " + max + ")");
    return (int) value;
  }

  double decimal(String what, double min, double max) {
    byte[] word = bytes(what).array();
    double value = Numbers.toDouble(word, 0, word.length);
    if (Double.isNaN(value)) throw bad(what, "Could not convert argument to expected type");
    if (value < min || value > max) throw bad(what, "Value is outside acceptable bounds");
    return value;
  }

  <E extends Enum<E>> E constant(String what, E[] constants) {
    E named = skipAny(List.of(constants));
    if (named != null) return named;
    throw bad(what, remaining() == 0 ? ABSENT : "Unknown argument");
  }

  /** A count, and that many words. */
  List<Bytes> counted(String what) { return next(count(what), what); }

  int count(String what) { return integer(what, 0, Integer.MAX_VALUE); }

  List<Bytes> next(int count, String what) {
    if (count > remaining()) throw bad(what, ABSENT);
    at += count;
    return List.copyOf(words.subList(at - count, at));
  }

  private static CommandError bad(String what, String reason) {
    return new CommandError("Bad arguments for " + what + ": " + reason);
  }
}
