package io.vertikv.transfer.load;

import io.vertikv.redis.type.ValueType;
import io.vertikv.store.bytes.Bytes;
import java.util.HashSet;
import java.util.Set;

/**
 * The keys of an append only file that were left out for their type, as far as later commands may read them. A name is never forgotten and counts in all
 * databases, so the answers may say yes wrongly, but never no. For one thread.
 */
final class SkippedKeys {
  /** With more, every name counts as skipped. */
  static final long NAME_BYTES_MAX = 32 << 20;
  private static final int BYTES_PER_NAME = 100;
  /** Only these are read by name by the commands of another type. */
  private static final Set<ValueType> COLLECTIONS = Set.of(ValueType.LIST, ValueType.SET, ValueType.ZSET);

  private final Set<ValueType> types = new HashSet<>();
  private final Set<Bytes> names = new HashSet<>();
  private long nameBytes;

  void add(byte[] key, ValueType type) {
    types.add(type);
    if (COLLECTIONS.contains(type)) addName(key);
  }

  /** Follows a value to another name. */
  void copy(byte[] from, byte[] to) { if (mayHaveCollection(from)) addName(to); }

  private void addName(byte[] key) {
    if (nameBytes <= NAME_BYTES_MAX && names.add(Bytes.of(key))) nameBytes += BYTES_PER_NAME + key.length;
  }

  boolean hasAny(ValueType type) { return types.contains(type); }

  boolean mayHaveCollection(byte[] key) { return nameBytes > NAME_BYTES_MAX || names.contains(Bytes.of(key)); }
}
