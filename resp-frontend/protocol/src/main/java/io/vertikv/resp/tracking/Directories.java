package io.vertikv.resp.tracking;

import io.vertikv.redis.type.KeyHash;
import io.vertikv.store.bytes.Bytes;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Says which store has the {@link KeyDirectory} of a key. The choice depends only on the key's slot and the cluster's stores, so splits,
 * merges and changes of leaders move no subscriptions. Immutable.
 *
 * @param stores the ids of all stores, in rising order; empty if the cluster's version has no directories
 */
record Directories(List<Long> stores) {
  static final Directories NONE = new Directories(List.of());

  static Directories of(long self, Collection<Long> others) {
    return new Directories(Stream.concat(Stream.of(self), others.stream()).sorted().toList());
  }

  boolean exist() { return !stores.isEmpty(); }

  long storeOf(Bytes name) { return stores.get(KeyHash.slot(name.array()) % stores.size()); }

  /** A hash by which two stores check that they choose the same directories. It is 0 only for {@link #NONE}. */
  long digest() {
    if (!exist()) return 0;
    long digest = 0;
    for (long store : stores) digest = Long.rotateLeft((digest + store + 1) * 0x9E37_79B9_7F4A_7C15L, 29);
    return digest | 1;
  }
}
