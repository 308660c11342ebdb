package io.vertikv.redis.series;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A series keeps its labels in the given order, and a name may occur twice.
 *
 * <pre>
 * all labels:  version u8 = 1 | count varint | (name sized | value sized)*
 * </pre>
 */
public record Label(Slice name, Slice value) {
  /** Of all names and values of a series, with {@link #OVERHEAD_BYTES} for each label. */
  static final int BYTES_MAX = 256 << 10;
  static final int OVERHEAD_BYTES = 8;
  private static final int VERSION = 1;
  private static final CommandError INVALID = SeriesArgs.error("Couldn't parse LABELS");
  private static final CommandError TOO_LARGE = SeriesArgs.error("the labels exceed " + BYTES_MAX + " bytes");

  /** The pairs after LABELS, which is looked for from a position on; null: there is no such word. */
  static List<Label> parse(Args args, int from) {
    int at = SeriesArgs.find(args, from, "LABELS");
    if (at < 0) return null;
    List<Label> labels = new ArrayList<>();
    long bytes = 0;
    for (at++; at + 1 < args.count(); at += 2) {
      Label label = new Label(args.slice(at), args.slice(at + 1));
      if (!label.isValid()) throw INVALID;
      bytes += label.bytes();
      if (bytes > BYTES_MAX) throw TOO_LARGE;
      labels.add(label);
    }
    return labels;
  }

  long bytes() { return (long) OVERHEAD_BYTES + name.length() + value.length(); }

  /** A value must not have the punctuation of filters. Redis looks only up to a zero byte. */
  boolean isValid() {
    for (int i = 0; i < value.length(); i++) {
      byte next = value.array()[value.offset() + i];
      if (next == 0) break;
      if (next == '(' || next == ')' || next == ',') return false;
    }
    return name.length() > 0 && value.length() > 0;
  }

  static byte[] encode(List<Label> labels) {
    ByteWriter out = new ByteWriter().u8(VERSION).varint(labels.size());
    for (Label label : labels) out.sized(label.name.toByteArray()).sized(label.value.toByteArray());
    return out.finish();
  }

  /** @param row null: there is none */
  static List<Label> decode(byte[] row) {
    if (row == null) return List.of();
    ByteReader in = new ByteReader(row);
    in.expectVersion(VERSION, "labels of a time series");
    List<Label> labels = in.list(in.count(), each -> new Label(Slice.of(each.sized()), Slice.of(each.sized())));
    in.expectEnd();
    return labels;
  }

  public static RespReply reply(List<Label> labels) {
    return new RespReply.Rows(labels.stream().flatMap(label -> Stream.of(label.name, label.value))
        .map(word -> RespReply.bulk(word.toByteArray())).toList());
  }
}
