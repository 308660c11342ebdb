package io.vertikv.redis.vector;

import io.vertikv.redis.datatype.graph.GraphedValue;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.ValueType;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;

/**
 * The type's own part of a vector set's header. The header's size is the number of elements.
 *
 * <pre>
 * version u8 = 1 | {@link VectorShape} | last id u64 | insertions varint | with attributes varint | restored parts varint
 * </pre>
 *
 * @see GraphedValue
 */
record VectorHeader(VectorShape shape, long lastId, long insertions, long withAttributes, long restoredParts) {
  static final ValueType TAG = ValueType.of(9);
  private static final int VERSION = 1;

  static VectorHeader of(Header header) {
    ByteReader in = header.own();
    in.expectVersion(VERSION, "a vector set");
    VectorHeader own = new VectorHeader(VectorShape.readFrom(in), in.u64(), in.varint(), in.varint(), in.varint());
    in.expectEnd();
    return own;
  }

  Slice encode() {
    return Slice.of(shape.writeTo(new ByteWriter().u8(VERSION)).u64(lastId).varint(insertions).varint(withAttributes)
        .varint(restoredParts));
  }

  GraphedValue outline(Key key, long generation, long size) {
    return new GraphedValue(key, generation, size, lastId, insertions, shape.dimensions(), shape.links(),
        shape.buildEffort());
  }
}
