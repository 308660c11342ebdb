package io.vertikv.txn.action;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.ArrayList;
import java.util.List;

/** What several records and steps have in common. */
final class ActionCodec {
  private ActionCodec() {}

  /** Of things that take at least a byte each, so that nothing is allocated for what cannot be there. */
  static int count(ByteReader in) {
    long count = in.varint();
    if (count < 0 || count > in.remaining())
      throw new MalformedBytes(count + " parts with " + in.remaining() + " left");
    return (int) count;
  }

  static void keys(List<byte[]> keys, ByteWriter out) {
    out.varint(keys.size());
    for (byte[] key : keys) out.sized(key);
  }

  static List<byte[]> keys(ByteReader in) {
    int count = count(in);
    List<byte[]> keys = new ArrayList<>(count);
    for (int i = 0; i < count; i++) keys.add(in.sized());
    return keys;
  }
}
