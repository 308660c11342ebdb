package io.vertikv.tools.bench.etcd;

import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;

/** A message of Protocol Buffers with the two wire types that etcd uses. The distribution has no such library. For one thread. */
public record ProtoMessage(Buffer bytes) {
  private static final int NUMBER = 0;
  private static final int BYTES = 2;
  private static final int TYPE_BITS = 3;

  /** @param content null for a number */
  private record Field(long number, Buffer content) {}

  public ProtoMessage() { this(Buffer.buffer()); }

  public ProtoMessage add(int field, long number) {
    append(field << TYPE_BITS | NUMBER);
    append(number);
    return this;
  }

  public ProtoMessage add(int field, Buffer content) {
    append(field << TYPE_BITS | BYTES);
    append(content.length());
    bytes.appendBuffer(content);
    return this;
  }

  private void append(long number) {
    long rest = number;
    for (; rest >>> 7 != 0; rest >>>= 7) bytes.appendByte((byte) (rest | 0x80));
    bytes.appendByte((byte) rest);
  }

  /** 0 if the field is absent. */
  public long number(int field) {
    return find(field).stream().mapToLong(Field::number).findFirst().orElse(0);
  }

  public List<ProtoMessage> all(int field) {
    return find(field).stream().map(each -> new ProtoMessage(each.content())).toList();
  }

  private List<Field> find(int field) {
    List<Field> found = new ArrayList<>();
    for (int[] at = {0}; at[0] < bytes.length();) {
      long tag = read(at);
      long type = tag & (1 << TYPE_BITS) - 1;
      if (type != NUMBER && type != BYTES)
        throw new IllegalStateException("a reply has the unexpected wire type " + type);
      long number = read(at);
      int start = at[0];
      if (type == BYTES) at[0] += Math.toIntExact(number);
      if (tag >>> TYPE_BITS == field) found.add(new Field(number, type == BYTES ? bytes.slice(start, at[0]) : null));
    }
    return found;
  }

  private long read(int[] at) {
    long number = 0;
    for (int shift = 0;; shift += 7) {
      byte next = bytes.getByte(at[0]++);
      number |= (next & 0x7fL) << shift;
      if (next >= 0) return number;
    }
  }
}
