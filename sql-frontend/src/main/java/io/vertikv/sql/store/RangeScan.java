package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The entries of a range, page by page. Pages grow, so that a query that stops early reads and protects little. */
final class RangeScan {
  private static final int FIRST_PAGE = 64;
  private static final int PAGE_MAX = 2_048;
  private static final int GROWTH = 4;
  /** A longer range is not worth a place in the cache. */
  private static final int CACHED_MAX = 1_500;

  private final StoreTransaction transaction;
  private final RawRange range;
  private final boolean backwards;
  private final int epoch;
  /** Null once it is too long for the cache. */
  private List<KeyValue> all = new ArrayList<>();
  private Scan rest;
  private Supplier<Scan.Page> ahead;
  private int pageSize;
  private int pages;
  private long allBytes;

  /** @param wanted how many entries will probably be used; 0: not known */
  RangeScan(StoreTransaction transaction, RawRange range, boolean backwards, int wanted) {
    this.transaction = transaction;
    this.range = range;
    this.backwards = backwards;
    epoch = transaction.cache().epoch();
    pageSize = wanted == 0 ? FIRST_PAGE : Math.min(wanted, PAGE_MAX);
    rest = backwards ? Scan.of(range).backwards() : Scan.of(range);
  }

  /** Asks for the first page without waiting, so that several scans share a round trip. */
  void begin() {
    if (transaction.cache().get(range) == null) ahead = request();
  }

  /** May be empty; null after the last. */
  List<KeyValue> nextPage() {
    if (rest == null) return null;
    if (transaction instanceof TemporaryTransaction) return nextPageFromMemory();
    List<KeyValue> cached = pages++ == 0 ? transaction.cache().get(range) : null;
    if (cached != null) {
      rest = null;
      return backwards ? cached.reversed() : cached;
    }
    long table = SqlKeys.idOf(range.from());
    Scan.Page page = ahead == null ? transaction.gate().pass(table, pageSize, () -> request().get()) : ahead.get();
    transaction.gate().saw(table, page.entries().stream().mapToInt(entry -> entry.value().length()).max().orElse(0));
    long bytes = 0;
    for (KeyValue entry : page.entries()) bytes += ReadCache.size(entry.key(), entry.value());
    transaction.noteRead(bytes);
    allBytes += bytes;
    if (allBytes > ReadCache.BYTES_MAX) all = null;
    rest = page.rest();
    // A reader that has wanted a second page will probably want a third.
    ahead = rest != null && pages > 1 && !transaction.gate().hasLongValues(table) ? request() : null;
    if (all != null && all.size() + page.entries().size() > CACHED_MAX) all = null;
    if (all != null) all.addAll(page.entries());
    if (all != null && rest == null) transaction.cache().put(range, all, epoch);
    return page.entries();
  }

  /** A temporary table needs neither the cache nor the gate. */
  private List<KeyValue> nextPageFromMemory() {
    Scan.Page page = transaction.page(rest).get();
    rest = page.rest();
    return page.entries();
  }

  private Supplier<Scan.Page> request() {
    Supplier<Scan.Page> page = transaction.page(rest.pageSize(pageSize));
    pageSize = Math.clamp(pageSize * GROWTH, FIRST_PAGE, PAGE_MAX);
    return page;
  }
}
