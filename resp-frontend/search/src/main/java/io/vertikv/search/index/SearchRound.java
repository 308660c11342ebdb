package io.vertikv.search.index;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;

/**
 * What the client's node has learnt from the stores' earlier answers to one command. In each round it asks for all
 * ranges again, so stores keep nothing between rounds, and regions may move meanwhile.
 *
 * <pre>
 * has counts u8 | {@link WordCounts}? | has page u8 | page sized?
 * </pre>
 *
 * @param mayRepeat false: the cluster's version has no further rounds, so each store uses its own counts, and sends all
 *                  that the reply may need
 * @param counts    those of all stores; null: they are not known
 * @param page      where the page lies among the hits, in the command's own form; null: that is not known
 */
public record SearchRound(boolean mayRepeat, WordCounts counts, Bytes page) {
  public static final SearchRound ONLY = new SearchRound(false, null, null);
  public static final SearchRound FIRST = new SearchRound(true, null, null);
  /** Until the page is located, a store sends fields only while its part stays within this size. */
  public static final int EARLY_BYTES_MAX = 1 << 20;
  private static final int SKIPPED_HITS_MAX = 100;
  private static final int SKIPPED_PAGES_MAX = 10;

  public SearchRound with(WordCounts all) { return new SearchRound(mayRepeat, all, page); }

  public SearchRound at(Bytes found) { return new SearchRound(mayRepeat, counts, found); }

  /** True: this round only finds the page, since a further round costs less than the fields of the hits before it. */
  public boolean seeksPage(long offset, long count) {
    boolean isDeep = offset > SKIPPED_HITS_MAX || offset / SKIPPED_PAGES_MAX >= count;
    return mayRepeat && page == null && count > 0 && isDeep;
  }

  /** Of a round that {@link #mayRepeat}. */
  public void writeTo(ByteWriter out) {
    out.u8(counts == null ? 0 : 1);
    if (counts != null) counts.writeTo(out);
    out.u8(page == null ? 0 : 1);
    if (page != null) out.sized(page.array());
  }

  public static SearchRound readFrom(ByteReader in) {
    return new SearchRound(true, in.u8() == 0 ? null : WordCounts.readFrom(in),
        in.u8() == 0 ? null : Bytes.of(in.sized()));
  }
}
