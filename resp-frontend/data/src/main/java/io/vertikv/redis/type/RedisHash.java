package io.vertikv.redis.type;

import io.vertikv.redis.type.walk.RandomIndices;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.ObjLongConsumer;
import java.util.random.RandomGenerator;

/**
 * A hash: field and value pairs. A small one lies in the header as field, value, field, value in the order of arrival; a
 * larger one has a key per field. It converts once, when it outgrows the limits, and never back. Changes become visible
 * in the header with {@link #save}.
 *
 * <p>Only the large layout has room for a field's time to die ({@link FieldRecord}). A field whose time is over is absent at once, and counts for
 * {@link #size} until {@link ExpirySweep} has removed it, as in Redis. Once all fields have expired the hash does not exist ({@link FieldDeadlines}).
 */
public final class RedisHash {
  /** Of a field that is not there, as its time to die. */
  public static final long ABSENT = -1;
  private static final int PAIR = 2;
  /** How often random fields that turn out to have expired are drawn again, before the whole hash is read. */
  private static final int DRAWS_MAX = 32;

  private final Tx tx;
  private final KeyEntry entry;
  /** The pairs of a small hash; null when {@link #elements} holds them. */
  private Packed packed;
  private Elements elements;
  private FieldDeadlines deadlines;
  private boolean changed;

  private RedisHash(Tx tx, KeyEntry entry) {
    this.tx = tx;
    this.entry = entry;
    Header header = entry.header();
    deadlines = header == null ? FieldDeadlines.NONE : FieldDeadlines.of(header);
    if (header == null) packed = Packed.EMPTY;
    else if (header.encoding() == Encoding.INLINE) packed = Packed.of(header);
    else elements = Elements.of(tx, entry.key(), header);
  }

  /** An absent hash is an empty one. */
  public static RedisHash of(Tx tx, Key key) {
    return new RedisHash(tx, KeyEntry.of(tx, key, ValueType.HASH));
  }

  /** For the sweep: removes a field that is stored and has expired, and the hash if no other field is alive. */
  public static void removeExpired(Tx tx, Key key, byte[] field) {
    RedisHash hash = new RedisHash(tx, KeyEntry.withExpiredFields(tx, key));
    hash.erase(field);
    hash.save("hexpired");
  }

  /** Number of fields. */
  public long size() { return elements != null ? elements.size() : packed.count() / PAIR; }

  /** Of a large hash, as far as its {@link FieldDeadlines} tell. */
  public static boolean hasFieldTtls(Header header) {
    return FieldDeadlines.of(header).count() > 0;
  }

  /** Null when there is no such field. */
  public Slice get(byte[] field) {
    if (elements != null) {
      byte[] record = elements.get(field);
      return isAlive(record) ? FieldRecord.value(record) : null;
    }
    int at = packed.find(field, PAIR);
    return at < 0 ? null : packed.slice(packed.next(at));
  }

  public boolean has(byte[] field) {
    return elements != null ? isAlive(elements.get(field)) : packed.find(field, PAIR) >= 0;
  }

  private boolean isAlive(byte[] record) { return FieldRecord.isAlive(record, tx.expiryMillis()); }

  /** 0: never; {@link #ABSENT}. */
  public long expireAtMillis(byte[] field) {
    if (elements == null) return has(field) ? 0 : ABSENT;
    byte[] record = elements.get(field);
    return isAlive(record) ? FieldRecord.expireAtMillis(record) : ABSENT;
  }

  /** Gives a field that is there another time to die; 0: never. */
  public void expire(byte[] field, long expireAtMillis) {
    put(field, get(field).toByteArray(), expireAtMillis);
  }

  /** Converts at once when so many more fields will outgrow the header anyway. */
  public void expect(int fields) {
    if (elements == null && fields > Packed.ELEMENTS_MAX) spread();
  }

  /** True when the field is new. It lives for ever. */
  public boolean put(byte[] field, byte[] value) {
    return put(field, value, 0);
  }

