package io.vertikv.redis.type.stream;

import io.vertikv.redis.type.Encoding;
import io.vertikv.redis.type.EventKind;
import io.vertikv.redis.type.GarbageCollection;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.Packed;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.ValueType;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * A stream: entries by rising ids, and the groups that read them. An empty one exists. Changes are complete with {@link #save}.
 *
 * <pre>
 * the header's own part:  last id | first id | greatest id deleted | entries added varint | groups varint | last number of a group varint | {@link IdTree}
 * id:                     ms varint | sequence varint
 * </pre>
 */
public final class RedisStream {
  private static final int FIXED_BYTES_MAX = 192;

  private final Tx tx;
  private final KeyEntry entry;
  /** Those that were asked for. */
  private final Map<Bytes, StreamGroup> open = new LinkedHashMap<>();
  private StreamKeys keys;
  private IdTree entries;
  /** Null: they were not asked for. */
  private StreamProducers producers;
  private StreamId lastId = StreamId.MIN;
  private StreamId firstId = StreamId.MIN;
  private StreamId maxDeletedId = StreamId.MIN;
  private long entriesAdded;
  private long groupCount;
  private long lastGroup;
  private boolean changed;

  private RedisStream(Tx tx, KeyEntry entry) {
    this.tx = tx;
    this.entry = entry;
  }

  /**
   * Null: there is none.
   *
   * @throws CommandError WRONGTYPE
   */
  public static RedisStream find(Tx tx, Key key) { return find(tx, KeyEntry.of(tx, key, ValueType.STREAM)); }

  /** Null: the key holds none. */
  public static RedisStream find(Tx tx, KeyEntry entry) {
    if (!entry.exists() || entry.header().type() != ValueType.STREAM) return null;
    RedisStream stream = new RedisStream(tx, entry);
    stream.read(entry.header());
    return stream;
  }

  /** An empty one, to take the place of whatever the key holds; its time to die stays. */
  public static RedisStream create(Tx tx, KeyEntry entry) {
    RedisStream stream = new RedisStream(tx, entry);
    stream.keys = new StreamKeys(entry.key(), tx.newGeneration());
    stream.entries = new IdTree(stream.nodes());
    stream.changed = true;
    return stream;
  }

  private void read(Header header) {
    keys = new StreamKeys(entry.key(), header.generation());
    ByteReader in = header.own();
    lastId = StreamId.readFrom(in);
    firstId = StreamId.readFrom(in);
    maxDeletedId = StreamId.readFrom(in);
    entriesAdded = in.varint();
    groupCount = in.varint();
    lastGroup = in.varint();
    entries = new IdTree(nodes(), in);
    in.expectEnd();
  }

  private IdNodes nodes() { return new IdNodes(tx, keys, StreamKeys.ENTRIES, 0); }

  /** Writes what has changed. The header is written for a change of a group too: its version is that of the key. */
  public void save() {
    boolean ofParts = producers != null && producers.save();
    for (StreamGroup group : open.values()) ofParts |= group.save();
    if (changed) {
      ByteWriter own = new ByteWriter(FIXED_BYTES_MAX);
      maxDeletedId.writeTo(firstId.writeTo(lastId.writeTo(own))).varint(entriesAdded).varint(groupCount)
          .varint(lastGroup);
      entry.write(Header.ofParts(ValueType.STREAM, Encoding.ELEMENTS, entry.expireAtMillis(), keys.generation(), size(),
          entries.tail().itemsAfter(entries.writeHeadTo(own))));
    } else if (ofParts) {
      entry.write(entry.header());
    }
    changed = false;
  }

  /** Tells what a command has done to it, by the name that Redis gives to that. */
  public void tell(String event) {
    EventKind.STREAM.tell(tx, event, entry.key());
  }

  StreamKeys keys() { return keys; }
  IdTree entries() { return entries; }

  public long size() { return entries.size(); }

  /** The greatest that was ever added or set; its entry may be gone. */
  public StreamId lastId() { return lastId; }

  /** Of the first entry; {@link StreamId#MIN} when there is none. */
  public StreamId firstId() { return firstId; }

  /** Of the last entry; {@link StreamId#MIN} when there is none. */
  public StreamId topId() {
    return size() == 0 ? StreamId.MIN : entries.lastId();
  }

  public StreamId maxDeletedId() { return maxDeletedId; }

  public long entriesAdded() { return entriesAdded; }

  /** If they were full. */
  public static long blocks(long entries) { return Math.ceilDiv(entries, IdBlock.ITEMS_MAX); }

  /** XSETID. */
  public void setPosition(StreamId lastId, long entriesAdded, StreamId maxDeletedId) {
    this.lastId = lastId;
    this.entriesAdded = entriesAdded;
    this.maxDeletedId = maxDeletedId;
    changed = true;
  }

  // Entries.

  /** By the clock, or right behind the last id where that is ahead of it. Null: there is none left. */
  public StreamId nextId() {
    return Long.compareUnsigned(tx.nowMillis(), lastId.millis()) > 0 ? new StreamId(tx.nowMillis(), 0) : lastId.next();
  }

  /** @param id behind {@link #lastId} */
  public void add(StreamId id, Packed fields) {
    entries.append(id, fields.toByteArray());
    if (size() == 1) firstId = id;
    lastId = id;
    entriesAdded++;
    changed = true;
  }

  /** Null: there is none. */
  public StreamEntry get(StreamId id) {
    Slice stored = entries.get(id);
    return stored == null ? null : StreamEntry.of(id, stored);
  }

  /** Shows the entries between two ids, both included, until the visitor says false. Going forward, it may remove what it is shown. */
  public void each(StreamId from, StreamId to, Direction direction, Predicate<StreamEntry> visitor) {
    entries.walk(from, to, direction, (id, stored) -> visitor.test(StreamEntry.of(id, stored)));
  }

  /** Shows up to so many of them. */
  public void range(StreamId from, StreamId to, Direction direction, long count, Consumer<StreamEntry> each) {
    long[] left = {count};
    if (count > 0) each(from, to, direction, found -> {
      each.accept(found);
      return --left[0] > 0;
    });
  }

  /** XDEL; false: there was none. */
  public boolean delete(StreamId id) {
    if (!remove(id)) return false;
    if (id.isAfter(maxDeletedId)) maxDeletedId = id;
    return true;
  }

  /** The same for an entry that is trimmed: it is not remembered. */
  boolean remove(StreamId id) {
    if (entries.remove(id) == null) return false;
    if (id.equals(firstId)) findFirst();
    changed = true;
    return true;
  }

  /** How many entries lie before the id. */
  public long rank(StreamId id) {
    return id.isAfter(firstId) ? entries.rank(id) : 0;
  }

  /** The most entries, up to so many, that fill the first blocks exactly: those are cheap to remove. */
  public long inWholeBlocks(long count) {
    return count == 0 ? 0 : entries.inWholeBlocks(count);
  }

  /** In the same time however many they are. */
  public void removeFirst(long count) {
    if (count == 0) return;
    entries.removeFirst(count);
    findFirst();
    changed = true;
  }

  private void findFirst() { firstId = size() == 0 ? StreamId.MIN : entries.firstId(); }

  public StreamProducers producers() {
    if (producers == null) producers = new StreamProducers(tx, keys, this::newGroupNumber);
    return producers;
  }

  // Groups.

  private long newGroupNumber() {
    changed = true;
    return ++lastGroup;
  }

  public long groupCount() { return groupCount; }

  /** Null: there is none. */
  public StreamGroup group(byte[] name) {
    if (groupCount == 0) return null;
    return open.computeIfAbsent(Bytes.of(name), absent -> {
      byte[] record = tx.get(keys.group(name));
      return record == null ? null : new StreamGroup(tx, keys, name, record);
    });
  }

  /** Those that were saved, by name. */
  public List<StreamGroup> groups() {
    List<StreamGroup> all = new ArrayList<>();
    if (groupCount == 0) return all;
    KeyRange range = keys.groups();
    try (Cursor cursor = tx.scan(range, Direction.FORWARD)) {
      while (cursor.next()) {
        tx.execution().keep(cursor.key().length + cursor.value().length);
        all.add(open.computeIfAbsent(Bytes.of(StreamKeys.name(range, cursor.key())),
            name -> new StreamGroup(tx, keys, name.array(), cursor.value())));
      }
    }
    return all;
  }

  /** Gives the background the rows of trimmed entries, destroyed groups and forgotten producers that may still be stored. */
  public void abandonRemoved() {
    entries.abandonRemoved();
    if (groupCount == lastGroup) return;
    LongStream.Builder numbers = LongStream.builder().add(producers().group()).add(lastGroup + 1);
    KeyRange range = keys.groups();
    try (Cursor cursor = tx.scan(range, Direction.FORWARD)) {
      while (cursor.next())
        numbers.add(new StreamGroup(tx, keys, StreamKeys.name(range, cursor.key()), cursor.value()).number());
    }
    long from = StreamKeys.ENTRIES + 1;
    for (long number : numbers.build().sorted().toArray()) {
      if (from < number)
        GarbageCollection.leave(tx, new KeyRange(keys.ofGroup(from).start(), keys.ofGroup(number).start()));
      from = number + 1;
    }
  }

  /** There must be none of the name. */
  public StreamGroup addGroup(byte[] name, StreamId delivered, long entriesRead) {
    StreamGroup group = new StreamGroup(tx, keys, name, newGroupNumber());
    group.moveTo(delivered, entriesRead);
    open.put(Bytes.of(name), group);
    groupCount++;
    return group;
  }

  public void removeGroup(StreamGroup group) {
    open.remove(Bytes.of(group.name()));
    group.destroy();
    groupCount--;
    changed = true;
  }

  /** The group has read the next entry. */
  public void advance(StreamGroup group, StreamId id) {
    boolean counts = group.entriesRead() != StreamGroup.UNKNOWN && !firstId.isAfter(group.lastId())
        && !hasGapFrom(group.lastId());
    group.moveTo(id, counts ? group.entriesRead() + 1 : entriesAdded == 0 ? group.entriesRead() : addedUpTo(id));
  }

  /** How many entries the group has yet to read; empty: nobody can tell. */
  public OptionalLong lag(StreamGroup group) {
    if (size() == 0) return OptionalLong.of(0);
    if (firstId.isAfter(group.lastId()) && firstId.isAfter(maxDeletedId)) return OptionalLong.of(size());
    boolean counts = group.entriesRead() != StreamGroup.UNKNOWN && !hasGapFrom(group.lastId());
    long read = counts ? group.entriesRead() : addedUpTo(group.lastId());
    return read == StreamGroup.UNKNOWN ? OptionalLong.empty() : OptionalLong.of(entriesAdded - read);
  }

  private boolean hasGapFrom(StreamId id) {
    return size() > 0 && !maxDeletedId.equals(StreamId.MIN) && !id.isAfter(maxDeletedId);
  }

  /** How many entries were ever added up to the id, where Redis can tell: at both ends. */
  long addedUpTo(StreamId id) {
    if (entriesAdded == 0) return 0;
    if (id.isAfter(lastId)) return StreamGroup.UNKNOWN;
    if (size() == 0) return entriesAdded;
    if (!id.equals(StreamId.MIN) && maxDeletedId.isAfter(id)) return StreamGroup.UNKNOWN;
    if (id.equals(lastId)) return entriesAdded;
    boolean whole = maxDeletedId.equals(StreamId.MIN) || firstId.isAfter(maxDeletedId);
    if (!whole || id.isAfter(firstId)) return StreamGroup.UNKNOWN;
    return entriesAdded - size() + (id.equals(firstId) ? 1 : 0);
  }
}
