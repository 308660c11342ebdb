package io.vertikv.redis.type;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.OrderedBytes;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Every key that Redis data uses. All keys of one Redis key share a prefix, so they lie together:
 *
 * <pre>
 * d | db u16 | slot u16 | position u32 | esc(key) | 00                                         header
 * d | db u16 | slot u16 | position u32 | esc(key) | 01 | generation u64 | position u32 | sub   hash field, set or zset member
 * d | db u16 | slot u16 | position u32 | esc(key) | 01 | generation u64 | index u64            list block, string segment
 * d | db u16 | slot u16 | position u32 | esc(key) | 01 | generation u64 | ...                  part of a stream, see its package
 * d | db u16 | slot u16 | position u32 | esc(key) | 02 | generation u64 | place               zset score block
 * d | db u16 | slot u16 | position u32 | esc(key) | 03 | generation u64 | level u8 | part u8 | place  zset rank node
 * d | db u16 | slot u16 | position u32 | esc(key) | 04 | generation u64                        garbage task: only reminded of
 * d | db u16 | slot u16 | position u32 | esc(key) | 04 | generation u64 | from sized | until   the same for a range of its elements
 * d | db u16 | slot u16 | position u32 | esc(key) | 05 | name                                  record of a transaction over several regions
 * d | db u16 | slot u16 | position u32 | esc(key) | 06 | generation u64                        stage record: no header names these rows yet
 * d | db u16 | slot u16 | position u32 | esc(key) | 07 | generation u64 | number u64           task of a large removal: only reminded of
 * d | db u16 | 4000 | 00000000 | esc("") | 00                                                  the catalog of the database's indexes
 * m | name                                                                                     the keyspace's own records
 * </pre>
 *
 * Database 65535 is the server's own: no client can choose it. It has no counters, and FLUSHALL leaves it.
 *
 * A place is where a member of a sorted set lies in the order of scores, {@code ord(score) | member}, or where a part of that
 * order begins: the beginning of such a string.
 *
 * <p>The positions are hashes ({@link KeyHash#position}): keys of a slot and elements of a collection lie in hash order. So a
 * SCAN cursor is a number that stays valid for ever, and a random element is one seek away. Redis promises no order that
 * this could break.
 */
public final class RedisKeys {
  private static final byte DATA = 'd';
  private static final byte META = 'm';
  public static final byte HEADER = 0;
  private static final byte ELEMENT = 1;
  private static final byte SCORES = 2;
  private static final byte RANKS = 3;
  private static final byte GARBAGE = 4;
  private static final byte STAGE = 6;
  private static final byte REMOVAL = 7;
  /** Tag, db, slot, position. */
  private static final int FIXED = 1 + 2 + 2 + 4;
  /** So many bytes of a key say its place in its database. */
  public static final int PLACE_BYTES = FIXED;
  private static final byte[] NOTHING = new byte[0];
  private static final byte[] FIRST = {DATA};
  private static final byte[] LAST = {DATA, -1, -1, -1, -1, -1, -1, -1, -1};
  /** For keys that belong to the server and take part in transactions as those of clients do. */
  private static final int OWN_DATABASE = 0xFFFF;
  private static final int SLOT_AT = 3;
  private static final int POSITION_AT = 5;
  private static final int GENERATION = 8;
  /** The first byte of a slot that no key has. */
  private static final byte CATALOG_SLOT = KeyHash.SLOTS >> 8;
  private static final int CATALOG_BYTES = FIXED + OrderedBytes.TERMINATOR_BYTES + 1;
  private static final VarHandle U32 = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle U64 = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private RedisKeys() {}

  public static byte[] header(int db, byte[] key) {
    byte[] bytes = prefixed(db, key, 1);
    bytes[bytes.length - 1] = HEADER;
    return bytes;
  }

  /** An element of a hash, set or sorted set, at its hash position. */
  public static byte[] element(Key key, long generation, byte[] sub) {
    byte[] bytes = row(key, ELEMENT, generation, Integer.BYTES, sub);
    putInt(bytes, withinOffset(key), KeyHash.position(sub, 0, sub.length));
    return bytes;
  }

  /** Where in an element's key the field or member begins; it goes to the end. */
  public static int subOffset(Key key) {
    return withinOffset(key) + Integer.BYTES;
  }

  /** The field or member in an element's key. */
  public static byte[] subOf(Key key, byte[] element) {
    return Arrays.copyOfRange(element, subOffset(key), element.length);
  }

  /** Where the element lies, 0 to 2^32 - 1. */
  public static long positionOf(Key key, byte[] element) {
    return new ByteReader(element, withinOffset(key), 4).u32() & 0xFFFF_FFFFL;
  }

  /** A part found by number: list block, string segment. Numbers are ordered as unsigned. */
  public static byte[] numbered(Key key, long generation, long number) {
    byte[] bytes = row(key, ELEMENT, generation, Long.BYTES, NOTHING);
    putLong(bytes, withinOffset(key), number);
    return bytes;
  }

  public static long numberOf(Key key, byte[] numbered) {
    return new ByteReader(numbered, withinOffset(key), 8).u64();
  }

  /** Where a member with a score lies. */
  public static byte[] place(double score, byte[] member) {
    byte[] bytes = new byte[8 + member.length];
    putLong(bytes, 0, OrderedBytes.orderedDouble(score));
    System.arraycopy(member, 0, bytes, 8, member.length);
    return bytes;
  }

  /** The members by score from a place on, which is in the key. */
  public static byte[] scoreBlock(Key key, long generation, byte[] lower) {
    return row(key, SCORES, generation, 0, lower);
  }

  /** One of the two records of a rank node: its bounds, part 0, or its counts, part 1. */
  public static byte[] rankNode(Key key, long generation, int level, boolean counts, byte[] lower) {
    byte[] bytes = row(key, RANKS, generation, 2, lower);
    bytes[withinOffset(key)] = (byte) level;
    bytes[withinOffset(key) + 1] = (byte) (counts ? 1 : 0);
    return bytes;
  }

  /** All rank nodes of one generation. */
  public static KeyRange ranks(Key key, long generation) {
    return part(key, RANKS, generation);
  }

  /** All elements of one generation: {@code 01 | generation}. */
  public static KeyRange elements(Key key, long generation) {
    return part(key, ELEMENT, generation);
  }

  /** All score blocks of one generation. */
  public static KeyRange scores(Key key, long generation) {
    return part(key, SCORES, generation);
  }

  /** All rows of one generation. */
  public static List<KeyRange> parts(Key key, long generation) {
    return List.of(elements(key, generation), scores(key, generation), ranks(key, generation));
  }

  /** The header and all rows of a key. */
  public static KeyRange all(Key key) {
    return new KeyRange(key.header(), after(key.header()));
  }

  /** Of a {@link io.vertikv.txn.StageRecord}. */
  public static byte[] stage(Key key, long generation) {
    return part(key, STAGE, generation).start();
  }

  /** Names the sweep of a generation's {@link Removals} up to a number; nothing is stored under it. */
  static byte[] removalTask(Key key, long generation, long number) {
    return new ByteWriter().raw(part(key, REMOVAL, generation).start()).u64(number).toByteArray();
  }

  /** Of {@link Removals.SweepProgress}: a rank node of level 0, so that it is deleted with its generation. */
  public static byte[] sweepProgress(Key key, long generation) {
    return rankNode(key, generation, 0, false, NOTHING);
  }

  /** What follows the generation in the key of a part or a task. */
  public static byte[] withinPart(Key key, byte[] part) {
    return Arrays.copyOfRange(part, withinOffset(key), part.length);
  }

  /** The elements whose keys end within a range of {@link #withinPart}. */
  public static KeyRange elements(Key key, long generation, KeyRange within) {
    KeyRange all = elements(key, generation);
    return new KeyRange(new ByteWriter().raw(all.start()).raw(within.start()).toByteArray(),
        within.unbounded() ? all.end() : new ByteWriter().raw(all.start()).raw(within.end()).toByteArray());
  }

  /** Of an element, score block or rank node of the key with this header; 0 for any other key. */
  static long generationOfRow(byte[] header, byte[] row) {
    if (row.length < header.length + GENERATION) return 0;
    byte tag = row[header.length - 1];
    return tag == ELEMENT || tag == SCORES || tag == RANKS ? (long) U64.get(row, header.length) : 0;
  }

  static boolean isStage(byte[] bytes) { return bytes[0] == DATA && bytes[OrderedBytes.endOf(bytes, FIXED)] == STAGE; }

  /** Whether any stored key is the record of a stage. Cheap for other keys. */
  public static boolean isStage(byte[] bytes, int offset, int length) {
    int tagAt = length - GENERATION - 1;
    return tagAt > FIXED && bytes[offset + tagAt] == STAGE && bytes[offset] == DATA
        && OrderedBytes.endOf(bytes, offset + FIXED) == offset + tagAt;
  }

  private static KeyRange part(Key key, byte tag, long generation) {
    return KeyRange.prefix(row(key, tag, generation, 0, NOTHING));
  }

  /** A key under a generation. The caller fills the gap of so many bytes between the generation and the tail. */
  private static byte[] row(Key key, byte tag, long generation, int gap, byte[] tail) {
    byte[] header = key.header();
    byte[] bytes = Arrays.copyOf(header, withinOffset(key) + gap + tail.length);
    bytes[header.length - 1] = tag;
    putLong(bytes, header.length, generation);
    System.arraycopy(tail, 0, bytes, bytes.length - tail.length, tail.length);
    return bytes;
  }

  private static int withinOffset(Key key) { return key.header().length + GENERATION; }

  /** Elements at or after a hash position, to the generation's end. */
  public static KeyRange elementsFrom(Key key, long generation, long position) {
    KeyRange all = elements(key, generation);
    return new KeyRange(new ByteWriter().raw(all.start()).u32((int) position).toByteArray(), all.end());
  }

  /** Names the garbage of a generation; nothing is stored under it. */
  static byte[] garbage(Key key, long generation) {
    return row(key, GARBAGE, generation, 0, NOTHING);
  }

  /** Names the garbage in a range whose ends both lie among the elements of one generation. */
  static byte[] garbage(KeyRange elements) {
    byte[] whole = garbageOf(elements.start());
    return new ByteWriter().raw(whole)
        .sized(Arrays.copyOfRange(elements.start(), whole.length, elements.start().length))
        .raw(elements.end(), whole.length, elements.end().length - whole.length).toByteArray();
  }

  /** The range that a garbage task names; null: it names a whole generation. */
  public static KeyRange rangeOf(byte[] garbage) {
    int length = OrderedBytes.endOf(garbage, FIXED) + 1 + GENERATION;
    if (garbage.length == length) return null;
    byte[] elements = Arrays.copyOf(garbage, length);
    elements[length - 1 - GENERATION] = ELEMENT;
    ByteReader ends = new ByteReader(garbage, length, garbage.length - length);
    return new KeyRange(new ByteWriter().raw(elements).raw(ends.sized()).toByteArray(),
        new ByteWriter().raw(elements).raw(ends.rest()).toByteArray());
  }

  /** The garbage task of the generation that a part belongs to. */
  static byte[] garbageOf(byte[] part) {
    int prefix = OrderedBytes.endOf(part, FIXED);
    byte[] bytes = Arrays.copyOf(part, prefix + 1 + GENERATION);
    bytes[prefix] = GARBAGE;
    return bytes;
  }

  static boolean isGarbage(byte[] bytes) {
    return bytes[0] == DATA && bytes[OrderedBytes.endOf(bytes, FIXED)] == GARBAGE;
  }

  /** Of a part, or a garbage task. */
  public static long generationOf(byte[] part) {
    return new ByteReader(part, OrderedBytes.endOf(part, FIXED) + 1, GENERATION).u64();
  }

  /** The key that a header, an element or a garbage task belongs to. */
  public static Key keyOf(byte[] bytes) {
    return new Key(new ByteReader(bytes, 1, 2).u16(), OrderedBytes.unescape(bytes, FIXED));
  }

  /** True for headers, among the keys of {@link #database}. */
  public static boolean isHeader(byte[] bytes) {
    return bytes[bytes.length - 1] == HEADER && OrderedBytes.endOf(bytes, FIXED) == bytes.length - 1;
  }

  /** True for the header of a key that a client may have written, among all keys that are stored. */
  public static boolean isOfKey(byte[] bytes) {
    return bytes[0] == DATA && bytes.length > FIXED && new ByteReader(bytes, 1, 2).u16() != OWN_DATABASE
        && bytes[SLOT_AT] != CATALOG_SLOT && isHeader(bytes);
  }

  /** The header of the definitions of a database's indexes. It lies behind all slots, so that only a flush takes it for a key. */
  public static byte[] catalog(int db) {
    return new ByteWriter().u8(DATA).u16(db).u16(KeyHash.SLOTS).u32(0).raw(OrderedBytes.escape(NOTHING)).u8(HEADER)
        .toByteArray();
  }

  /** True for a {@link #catalog}, among all keys that are stored. */
  public static boolean isCatalog(byte[] bytes) {
    return isCatalog(bytes, 0, bytes.length);
  }

  public static boolean isCatalog(byte[] bytes, int offset, int length) {
    return length == CATALOG_BYTES && bytes[offset + SLOT_AT] == CATALOG_SLOT && bytes[offset] == DATA;
  }

  /** The least key behind all keys of this header's Redis key: where a walk over headers goes on. */
  public static byte[] after(byte[] header) {
    byte[] bytes = header.clone();
    bytes[bytes.length - 1] = (byte) 0xFF;
    return bytes;
  }

  /** The same for any key of {@link #database}. */
  public static byte[] behind(byte[] bytes) {
    byte[] behind = Arrays.copyOf(bytes, OrderedBytes.endOf(bytes, FIXED) + 1);
    behind[behind.length - 1] = (byte) 0xFF;
    return behind;
  }

  /** The same part of a value under another key and generation. */
  public static byte[] moved(byte[] part, Key from, Key to, long generation) {
    int fromPrefix = from.header().length - 1;
    int prefix = to.header().length - 1;
    byte[] bytes = Arrays.copyOf(to.header(), prefix + part.length - fromPrefix);
    System.arraycopy(part, fromPrefix, bytes, prefix, part.length - fromPrefix);
    putLong(bytes, prefix + 1, generation);
    return bytes;
  }

  /** Everything of all databases. */
  public static KeyRange databases() { return KeyRange.prefix(new byte[]{DATA}); }

  /** Before all keys of all databases, and among them. */
  public static byte[] first() {
    return FIRST;
  }

  /** Behind all keys of all databases, and among them: there are not so many slots. */
  public static byte[] last() {
    return LAST;
  }

  /** Everything of all databases that clients can choose: there are not so many that the last number would be one of them. */
  public static KeyRange chosenDatabases() {
    return new KeyRange(FIRST, database(OWN_DATABASE).start());
  }

  /** All libraries of functions are in this record. */
  public static byte[] libraries() {
    return header(OWN_DATABASE, "libraries".getBytes(StandardCharsets.US_ASCII));
  }

  /** All users are in this record. */
  public static byte[] users() {
    return header(OWN_DATABASE, "users".getBytes(StandardCharsets.US_ASCII));
  }

  /** The stored directives of CONFIG are in this record. */
  public static byte[] config() {
    return header(OWN_DATABASE, "config".getBytes(StandardCharsets.US_ASCII));
  }

  /** The jobs of the cluster are in this record. */
  public static byte[] jobs() {
    return header(OWN_DATABASE, "jobs".getBytes(StandardCharsets.US_ASCII));
  }

  /** An entry of the journal of the present job. */
  public static byte[] jobEntry(long index) {
    return header(OWN_DATABASE, ("job:" + index).getBytes(StandardCharsets.US_ASCII));
  }

  /** How far the REPLAYs of a name have come. */
  public static byte[] checkpoint(byte[] name) {
    return header(OWN_DATABASE,
        new ByteWriter().raw("replay:".getBytes(StandardCharsets.US_ASCII)).raw(name).toByteArray());
  }

  /** Everything of one database. */
  public static KeyRange database(int db) {
    return KeyRange.prefix(new byte[]{DATA, (byte) (db >> 8), (byte) db});
  }

  /** Everything of one slot of a database. */
  public static KeyRange slot(int db, int slot) {
    return KeyRange.prefix(new byte[]{DATA, (byte) (db >> 8), (byte) db, (byte) (slot >> 8), (byte) slot});
  }

  /** At the end of a slot, and in it. It is a well-formed header, because a transaction over several regions may read it. */
  public static byte[] lastOf(KeyRange slot) {
    byte[] place = Arrays.copyOf(slot.start(), FIXED);
    Arrays.fill(place, POSITION_AT, FIXED, (byte) 0xFF);
    return new ByteWriter().raw(place).raw(OrderedBytes.escape(new byte[]{(byte) 0xFF})).u8(HEADER).toByteArray();
  }

  /** The first slot of database 0 that begins at the key or behind it; {@link KeyHash#SLOTS}: none does. */
  public static int firstSlotFrom(byte[] key) {
    KeyRange database = database(0);
    if (Arrays.compareUnsigned(key, database.start()) <= 0) return 0;
    if (!database.contains(key)) return KeyHash.SLOTS;
    int high = (key[SLOT_AT] & 0xFF) << 8;
    int slot = key.length == SLOT_AT + 1 ? high : high | key[SLOT_AT + 1] & 0xFF;
    boolean begins = key.length <= POSITION_AT;
    return Math.min(begins ? slot : slot + 1, KeyHash.SLOTS);
  }

  /** A database from a slot and a position in it on, to the database's end. */
  public static KeyRange databaseFrom(int db, int slot, long position) {
    byte[] start = new byte[FIXED];
    start[0] = DATA;
    putShort(start, 1, db);
    putShort(start, 3, slot);
    putInt(start, POSITION_AT, (int) position);
    return new KeyRange(start, database(db).end());
  }

  /** The number that orders a key within its database; keys may share one. */
  public static long placeInDatabase(int slot, int position) {
    return (long) slot << Integer.SIZE | Integer.toUnsignedLong(position);
  }

  /** The {@link #placeInDatabase} at a bound within a database, which may be shorter than a key. */
  public static long placeAt(byte[] bound) {
    ByteReader in = new ByteReader(Arrays.copyOf(bound, FIXED), SLOT_AT, FIXED - SLOT_AT);
    return placeInDatabase(in.u16(), in.u32());
  }

  /** The first database that ends behind a bound within {@link #databases}, which may be shorter than a key. */
  public static int databaseAt(byte[] bound) {
    return new ByteReader(Arrays.copyOf(bound, SLOT_AT), 1, 2).u16();
  }

  /** The database of the row that begins at the offset. */
  public static int databaseOf(byte[] bytes, int offset) {
    return (bytes[offset + 1] & 0xFF) << 8 | bytes[offset + 2] & 0xFF;
  }

  /** True if a bound within {@link #databases} cuts no database. */
  static boolean isBetweenDatabases(byte[] bound) {
    return bound.length <= SLOT_AT;
  }

  public static int slotOf(byte[] bytes) { return new ByteReader(bytes, 3, 2).u16(); }

  /** Where the Redis key of this header lies in its slot, 0 to 2^32 - 1. */
  public static long positionOf(byte[] header) {
    return new ByteReader(header, POSITION_AT, 4).u32() & 0xFFFF_FFFFL;
  }

  /** A record of the keyspace itself, such as the database map that SWAPDB changes. */
  public static byte[] meta(String name) {
    return new ByteWriter().u8(META).raw(name.getBytes(StandardCharsets.US_ASCII)).toByteArray();
  }

  private static byte[] prefixed(int db, byte[] key, int more) {
    int escapedLength = OrderedBytes.escapedLength(key, 0, key.length);
    byte[] bytes = new byte[FIXED + escapedLength + more];
    bytes[0] = DATA;
    putShort(bytes, 1, db);
    putShort(bytes, 3, KeyHash.slot(key));
    putInt(bytes, POSITION_AT, KeyHash.position(key, 0, key.length));
    // Most keys have nothing to escape, and only get the end mark.
    int plain = escapedLength == key.length + OrderedBytes.TERMINATOR_BYTES ? key.length : 0;
    System.arraycopy(key, 0, bytes, FIXED, plain);
    OrderedBytes.escape(key, plain, key.length - plain, bytes, FIXED + plain);
    return bytes;
  }

  private static void putShort(byte[] bytes, int at, int value) {
    bytes[at] = (byte) (value >> 8);
    bytes[at + 1] = (byte) value;
  }

  private static void putInt(byte[] bytes, int at, int value) { U32.set(bytes, at, value); }

  private static void putLong(byte[] bytes, int at, long value) { U64.set(bytes, at, value); }
}
