package io.vertikv.txn.action;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Participant;
import io.vertikv.txn.WatchedRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** What several records and steps have in common. */
final class ActionCodec {
  private ActionCodec() {}

  /** A count, and then each item. */
  static <T> void list(List<T> all, ByteWriter out, BiConsumer<T, ByteWriter> writer) {
    out.varint(all.size());
    for (T each : all) writer.accept(each, out);
  }

  /** Of things that take at least a byte each, so that nothing is allocated for what cannot be there. */
  static <T> List<T> list(ByteReader in, Function<ByteReader, T> reader) {
    int count = in.count();
    List<T> all = new ArrayList<>(count);
    for (int i = 0; i < count; i++) all.add(reader.apply(in));
    return all;
  }

  static void requests(List<Participant.Request> all, ByteWriter out) {
    list(all, out, (each, to) -> to.u64(each.stream()).varint(each.sequence()).sized(each.outcome()));
  }

  static List<Participant.Request> requests(ByteReader in) {
    return list(in, from -> new Participant.Request(from.u64(), from.varint(), from.sized()));
  }

  static void keys(List<byte[]> keys, ByteWriter out) { list(keys, out, (key, to) -> to.sized(key)); }

  static List<byte[]> keys(ByteReader in) { return list(in, ByteReader::sized); }

  static void watched(List<WatchedRange> ranges, ByteWriter out) { list(ranges, out, WatchedRange::writeTo); }

  static List<WatchedRange> watched(ByteReader in) { return list(in, WatchedRange::readFrom); }

  static void rows(List<ReadUnits.Row> rows, ByteWriter out) {
    list(rows, out, (row, to) -> to.sized(row.key()).sized(row.value()));
  }

  static List<ReadUnits.Row> rows(ByteReader in) {
    return list(in, from -> new ReadUnits.Row(from.sized(), from.sized()));
  }
}
