package io.vertikv.resp.change;

import io.vertikv.resp.rdb.PartBuilder;
import io.vertikv.resp.rdb.RdbValue;
import io.vertikv.resp.type.FieldRecord;
import io.vertikv.resp.type.Header;
import io.vertikv.resp.type.Key;
import io.vertikv.resp.type.RedisKeys;
import io.vertikv.resp.type.Slice;
import io.vertikv.resp.type.ValueType;
import io.vertikv.resp.type.list.ListBlock;
import io.vertikv.resp.type.stream.PendingEntry;
import io.vertikv.resp.type.stream.RedisStream;
import io.vertikv.resp.type.stream.StreamGroup;
import io.vertikv.resp.type.stream.StreamId;
import io.vertikv.resp.type.stream.StreamValue;
import io.vertikv.resp.type.string.RedisString;
import io.vertikv.resp.type.zset.ElementsZset;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads a value with a row for each element, block or segment, one {@link KeyPart} after the other. */
final class ValueParts {
  /** @param position where the next one begins; null: this is the last */
  record Part(RdbValue value, long count, byte[] position) {}

  private static final int ENTRIES = 0;
  private static final int GROUPS = 1;

  private final Tx tx;
  private final Key key;
  private final Header header;

  ValueParts(Tx tx, Key key, Header header) {
    this.tx = tx;
    this.key = key;
    this.header = header;
  }

  /** @param position empty: at the start */
  Part read(long offset, byte[] position) {
    return switch (header.type()) {
      case STRING -> text(offset);
      case STREAM -> stream(position);
      default -> elements(position);
    };
  }

  private Part text(long offset) {
    long end = Math.min(header.size(), offset + PartBuilder.BYTES_MAX);
    byte[] bytes = RedisString.of(tx, key).range(offset, end).toByteArray();
    return new Part(new RdbValue.Text(bytes), bytes.length, end == header.size() ? null : new byte[0]);
  }

  /** The position is the end of a row's key. */
  private Part elements(byte[] position) {
    KeyRange all = RedisKeys.elements(key, header.generation());
    PartBuilder part = new PartBuilder(header.type());
    byte[] from = new ByteWriter().raw(all.start()).raw(position).toByteArray();
    try (Cursor rows = tx.scan(new KeyRange(from, all.end()), Direction.FORWARD)) {
      while (rows.next()) {
        byte[] row = rows.key();
        if (!add(row, rows.value(), part))
          return new Part(part.value(), part.count(), Arrays.copyOfRange(row, all.start().length, row.length));
      }
    }
    return new Part(part.value(), part.count(), null);
  }

  /** False: the part is full. */
  private boolean add(byte[] row, byte[] record, PartBuilder part) {
    List<Slice> block = header.type() == ValueType.LIST ? ListBlock.decode(0, record).elements().slices() : null;
    if (!part.takes(block == null ? 1 : block.size(), (long) row.length + record.length)) return false;
    switch (header.type()) {
      case LIST -> block.forEach(element -> part.element(element.toByteArray()));
      case SET -> part.element(RedisKeys.subOf(key, row));
      case ZSET -> part.member(RedisKeys.subOf(key, row), ElementsZset.decode(record));
      default -> part.field(RedisKeys.subOf(key, row), FieldRecord.value(record).toByteArray(),
          FieldRecord.expireAtMillis(record));
    }
    return true;
  }

  /** The position: ENTRIES or GROUPS u8 | id: ms u64, sequence u64 | the name of the group for which that is pending. */
  private Part stream(byte[] position) {
    RedisStream stream = RedisStream.find(tx, key);
    ByteReader at = new ByteReader(position.length == 0 ? position(ENTRIES, StreamId.MIN, position) : position);
    boolean inEntries = at.u8() == ENTRIES;
    StreamId from = new StreamId(at.u64(), at.u64());
    PartBuilder part = new PartBuilder(ValueType.STREAM);
    byte[] next = inEntries ? entries(stream, from, part) : null;
    if (next == null) next = groups(stream, at.rest(), inEntries ? StreamId.MIN : from, part);
    return new Part(part.stream(stream.lastId(), stream.maxDeletedId(), stream.entriesAdded()), part.count(), next);
  }

  private static byte[] position(int phase, StreamId id, byte[] group) {
    return new ByteWriter().u8(phase).u64(id.millis()).u64(id.sequence()).raw(group).toByteArray();
  }

  private static byte[] entries(RedisStream stream, StreamId from, PartBuilder part) {
    byte[][] next = new byte[1][];
    stream.each(from, StreamId.MAX, Direction.FORWARD, entry -> {
      if (part.takes(1, entry.fields().sizeBytes())) part.entry(entry);
      else next[0] = position(ENTRIES, entry.id(), new byte[0]);
      return next[0] == null;
    });
    return next[0];
  }

  private static byte[] groups(RedisStream stream, byte[] first, StreamId firstPending, PartBuilder part) {
    for (StreamGroup group : stream.groups()) {
      int order = Arrays.compareUnsigned(group.name(), first);
      if (order < 0) continue;
      StreamId from = order == 0 ? firstPending : StreamId.MIN;
      List<PendingEntry> pending = new ArrayList<>();
      group.eachPending(null, from, StreamId.MAX,
          entry -> pending.add(entry) && pending.size() <= PartBuilder.ELEMENTS_MAX);
      PendingEntry left = pending.size() > PartBuilder.ELEMENTS_MAX ? pending.removeLast() : null;
      if (!part.takes(pending.size(), 0)) return position(GROUPS, from, group.name());
      part.group(new StreamValue.Group(group.name(), group.lastId(), group.entriesRead(), pending,
          StreamValue.consumersOf(group, _ -> {})));
      if (left != null) return position(GROUPS, left.id(), group.name());
    }
    return null;
  }
}
