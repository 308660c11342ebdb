package io.vertikv.resp.type.stream;

import io.vertikv.resp.type.Slice;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;

/**
 * An entry that a consumer was given and has not acknowledged.
 *
 * <pre>
 * delivered ms varint | deliveries varint | the consumer's name
 * </pre>
 *
 * @param deliveredMillis when it was given last, since 1970
 */
public record PendingEntry(StreamId id, byte[] consumer, long deliveredMillis, long deliveries) {
  static PendingEntry of(StreamId id, Slice stored) {
    ByteReader in = new ByteReader(stored.array(), stored.offset(), stored.length());
    long deliveredMillis = in.varint();
    long deliveries = in.varint();
    return new PendingEntry(id, in.rest(), deliveredMillis, deliveries);
  }

  byte[] encode() { return new ByteWriter().varint(deliveredMillis).varint(deliveries).raw(consumer).toByteArray(); }
}
