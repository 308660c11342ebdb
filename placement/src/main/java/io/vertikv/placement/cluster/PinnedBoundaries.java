package io.vertikv.placement.cluster;

import io.vertikv.store.bytes.Bytes;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The keys at which an administrator has split regions. The scheduler merges no regions across them. Immutable. */
public record PinnedBoundaries(NavigableSet<Bytes> keys) {
  /** Of all keys together; the whole state is written with each change. */
  public static final int BYTES_MAX = 256 << 10;
  public static final PinnedBoundaries NONE = new PinnedBoundaries(new TreeSet<>());

  /** @throws IllegalArgumentException if the keys take more than {@link #BYTES_MAX} */
  public PinnedBoundaries {
    keys = Collections.unmodifiableNavigableSet(new TreeSet<>(keys));
    if (bytes(keys) > BYTES_MAX)
      throw new IllegalArgumentException("the pinned boundaries would take more than " + BYTES_MAX
          + " bytes: release some with `vertikv ctl merge --unpin`");
  }

  private static long bytes(NavigableSet<Bytes> keys) { return keys.stream().mapToLong(Bytes::length).sum(); }

  /** The bytes that further keys may take. */
  public long freeBytes() { return BYTES_MAX - bytes(keys); }

  public boolean contains(Bytes key) {
    return keys.contains(key);
  }

  PinnedBoundaries with(List<Bytes> changed, boolean pinned) {
    NavigableSet<Bytes> next = new TreeSet<>(keys);
    changed.forEach(pinned ? next::add : next::remove);
    return new PinnedBoundaries(next);
  }
}
