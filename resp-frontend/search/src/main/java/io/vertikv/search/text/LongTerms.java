package io.vertikv.search.text;

import io.vertikv.redis.rdb.Crc64;
import java.util.Arrays;

/** Shortens words and tags that Lucene would refuse, such as a text without spaces. Documents and queries shorten them alike. */
public final class LongTerms {
  /** Lucene's limit. */
  private static final int BYTES_MAX = 32_766;
  /** The bytes from 0xF8 on occur in no UTF-8, so a pattern for text does not match the checksum. */
  private static final int NO_TEXT = 0xF8;
  private static final int BITS_PER_BYTE = 3;
  private static final int CHECKSUM_BYTES = Math.ceilDiv(Long.SIZE, BITS_PER_BYTE);

  private LongTerms() {}

  /** The term itself if it is short enough; else its beginning, and a checksum of all of it. */
  public static byte[] fit(byte[] term) {
    if (term.length <= BYTES_MAX) return term;
    byte[] shortened = Arrays.copyOf(term, BYTES_MAX);
    long checksum = Crc64.of(term, 0, term.length);
    for (int at = BYTES_MAX - CHECKSUM_BYTES; at < BYTES_MAX; at++, checksum >>>= BITS_PER_BYTE)
      shortened[at] = (byte) (NO_TEXT | checksum);
    return shortened;
  }
}
