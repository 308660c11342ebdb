package io.vertikv.redis.type;

import io.vertikv.redis.type.walk.PageCursor;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * A walk over the headers of a database, in the order of their places: slot, then position in the slot. A place is a
 * number that says where to go on, today or after a restart: keys come and go, their places stay.
 *
 * <p>Small values lie header by header, and the walk is one step each. Between two headers the walk seeks past the parts of a
 * large value, and after {@link #STEPS_MAX} parts that wait for the garbage collection.
 *
 * <p>A header that lies in a blob file is read only for its type or its TTL, or if {@link OverdueKeys} cannot tell that it is alive.
 */
public final class KeyScan implements AutoCloseable {
  /** All places are below: 14 bits of slot, 32 of position. */
  public static final long PLACES = (long) KeyHash.SLOTS << 32;
  /** A seek costs about as much as so many steps. */
  private static final int STEPS_MAX = 8;
  /** A page ends after so many rows that are no headers, such as the parts of deleted values. */
  private static final int GARBAGE_ROWS_MAX = 4096;
  /** The regions that one call passes share so many deleted rows, each by its part of the places. */
  public static final int DELETED_ROWS_OF_CALL_MAX = 1 << 15;
  /** The least share. A call passes at most 1,024 regions. */
  private static final int DELETED_ROWS_OF_REGION_MIN = 32;
  private static final int FAIR_STEPS = 16;
  /** How often a random key may turn out to be dead before the walk goes on to the next living one. */
  private static final int RANDOM_TRIES = 16;

  private final Tx tx;
  /** For a page, all of its database. */
  private final KeyRange range;
  private Cursor cursor;
  private byte[] at;
  /** Null: it was not read. */
  private Header header;
  /** Null until it is needed. */
  private OverdueKeys overdue;
  private int garbageRows;

  private KeyScan(Tx tx, KeyRange range) { this(tx, range, tx.scan(range, Direction.FORWARD)); }

  private KeyScan(Tx tx, KeyRange range, Cursor cursor) {
    this.tx = tx;
    this.range = range;
    this.cursor = cursor;
  }

  /** As {@link #from}, but it may end early among many deleted keys: see {@link #nextPlace}. */
  public static KeyScan page(Tx tx, int db, long place) {
    KeyRange database = RedisKeys.database(db);
    PageCursor.Layout layout = new PageCursor.Layout(PLACES, at -> startOf(db, at), KeyScan::placeOf, database.end());
    return new KeyScan(tx, database, new PageCursor(tx, layout, place));
  }

  /** Once {@link #next} has said false: where the walk goes on, or 0 if nothing is left. */
  public long nextPlace() {
    if (!(cursor instanceof PageCursor page)) return 0;
    if (page.nextPosition() != 0) return page.nextPosition();
    KeyRange region = tx.region().range();
    boolean endsInDatabase = !region.unbounded() && range.contains(region.end());
    if (!endsInDatabase || !beginsPlace(region.end())) return 0;
    // With 0 the call goes on in the next region, and may do as much work there.
    return page.wasSlow() || page.deletedPassed() > deletedRowsMax(region) ? placeOf(region.end()) : 0;
  }

  /** Of a region that ends in the database. */
  private long deletedRowsMax(KeyRange region) {
    long places = placeOf(region.end()) - (range.contains(region.start()) ? placeOf(region.start()) : 0);
    return Math.max(DELETED_ROWS_OF_REGION_MIN, DELETED_ROWS_OF_CALL_MAX * places / PLACES);
  }

  /** Headers from a place on, which is below {@link #PLACES}. */
  public static KeyScan from(Tx tx, int db, long place) {
    return new KeyScan(tx, RedisKeys.databaseFrom(db, (int) (place >>> 32), place & 0xFFFF_FFFFL));
  }

  /** False for a cursor that no walk has given out. */
  public static boolean isPlace(long cursor) {
    return cursor >= 0 && cursor < PLACES;
  }

  /** The least key that may lie at the place. */
  public static byte[] startOf(int db, long place) {
    return RedisKeys.databaseFrom(db, (int) (place >>> 32), place & 0xFFFF_FFFFL).start();
  }

  /** The place of any key of a database, or of the beginning of one. */
  public static long placeOf(byte[] key) {
    byte[] whole = Arrays.copyOf(key, Math.max(key.length, RedisKeys.PLACE_BYTES));
    return (long) RedisKeys.slotOf(whole) << 32 | RedisKeys.positionOf(whole);
  }

  /** True when no key of its place lies before it. */
  public static boolean beginsPlace(byte[] key) {
    return key.length <= RedisKeys.PLACE_BYTES;
  }

  /** Headers of one slot. */
  public static KeyScan slot(Tx tx, int db, int slot) {
    return new KeyScan(tx, RedisKeys.slot(db, slot));
  }

  /** Headers of a bounded range that lies in the databases. */
  static KeyScan within(Tx tx, KeyRange range) {
    return new KeyScan(tx, range);
  }

  /** To the next header, of a living key or a dead one. */
  public boolean next() {
    // Any number of deleted parts may follow the header of a large value.
    if (header != null && header.encoding().hasParts()) skipParts();
    header = null;
    int steps = 0;
    while (cursor.next()) {
      at = cursor.key();
      if (RedisKeys.isHeader(at) && !RedisKeys.isCatalog(at)) {
        if (!cursor.isValueUnread()) header = Header.decode(cursor.value());
        return true;
      }
      if (++garbageRows == GARBAGE_ROWS_MAX && cursor instanceof PageCursor page) page.end();
      if (++steps == STEPS_MAX) {
        skipParts();
        steps = 0;
      }
    }
    return false;
  }

  private void skipParts() {
    if (cursor instanceof PageCursor page) {
      page.skipPast(RedisKeys.behind(at));
      return;
    }
    cursor.close();
    cursor = tx.scan(new KeyRange(RedisKeys.behind(at), range.end()), Direction.FORWARD);
  }

  /** False when the key has expired and only its record is left. */
  public boolean alive() {
    if (header == null && overdue == null) overdue = new OverdueKeys(tx);
    if (header == null && overdue.provesAlive(at)) return true;
    if (!KeyEntry.isAlive(tx, at, header())) return false;
    if (header.expires()) tx.execution().reliesOnTtl(at, header.expireAtMillis());
    return true;
  }

  private Header header() {
    if (header == null) header = Header.decode(cursor.value());
    return header;
  }

  /** What the client calls the key. */
  public byte[] name() { return RedisKeys.keyOf(at).name(); }

  public ValueType type() { return header().type(); }

  int db() { return RedisKeys.keyOf(at).db(); }

  long expireAtMillis() { return header().expireAtMillis(); }

  public long place() { return (long) RedisKeys.slotOf(at) << 32 | RedisKeys.positionOf(at); }

  @Override
  public void close() { cursor.close(); }

  /** The name of some living key, or null when there is none. Keys alone in their slot are more likely than others. */
  public static byte[] any(Tx tx, int db, RandomGenerator random) {
    for (int i = 0; i < RANDOM_TRIES; i++) {
      byte[] start = startOf(db, random.nextLong(PLACES));
      long near = firstPlace(tx, new KeyRange(start, RedisKeys.database(db).end()));
      if (near < 0) near = firstPlace(tx, new KeyRange(startOf(db, 0), start));
      if (near < 0) return null;
      byte[] name = anyOfSlot(tx, db, near & -1L << 32, random);
      if (name != null) return name;
    }
    return firstAlive(tx, db);
  }

  /**
   * Hash tags put many keys into one slot, so the draw is repeated inside of it: a random position and some random steps
   * from there, which evens out the gaps between positions. Null when that one is dead.
   */
  private static byte[] anyOfSlot(Tx tx, int db, long slot, RandomGenerator random) {
    long start = slot | random.nextLong(1L << 32);
    int steps = random.nextInt(FAIR_STEPS);
    byte[] end = RedisKeys.slot(db, (int) (slot >>> 32)).end();
    while (true) {
      int before = steps;
      try (KeyScan scan = new KeyScan(tx, new KeyRange(startOf(db, start), end))) {
        while (scan.next()) {
          if (steps-- == 0) return scan.alive() ? scan.name() : null;
        }
      }
      if (start == slot && before == steps) return null;
      start = slot;
    }
  }

  private static long firstPlace(Tx tx, KeyRange range) {
    try (KeyScan scan = new KeyScan(tx, range)) {
      return scan.next() ? scan.place() : -1;
    }
  }

  private static byte[] firstAlive(Tx tx, int db) {
    try (KeyScan scan = from(tx, db, 0)) {
      while (scan.next()) if (scan.alive()) return scan.name();
      return null;
    }
  }
}
