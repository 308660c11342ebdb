package io.vertikv.redis.vector;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Span;

/**
 * An element of a vector set. Rows and the parts of a backup have it in this form:
 *
 * <pre>
 * norm f32 | range f32 | direction | name sized | attributes sized
 * </pre>
 *
 * @param attributes empty: it has none
 */
record VectorElement(Slice name, Embedding vector, Slice attributes) {
  private static final int FIXED_BYTES_MAX = 2 * Float.BYTES + 2 * 5;

  /** Copies nothing. */
  static VectorElement readFrom(ByteReader in, VectorShape shape) {
    float norm = Float.intBitsToFloat(in.u32());
    float range = Float.intBitsToFloat(in.u32());
    Span span = new Span();
    Embedding vector = new Embedding(slice(in.raw(shape.vectorBytes(), span)), norm, range);
    return new VectorElement(slice(in.sized(span)), vector, slice(in.sized(span)));
  }

  private static Slice slice(Span span) {
    return new Slice(span.bytes(), span.at(), span.length());
  }

  ByteWriter writeTo(ByteWriter out) {
    out.expect(sizeBytes()).u32(Float.floatToRawIntBits(vector.norm())).u32(Float.floatToRawIntBits(vector.range()));
    write(vector.unit(), out);
    write(name, out.varint(name.length()));
    write(attributes, out.varint(attributes.length()));
    return out;
  }

  private static void write(Slice bytes, ByteWriter out) {
    out.raw(bytes.array(), bytes.offset(), bytes.length());
  }

  /** At most. */
  int sizeBytes() {
    return FIXED_BYTES_MAX + vector.unit().length() + name.length() + attributes.length();
  }

  boolean hasAttributes() {
    return attributes.length() > 0;
  }

  VectorElement with(Slice otherAttributes) {
    return new VectorElement(name, vector, otherAttributes);
  }

  RespReply attributesReply() {
    return hasAttributes() ? reply(attributes) : RespReply.NIL;
  }

  static RespReply reply(Slice bytes) {
    return RespReply.bulk(bytes.toByteArray());
  }
}
