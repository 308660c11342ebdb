package io.vertikv.redis.suggest;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Finds the best suggestions for a prefix. It reads the rows of all texts that match, and holds only the best.
 *
 * <p>A fuzzy match differs from the prefix first at some position, and that difference is its one edit. So for each
 * position, the search steps through the characters that the dictionary has there, and reads the texts that go on as the
 * prefix does after a replacement, an insertion or a deletion.
 */
final class Completion {
  /** The rows and seeks of one search. */
  static final int STEPS_MAX = 1_000_000;
  private static final CommandError TOO_MANY = new CommandError(
      "ERR more than " + STEPS_MAX + " suggestions would have to be read; use a longer prefix");
  private static final int MATCH_BYTES = 64;
  private static final double PER_EDIT = StrictMath.exp(-2);
  private static final Comparator<Match> WORST_FIRST = Comparator.<Match>comparingDouble(Match::rank)
      .thenComparing((one, other) -> Arrays.compareUnsigned(other.text, one.text));

  record Match(byte[] text, float rank) {}

  private final Tx tx;
  private final SuggestionRows rows;
  private final int[] prefix;
  private final int prefixBytes;
  private final long wanted;
  private final int stepsMax;
  private final PriorityQueue<Match> best = new PriorityQueue<>(WORST_FIRST);
  private int steps;

  Completion(Tx tx, SuggestionRows rows, byte[] prefix, long wanted, int stepsMax) {
    this.tx = tx;
    this.rows = rows;
    this.prefix = Suggestion.withoutCase(prefix);
    prefixBytes = prefix.length;
    this.wanted = wanted;
    this.stepsMax = stepsMax;
  }

  /** The best first; equal ranks are in the order of their texts. */
  List<Match> find(boolean isFuzzy) {
    // As in Redis, the empty prefix of a fuzzy search counts as an edit.
    collect(prefix, isFuzzy && prefix.length == 0 ? PER_EDIT : 1);
    if (isFuzzy) for (int at = 0; at < prefix.length; at++) collectEditsAt(at);
    return best.stream().sorted(WORST_FIRST.reversed()).toList();
  }

  private void collectEditsAt(int at) {
    int[] head = Arrays.copyOf(prefix, at);
    byte[] start = Suggestion.placePrefix(head);
    if (at == prefix.length - 1) {
      // Without its last character, the prefix matches whatever follows.
      byte[] exact = Suggestion.placePrefix(prefix);
      collect(start, start, exact, PER_EDIT);
      collect(start, KeyRange.successorOfPrefix(exact), null, PER_EDIT);
      return;
    }
    for (byte[] from = start; nextCharacter(start, from, at) instanceof Integer found;) {
      if (found != prefix[at]) collectEdits(head, found);
      from = KeyRange.successorOfPrefix(Suggestion.placePrefix(joined(head, found, prefix.length)));
    }
  }

  /** The character at that position of the first text from a place on that has one; null: there is none. */
  private Integer nextCharacter(byte[] start, byte[] from, int at) {
    step();
    try (Cursor cursor = rows.scan(start, from)) {
      while (cursor.next()) {
        int[] text = Suggestion.withoutCase(Suggestion.textAt(rows.placeOf(cursor.key())));
        if (text.length > at) return text[at];
        step();
      }
    }
    return null;
  }

  private void collectEdits(int[] head, int found) {
    int at = head.length;
    List<int[]> read = new ArrayList<>();
    // After a deletion, a replacement and an insertion. Each is longer than the one before, and may lie within it.
    for (int rest = found == prefix[at + 1] ? at + 2 : at + 1; rest >= at; rest--) {
      int[] edited = joined(head, found, rest);
      if (read.stream().anyMatch(other -> Arrays.equals(other, 0, other.length, edited, 0, other.length))) continue;
      collect(edited, PER_EDIT);
      read.add(edited);
    }
  }

  /** The head, one character, and the prefix from a position on. */
  private int[] joined(int[] head, int character, int rest) {
    int[] all = Arrays.copyOf(head, head.length + 1 + prefix.length - rest);
    all[head.length] = character;
    System.arraycopy(prefix, rest, all, head.length + 1, prefix.length - rest);
    return all;
  }

  private void collect(int[] beginning, double factor) {
    byte[] start = Suggestion.placePrefix(beginning);
    collect(start, start, null, factor);
  }

  /** @param until null: to the end of the places that have this start */
  private void collect(byte[] start, byte[] from, byte[] until, double factor) {
    step();
    try (Cursor cursor = rows.scan(start, from)) {
      while (cursor.next()) {
        byte[] place = rows.placeOf(cursor.key());
        if (until != null && Arrays.compareUnsigned(place, until) >= 0) return;
        step();
        byte[] text = Suggestion.textAt(place);
        offer(new Match(text, rank(text, Suggestion.scoreIn(cursor.value()), factor)));
      }
    }
  }

  private void step() { if (++steps > stepsMax) throw TOO_MANY; }

  private void offer(Match match) {
    if (best.size() < wanted) tx.execution().keep(MATCH_BYTES + match.text.length);
    else if (WORST_FIRST.compare(match, best.peek()) > 0) best.poll();
    else return;
    best.add(match);
  }

  /** Redis' formula, which rounds to 32 bits at each step, and measures the prefix in bytes. */
  private float rank(byte[] text, float score, double factor) {
    int[] characters = Suggestion.characters(text);
    float edited = (float) ((isWhole(characters) ? (float) Integer.MAX_VALUE : score) * factor);
    return (float) (edited / Math.sqrt(1 + Math.abs(characters.length - prefixBytes)));
  }

  /** Redis puts a text first that is the prefix itself. It compares the lengths, but only the first half of the characters. */
  private boolean isWhole(int[] characters) {
    int half = Math.ceilDiv(prefix.length, 2);
    return characters.length == prefix.length && Arrays.equals(characters, 0, half, prefix, 0, half);
  }
}
