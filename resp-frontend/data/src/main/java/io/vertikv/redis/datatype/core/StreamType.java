package io.vertikv.redis.datatype.core;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.stream.StreamCommands;
import io.vertikv.redis.rdb.PartBuilder;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyChange;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.ShortBound;
import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.type.stream.PendingEntry;
import io.vertikv.redis.type.stream.RedisStream;
import io.vertikv.redis.type.stream.StreamDiff;
import io.vertikv.redis.type.stream.StreamEntry;
import io.vertikv.redis.type.stream.StreamGroup;
import io.vertikv.redis.type.stream.StreamId;
import io.vertikv.redis.type.stream.StreamValue;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;

/** Streams, with their consumer groups. */
public final class StreamType extends CoreType {
  private static final int ENTRIES = 0;
  private static final int GROUPS = 1;
  private static final int PRODUCERS = 2;

  public StreamType() { super(ValueType.STREAM, "stream"); }

  @Override
  public List<CommandSpec> commands() { return StreamCommands.TABLE; }

  @Override
  public String encodingName(Header header) { return "stream"; }

  @Override
  public long rows(Header header) { return RedisStream.blocks(header.size()); }

  @Override
  public void describe(KeyChange change) { StreamDiff.describe(change); }

  @Override
  public RdbValue read(Tx tx, Key key, Header header, LongConsumer weigh) {
    return new RdbValue.StreamOf(StreamValue.of(tx, RedisStream.find(tx, key), weigh));
  }

  /** By its content: what was trimmed off may still lie among its rows. */
  @Override
  public boolean copy(Tx tx, KeyEntry source, KeyEntry target, LongConsumer weigh) {
    StreamValue.of(tx, RedisStream.find(tx, source), weigh).writeTo(tx, target);
    target.write(target.header().expiringAt(source.expireAtMillis()));
    return true;
  }

  @Override
  public void leaveCopiedGarbage(Tx tx, KeyEntry target) { RedisStream.find(tx, target).abandonRemoved(); }

  @Override
  public boolean owns(RdbValue value) { return value instanceof RdbValue.StreamOf; }

  @Override
  public void create(Tx tx, Key key, RdbValue value) {
    ((RdbValue.StreamOf) value).stream().writeTo(tx, KeyEntry.of(tx, key));
  }

  @Override
  public void append(Tx tx, Key key, long offset, RdbValue value) {
    RedisStream stream = RedisStream.find(tx, key);
    StreamValue part = ((RdbValue.StreamOf) value).stream();
    if (stream == null) throw GAP;
    if (isMissing(stream.size(), offset, part.entries().size()) && !part.entries().isEmpty()) {
      if (!part.entries().getFirst().id().isAfter(stream.topId())) throw GAP;
      for (StreamEntry entry : part.entries()) stream.add(entry.id(), entry.fields());
    }
    // A later part has told of the position already.
    if (!stream.topId().isAfter(part.lastId())) part.mergeInto(stream);
  }

  /** The position: ENTRIES, GROUPS or PRODUCERS u8 | id or place: ms u64, sequence u64 | the start of the name of the group for which that is pending. */
  @Override
  Part readRows(Tx tx, Key key, Header header, long offset, byte[] position) {
    RedisStream stream = RedisStream.find(tx, key);
    ByteReader at = new ByteReader(position.length == 0 ? position(ENTRIES, StreamId.MIN, position) : position);
    int phase = at.u8();
    StreamId from = new StreamId(at.u64(), at.u64());
    PartBuilder part = new PartBuilder(ValueType.STREAM);
    byte[] next = phase == ENTRIES ? entries(stream, from, part) : null;
    if (next == null && phase <= GROUPS)
      next = groups(tx, stream, at.rest(), phase == GROUPS ? from : StreamId.MIN, part);
    if (next == null) next = producers(stream, phase == PRODUCERS ? from : StreamId.MIN, part);
    return new Part(
        part.stream(stream.lastId(), stream.maxDeletedId(), stream.entriesAdded(), stream.producers().idempotency()),
        part.count(), next);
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

  private static byte[] producers(RedisStream stream, StreamId from, PartBuilder part) {
    byte[][] next = new byte[1][];
    stream.producers().each(from, (place, add) -> {
      if (part.takes(1, add.sizeBytes())) part.remembered(add);
      else next[0] = position(PRODUCERS, place, new byte[0]);
      return next[0] == null;
    });
    return next[0];
  }

  private static byte[] groups(Tx tx, RedisStream stream, byte[] first, StreamId firstPending, PartBuilder part) {
    byte[] last = null;
    for (StreamGroup group : stream.groups()) {
      if (Arrays.compareUnsigned(group.name(), first) < 0) continue;
      StreamId from = last == null ? firstPending : StreamId.MIN;
      byte[] bound = last == null ? first : ShortBound.between(last, group.name());
      if (!tx.supports(Feature.SHORT_CURSORS)) bound = group.name();
      last = group.name();
      List<PendingEntry> pending = new ArrayList<>();
      group.eachPending(null, from, StreamId.MAX,
          entry -> pending.add(entry) && pending.size() <= PartBuilder.ELEMENTS_MAX);
      PendingEntry left = pending.size() > PartBuilder.ELEMENTS_MAX ? pending.removeLast() : null;
      if (!part.takes(pending.size(), 0)) return position(GROUPS, from, bound);
      part.group(new StreamValue.Group(group.name(), group.lastId(), group.entriesRead(), pending,
          StreamValue.consumersOf(group, _ -> {})));
      if (left != null) return position(GROUPS, left.id(), bound);
    }
    return null;
  }
}
