package io.vertikv.search.text;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** HIGHLIGHT and SUMMARIZE: marks the words of a query in a text, and cuts the text down to the parts around them. */
public final class Excerpts {
  /** Redis measures the context in bytes, and takes so many for a word. */
  private static final int BYTES_PER_WORD = 6;
  /** Matches with more words between them belong to different fragments. */
  private static final int GAP_MAX = 8;

  /** @param term the same for all matches of one word of the query */
  public record Match(int start, int end, int place, int term) {}

  public record Tags(Bytes open, Bytes close) {
    public static final Tags USUAL = new Tags(Bytes.utf8("<b>"), Bytes.utf8("</b>"));
    static final Tags NONE = new Tags(Bytes.EMPTY, Bytes.EMPTY);
  }

  /** @param words the length of a fragment */
  public record Summary(int fragments, int words, Bytes separator) {
    public static final Summary USUAL = new Summary(3, 20, Bytes.utf8("... "));
  }

  private record Fragment(List<Match> matches) {
    int start() { return matches.getFirst().start(); }

    int end() { return matches.getLast().end(); }

    long terms() { return matches.stream().mapToInt(Match::term).distinct().count(); }

    int otherWords() { return matches.getLast().place() - matches.getFirst().place() + 1 - matches.size(); }
  }

  private Excerpts() {}

  public static byte[] highlighted(byte[] text, List<Match> matches, Tags tags) {
    return marked(text, 0, text.length, matches, tags);
  }

  private static byte[] marked(byte[] text, int from, int to, List<Match> matches, Tags tags) {
    ByteWriter out = new ByteWriter(to - from);
    int done = from;
    for (Match match : matches) {
      out.raw(text, done, match.start() - done).raw(tags.open().array())
          .raw(text, match.start(), match.end() - match.start()).raw(tags.close().array());
      done = match.end();
    }
    return out.raw(text, done, to - done).toByteArray();
  }

  /** The fragments with the most different words of the query, in the order of the text. @param tags null: none */
  public static byte[] summarized(byte[] text, List<Match> matches, Summary summary, Tags tags) {
    if (matches.isEmpty()) return tags == null ? beginning(text, summary) : text;
    List<Fragment> best = fragments(matches).stream().map(fragment -> Map.entry(fragment, -fragment.terms()))
        .sorted(Map.Entry.comparingByValue()).limit(summary.fragments()).map(Map.Entry::getKey)
        .sorted(Comparator.comparingInt(Fragment::start)).toList();
    ByteWriter out = new ByteWriter();
    for (int i = 0; i < best.size(); i++) {
      Fragment fragment = best.get(i);
      long reach = (long) Math.max(0, summary.words() - fragment.otherWords()) / 2 * BYTES_PER_WORD;
      int from = (int) Math.max(fragment.start() - reach, i == 0 ? 0 : best.get(i - 1).end());
      int last = (int) Math.min(fragment.end() + reach,
          i + 1 == best.size() ? text.length - 1 : best.get(i + 1).start());
      int to = summary.words() > fragment.otherWords() ? wordEndBefore(text, last, fragment.end()) : fragment.end();
      out.raw(withSingleSpaces(marked(text, wordStartBehind(text, from, fragment.start()), to, fragment.matches(),
          tags == null ? Tags.NONE : tags))).raw(summary.separator().array());
    }
    return out.toByteArray();
  }

  private static List<Fragment> fragments(List<Match> matches) {
    List<Fragment> fragments = new ArrayList<>();
    for (int first = 0, next = 1; next <= matches.size(); next++) {
      if (next < matches.size() && matches.get(next).place() - matches.get(next - 1).place() <= GAP_MAX) continue;
      fragments.add(new Fragment(matches.subList(first, next)));
      first = next;
    }
    return fragments;
  }

  /** The word at the offset may be cut, so it is left out. */
  private static int wordStartBehind(byte[] text, int offset, int limit) {
    int at = offset;
    while (at < limit && !WordScanner.isSeparator(text[at])) at++;
    while (at < limit && WordScanner.isSeparator(text[at])) at++;
    return at;
  }

  private static int wordEndBefore(byte[] text, int offset, int limit) {
    int at = offset;
    while (at > limit && !WordScanner.isSeparator(text[at])) at--;
    while (at > limit && WordScanner.isSeparator(text[at])) at--;
    return at + 1;
  }

  /** For a text without a match. Unlike in Redis, one that is short enough stays whole. */
  private static byte[] beginning(byte[] text, Summary summary) {
    double bytesMax = BYTES_PER_WORD * ((double) summary.words() * summary.fragments() + 1);
    if (text.length <= bytesMax) return withSingleSpaces(text);
    byte[] head = withSingleSpaces(Arrays.copyOf(text, (int) bytesMax));
    int end = head.length;
    while (end > 1 && !WordScanner.isSeparator(head[end - 1])) end--;
    while (end > 0 && Letters.isSpace(head[end - 1])) end--;
    return Arrays.copyOf(head, end);
  }

  private static byte[] withSingleSpaces(byte[] text) {
    ByteWriter out = new ByteWriter(text.length);
    for (int at = 0; at < text.length; at++) {
      if (!Letters.isSpace(text[at])) out.u8(text[at] & 0xFF);
      else if (at == 0 || !Letters.isSpace(text[at - 1])) out.u8(' ');
    }
    return out.toByteArray();
  }
}
