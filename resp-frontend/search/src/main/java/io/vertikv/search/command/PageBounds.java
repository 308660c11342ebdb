package io.vertikv.search.command;

import io.vertikv.search.index.SearchRound;
import io.vertikv.search.match.HitOrder;
import io.vertikv.search.match.SearchHit;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.util.Arrays;

/**
 * Where an earlier round of FT.SEARCH has found the page. The next round searches again, so each hit's fields are of the
 * moment at which the hit matches. Its page consists of the first hits behind {@code after}.
 *
 * <pre>
 * (has hit u8 | {@link HitCodec hit}?) twice
 * </pre>
 *
 * @param after the hit before the page; null: the page is the first
 * @param last  the hits behind it come without their fields; null: none does
 */
record PageBounds(SearchHit after, SearchHit last) {
  /** Null: the round has no page. */
  static PageBounds of(SearchRound round, HitCodec codec) {
    if (round.page() == null) return null;
    ByteReader in = new ByteReader(round.page().array());
    PageBounds bounds = new PageBounds(in.u8() == 0 ? null : codec.read(in), in.u8() == 0 ? null : codec.read(in));
    in.expectEnd();
    return bounds;
  }

  Bytes encode(HitCodec codec) {
    ByteWriter out = new ByteWriter();
    for (SearchHit hit : Arrays.asList(after, last)) {
      out.u8(hit == null ? 0 : 1);
      if (hit != null) codec.write(hit, out);
    }
    return out.toBytes();
  }

  boolean isBeforePage(SearchHit hit, HitOrder order) { return after != null && order.compare(hit, after) <= 0; }

  boolean encloses(SearchHit hit, HitOrder order) {
    return !isBeforePage(hit, order) && (last == null || order.compare(hit, last) <= 0);
  }
}
