package io.vertikv.txn.action;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Participant;
import io.vertikv.txn.WatchedRange;
import java.util.ArrayList;
import java.util.List;

/** What several records and steps have in common. */
final class ActionCodec {
  private ActionCodec() {}

  /** Of things that take at least a byte each, so that nothing is allocated for what cannot be there. */
  static void requests(List<Participant.Request> all, ByteWriter out) {
    out.varint(all.size());
    for (Participant.Request each : all) out.u64(each.stream()).varint(each.sequence()).sized(each.outcome());
  }

  static List<Participant.Request> requests(ByteReader in) {
    int count = in.count();
    List<Participant.Request> all = new ArrayList<>(count);
    for (int i = 0; i < count; i++) all.add(new Participant.Request(in.u64(), in.varint(), in.sized()));
    return all;
  }

  static void keys(List<byte[]> keys, ByteWriter out) {
    out.varint(keys.size());
    for (byte[] key : keys) out.sized(key);
  }

  static void ranges(List<KeyRange> ranges, ByteWriter out) {
    out.varint(ranges.size());
    for (KeyRange range : ranges) out.sized(range.start()).sized(range.end());
  }

  static List<KeyRange> ranges(ByteReader in) {
    int count = in.count();
    List<KeyRange> ranges = new ArrayList<>(count);
    for (int i = 0; i < count; i++) ranges.add(new KeyRange(in.sized(), in.sized()));
    return ranges;
  }

  static void watched(List<WatchedRange> ranges, ByteWriter out) {
    out.varint(ranges.size());
    for (WatchedRange range : ranges) range.writeTo(out);
  }

  static List<WatchedRange> watched(ByteReader in) {
    int count = in.count();
    List<WatchedRange> ranges = new ArrayList<>(count);
    for (int i = 0; i < count; i++) ranges.add(WatchedRange.readFrom(in));
    return ranges;
  }

  static List<byte[]> keys(ByteReader in) {
    int count = in.count();
    List<byte[]> keys = new ArrayList<>(count);
    for (int i = 0; i < count; i++) keys.add(in.sized());
    return keys;
  }
}
