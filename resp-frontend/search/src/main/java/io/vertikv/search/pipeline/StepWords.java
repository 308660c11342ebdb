package io.vertikv.search.pipeline;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Numbers;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.query.OptionWords;
import io.vertikv.search.text.Letters;
import java.util.List;

/** What the steps of a pipeline read beyond {@link OptionWords}. */
public final class StepWords {
  private StepWords() {}

  public static OptionWords of(List<byte[]> words) {
    return new OptionWords(Args.of(0, words.toArray(byte[][]::new)), 0);
  }

  /** Takes the name of a property, with or without its {@code @}. */
  static String property(OptionWords words, String option) {
    String word = words.text(option);
    return word.startsWith("@") ? word.substring(1) : word;
  }

  public static double decimal(OptionWords words, String option) {
    byte[] word = words.bytes(option);
    double value = Numbers.toDouble(word, 0, word.length);
    if (Double.isFinite(value)) return value;
    throw new CommandError("Bad arguments for " + option + ": Could not convert argument to expected type");
  }

  public static int positive(OptionWords words, String option) {
    long value = words.size(option);
    if (value > 0) return Math.clamp(value, 1, Integer.MAX_VALUE);
    throw new CommandError("Bad arguments for " + option + ": Value is outside acceptable bounds");
  }

  /** The error for the next word. */
  public static CommandError unknown(OptionWords words, String clause) {
    return unknown(words, 0, clause);
  }

  /** @param origin the position that the error calls 0 */
  public static CommandError unknown(OptionWords words, int origin, String clause) {
    int position = words.position() - origin;
    return new CommandError(
        "Unknown argument `" + Letters.shown(words.bytes(clause)) + "` at position " + position + " for " + clause);
  }

  /** Takes TIMEOUT or FORMAT, if one of them follows. */
  public static boolean readSetting(OptionWords words, QueryBudget budget) {
    if (words.skip("TIMEOUT")) budget.limitMillis(words.size("TIMEOUT"));
    else if (!words.skip("FORMAT")) return false;
    else if (!words.skip("STRING"))
      throw new CommandError("FORMAT " + Letters.shown(words.bytes("FORMAT")) + " is not supported");
    return true;
  }
}
