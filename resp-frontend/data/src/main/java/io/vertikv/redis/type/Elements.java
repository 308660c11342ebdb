package io.vertikv.redis.type;

import io.vertikv.redis.type.walk.PageCursor;
import io.vertikv.redis.type.walk.RandomIndices;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The elements of a collection that has a key for each, with their exact number. They lie in the order of their hash
 * positions (see {@link RedisKeys}), and that carries three things:
 *
 * <ul>
 * <li>A scan's cursor is the position behind the last element shown, so it needs no state and outlives a restart. All
 * elements of one position are shown together, else those behind the cut would be lost.
 * <li>A random element is the one behind a random position. As the gaps between positions differ, so would the chances:
 * by the gaps' own spread, as large as their mean. Going on from there by a random number of steps below
 * {@value #FAIR_STEPS} makes each chance a mean of that many gaps and its spread a quarter of that. Redis samples its
 * hash tables in the same way, for the same reason (dict.c, dictGetFairRandomKey).
 * <li>Many random elements are drawn by number in one walk, where all chances are equal.
 * </ul>
 *
 * Element writes go to the transaction at once; the header, which holds the size, is its owner's to write.
 */
public final class Elements {
  public static final byte[] NO_VALUE = new byte[0];

  private static final long POSITIONS = 1L << 32;
  private static final int FAIR_STEPS = 16;
  /** Seeking one random element costs about as much as walking over so many. */
  private static final int SEEK_STEPS = 32;
  /** See {@link #shedDead}: so many removals for each element, on average, until all move. */
  private static final int DEAD_PER_ELEMENT = 4;
  private static final int DEAD_MIN = 512;
  /** More would hold up the region. */
  private static final int MOVED_MAX = 2048;
  private static final int MOVED_BYTES_MAX = 256 << 10;
  /** Its number, and its place in a list. */
  private static final int DRAWN_BYTES = 12;
  /** A name keeps the array of its whole key alive, and nobody counts what stands before it. */
  private static final int SHARED_PREFIX_MAX = 128;
  private static final long MIX = 0x9E37_79B9_7F4A_7C15L;

  private final Tx tx;
  private final Key key;
  private long generation;
  private long size;
  private Removals removals;
  private boolean worn;
  /** The last name that was asked for, and its key: an element is usually read and then written. */
  private byte[] lastName;
  private byte[] lastKey;

  private Elements(Tx tx, Key key, long generation, long size, Removals removals) {
    this.removals = removals;
    this.tx = tx;
    this.key = key;
    this.generation = generation;
    this.size = size;
  }

  /** Those that a header of this key tells of. */
  public static Elements of(Tx tx, Key key, Header header) {
    return new Elements(tx, key, header.generation(), header.size(), Removals.of(header));
  }

  /** None yet, under a generation that nothing was ever written to. */
  public static Elements fresh(Tx tx, Key key) {
    return new Elements(tx, key, tx.newGeneration(), 0, Removals.NONE);
  }

  public long size() { return size; }

  public long generation() { return generation; }

  /** @param own the fields that the type always has */
  public Header header(ValueType type, long expireAtMillis, byte... own) {
    removals = removals.withoutSwept(tx, key, generation);
    byte[] all = removals.last() == 0 ? own : removals.writeTo(new ByteWriter().raw(own)).toByteArray();
    return Header.ofParts(type, Encoding.ELEMENTS, expireAtMillis, generation, size, all);
  }

  /** True if walks may have to step over rows of a large removal. */
  public boolean hasHidden() {
    return removals.hidesRows();
  }

  /** Removes the members of a sorted set that lie in a range of places, without writing their rows. */
  public void hide(KeyRange places, long count) {
    removals = removals.with(tx, key, generation, ValueType.ZSET, places, Removal.ALL);
    size -= count;
  }

  /**
   * Removes about so many random members of a set in one walk, without writing their rows.
   *
   * @return how many it has removed: at most {@code count}, and seldom more than a few square roots of it below
   */
  public long hideRandom(long count, RandomGenerator random, Consumer<Slice> taken) {
    byte[] selector = Removal.sample(random.nextLong(), (double) count / size);
    byte[] until = NO_VALUE;
    long hidden = 0;
    try (Cursor cursor = from(0)) {
      while (until.length == 0 && cursor.next()) {
        byte[] place = RedisKeys.withinPart(key, cursor.key());
        if (!Removal.isSampled(selector, place)) continue;
        taken.accept(name(cursor));
        if (++hidden == count) until = Arrays.copyOf(place, place.length + 1);
      }
    }
    removals = removals.with(tx, key, generation, ValueType.SET, new KeyRange(NO_VALUE, until), selector);
    size -= hidden;
    worn = size <= MOVED_MAX;
    return hidden;
  }

  /** The element's record, or null. */
  public byte[] get(byte[] name) {
    return record(keyOf(name));
  }

  private byte[] record(byte[] element) { return removals.visible(key, element, tx.get(element)); }

  /** Where its record lies. */
  byte[] keyOf(byte[] name) {
    if (name != lastName) lastKey = RedisKeys.element(key, generation, name);
    lastName = name;
    return lastKey;
  }

  /** For an owner that has looked at the record that was there. */
  void put(byte[] element, byte[] record, boolean added) {
    tx.put(element, record);
    if (added) size++;
  }

  /** Adds an element without a value; false when it is there already. */
  public boolean add(byte[] name) {
    if (get(name) != null) return false;
    append(name, NO_VALUE);
    return true;
  }

  /** Puts an element that is known to be new. */
  public void append(byte[] name, byte[] record) {
    tx.put(keyOf(name), removals.stamped(record));
    size++;
  }

  public boolean remove(byte[] name) {
    byte[] element = keyOf(name);
    if (record(element) == null) return false;
    tx.delete(element);
    size--;
    worn |= size <= MOVED_MAX && isChosen(element, Math.max(DEAD_MIN, DEAD_PER_ELEMENT * size));
    return true;
  }

  /** As by chance, but the same when the command is run again; no count has to be stored. */
  private boolean isChosen(byte[] element, long oneOf) {
    return Math.unsignedMultiplyHigh((RedisKeys.positionOf(key, element) ^ generation * MIX) * MIX, oneOf) == 0;
  }

  /**
   * A removed element stays in the engine until that compacts, and walks step over it: in a queue there are soon thousands for each that lives. So after
   * many removals the living ones move to a new generation. Their positions, and so cursors, stay. For an owner with no other parts, before it writes its header.
   */
  public void shedDead() {
    if (!worn) return;
    worn = false;
    List<OverlayCursor.Entry> living = new ArrayList<>();
    long bytes = 0;
    try (Cursor cursor = from(0)) {
      while (cursor.next()) {
        OverlayCursor.Entry element = new OverlayCursor.Entry(cursor.key(), cursor.value());
        bytes += element.key().length + element.value().length;
        if (bytes > MOVED_BYTES_MAX) return;
        living.add(element);
      }
    }
    generation = tx.newGeneration();
    removals = Removals.NONE;
    lastName = null;
    for (OverlayCursor.Entry each : living) {
      byte[] moved = RedisKeys.moved(each.key(), key, key, generation);
      tx.put(moved, each.value());
      // Members of sets have no value.
      if (each.value().length > 0) FieldRecord.moved(tx, each.value(), each.key(), moved);
    }
  }

  /** Puts another record in the place of an element's that is known to be there. */
  public void replace(byte[] name, byte[] record) {
    tx.put(keyOf(name), removals.stamped(record));
  }

  /** Removes an element that is known to be there. */
  public void drop(byte[] name) {
    tx.delete(keyOf(name));
    size--;
  }

  public void each(Element.Visitor visitor) {
    try (Cursor cursor = from(0)) {
      while (cursor.next()) visitor.element(name(cursor), value(cursor));
    }
  }

  /** Reads up to the first record that matches. */
  boolean hasRecord(Predicate<byte[]> wanted) {
    try (Cursor cursor = from(0)) {
      while (cursor.next()) if (wanted.test(cursor.value())) return true;
      return false;
    }
  }

  /**
   * Shows at least {@code count} elements from where an earlier scan ended; fewer at the end, or among many removed ones. Every element that is
   * there from the first call to the last is shown.
   *
   * @param scanned 0 at the start, then what the last call returned
   * @return 0 when nothing is left
   */
  public long scan(long scanned, long count, Element.Visitor visitor) {
    if (Long.compareUnsigned(scanned, POSITIONS) >= 0) return 0;
    long shown = 0;
    long last = -1;
    PageCursor.Layout layout = new PageCursor.Layout(POSITIONS,
        position -> RedisKeys.elementsFrom(key, generation, position).start(), row -> RedisKeys.positionOf(key, row),
        RedisKeys.elements(key, generation).end());
    try (PageCursor cursor = new PageCursor(tx, layout, scanned)) {
      while (cursor.next()) {
        long position = RedisKeys.positionOf(key, cursor.key());
        if (shown >= count && position != last) return last + 1;
        byte[] record = removals.visible(key, cursor.key(), cursor.value());
        if (record != null) visitor.element(name(cursor), Slice.of(record));
        shown++;
        last = position;
      }
      return cursor.nextPosition();
    }
  }

  /** A random element; there must be one. */
  public Element any(RandomGenerator random) {
    long skip = random.nextLong(Math.min(FAIR_STEPS, size));
    try (Cursor cursor = from(random.nextLong(POSITIONS))) {
      for (; cursor.next(); skip--) if (skip == 0) return element(cursor);
    }
    return number(new long[]{skip}).getFirst();
  }

  /** True if so many random elements are found by seeking; more are found in a walk. */
  boolean seeks(int count) {
    return count <= size / SEEK_STEPS;
  }

  /** So many different elements, at most {@link #size}. */
  public List<Element> distinct(int count, RandomGenerator random) {
    tx.execution().keep((long) count * DRAWN_BYTES);
    if (!seeks(count)) return number(RandomIndices.distinct(size, count, random));
    Map<Slice, Element> chosen = LinkedHashMap.newLinkedHashMap(count);
    for (int misses = 0; chosen.size() < count;) {
      Element element = any(random);
      boolean again = chosen.putIfAbsent(element.name(), element) != null;
      // Only elements whose names were made to collide lie so badly that this does not end soon.
      if (again && ++misses > count + SEEK_STEPS) return number(RandomIndices.distinct(size, count, random));
    }
    return new ArrayList<>(chosen.values());
  }

  /** So many elements in any order, any of them any number of times; there must be one. */
  public List<Element> repeated(int count, RandomGenerator random) {
    tx.execution().keep((long) count * DRAWN_BYTES);
    if (!seeks(count)) {
      List<Element> drawn = number(RandomIndices.repeated(size, count, random));
      Collections.shuffle(drawn, random);
      return drawn;
    }
    List<Element> drawn = new ArrayList<>(count);
    for (int i = 0; i < count; i++) drawn.add(any(random));
    return drawn;
  }

  /** The elements of these numbers, which ascend, in one walk. */
  private List<Element> number(long[] numbers) {
    return number(numbers, _ -> true);
  }

  /** The same where only the elements with certain records are numbered. */
  List<Element> number(long[] numbers, Predicate<byte[]> numbered) {
    List<Element> found = new ArrayList<>(numbers.length);
    try (Cursor cursor = from(0)) {
      long at = -1;
      for (long wanted : numbers) {
        if (at == wanted) {
          found.add(found.getLast());
          continue;
        }
        while (at < wanted) {
          if (!cursor.next()) throw new IllegalStateException(key + " has " + (at + 1) + " elements, not " + size);
          if (numbered.test(cursor.value())) at++;
        }
        found.add(element(cursor));
      }
    }
    return found;
  }

  private Cursor from(long position) {
    return removals.visible(key, tx.scan(RedisKeys.elementsFrom(key, generation, position), Direction.FORWARD));
  }

  private Element element(Cursor cursor) {
    Element element = new Element(name(cursor), value(cursor));
    tx.execution().keep(element.name().keptBytes() + element.value().keptBytes());
    return element;
  }

  private Slice name(Cursor cursor) {
    int at = RedisKeys.subOffset(key);
    Slice name = new Slice(cursor.key(), at, cursor.key().length - at);
    return at <= SHARED_PREFIX_MAX ? name : Slice.of(name.toByteArray());
  }

  private static Slice value(Cursor cursor) { return Slice.of(cursor.value()); }
}
