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
 * @param protocol the same in all rounds of a command, also if the cluster version rises between them
 * @param counts   those of all stores; null: they are not known
 * @param page     where the page lies among the hits, in the command's own form; null: that is not known
 */
public record SearchRound(Protocol protocol, WordCounts counts, Bytes page) {
  /** What the cluster version allows. A request's version is the position here, counted from 1. */
  public enum Protocol {
    /** Each store uses its own counts, and sends all that the reply may need. */
    ONE_ROUND,
    /** Further rounds, in which either all rows of an aggregation's part have their fields, or none. */
    UNMARKED_ROWS,
    /** Each such row says whether it has its fields. */
    MARKED_ROWS
  }

  public static final SearchRound ONLY = first(Protocol.ONE_ROUND);
  /** Until the page is located, a store sends fields only while its part stays within this size. */
  public static final int EARLY_BYTES_MAX = 1 << 20;
  private static final int SKIPPED_HITS_MAX = 100;
  private static final int SKIPPED_PAGES_MAX = 10;

  public static SearchRound first(Protocol protocol) { return new SearchRound(protocol, null, null); }

  public boolean mayRepeat() { return protocol != Protocol.ONE_ROUND; }

  public boolean marksRows() { return protocol == Protocol.MARKED_ROWS; }

  public SearchRound with(WordCounts all) { return new SearchRound(protocol, all, page); }

  public SearchRound at(Bytes found) { return new SearchRound(protocol, counts, found); }

  /** True: this round only finds the page, since a further round costs less than the fields of the hits before it. */
  public boolean seeksPage(long offset, long count) {
    boolean isDeep = offset > SKIPPED_HITS_MAX || offset / SKIPPED_PAGES_MAX >= count;
    return mayRepeat() && page == null && count > 0 && isDeep;
  }

  /** Writes nothing unless the round {@link #mayRepeat}. */
  public void writeTo(ByteWriter out) {
    if (!mayRepeat()) return;
    out.u8(counts == null ? 0 : 1);
    if (counts != null) counts.writeTo(out);
    out.u8(page == null ? 0 : 1);
    if (page != null) out.sized(page.array());
  }

  public static SearchRound readFrom(Protocol protocol, ByteReader in) {
    if (protocol == Protocol.ONE_ROUND) return ONLY;
    return new SearchRound(protocol, in.u8() == 0 ? null : WordCounts.readFrom(in),
        in.u8() == 0 ? null : Bytes.of(in.sized()));
  }
}
