package io.vertikv.search.query;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Numbers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Reads a command's options in order, with Redis' errors. {@code option} is the name for those. */
public final class OptionWords {
  private final Args args;
  private int position;

  public OptionWords(Args args, int position) {
    this.args = args;
    this.position = position;
  }

  public int position() { return position; }

  public boolean hasMore() { return position < args.count(); }

  /** Whether the next word is an integer. */
  public boolean hasInteger() {
    return hasMore() && Numbers.isLong(args.bytes(position));
  }

  public int remaining() { return args.count() - position; }

  /** Passes the next word if it is this one, in any case. */
  public boolean skip(String upperCase) {
    boolean found = hasMore() && args.is(position, upperCase);
    if (found) position++;
    return found;
  }

  /** Lets the options read the next word and its values. False: it is none of theirs. */
  public boolean offer(QueryOptions options) {
    int before = position;
    position = options.read(args, position);
    return position > before;
  }

  public byte[] bytes(String option) {
    if (!hasMore()) throw bad(option, "Expected an argument, but none provided");
    return args.bytes(position++);
  }

  public String text(String option) { return new String(bytes(option), StandardCharsets.UTF_8); }

  public long integer(String option) {
    byte[] word = bytes(option);
    if (!Numbers.isLong(word)) throw bad(option, "Could not convert argument to expected type");
    return Numbers.toLong(word, 0, word.length);
  }

  public double decimal(String option) {
    byte[] word = bytes(option);
    double value = Numbers.toDouble(word, 0, word.length);
    if (Double.isNaN(value)) throw bad(option, "Could not convert argument to expected type");
    return value;
  }

  /** An integer that is not negative. */
  public long size(String option) {
    long size = integer(option);
    if (size < 0) throw bad(option, "Value is outside acceptable bounds");
    return size;
  }

  /** A number of words, and those words. */
  public List<byte[]> counted(String option) {
    long count = size(option);
    if (count > args.count() - position) throw bad(option, "Expected an argument, but none provided");
    List<byte[]> words = new ArrayList<>((int) count);
    while (words.size() < count) words.add(bytes(option));
    return words;
  }

  public List<String> countedTexts(String option) {
    return counted(option).stream().map(word -> new String(word, StandardCharsets.UTF_8)).toList();
  }

  private static CommandError bad(String option, String why) {
    return new CommandError("Bad arguments for " + option + ": " + why);
  }
}
