package io.vertikv.search.pipeline;

import io.vertikv.search.index.SearchRound;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The documents that an earlier round has found on the page of {@link RankedRows}. A store cannot test bounds instead,
 * since a document's rank depends on the rows of all stores.
 *
 * <pre>
 * attempt u8 | count varint | place sized*
 * </pre>
 *
 * @param attempt from 1; writes between the rounds may bring other documents onto the page
 */
record PageKeys(int attempt, Set<Bytes> places) {
  /** This attempt loads all candidates, so that the command ends. */
  private static final int LAST_ATTEMPT = 4;

  /** Null: the round has no page. */
  static PageKeys of(SearchRound round) {
    if (round.page() == null) return null;
    ByteReader in = new ByteReader(round.page().array());
    PageKeys keys = new PageKeys(in.u8(), new HashSet<>(in.list(in.count(), each -> Bytes.of(each.sized()))));
    in.expectEnd();
    return keys;
  }

  /** For the round after this one. */
  static Bytes encode(SearchRound round, List<Bytes> places) {
    ByteWriter out = new ByteWriter().u8(of(round) instanceof PageKeys earlier ? earlier.attempt + 1 : 1);
    out.varint(places.size());
    places.forEach(place -> out.sized(place.array()));
    return out.toBytes();
  }

  LoadedRows loaded() {
    return attempt >= LAST_ATTEMPT ? LoadedRows.ALL : LoadedRows.of(row -> places.contains(row.place()));
  }
}
