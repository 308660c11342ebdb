package io.vertikv.server.config.setting;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Finds what somebody probably meant. */
public final class Spelling {
  private static final int DISTANCE_MAX = 3;
  private static final int CHARS_PER_SLIP = 8;

  private Spelling() {}

  /** The nearest known name by edit distance, when it is near enough to be a slip. */
  public static Optional<String> nearest(String path, Collection<String> names) {
    String plain = path.toLowerCase(Locale.ROOT).replaceFirst("^vertikv_", "").replace('_', '-').replace('.', '-');
    return names.stream().filter(name -> Math.abs(name.length() - plain.length()) <= DISTANCE_MAX)
        .filter(name -> isWithin(DISTANCE_MAX, plain, name.replace('.', '-')))
        .min(Comparator.comparingInt(name -> distance(plain, name.replace('.', '-'))))
        .or(() -> names.stream().filter(name -> isLastPart(plain, name)).findFirst());
  }

  /** The section was left out. A short word is too near to many others to allow for a slip as well. */
  private static boolean isLastPart(String word, String name) {
    return isWithin(word.length() / CHARS_PER_SLIP, word, name.substring(name.lastIndexOf('.') + 1));
  }

  /** The lengths are compared first, because a file can have a name of any length. */
  private static boolean isWithin(int slips, String left, String right) {
    return Math.abs(left.length() - right.length()) <= slips && distance(left, right) <= slips;
  }

  /** Levenshtein's, with two rows. */
  static int distance(String left, String right) {
    int[] above = new int[right.length() + 1];
    for (int j = 0; j <= right.length(); j++) above[j] = j;
    int[] row = new int[right.length() + 1];
    for (int i = 1; i <= left.length(); i++) {
      row[0] = i;
      for (int j = 1; j <= right.length(); j++) {
        int changed = above[j - 1] + (left.charAt(i - 1) == right.charAt(j - 1) ? 0 : 1);
        row[j] = Math.min(changed, 1 + Math.min(above[j], row[j - 1]));
      }
      int[] free = above;
      above = row;
      row = free;
    }
    return above[right.length()];
  }
}
