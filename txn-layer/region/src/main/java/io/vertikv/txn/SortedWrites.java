package io.vertikv.txn;

import io.vertikv.store.bytes.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The writes of a {@link BufferedTx}. As long as their keys rise, as in a load, they are a list, and a write or a miss takes one comparison.
 * After {@link #packFromHere}, all but the newest rows of that list are {@link PackedRows}.
 */
final class SortedWrites {
  /** The value of a deleted key, by identity. */
  static final byte[] DELETED = new byte[0];
  /** Small enough for its rows to be garbage before the collector has met them. */
  private static final int CHUNK_BYTES = 32 << 10;

  private final NavigableMap<byte[], byte[]> tree = new TreeMap<>(Arrays::compareUnsigned);
  /** Empty once the tree is used. */
  private List<OverlayCursor.Entry> rising = new ArrayList<>(0);
  /** The rows before {@link #rising}, which is then not empty; null: there are none. */
  private PackedRows packed;
  private boolean packs;
  /** About what {@link #rising} holds. */
  private long risingBytes;

  /** The writes that follow are expected to rise. Packing ends with the first one that does not, or that deletes. */
  void packFromHere() {
    packs = tree.isEmpty() && rising.isEmpty();
  }

  /** Null: it was not written. */
  byte[] get(byte[] key) {
    int order = afterLast(key);
    if (order < 0) return tree().get(key);
    return order == 0 ? rising.getLast().value() : null;
  }

  /** Returns what it has replaced, or null. */
  byte[] put(byte[] key, byte[] value) {
    int order = afterLast(key);
    if (order < 0) return tree().put(key, value);
    byte[] before = order == 0 ? rising.removeLast().value() : null;
    packs &= value != DELETED;
    if (packs && order > 0 && risingBytes >= CHUNK_BYTES) packRising();
    rising.add(new OverlayCursor.Entry(key, value));
    risingBytes += key.length + value.length;
    return before;
  }

  private void packRising() {
    if (packed == null) packed = new PackedRows();
    packed.add(rising);
    rising.clear();
    risingBytes = 0;
  }

  /** True if the key of the last write is above all others, and the writes are still a list. */
  boolean isRising() {
    return !rising.isEmpty();
  }

  /** Negative also while the tree is used. */
  private int afterLast(byte[] key) {
    if (!rising.isEmpty()) return Arrays.compareUnsigned(key, rising.getLast().key());
    return tree.isEmpty() ? 1 : -1;
  }

  /** All writes; it may be changed. */
  NavigableMap<byte[], byte[]> tree() {
    if (rising.isEmpty()) return tree;
    for (OverlayCursor.Entry write : packed == null ? rising : list()) tree.put(write.key(), write.value());
    rising = new ArrayList<>(0);
    forgetPacked();
    return tree;
  }

  /** A copy, in order. */
  List<OverlayCursor.Entry> list() {
    if (packed == null) return unpackedList();
    List<OverlayCursor.Entry> all = new ArrayList<>();
    packed.forEach((key, value) -> all.add(new OverlayCursor.Entry(key.toByteArray(), value.toByteArray())));
    all.addAll(rising);
    return all;
  }

  private List<OverlayCursor.Entry> unpackedList() {
    List<OverlayCursor.Entry> all = new ArrayList<>(rising);
    tree.forEach((key, value) -> all.add(new OverlayCursor.Entry(key, value)));
    return all;
  }

  /** All writes; null unless there are some, all lie in the range, and none deletes. */
  PackedRows packedWithin(KeyRange range) {
    List<OverlayCursor.Entry> rest = unpackedList();
    if (rest.isEmpty() || !range.contains(packed == null ? rest.getFirst().key() : packed.range().start())
        || !range.contains(rest.getLast().key()))
      return null;
    for (OverlayCursor.Entry write : rest) if (write.value() == DELETED) return null;
    return (packed == null ? new PackedRows() : packed.copy()).add(rest);
  }

  void clear() {
    tree.clear();
    rising.clear();
    forgetPacked();
  }

  private void forgetPacked() {
    packed = null;
    packs = false;
    risingBytes = 0;
  }
}
