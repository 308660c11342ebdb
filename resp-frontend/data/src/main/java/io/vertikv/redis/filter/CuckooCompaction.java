package io.vertikv.redis.filter;

import io.vertikv.redis.datatype.sparse.SparseBytes;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Slice;
import io.vertikv.txn.Tx;
import java.util.BitSet;

/** Moves fingerprints into free slots of older layers, and drops the last layers if they become empty. */
final class CuckooCompaction {
  /** It may rewrite the whole filter in one transaction, so larger filters keep their layers. */
  private static final int BYTES_MAX = 1 << 20;
  private static final CommandError TOO_LARGE = new CommandError(
      "ERR compaction is limited to filters of " + (BYTES_MAX >> 20) + " MiB");
  private static final double DELETED_SHARE_MAX = 0.1;

  private final CuckooShape shape;
  private final byte[] slots;
  /** By offset. No slot of a layer is freed while fingerprints still move into that layer. */
  private final BitSet fullBuckets = new BitSet();

  private CuckooCompaction(CuckooShape shape, byte[] slots) {
    this.shape = shape;
    this.slots = slots;
  }

  static void afterDelete(Tx tx, StoredFilter<CuckooShape> filter) {
    CuckooShape shape = filter.shape();
    // The count is negative if loaded chunks held more items than their header said. Redis reads it as a huge number.
    if (shape.layers() == 1 || shape.items() < 0 || shape.deletes() <= shape.items() * DELETED_SHARE_MAX) return;
    if (shape.sizeBytes() <= BYTES_MAX) run(tx, filter, false);
    else shape.resetDeletes();
  }

  /** @param allLayers false: it stops after the first layer that keeps a fingerprint */
  static void run(Tx tx, StoredFilter<CuckooShape> filter, boolean allLayers) {
    CuckooShape shape = filter.shape();
    shape.resetDeletes();
    if (shape.layers() == 1) return;
    if (shape.sizeBytes() > BYTES_MAX) throw TOO_LARGE;
    tx.execution().spend(shape.sizeBytes() * shape.layers() / SparseBytes.ROW_BYTES);
    CuckooCompaction compaction = new CuckooCompaction(shape, filter.bytes().read(0, (int) shape.sizeBytes()));
    for (int layer = shape.layers() - 1; layer > 0; layer--) {
      if (compaction.drain(layer) && layer == shape.layers() - 1) shape.removeLayer();
      else if (!allLayers) break;
    }
    filter.bytes().write(0, Slice.of(compaction.slots));
  }

  /** True if the layer is empty afterwards. */
  private boolean drain(int layer) {
    boolean empty = true;
    int start = (int) shape.start(layer);
    for (int slot = start; slot < shape.end(layer); slot++) {
      if (slots[slot] == Fingerprint.FREE) continue;
      // Older layers are not larger, so the number of the bucket has all bits of the hash that they need.
      Fingerprint item = new Fingerprint(slots[slot] & 0xFF, (slot - start) / shape.bucketSize());
      if (placeBefore(layer, item)) slots[slot] = Fingerprint.FREE;
      else empty = false;
    }
    return empty;
  }

  private boolean placeBefore(int layer, Fingerprint item) {
    for (int older = 0; older < layer; older++)
      if (place(older, item.hash(), item.value()) || place(older, item.otherHash(), item.value())) return true;
    return false;
  }

  private boolean place(int layer, long hash, int value) {
    int bucket = (int) shape.bucket(layer, hash);
    if (fullBuckets.get(bucket)) return false;
    for (int slot = bucket; slot < bucket + shape.bucketSize(); slot++) {
      if (slots[slot] != Fingerprint.FREE) continue;
      slots[slot] = (byte) value;
      return true;
    }
    fullBuckets.set(bucket);
    return false;
  }
}
