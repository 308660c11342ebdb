package io.vertikv.resp.tracking;

import java.util.List;
import java.util.function.ObjLongConsumer;
import java.util.function.ToLongFunction;

/** The limits that all requests about tracked keys share. */
final class Requests {
  /** A request without an answer after this time has failed. */
  static final long ANSWER_NANOS = 1_000_000_000L;
  /** The most that a sender keeps under way. */
  static final long UNDER_WAY_BYTES_MAX = 8 << 20;
  /** Items share a request until it is this long. */
  private static final long REQUEST_BYTES = 1 << 20;

  private Requests() {}

  /** Passes the items of each request to {@code send}, with the sum of their weights. */
  static <T> void split(List<T> items, ToLongFunction<T> weight, ObjLongConsumer<List<T>> send) {
    int from = 0;
    long bytes = 0;
    for (int i = 0; i < items.size(); i++) {
      bytes += weight.applyAsLong(items.get(i));
      if (bytes < REQUEST_BYTES && i < items.size() - 1) continue;
      send.accept(items.subList(from, i + 1), bytes);
      from = i + 1;
      bytes = 0;
    }
  }
}