  /** The same, and its time to die stays. */
  public boolean update(byte[] field, byte[] value) {
    return put(field, value, elements == null ? 0 : Math.max(0, expireAtMillis(field)));
  }

  /** @param expireAtMillis 0: never */
  public boolean put(byte[] field, byte[] value, long expireAtMillis) {
    return put(field, Slice.of(value), expireAtMillis);
  }

  /** The same for a value that lies in a larger array. */
  public boolean put(byte[] field, Slice value, long expireAtMillis) {
    changed = true;
    if (elements == null) {
      int at = packed.find(field, PAIR);
      Packed next = expireAtMillis == 0 ? packedWith(at, field, value) : null;
      if (next != null) {
        packed = next;
        return at < 0;
      }
      spread();
    }
    byte[] key = elements.keyOf(field);
    byte[] before = tx.get(key);
    long deadlineMillis = Tx.storedDeadline(expireAtMillis);
    elements.put(key, FieldRecord.of(value, deadlineMillis), before == null);
    moveDeadline(key, FieldRecord.expireAtMillis(before), deadlineMillis);
    return !isAlive(before);
  }

  /** 0: none. */
  private void moveDeadline(byte[] key, long oldMillis, long newMillis) {
    if (oldMillis == newMillis) return;
    ExpiringName.check(key, newMillis);
    tx.remind(key, oldMillis, newMillis);
    if (oldMillis != 0) deadlines = deadlines.without(oldMillis);
    if (newMillis != 0) deadlines = deadlines.with(newMillis);
  }

  /** Null when it would not fit. */
  private Packed packedWith(int at, byte[] field, Slice given) {
    if (!Packed.takes(field) || given.length() > Packed.ELEMENT_BYTES_MAX) return null;
    byte[] value = given.toByteArray();
    Packed next = at < 0
        ? packed.splice(packed.end(), 0, field, value)
        : packed.splice(packed.next(at), 1, value);
    return next.count() <= PAIR * Packed.ELEMENTS_MAX && next.sizeBytes() <= Packed.BYTES_MAX ? next : null;
  }

  private void spread() {
    changed = true;
    elements = Elements.fresh(tx, entry.key());
    for (int at = packed.first(); at < packed.end(); at = packed.skip(at, PAIR)) {
      elements.append(packed.get(at), FieldRecord.of(packed.slice(packed.next(at)), 0));
    }
    packed = null;
  }

  /** False: it was not there. */
  public boolean remove(byte[] field) {
    if (elements != null) return has(field) && erase(field);
    int at = packed.find(field, PAIR);
    if (at < 0) return false;
    packed = packed.splice(at, PAIR);
    changed = true;
    return true;
  }

  /** Removes a field of a large hash that is stored, alive or not. */
  private boolean erase(byte[] field) {
    byte[] key = elements.keyOf(field);
    moveDeadline(key, FieldRecord.expireAtMillis(tx.get(key)), 0);
    changed = true;
    return elements.remove(field);
  }

  /** {@link #save}, and tells that the command has changed it, by the name that Redis gives to that. */
  public void save(String event) {
    save();
    entry.tell(EventKind.HASH, event);
  }

  /** Brings the header up to date after changes; a hash without a live field is removed. */
  public void save() {
    if (!changed) return;
    changed = false;
    if (size() == 0 || deadlines.provesExpired(size(), tx.expiryMillis())) {
      entry.remove();
    } else if (elements == null) {
      entry.write(packed.header(ValueType.HASH, entry.expireAtMillis()));
    } else {
      elements.shedDead();
      // Also if only values have changed: WATCH looks at the header's version.
      entry.write(Header.ofParts(ValueType.HASH, Encoding.ELEMENTS, entry.expireAtMillis(), elements.generation(),
          size(), deadlines.encode()));
    }
  }

