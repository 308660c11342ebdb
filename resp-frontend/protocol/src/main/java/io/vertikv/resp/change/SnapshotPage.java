package io.vertikv.resp.change;

import io.vertikv.redis.datatype.DataType;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.index.CatalogDiff;
import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.replay.FixedExpiry;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.RedisUnits;
import io.vertikv.redis.type.ShortBound;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One page of a snapshot, within a region: the commands that make its keys at a copy. Keys whose time is over are among them, since the clock that
 * decides is the leader's, and a change behind the snapshot may still build on them.
 */
final class SnapshotPage {
  private static final int ROWS_MAX = 4_000;
  /** A page's buffers stay below 512 KiB. Larger arrays start cycles of the garbage collector, whose pauses the node's clients would feel. */
  private static final int BYTES_MAX = 224 << 10;
  /** Above the longest key of TiKV's clients, with its escapes. */
  private static final int WHOLE_ROW_BYTES_MAX = 32 << 10;

  private final Tx tx;
  private final SnapshotCursor start;
  private final KeyRange range;
  private final int[] stored;
  private final List<RespReply> commands = new ArrayList<>();
  private long rows;
  private long bytes;
  /** Null: the page has room. */
  private SnapshotCursor next;

  private SnapshotPage(Tx tx, SnapshotCursor start, int[] stored) {
    this.tx = FixedExpiry.none(tx);
    this.start = start;
    range = tx.region().range().intersect(start.rest());
    this.stored = stored;
  }

  /** The next cursor or null, and the commands. @param stored see {@link RedisChanges#storedDatabases} */
  static List<RespReply> read(Tx tx, SnapshotCursor start, int[] stored) {
    SnapshotPage page = new SnapshotPage(tx, start, stored);
    for (byte[] from = page.range.start(); from != null && page.range.contains(from);) from = page.scan(from);
    if (page.next == null && !Arrays.equals(page.range.end(), start.rest().end()))
      page.next = page.inNextRegion();
    return List.of(page.next == null ? RespReply.NIL : page.next.toReply(), RespReply.array(page.commands));
  }

  private KeyRange from(byte[] key) { return new KeyRange(key, start.rest().end()); }

  /** A region may have been split between a short cursor and the header that it stands for. */
  private SnapshotCursor inNextRegion() {
    return rows == 0 && continuesValueAt(range.end())
        ? new SnapshotCursor(from(range.end()), start.offset(), start.position())
        : SnapshotCursor.at(from(range.end()));
  }

  /** The value is gone if its database was flushed during a scan that outlasts that, and the next row then lies at another place. */
  private boolean continuesValueAt(byte[] firstRow) {
    int differs = Arrays.mismatch(start.rest().start(), firstRow);
    return start.offset() != KeyPart.NEW && (differs < 0 || differs >= RedisKeys.PLACE_BYTES);
  }

  /** Only Redis keys and raw keys can be long. Other rows stay whole, because their key spaces parse a bound. */
  private byte[] shortened(byte[] row, byte[] last) {
    if (row.length <= WHOLE_ROW_BYTES_MAX || !tx.supports(Feature.SHORT_CURSORS)) return row;
    return Arrays.copyOf(row, Math.max(RedisKeys.PLACE_BYTES, ShortBound.between(last, row).length));
  }

  private boolean isFull() { return rows >= ROWS_MAX || bytes >= BYTES_MAX; }

  /** Goes on as long as each key is one row. Returns where to go on behind another; null: the page is complete. */
  private byte[] scan(byte[] from) {
    try (Cursor cursor = tx.scan(new KeyRange(from, range.end()), Direction.FORWARD)) {
      for (byte[] last = from; cursor.next();) {
        byte[] key = cursor.key();
        if (isFull() && boundBefore(key, last) instanceof byte[] bound) {
          next = SnapshotCursor.at(from(bound));
          return null;
        }
        byte[] before = last;
        last = key;
        rows++;
        if (RedisKeys.isOfKey(key)) {
          Header header = Header.decode(cursor.value());
          parts(RedisKeys.keyOf(key), header, before);
          if (header.encoding().hasParts()) return next == null ? RedisKeys.after(key) : null;
        } else if (RedisKeys.isCatalog(key)) {
          // One page has all of them, so that no loader gets an alias without its index.
          int db = RedisChanges.numberOf(RedisKeys.databaseAt(key), stored);
          CatalogDiff.creating(db, IndexCatalog.decode(cursor.value())).forEach(this::add);
        } else if (RedisUnits.INSTANCE.contains(key) && !RedisKeys.isHeader(key)) {
          // Rows that no header names.
          return RedisKeys.behind(key);
        } else if (RedisChanges.commandFor(key, cursor.value()) instanceof WriteCommand command) {
          add(command);
        }
      }
    }
    return null;
  }

  /**
   * Where the next page can begin, behind {@code last}. Clients send that bound back as text, so it leaves out the names of keys and members,
   * which may be as long as an argument. Null: the row is one that no header names, and can be skipped on this page.
   */
  private byte[] boundBefore(byte[] row, byte[] last) {
    if (!RedisUnits.INSTANCE.contains(row)) return shortened(row, last);
    byte[] place = Arrays.copyOf(row, RedisKeys.PLACE_BYTES);
    if (Arrays.compareUnsigned(place, last) > 0) return place;
    return RedisKeys.isHeader(row) ? shortened(row, last) : null;
  }

  /** @param before the row before the key's header, or where the scan began */
  private void parts(Key key, Header header, byte[] before) {
    DataType type = DataTypes.of(header);
    SnapshotCursor at = rows == 1 && continuesValueAt(key.header())
        ? start
        : SnapshotCursor.at(from(shortened(key.header(), before)));
    do {
      DataType.Part part = type.readPart(tx, key, header, Math.max(0, at.offset()), at.position());
      add(key, at.offset(), part.position() == null ? header.expireAtMillis() : 0, part.value());
      rows += part.count();
      at = part.position() == null
          ? null
          : new SnapshotCursor(at.rest(), Math.max(0, at.offset()) + part.count(), part.position());
    } while (at != null && !isFull());
    next = at;
  }

  private void add(Key key, long offset, long expireAtMillis, RdbValue value) {
    add(new KeyPart(RedisChanges.numberOf(key.db(), stored), key.name(), offset, expireAtMillis,
        RdbPayload.encode(value)).toCommand());
  }

  private void add(WriteCommand command) {
    bytes += command.bytes();
    commands.add(command.toReply());
  }
}
