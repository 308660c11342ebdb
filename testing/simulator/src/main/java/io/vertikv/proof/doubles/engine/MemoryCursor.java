package io.vertikv.proof.doubles.engine;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.rocks.RocksConfig;
import java.util.Arrays;
import java.util.function.Consumer;

/** A cursor over one tree. */
final class MemoryCursor implements EngineCursor {
  private enum Place {
    BEFORE_FIRST, AT_ENTRY, NOWHERE, CLOSED
  }

  private final SortedTree tree;
  private final Family family;
  private final KeyRange range;
  private final ReadTier tier;
  private final ColdKeys cold;
  private final Consumer<byte[]> loadBlob;
  private Place place = Place.BEFORE_FIRST;
  private SortedTree entry;

  MemoryCursor(SortedTree tree, Family family, KeyRange range, ReadTier tier, ColdKeys cold,
      Consumer<byte[]> loadBlob) {
    if (tier == ReadTier.FLUSHED) throw new IllegalArgumentException("a cursor cannot skip memtables");
    this.tree = tree;
    this.family = family;
    this.range = range;
    this.tier = tier;
    this.cold = cold;
    this.loadBlob = loadBlob;
  }

  @Override
  public boolean seek(byte[] key) {
    requireOpen();
    byte[] from = Arrays.compareUnsigned(key, range.start()) < 0 ? range.start() : key;
    return moveTo(SortedTree.after(tree, from, true), from);
  }

  @Override
  public boolean seekBack(byte[] key) {
    requireOpen();
    boolean behind = !range.unbounded() && Arrays.compareUnsigned(key, range.end()) >= 0;
    byte[] from = behind ? range.end() : key;
    return moveTo(SortedTree.before(tree, from, !behind), from);
  }

  @Override
  public boolean next() {
    requireOpen();
    if (place == Place.BEFORE_FIRST) return seek(range.start());
    if (place == Place.NOWHERE) return false;
    return moveTo(SortedTree.after(tree, entry.key(), false), entry.key());
  }

  @Override
  public boolean previous() {
    requireOpen();
    if (place != Place.AT_ENTRY) return false;
    return moveTo(SortedTree.before(tree, entry.key(), false), entry.key());
  }

  @Override
  public byte[] key() { return current().key().clone(); }

  @Override
  public byte[] value() {
    if (isValueUnread()) {
      // As in RocksDB, a cursor whose blob cannot be loaded stands nowhere.
      place = Place.NOWHERE;
      loadBlob.accept(entry.key().clone());
      place = Place.AT_ENTRY;
    }
    return current().value().clone();
  }

  /** As if blob files began at the lowest size that a node accepts. */
  @Override
  public boolean isValueUnread() {
    return family == Family.WRITE && current().value().length >= RocksConfig.BLOB_BYTES_MIN;
  }

  @Override
  public void close() {
    place = Place.CLOSED;
    entry = null;
  }

  /** To an entry of the range, or nowhere; what the move had to look at must be in memory. */
  private boolean moveTo(SortedTree found, byte[] from) {
    place = Place.NOWHERE;
    entry = null;
    boolean inside = found != null && range.contains(found.key());
    cold.touch(family, inside ? found.key() : from, tier);
    if (!inside) return false;
    place = Place.AT_ENTRY;
    entry = found;
    return true;
  }

  private SortedTree current() {
    requireOpen();
    if (place != Place.AT_ENTRY) throw new IllegalStateException("cursor is not at an entry");
    return entry;
  }

  private void requireOpen() {
    if (place == Place.CLOSED) throw new IllegalStateException("cursor is closed");
  }
}
