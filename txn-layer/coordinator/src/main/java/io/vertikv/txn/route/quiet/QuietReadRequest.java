package io.vertikv.txn.route.quiet;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;
import java.util.List;

/**
 * Keys of regions that one store probably leads. The answer is a {@link QuietReadResponse}.
 *
 * <pre>
 * kind u8 = QUIET_READ | version u8 = 1 | settings varint | count varint | (region varint | count varint | key sized+)+
 * </pre>
 *
 * @param settings the number of the shared settings by which the keys were made
 */
public record QuietReadRequest(long settings, List<Part> parts) {
  /** The keys of all parts together. They are read in one task of an event loop. */
  public static final int KEYS_MAX = 1024;
  /** The bytes of all keys together. A few of the longest keys would exceed a frame. */
  public static final int KEY_BYTES_MAX = 1 << 20;
  private static final int VERSION = 1;

  public record Part(long region, List<byte[]> keys) {}

  /** Whether one request may have so many keys, with so many bytes together. */
  public static boolean fits(int keys, long keyBytes) {
    return keys <= KEYS_MAX && keyBytes <= KEY_BYTES_MAX;
  }

  public byte[] encode() {
    ByteWriter out = new ByteWriter().u8(RequestKind.QUIET_READ.code()).u8(VERSION).varint(settings)
        .varint(parts.size());
    for (Part part : parts) {
      out.varint(part.region).varint(part.keys.size());
      for (byte[] key : part.keys) out.sized(key);
    }
    return out.toByteArray();
  }

  /** @throws MalformedBytes if the payload is no such request */
  public static QuietReadRequest decode(byte[] payload) {
    ByteReader in = body(payload);
    long settings = in.varint();
    List<Part> parts = in.list(count(in), each -> new Part(each.varint(), each.list(count(each), ByteReader::sized)));
    in.expectEnd();
    int keys = 0;
    long keyBytes = 0;
    for (Part part : parts) {
      keys += part.keys.size();
      for (byte[] key : part.keys) keyBytes += key.length;
    }
    if (!fits(keys, keyBytes)) throw new MalformedBytes("a read of " + keys + " keys with " + keyBytes + " bytes");
    return new QuietReadRequest(settings, parts);
  }

  /** @throws MalformedBytes if the payload is no such request */
  static long firstRegion(byte[] payload) {
    ByteReader in = body(payload);
    in.varint();
    count(in);
    return in.varint();
  }

  private static ByteReader body(byte[] payload) {
    ByteReader in = new ByteReader(payload);
    in.u8();
    in.expectVersion(VERSION, "a read of quiet regions");
    return in;
  }

  private static int count(ByteReader in) {
    int count = in.count();
    if (count == 0 || count > KEYS_MAX) throw new MalformedBytes("a read of " + count + " regions or keys");
    return count;
  }
}
