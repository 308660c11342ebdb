package io.vertikv.resp.tracking;

import io.vertikv.store.bytes.KeyRange;

/**
 * The stored keys of a region whose leader has changed. The earlier leader may have committed writes that it did not report.
 *
 * @param swapped SWAPDB has run, so the number of a stored database may differ from the number that clients select
 */
record UncertainRange(KeyRange range, boolean swapped) implements Invalidation {
  @Override
  public long weight() { return (long) ChangedKeys.OVERHEAD + range.start().length + range.end().length; }
}