  public void each(Element.Visitor visitor) {
    if (elements != null) {
      elements.each(living(visitor));
      return;
    }
    for (int at = packed.first(); at < packed.end(); at = packed.skip(at, PAIR)) {
      visitor.element(packed.slice(at), packed.slice(packed.next(at)));
    }
  }

  /** With the time to die of each; 0: never. */
  public void eachWithTime(ObjLongConsumer<Element> visitor) {
    if (elements == null) each((name, value) -> visitor.accept(new Element(name, value), 0));
    else
      elements.each((name, record) -> {
        if (isAlive(record.array()))
          visitor.accept(new Element(name, FieldRecord.value(record.array())),
              FieldRecord.expireAtMillis(record.array()));
      });
  }

  /** As {@link Elements#scan}; a small hash is shown at once. */
  public long scan(long scanned, long count, Element.Visitor visitor) {
    if (elements != null) return elements.scan(scanned, count, living(visitor));
    each(visitor);
    return 0;
  }

  private Element.Visitor living(Element.Visitor visitor) {
    return (name, record) -> {
      if (isAlive(record.array())) visitor.element(name, FieldRecord.value(record.array()));
    };
  }

  /** A random field; null: there is none. */
  public Element any(RandomGenerator random) {
    if (elements == null) return size() == 0 ? null : number(random.nextLong(size()));
    List<Element> drawn = repeated(1, random);
    return drawn.isEmpty() ? null : drawn.getFirst();
  }

  /** So many different fields, or all when there are fewer. */
  public List<Element> distinct(long count, RandomGenerator random) {
    int wanted = Math.toIntExact(Math.min(count, size()));
    if (elements == null) return numbers(RandomIndices.distinct(size(), wanted, random));
    Map<Slice, Element> drawn = new LinkedHashMap<>();
    // For a large part of the hash each draw is a walk over all of it.
    for (int left = elements.seeks(wanted) ? DRAWS_MAX : 1; left > 0 && drawn.size() < wanted; left--)
      eachLiving(elements.distinct(wanted - drawn.size(), random), field -> drawn.put(field.name(), field));
    return drawn.size() == wanted
        ? new ArrayList<>(drawn.values())
        : amongLiving(living -> RandomIndices.distinct(living, (int) Math.min(wanted, living), random));
  }

  /** So many fields, any of them any number of times; {@link #size} must not be 0. */
  public List<Element> repeated(int count, RandomGenerator random) {
    List<Element> drawn = elements == null
        ? numbers(RandomIndices.repeated(size(), count, random))
        : repeatedLiving(count, random);
    Collections.shuffle(drawn, random);
    return drawn;
  }

  private List<Element> repeatedLiving(int count, RandomGenerator random) {
    List<Element> drawn = new ArrayList<>();
    for (int left = elements.seeks(count) ? DRAWS_MAX : 1; left > 0 && drawn.size() < count; left--)
      eachLiving(elements.repeated(count - drawn.size(), random), drawn::add);
    return drawn.size() == count ? drawn : amongLiving(living -> RandomIndices.repeated(living, count, random));
  }

  private void eachLiving(List<Element> records, Consumer<Element> each) {
    Element.Visitor fields = living((name, value) -> each.accept(new Element(name, value)));
    for (Element record : records) fields.element(record.name(), record.value());
  }

  /** One walk counts the live fields, and another takes those that are chosen by their numbers. */
  private List<Element> amongLiving(LongFunction<long[]> choice) {
    long[] living = {0};
    each((_, _) -> living[0]++);
    List<Element> fields = new ArrayList<>();
    if (living[0] > 0) eachLiving(elements.number(choice.apply(living[0]), this::isAlive), fields::add);
    return fields;
  }

  private List<Element> numbers(long[] numbers) {
    List<Element> all = new ArrayList<>(packed.count() / PAIR);
    each((name, value) -> all.add(new Element(name, value)));
    return RandomIndices.pick(numbers, all);
  }

  private Element number(long number) {
    int position = packed.at((int) number * PAIR);
    return new Element(packed.slice(position), packed.slice(packed.next(position)));
  }
}
