package io.vertikv.redis.rdb;

import io.vertikv.redis.type.stream.StreamValue;

/**
 * Makes the {@link RdbPayload} of a value from its parts, without holding them. Its length must be known first, which takes one pass over the parts, or two
 * if the form of a part depends on the others.
 */
public final class StreamedPayload {
  /** What a group, a consumer, a pending entry or a remembered XADD takes beside its names. */
  private static final int HELD_BYTES = 256;

  /** Writes only to count the bytes. */
  private final ValueJoiner counter;
  private final ValueJoiner writer;
  private boolean measured;
  private boolean needsSecondPass;
  private long partBytes;
  private long heldBytes;
  private boolean begun;
  private long checksum;

  public StreamedPayload(byte[] firstPart, RdbDialect dialect, ModuleForm.Lookup modules) {
    RdbValue value = LargeValue.decode(firstPart);
    counter = ValueJoiner.of(value, dialect, modules);
    writer = ValueJoiner.of(value, dialect, modules);
  }

  /** Is shown the parts in order, again and again, until it returns the payload's length instead of -1. */
  public long measure(byte[] part, boolean last) {
    RdbValue value = LargeValue.decode(part);
    if (!measured) {
      counter.measure(value);
      writer.measure(value);
      needsSecondPass |= value instanceof RdbValue.ExpiringHash || value instanceof RdbValue.ModulePiece;
      if (value instanceof RdbValue.StreamOf(StreamValue stream)) hold(stream);
      measured = last;
      if (needsSecondPass) {
        partBytes = 0;
        return -1;
      }
    }
    partBytes += counter.write(value).length;
    return last ? 1 + counter.begin().length + partBytes + counter.end().length + RdbPayload.FOOTER : -1;
  }

  private void hold(StreamValue stream) {
    stream.remembered().forEach(add -> hold(add.sizeBytes()));
    for (StreamValue.Group group : stream.groups()) {
      hold(group.name().length);
      group.pending().forEach(entry -> hold(entry.consumer().length));
      group.consumers().forEach(consumer -> hold(consumer.name().length));
    }
  }

  private void hold(long nameBytes) { heldBytes += HELD_BYTES + nameBytes; }

  /** The groups and producers of a stream stay in memory, because Redis' form lists pending entries twice. */
  public long heldBytes() {
    return heldBytes + counter.heldBytes() + writer.heldBytes();
  }

  /** Is then shown each part once more, and returns the next bytes of the payload. */
  public byte[] write(byte[] part, boolean last) {
    RdbEncoder out = new RdbEncoder();
    if (!begun) {
      out.code(writer.code());
      out.raw(writer.begin());
      begun = true;
    }
    out.raw(writer.write(LargeValue.decode(part)));
    if (last) {
      out.raw(writer.end());
      out.littleEndian(RdbPayload.versionFor(writer.code()), Short.BYTES);
    }
    byte[] bytes = out.take();
    checksum = Crc64.next(checksum, bytes, 0, bytes.length);
    if (!last) return bytes;
    out.raw(bytes);
    out.littleEndian(checksum, Long.BYTES);
    return out.take();
  }
}
