package io.vertikv.search.index;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Tx;
import java.util.List;
import java.util.function.Supplier;

/**
 * The part of an index for which one store answers a query. The view and the rows are of the same moment, so each document in the ranges is
 * exactly what its rows say. For one thread.
 *
 * @param db      the stored database of the keys
 * @param rows    hide the keys and fields that have expired at {@link Tx#expiryMillis}, and so must the query. What a reader
 *                {@linkplain io.vertikv.txn.Execution#keep keeps} counts against the budget until it is dropped.
 * @param ranges  of headers; in order, bounded, and not adjacent. The view has other documents too, which may be stale.
 * @param isWhole true: no other store answers for any document, and the round has no page
 * @param built   the share of the ranges that is indexed; 1 unless the command {@linkplain io.vertikv.search.command.ReadCommand#acceptsPart accepts a part}
 * @param round   of the command
 * @param regions gives the ranges of the store's regions. The rows may have a transaction in one region, and not yet in another.
 */
public record QueryScope(SearchView view, int db, Tx rows, List<KeyRange> ranges, boolean isWhole, double built,
    QueryBudget budget, SearchRound round, Supplier<List<KeyRange>> regions) {
  /** For a query of one round, in which each range is a region. */
  public QueryScope(SearchView view, int db, Tx rows, List<KeyRange> ranges, boolean isWhole, double built,
      QueryBudget budget) {
    this(view, db, rows, ranges, isWhole, built, budget, SearchRound.ONLY, () -> ranges);
  }
}
