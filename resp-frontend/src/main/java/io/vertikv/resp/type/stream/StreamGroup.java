package io.vertikv.resp.type.stream;

import io.vertikv.resp.type.GarbageCollection;
import io.vertikv.resp.type.Slice;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A group of consumers: how far it has read, and what is pending. Changes are complete with {@link RedisStream#save}.
 *
 * <pre>
 * version u8 = 1 | number varint | last id delivered | entries read + 1 varint | consumers varint | last number of a tree varint | {@link IdTree}
 * </pre>
 */
public final class StreamGroup {
  /** Of the entries read: deleted entries or a position set by hand hide it. */
  public static final long UNKNOWN = -1;
  private static final int VERSION = 1;
  private static final byte[] NO_VALUE = new byte[0];

  private final Tx tx;
  private final StreamKeys keys;
  private final byte[] name;
  private final long number;
  private final IdTree pending;
  /** Those that were asked for. */
  private final Map<Bytes, StreamConsumer> open = new LinkedHashMap<>();
  private StreamId lastId = StreamId.MIN;
  private long entriesRead = UNKNOWN;
  private long consumerCount;
  private long lastTree;
  private boolean changed;

  StreamGroup(Tx tx, StreamKeys keys, byte[] name, long number) {
    this.tx = tx;
    this.keys = keys;
    this.name = name;
    this.number = number;
    pending = new IdTree(nodes(0));
    changed = true;
  }

  StreamGroup(Tx tx, StreamKeys keys, byte[] name, byte[] record) {
    this.tx = tx;
    this.keys = keys;
    this.name = name;
    ByteReader in = StreamKeys.record(record, VERSION);
    number = in.varint();
    lastId = StreamId.readFrom(in);
    entriesRead = in.varint() - 1;
    consumerCount = in.varint();
    lastTree = in.varint();
    pending = new IdTree(nodes(0), in);
    in.expectEnd();
  }

  private IdNodes nodes(long tree) { return new IdNodes(tx, keys, number, tree); }

  /** True: something was written. */
  boolean save() {
    boolean any = changed;
    for (StreamConsumer consumer : open.values()) {
      if (consumer.changed) tx.put(keys.consumer(number, consumer.name()), consumer.encode());
      any |= consumer.changed;
      consumer.changed = false;
    }
    if (changed) {
      ByteWriter out = lastId.writeTo(new ByteWriter().u8(VERSION).varint(number));
      tx.put(keys.group(name),
          pending.writeTo(out.varint(entriesRead + 1).varint(consumerCount).varint(lastTree)).toByteArray());
    }
    changed = false;
    return any;
  }

  /** In constant time. */
  void destroy() {
    tx.delete(keys.group(name));
    if (lastTree > 0) GarbageCollection.leave(tx, keys.ofGroup(number));
  }

  long number() { return number; }
  IdTree pendingTree() { return pending; }

  public byte[] name() { return name; }

  /** What lies behind it has not been delivered. */
  public StreamId lastId() { return lastId; }

  /** Or {@link #UNKNOWN}. */
  public long entriesRead() { return entriesRead; }

  public void moveTo(StreamId lastId, long entriesRead) {
    this.lastId = lastId;
    this.entriesRead = entriesRead;
    changed = true;
  }

  // Consumers.

  public long consumerCount() { return consumerCount; }

  /** Null: there is none. */
  public StreamConsumer consumer(byte[] name) {
    return open.computeIfAbsent(Bytes.of(name), absent -> {
      byte[] record = tx.get(keys.consumer(number, name));
      if (record == null) return null;
      tx.execution().keep(record.length);
      return new StreamConsumer(name, record, this::nodes);
    });
  }

  /** There must be none of the name. */
  public StreamConsumer addConsumer(byte[] name) {
    StreamConsumer consumer = new StreamConsumer(name, ++lastTree, nodes(lastTree));
    open.put(Bytes.of(name), consumer);
    consumerCount++;
    changed = true;
    consumer.changed = true;
    see(consumer);
    return consumer;
  }

  /** It has asked for entries. */
  public void see(StreamConsumer consumer) {
    consumer.changed |= consumer.seenMillis != tx.nowMillis();
    consumer.seenMillis = tx.nowMillis();
  }

  /** With all that is pending for it. */
  public void removeConsumer(StreamConsumer consumer) {
    consumer.pending.walk(StreamId.MIN, StreamId.MAX, Direction.FORWARD, (id, none) -> acknowledge(id));
    open.remove(Bytes.of(consumer.name()));
    tx.delete(keys.consumer(number, consumer.name()));
    consumerCount--;
    changed = true;
  }

  /** By name, as they were saved; only to be read. */
  public void eachConsumer(Consumer<StreamConsumer> each) {
    if (consumerCount == 0) return;
    KeyRange range = keys.consumers(number);
    try (Cursor cursor = tx.scan(range, Direction.FORWARD)) {
      while (cursor.next())
        each.accept(new StreamConsumer(StreamKeys.name(range, cursor.key()), cursor.value(), this::nodes));
    }
  }

  // What is pending.

  public long pendingCount() { return pending.size(); }

  /** Null: nothing is pending. */
  public StreamId firstPendingId() { return pending.firstId(); }

  /** Null: nothing is pending. */
  public StreamId lastPendingId() { return pending.lastId(); }

  /** Null: it is not. */
  public PendingEntry pending(StreamId id) {
    Slice stored = pending.get(id);
    return stored == null ? null : PendingEntry.of(id, stored);
  }

  /**
   * Shows what is pending between two ids, both included, until the visitor says false. It may change the entry that it is shown.
   *
   * @param only null: of all consumers
   */
  public void eachPending(StreamConsumer only, StreamId from, StreamId to, Predicate<PendingEntry> visitor) {
    IdTree.Lookup values = pending.lookup();
    (only == null ? pending : only.pending).walk(from, to, Direction.FORWARD,
        (id, stored) -> visitor.test(PendingEntry.of(id, only == null ? stored : values.get(id))));
  }

  /** The entry is pending for this consumer from here on, and for no other. */
  public void assign(StreamId id, StreamConsumer consumer, long deliveredMillis, long deliveries) {
    PendingEntry before = pending(id);
    StreamConsumer owner = before == null ? null : consumer(before.consumer());
    pending.put(id, new PendingEntry(id, consumer.name(), deliveredMillis, deliveries).encode());
    changed = true;
    if (owner == consumer) return;
    if (owner != null) release(owner, id);
    consumer.pending.put(id, NO_VALUE);
    consumer.changed = true;
  }

  /** It has been given an entry that was not its own. */
  public void activate(StreamConsumer consumer) {
    consumer.activeMillis = tx.nowMillis();
    consumer.changed = true;
  }

  /** False: it was not pending. */
  public boolean acknowledge(StreamId id) {
    Slice stored = pending.remove(id);
    if (stored == null) return false;
    release(consumer(PendingEntry.of(id, stored).consumer()), id);
    changed = true;
    return true;
  }

  private static void release(StreamConsumer owner, StreamId id) {
    owner.pending.remove(id);
    owner.changed = true;
  }

  /** The group has yet to read the entry, or to acknowledge it. */
  public boolean needs(StreamId id) {
    return id.isAfter(lastId) || pending.get(id) != null;
  }
}
