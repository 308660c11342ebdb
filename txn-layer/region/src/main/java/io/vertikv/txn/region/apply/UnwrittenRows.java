package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.BufferedTx;
import io.vertikv.txn.ChainedCursor;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.change.CommittedWrite;
import io.vertikv.txn.mvcc.CommitRecord;
import io.vertikv.txn.mvcc.MvccCursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A region's rows as they will be when the engine has the batch that is being filled. Of the apply thread; blocks.
 *
 * <p>Most entries are applied without a read, so only their positions in the batch are noted. A read first indexes the rows at
 * the positions noted since the last one.
 */
final class UnwrittenRows implements CommittedWrite.Rows {
  private static final byte[] GONE = new byte[0];

  /** Positions in the batch, which other regions write too. */
  private record Section(int from, int to) {}

  private final EngineReader engine;
  /** {@link CommitRecord}s; {@link #GONE}: deleted. */
  private final NavigableMap<byte[], byte[]> records = new TreeMap<>(Arrays::compareUnsigned);
  private final List<KeyRange> deleted = new ArrayList<>();
  private List<Section> unindexed = new ArrayList<>();
  /** Null: the engine has all rows. */
  private EngineBatch followed;
  private int sectionStart;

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
    records.clear();
    deleted.clear();
    // Not cleared: that keeps all the room that a larger batch once needed.
    if (!unindexed.isEmpty()) unindexed = new ArrayList<>();
  }

  /** The region's writes follow in the batch. */
  void beginWrites() { sectionStart = followed.sizeBytes(); }

  /** Reads see the writes so far. */
  void publishWrites() {
    unindexed.add(new Section(sectionStart, followed.sizeBytes()));
    beginWrites();
  }

  private void index() {
    if (unindexed.isEmpty()) return;
    Indexer indexer = new Indexer();
    for (Section section : unindexed) followed.forEach(section.from, section.to, indexer);
    unindexed = new ArrayList<>();
  }

  private final class Indexer implements EngineBatch.Visitor {
    @Override
    public void put(Family family, byte[] key, byte[] record) {
      if (family == Family.WRITE) records.put(key, record);
    }

    @Override
    public void delete(Family family, byte[] key) { put(family, key, GONE); }

    @Override
    public void deleteOnce(Family family, byte[] key) { delete(family, key); }

    @Override
    public void deleteRange(Family family, KeyRange range) {
      if (family != Family.WRITE) return;
      BufferedTx.part(records, range).clear();
      deleted.add(range);
    }
  }

  /** Null: absent. */
  byte[] record(byte[] key) {
    index();
    byte[] record = records.get(key);
    if (record != null) return record == GONE ? null : record;
    return isInDeletedRange(key) ? null : engine.get(Family.WRITE, key, ReadTier.DISK);
  }

  boolean isInDeletedRange(byte[] key) {
    index();
    for (KeyRange range : deleted) if (range.contains(key)) return true;
    return false;
  }

  /** The {@link CommitRecord}s of a range; null: they exceed a limit. */
  Map<Bytes, byte[]> recordsIn(KeyRange range, int rowsMax, long bytesMax) {
    index();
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
    BufferedTx.part(records, range).forEach((key, record) -> {
      if (record == GONE) found.remove(Bytes.of(key));
      else found.put(Bytes.of(key), record);
    });
    return found;
  }

  /** A view in which these ranges are empty. Their rows stay here, because history may still have to keep them. */
  CommittedWrite.Rows without(List<KeyRange> gone) {
    if (gone.isEmpty()) return this;
    return new CommittedWrite.Rows() {
      @Override
      public byte[] get(byte[] key) {
        for (KeyRange range : gone) if (range.contains(key)) return null;
        return UnwrittenRows.this.get(key);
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
    index();
    List<OverlayCursor.Entry> above = new ArrayList<>();
    BufferedTx.part(records, range).forEach(
        (key, record) -> above.add(new OverlayCursor.Entry(key, record == GONE ? null : CommitRecord.value(record))));
    Cursor below = ChainedCursor.without(deleted, range, direction,
        piece -> new MvccCursor(engine, piece, direction, ReadTier.DISK));
    return new OverlayCursor(direction == Direction.FORWARD ? above : above.reversed(), below, direction);
  }
}
