package io.vertikv.redis.filter;

import io.vertikv.redis.datatype.sparse.SparseBytes;
import io.vertikv.redis.type.Slice;
import java.util.List;

/** What both kinds of filter answer. */
interface ItemFilter {
  /** See {@link SparseBytes#prefetching}. */
  Iterable<Slice> prefetching(List<Slice> items);

  /** False only if the item was never added, or was deleted. */
  boolean contains(Slice item);
}
