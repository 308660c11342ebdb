package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.ChainedCursor;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.change.CommittedWrite;
import io.vertikv.txn.mvcc.CommitRecord;
import io.vertikv.txn.mvcc.MvccCursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A region's rows as they will be when the engine has the batch that is being filled. Of the apply thread; blocks. */
final class UnwrittenRows implements CommittedWrite.Rows {
  private static final byte[] GONE = new byte[0];

  private final EngineReader engine;
  /** {@link CommitRecord}s; {@link #GONE}: deleted. */
  private Map<Bytes, byte[]> records = new HashMap<>();
  private final List<KeyRange> deleted = new ArrayList<>();
  /** Null: the engine has all rows. */
  private EngineBatch followed;
  /** The batch has writes that were not told. */
  private boolean behind;
  /** The same, but only for keys that are not raw. */
  private boolean onlyRawKeys;

  UnwrittenRows(EngineReader engine) { this.engine = engine; }

  /** The rows are dropped with the batch: each idle region would otherwise keep a copy of its last one. */
  void follow(EngineBatch batch) {
    if (followed == batch) return;
    followed = batch;
    batch.whenCleared(() -> {
      followed = null;
      forget();
    });
    forget();
  }

  private void forget() {
    // Not cleared: that walks through all the room that a larger batch once needed.
    if (!records.isEmpty()) records = new HashMap<>();
    deleted.clear();
    behind = false;
    onlyRawKeys = false;
  }

  /** Nobody tells of the writes that follow: most of the time nobody asks. */
  void skip() { behind = true; }

  /** Like {@link #catchUp}, when only raw keys are asked for and told from here on. */
  void catchUpOnRawKeys(EngineBatch batch, KeyRange region) {
    if (behind) catchUp(batch, region);
    onlyRawKeys = true;
  }

  /** Before anybody asks, or tells again. */
  void catchUp(EngineBatch batch, KeyRange region) {
    if (!behind && !onlyRawKeys) return;
    forget();
    batch.forEach(new EngineBatch.Visitor() {
      @Override
      public void put(Family family, byte[] key, byte[] record) {
        if (family == Family.WRITE && region.contains(key)) records.put(Bytes.of(key), record);
      }

      @Override
      public void delete(Family family, byte[] key) { put(family, key, GONE); }

      @Override
      public void deleteOnce(Family family, byte[] key) { delete(family, key); }

      @Override
      public void deleteRange(Family family, KeyRange range) {
        if (family == Family.WRITE) deleteAll(range);
      }
    });
  }

  /** @param record null: it is deleted */
  void write(byte[] key, byte[] record) {
    records.put(Bytes.of(key), record == null ? GONE : record);
  }

  void deleteAll(KeyRange range) {
    records.keySet().removeIf(key -> range.contains(key.array()));
    deleted.add(range);
  }

  /** Null: absent. */
  byte[] record(byte[] key) {
    byte[] record = records.get(Bytes.of(key));
    if (record != null) return record == GONE ? null : record;
    return isInDeletedRange(key) ? null : engine.get(Family.WRITE, key, ReadTier.DISK);
  }

  boolean isInDeletedRange(byte[] key) {
    for (KeyRange range : deleted) if (range.contains(key)) return true;
    return false;
  }

  /** The {@link CommitRecord}s of a range; null: they exceed a limit. */
  Map<Bytes, byte[]> recordsIn(KeyRange range, int rowsMax, long bytesMax) {
    Map<Bytes, byte[]> found = new LinkedHashMap<>();
    long bytes = 0;
    for (KeyRange piece : range.without(deleted)) {
      try (EngineCursor stored = engine.cursor(Family.WRITE, piece, ReadTier.DISK)) {
        while (stored.next()) {
          byte[] key = stored.key();
          byte[] record = stored.value();
          found.put(Bytes.of(key), record);
          bytes += key.length + record.length;
          if (found.size() > rowsMax || bytes > bytesMax) return null;
        }
      }
    }
    records.forEach((key, record) -> {
      if (record == GONE) found.remove(key);
      else if (range.contains(key.array())) found.put(key, record);
    });
    return found;
  }

  /** A view in which these ranges are empty. Their rows stay here, because history may still have to keep them. */
  CommittedWrite.Rows without(List<KeyRange> gone) {
    if (gone.isEmpty()) return this;
    return new CommittedWrite.Rows() {
      @Override
      public byte[] get(byte[] key) {
        return gone.stream().anyMatch(range -> range.contains(key)) ? null : UnwrittenRows.this.get(key);
      }

      @Override
      public Cursor scan(KeyRange range, Direction direction) {
        return ChainedCursor.without(gone, range, direction, piece -> UnwrittenRows.this.scan(piece, direction));
      }
    };
  }

  @Override
  public byte[] get(byte[] key) {
    byte[] record = record(key);
    return record == null ? null : CommitRecord.value(record);
  }

  @Override
  public Cursor scan(KeyRange range, Direction direction) {
    List<OverlayCursor.Entry> above = new ArrayList<>();
    records.forEach((key, record) -> {
      if (range.contains(key.array()))
        above.add(new OverlayCursor.Entry(key.array(), record == GONE ? null : CommitRecord.value(record)));
    });
    above.sort(Comparator.comparing(OverlayCursor.Entry::key, Arrays::compareUnsigned));
    Cursor below = ChainedCursor.without(deleted, range, direction,
        piece -> new MvccCursor(engine, piece, direction, ReadTier.DISK));
    return new OverlayCursor(direction == Direction.FORWARD ? above : above.reversed(), below, direction);
  }
}
