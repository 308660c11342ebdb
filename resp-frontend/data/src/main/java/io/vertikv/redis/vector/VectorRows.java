package io.vertikv.redis.vector;

import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import java.util.Arrays;

/**
 * The rows of one generation of a vector set, under {@link RedisKeys#elements}:
 *
 * <pre>
 * 01 | name        ->  version u8 = 1 | id u64 | number varint
 * 02 | number u64  ->  version u8 = 1 | name
 * 03 | id u64      ->  version u8 = 1 | {@link VectorElement}
 * </pre>
 *
 * Names are in order for VRANGE. Numbers run from 0 without gaps, so that a random element is one read. Ids are in the
 * order in which vectors were stored, so those that a graph lacks are one range.
 */
final class VectorRows {
  private static final int VERSION = 1;
  private static final int NAME = 1;
  private static final int NUMBER = 2;
  private static final int VECTOR = 3;

  /** The value of a name's row. */
  record Location(long id, long number) {
    static Location decode(byte[] row) {
      ByteReader in = open(row);
      Location location = new Location(in.u64(), in.varint());
      in.expectEnd();
      return location;
    }

    byte[] encode() {
      return new ByteWriter().u8(VERSION).u64(id).varint(number).toByteArray();
    }
  }

  private final byte[] prefix;

  VectorRows(Key key, long generation) {
    prefix = RedisKeys.elements(key, generation).start();
  }

  private ByteWriter begin(int kind, int moreBytes) {
    return new ByteWriter(prefix.length + 1 + moreBytes).raw(prefix).u8(kind);
  }

  byte[] ofName(Slice name) {
    return begin(NAME, name.length()).raw(name.array(), name.offset(), name.length()).finish();
  }

  /** The least key behind that of the name. */
  byte[] behindName(Slice name) {
    byte[] key = ofName(name);
    return Arrays.copyOf(key, key.length + 1);
  }

  byte[] ofNumber(long number) {
    return begin(NUMBER, Long.BYTES).u64(number).finish();
  }

  byte[] ofVector(long id) {
    return begin(VECTOR, Long.BYTES).u64(id).finish();
  }

  KeyRange names() {
    return KeyRange.prefix(begin(NAME, 0).finish());
  }

  KeyRange vectorsAfter(long id) {
    return new KeyRange(ofVector(id + 1), begin(VECTOR + 1, 0).finish());
  }

  Slice nameOf(byte[] rowKey) {
    return new Slice(rowKey, prefix.length + 1, rowKey.length - prefix.length - 1);
  }

  static long idOf(byte[] rowKey) {
    return new ByteReader(rowKey, rowKey.length - Long.BYTES, Long.BYTES).u64();
  }

  static byte[] encodeName(Slice name) {
    return new ByteWriter(1 + name.length()).u8(VERSION).raw(name.array(), name.offset(), name.length()).finish();
  }

  static Slice decodeName(byte[] row) {
    return Slice.of(open(row).rest());
  }

  static byte[] encode(VectorElement element) {
    return element.writeTo(new ByteWriter().u8(VERSION)).toByteArray();
  }

  static VectorElement decode(byte[] row, VectorShape shape) {
    ByteReader in = open(row);
    VectorElement element = VectorElement.readFrom(in, shape);
    in.expectEnd();
    return element;
  }

  private static ByteReader open(byte[] row) {
    ByteReader in = new ByteReader(row);
    in.expectVersion(VERSION, "a row of a vector set");
    return in;
  }
}
