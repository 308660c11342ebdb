package io.vertikv.resp.type.stream;

import io.vertikv.resp.type.KeyEntry;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * A whole stream outside of the keyspace: for DUMP, RESTORE and copies. Entries and what is pending are in the order of their ids, and whoever has something
 * pending is among the consumers.
 */
public record StreamValue(List<StreamEntry> entries, StreamId lastId, StreamId maxDeletedId, long entriesAdded,
    List<Group> groups) {
  /** Of a group: it is to be worked out, since an old Redis has not counted. */
  public static final long NOT_COUNTED = -2;
  /** What an entry, group or consumer takes in memory beside its bytes. */
  private static final int OBJECT_BYTES = 96;

  public record Group(byte[] name, StreamId lastId, long entriesRead, List<PendingEntry> pending,
      List<Reader> consumers) {}

  /** A consumer. */
  public record Reader(byte[] name, long seenMillis, long activeMillis) {}

  /** @param weigh is told the bytes of each piece before the next is read; it may throw */
  public static StreamValue of(Tx tx, RedisStream stream, LongConsumer weigh) {
    LongConsumer kept = weigh.andThen(bytes -> tx.execution().keep(OBJECT_BYTES));
    List<StreamEntry> entries = new ArrayList<>();
    stream.range(StreamId.MIN, StreamId.MAX, Direction.FORWARD, Long.MAX_VALUE, entry -> {
      kept.accept(entry.fields().sizeBytes());
      entries.add(entry);
    });
    return new StreamValue(entries, stream.lastId(), stream.maxDeletedId(), stream.entriesAdded(),
        stream.groups().stream().map(group -> of(group, kept)).toList());
  }

  private static Group of(StreamGroup group, LongConsumer kept) {
    kept.accept(group.name().length);
    List<PendingEntry> pending = new ArrayList<>();
    group.eachPending(null, StreamId.MIN, StreamId.MAX, entry -> {
      kept.accept(entry.consumer().length);
      return pending.add(entry);
    });
    return new Group(group.name(), group.lastId(), group.entriesRead(), pending, consumersOf(group, kept));
  }

  /** @param weigh as in {@link #of(Tx, RedisStream, LongConsumer)} */
  public static List<Reader> consumersOf(StreamGroup group, LongConsumer weigh) {
    List<Reader> consumers = new ArrayList<>();
    group.eachConsumer(consumer -> {
      weigh.accept(consumer.name().length);
      consumers.add(new Reader(consumer.name(), consumer.seenMillis(), consumer.activeMillis()));
    });
    return consumers;
  }

  /** In place of whatever the key holds. */
  public void writeTo(Tx tx, KeyEntry target) {
    RedisStream stream = RedisStream.create(tx, target);
    for (StreamEntry entry : entries) stream.add(entry.id(), entry.fields());
    mergeInto(stream);
  }

  /** As the next part of a stream whose entries it has already: its position, and more of its groups. It may be done twice. */
  public void mergeInto(RedisStream stream) {
    stream.setPosition(lastId, entriesAdded, maxDeletedId);
    for (Group each : groups) {
      long read = each.entriesRead == NOT_COUNTED ? stream.addedUpTo(each.lastId) : each.entriesRead;
      StreamGroup known = stream.group(each.name);
      StreamGroup group = known != null ? known : stream.addGroup(each.name, each.lastId, read);
      for (Reader reader : each.consumers) {
        if (group.consumer(reader.name) != null) continue;
        StreamConsumer consumer = group.addConsumer(reader.name);
        consumer.seenMillis = reader.seenMillis;
        consumer.activeMillis = reader.activeMillis;
      }
      for (PendingEntry entry : each.pending)
        group.assign(entry.id(), group.consumer(entry.consumer()), entry.deliveredMillis(), entry.deliveries());
    }
    stream.save();
  }
}
