package io.vertikv.txn.region.cache;

import io.vertikv.txn.region.RegionOperation;
import java.util.Collection;
import java.util.Iterator;
import java.util.function.UnaryOperator;

/** Has the rows of the next operations loaded from memory together, before they run one by one. Belongs to the region's loop. */
public final class LookAhead {
  private static final int OPERATIONS = 32;

  private final KeyTable table;
  private final UnaryOperator<byte[]> values;
  /** Null until it is needed: there may be thousands of regions. */
  private int[] hashes;
  /** Operations that were looked at and have not run. */
  private int ahead;
  /** See {@link RowCache#prefetch}. */
  long loaded;

  public LookAhead(KeyTable table) {
    this.table = table;
    values = table::shortValue;
  }

  public void beginTurn() { ahead = 0; }

  /** The first one is about to run. */
  public void before(Collection<RegionOperation> inbox) {
    if (--ahead > 0 || inbox.size() < 2 || !table.shared().gainsByPrefetch()) return;
    if (hashes == null) hashes = new int[OPERATIONS];
    int count = 0;
    ahead = 0;
    byte[] previous = null;
    for (RegionOperation operation : inbox) {
      byte[] key = operation.hints().firstKey();
      if (key != null && key != previous) hashes[count++] = table.hash(key);
      previous = key;
      if (++ahead == OPERATIONS) break;
    }
    loaded += table.prefetch(hashes, count);
    count = 0;
    Iterator<RegionOperation> again = inbox.iterator();
    for (int i = 0; i < ahead; i++) {
      byte[] key = again.next().hints().secondKey(values);
      if (key != null) hashes[count++] = table.hash(key);
    }
    loaded += table.prefetch(hashes, count);
  }
}
