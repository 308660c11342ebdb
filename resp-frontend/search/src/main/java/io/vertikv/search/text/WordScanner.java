package io.vertikv.search.text;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;

/**
 * The words of a text, as Redis finds them. Spaces, tabs and all ASCII punctuation but the underscore divide words, unless a backslash precedes
 * them. Other control characters, line ends among them, are dropped and divide nothing.
 */
public final class WordScanner {
  private final byte[] text;
  private final int limit;
  private int start;
  private int end = -1;
  private Bytes word;

  public WordScanner(byte[] text) {
    this.text = text;
    limit = Letters.endOf(text);
  }

  public static boolean isSeparator(int b) {
    return b == ' ' || b == '\t' || Letters.isPunctuation(b) && b != '_' && b != '\\';
  }

  /** Moves to the next word. False: there is none. */
  public boolean next() {
    while (end < limit) {
      start = ++end;
      boolean isPlain = true;
      for (boolean escaped = false; end < limit && (escaped || !isSeparator(text[end])); end++) {
        escaped = !escaped && text[end] == '\\';
        isPlain &= !escaped && !Letters.isControl(text[end]);
      }
      if (start == end) continue;
      word = Bytes.of(LongTerms.fit(isPlain ? Letters.lower(text, start, end) : Letters.lower(cleaned())));
      if (word.length() > 0) return true;
    }
    return false;
  }

  private byte[] cleaned() {
    ByteWriter out = new ByteWriter(end - start);
    boolean escaped = false;
    for (int at = start; at < end; at++) {
      escaped = !escaped && text[at] == '\\';
      if (!escaped && !Letters.isControl(text[at])) out.u8(text[at] & 0xFF);
    }
    return out.toByteArray();
  }

  /** In lower case, and without escapes. */
  public Bytes word() { return word; }

  public int start() { return start; }

  public int end() { return end; }
}
