package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.engine.ReadTier;
import java.util.Arrays;
import org.rocksdb.PerfContext;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * One user's way through a range on an iterator of its own for that time. Moving an iterator that stands nowhere is
 * undefined in RocksDB, so the place is tracked here.
 */
final class RocksCursor implements EngineCursor {
  private enum Place {
    BEFORE_FIRST, AT_ENTRY, NOWHERE, CLOSED
  }

  private static final byte[] NO_BYTES = new byte[0];
  private static final int SCRATCH_BYTES = 256;
  private static final int SCRATCH_BYTES_MAX = 4096;
  /** A larger array is worth its allocation only after so many entries have not fitted. */
  private static final int MISFITS_OF_LONG_SCAN = 8;
  private static final int LONG_SCAN_SCRATCH_BYTES_MAX = 128 << 10;

  private final RocksReads reads;
  private final Family family;
  private final KeyRange range;
  private final ReadTier tier;
  private final Gate gate;
  private final BoundedIterator bounded;
  private final RocksIterator iterator;
  /** Copying an entry through this array is faster than letting native code allocate one. */
  private byte[] scratch = new byte[SCRATCH_BYTES];
  private int misfits;
  private Place place = Place.BEFORE_FIRST;
  private boolean cameBackwards;
  private boolean failed;
  /** The key at this place when it has been read and not yet given away. */
  private byte[] key;
  /** The last key that was sought or read; only a hint for compactions, since its owner may change it. */
  private byte[] passed;
  /** Null: see {@link #limitDeleted}. */
  private PerfContext counters;
  /** The thread's count at the start of the present move. Other cursors of the thread raise it between two moves. */
  private long deletedBefore;
  private long deleted;

  /** Takes the caller's place in the gate over. */
  RocksCursor(RocksReads reads, Family family, KeyRange range, ReadTier tier, Gate gate) throws RocksDBException {
    this.reads = reads;
    this.family = family;
    this.range = range;
    this.tier = tier;
    this.gate = gate;
    bounded = reads.iterator(family, range, tier);
    iterator = bounded.iterator();
  }

  @Override
  public boolean seek(byte[] target) {
    requireOpen();
    passed = target;
    beginMove();
    iterator.seek(target);
    cameBackwards = false;
    return arrived(true);
  }

  @Override
  public boolean seekBack(byte[] target) {
    requireOpen();
    passed = target;
    beginMove();
    iterator.seekForPrev(target);
    cameBackwards = bounded.isReusable();
    return arrived(false);
  }

  @Override
  public boolean next() {
    requireOpen();
    beginMove();
    switch (place) {
      case BEFORE_FIRST -> iterator.seekToFirst();
      case AT_ENTRY -> goOn();
      case NOWHERE, CLOSED -> {
        return false;
      }
    }
    return arrived(true);
  }

  @Override
  public boolean previous() {
    requireOpen();
    if (place != Place.AT_ENTRY) return false;
    beginMove();
    iterator.prev();
    return arrived(false);
  }

  @Override
  public void limitDeleted() {
    counters = reads.counters();
    deleted = 0;
  }

  @Override
  public long deletedPassed() { return deleted; }

  @Override
  public byte[] key() {
    requireEntry();
    byte[] given = key == null ? readKey() : key;
    key = null;
    passed = given;
    return given;
  }

  @Override
  public byte[] value() {
    int length = readValue();
    return length <= scratch.length ? Arrays.copyOf(scratch, length) : outgrown(iterator.value());
  }

  @Override
  public Span value(Span into) {
    int length = readValue();
    return into.of(length <= scratch.length ? scratch : outgrown(iterator.value()), 0, length);
  }

  /** No row of the clients' family is empty, so only a blob appears so. */
  @Override
  public boolean isValueUnread() {
    requireEntry();
    return family == Family.WRITE && reads.hasLazyBlobs() && iterator.value(NO_BYTES) == 0;
  }

  /** Copies what fits into the scratch array, and returns the value's length. */
  private int readValue() {
    requireEntry();
    int length = iterator.value(scratch);
    if (length > 0 || !reads.hasLazyBlobs()) return length;
    if (LazyBlobs.load(iterator)) return iterator.value(scratch);
    place = Place.NOWHERE;
    requireGoodStatus(true);
    throw new IllegalStateException("a blob was not loaded, and RocksDB names no reason");
  }

  private byte[] readKey() {
    int length = iterator.key(scratch);
    return length <= scratch.length ? Arrays.copyOf(scratch, length) : outgrown(iterator.key());
  }

  private byte[] outgrown(byte[] read) {
    int bytesMax = ++misfits < MISFITS_OF_LONG_SCAN ? SCRATCH_BYTES_MAX : LONG_SCAN_SCRATCH_BYTES_MAX;
    if (read.length <= bytesMax) scratch = new byte[Math.min(2 * read.length, bytesMax)];
    return read;
  }

  @Override
  public void close() {
    if (place == Place.CLOSED) return;
    place = Place.CLOSED;
    if (failed) bounded.close();
    else reads.done(family, tier, bounded);
    gate.leave();
  }

  /** An iterator with new bounds knows them for certain only after a seek forwards. */
  private void goOn() {
    if (cameBackwards) {
      byte[] here = iterator.key();
      iterator.seek(Arrays.copyOf(here, here.length + 1));
      cameBackwards = false;
    } else {
      iterator.next();
    }
  }

  private void beginMove() {
    if (counters != null) deletedBefore = counters.getInternalDeleteSkippedCount();
  }

  private boolean arrived(boolean forward) {
    if (counters != null) deleted += counters.getInternalDeleteSkippedCount() - deletedBefore;
    place = Place.NOWHERE;
    key = null;
    if (!iterator.isValid()) {
      requireGoodStatus(forward);
      return false;
    }
    if (bounded.isReusable()) {
      key = readKey();
      if (!range.contains(key)) return false;
    }
    if (deleted > RocksReads.SKIPPED_MAX) {
      reads.gaveUp(family, new RocksTombstones.Obstacle(ahead(forward), forward));
      throw NotInMemory.TOMBSTONES;
    }
    place = Place.AT_ENTRY;
    return true;
  }

  /** An iterator that stands nowhere is at the end, or could not go on: only its status tells. */
  private void requireGoodStatus(boolean forward) {
    try {
      iterator.status();
    } catch (RocksDBException e) {
      failed = true;
      RuntimeException failure = RocksFailures.ofRead(e);
      if (failure == NotInMemory.TOMBSTONES)
        reads.gaveUp(family, new RocksTombstones.Obstacle(ahead(forward), forward));
      throw failure;
    }
  }

  /** What is left of the range in the direction of the move. */
  private KeyRange ahead(boolean forward) {
    if (passed == null) return range;
    return range.intersect(forward ? new KeyRange(passed, range.end()) : new KeyRange(range.start(), passed));
  }

  private void requireEntry() {
    requireOpen();
    if (place != Place.AT_ENTRY) throw new IllegalStateException("cursor is not at an entry");
  }

  private void requireOpen() {
    if (place == Place.CLOSED) throw new IllegalStateException("cursor is closed");
  }
}
