package io.vertikv.resp.rdb;

import io.vertikv.resp.type.stream.StreamValue;

/**
 * Makes the {@link RdbPayload} of a value from its parts, without holding them. Its length must be known first, which takes one pass over the parts, or two
 * if the form of a part depends on the others.
 */
public final class StreamedPayload {
  private static final int PENDING_ENTRY_BYTES = 256;

  /** Writes only to count the bytes. */
  private final ValueJoiner counter;
  private final ValueJoiner writer;
  private boolean measured;
  private boolean needsSecondPass;
  private long partBytes;
  private long heldBytes;
  private int version;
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
      version = Math.max(version, RdbPayload.version(part));
      needsSecondPass |= value instanceof RdbValue.ExpiringHash || value instanceof RdbValue.ModulePiece;
      if (value instanceof RdbValue.StreamOf(StreamValue stream)) stream.groups().forEach(this::hold);
      measured = last;
      if (needsSecondPass) {
        partBytes = 0;
        return -1;
      }
    }
    partBytes += counter.write(value).length;
    return last ? 1 + counter.begin().length + partBytes + counter.end().length + RdbPayload.FOOTER : -1;
  }

  private void hold(StreamValue.Group group) {
    heldBytes += (1L + group.pending().size() + group.consumers().size()) * PENDING_ENTRY_BYTES;
  }

  /** The groups of a stream stay in memory, because Redis' form lists their pending entries twice. */
  public long heldBytes() { return heldBytes; }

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
      boolean ofValkey = writer.code() == RdbDecoder.VALKEY_HASH_WITH_TIMES;
      out.littleEndian(ofValkey ? RdbPayload.VERSION_OF_VALKEY_9 : version, Short.BYTES);
    }
    byte[] bytes = out.take();
    checksum = Crc64.next(checksum, bytes, 0, bytes.length);
    if (!last) return bytes;
    out.raw(bytes);
    out.littleEndian(checksum, Long.BYTES);
    return out.take();
  }
}
