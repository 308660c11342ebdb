package io.vertikv.txn.action;

import java.util.List;

/**
 * Rows of one region, as its leader had them at one moment.
 *
 * @param clockMillis the region's time of expiry at that moment
 * @param quietNanos for so long before that moment the region had committed no write
 * @param rows in the order of the keys that were asked for
 */
public record QuietRows(long clockMillis, long quietNanos, List<Row> rows) {
  /** @param value null: the key is absent */
  public record Row(byte[] value, long commitTs) {}
}
