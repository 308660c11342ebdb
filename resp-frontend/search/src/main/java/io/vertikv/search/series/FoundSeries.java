package io.vertikv.search.series;

import io.vertikv.redis.series.Label;
import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.List;
import java.util.function.Consumer;

/**
 * A series that matches a query. A store's part is a sequence of these.
 *
 * <pre>
 * name sized | 0 u8 | count varint | (label sized | value sized)* | {@link PartSamples} sized
 * name sized | 1 u8 | source sized
 * </pre>
 *
 * @param source null, or the series whose open bucket LATEST needs from another store. There are then no labels and samples.
 * @param labels those that the reply needs
 */
record FoundSeries(byte[] name, byte[] source, List<Label> labels, byte[] samples) {
  private static final int HEAP_BYTES = 192;
  private static final int HEAP_BYTES_PER_LABEL = 192;
  private static final byte[] NO_SAMPLES = {};

  static FoundSeries named(byte[] name) { return new FoundSeries(name, null, List.of(), NO_SAMPLES); }

  static FoundSeries needing(byte[] name, byte[] source) {
    return new FoundSeries(name, source, List.of(), NO_SAMPLES);
  }

  /** With the objects that a reply has for its name and labels. */
  long heapBytes() {
    long bytes = HEAP_BYTES + name.length + (source == null ? samples.length : source.length);
    for (Label label : labels) bytes += HEAP_BYTES_PER_LABEL + label.name().length() + label.value().length();
    return bytes;
  }

  ByteWriter writeTo(ByteWriter out) {
    out.sized(name);
    if (source != null) return out.u8(1).sized(source);
    out.u8(0).varint(labels.size());
    for (Label label : labels) out.sized(label.name().toByteArray()).sized(label.value().toByteArray());
    return out.sized(samples);
  }

  static void readAll(List<byte[]> parts, Consumer<FoundSeries> each) {
    for (byte[] part : parts) for (ByteReader in = new ByteReader(part); in.remaining() > 0;) each.accept(readFrom(in));
  }

  private static FoundSeries readFrom(ByteReader in) {
    byte[] name = in.sized();
    return switch (in.u8()) {
      case 0 -> new FoundSeries(name, null, in.list(in.count(), FoundSeries::label), in.sized());
      case 1 -> needing(name, in.sized());
      default -> throw new MalformedBytes("a found series of unknown kind");
    };
  }

  private static Label label(ByteReader in) { return new Label(Slice.of(in.sized()), Slice.of(in.sized())); }
}
