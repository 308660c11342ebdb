package io.vertikv.resp.tracking;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.region.Origin;
import java.util.List;

/**
 * What one operation has changed.
 *
 * @param origin null: nobody's in particular; store 0 is this one
 * @param names  in the order of the changes; null: all there are
 */
record ChangedKeys(Origin origin, List<Bytes> names) implements Invalidation {
  /** Something may have been changed of which nobody tells: told to those who have anything. */
  static final ChangedKeys PERHAPS = new ChangedKeys(null, null);
  /** What a name takes beside its bytes, while it is on its way. */
  static final int OVERHEAD = 64;

  /** FLUSHALL, FLUSHDB: told to everybody, as in Redis. */
  static ChangedKeys all(Origin origin) {
    return new ChangedKeys(origin, null);
  }

  boolean isAll() { return names == null; }

  @Override
  public long weight() { return weightOf(names == null ? List.of() : names); }

  static long weightOf(List<Bytes> names) {
    long weight = OVERHEAD;
    for (Bytes each : names) weight += OVERHEAD + each.length();
    return weight;
  }

  /** Where this client has done it himself; else null. */
  Origin own(Tracker tracker) {
    return origin != null && origin.store() == 0 && origin.client() == tracker.client() ? origin : null;
  }
}
