package io.vertikv.search.series;

import io.vertikv.redis.series.Label;
import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.List;

/**
 * A series that matches a query. A store's part is a sequence of these, and may end with groups that the store has reduced.
 *
 * <pre>
 * name sized | 0 u8 | count varint | (label sized | value sized)* | {@link PartSamples} sized
 * name sized | 1 u8 | source sized
 * no name sized | 2 u8 | {@link ReducedGroups}
 * </pre>
 *
 * @param source null, or the series whose open bucket LATEST needs from another region. There are then no labels and samples.
 * @param labels those that the reply needs
 * @param samples none if they are among the reduced groups
 */
record FoundSeries(byte[] name, byte[] source, List<Label> labels, byte[] samples) {
  private static final int SAMPLES = 0;
  private static final int SOURCE = 1;
  private static final int GROUPS = 2;
  private static final byte[] NO_SAMPLES = {};

  static FoundSeries named(byte[] name) { return labelled(name, List.of()); }

  static FoundSeries labelled(byte[] name, List<Label> labels) {
    return new FoundSeries(name, null, labels, NO_SAMPLES);
  }

  static FoundSeries needing(byte[] name, byte[] source) {
    return new FoundSeries(name, source, List.of(), NO_SAMPLES);
  }

  ByteWriter writeTo(ByteWriter out) {
    out.sized(name);
    if (source != null) return out.u8(SOURCE).sized(source);
    out.u8(SAMPLES).varint(labels.size());
    for (Label label : labels) out.sized(label.name().toByteArray()).sized(label.value().toByteArray());
    return out.sized(samples);
  }

  /** Begins the groups at the end of a part. */
  static ByteWriter beginGroups(ByteWriter out) {
    return out.varint(0).u8(GROUPS);
  }

  /** Null: the groups follow. */
  static FoundSeries readFrom(ByteReader in) {
    byte[] name = in.sized();
    return switch (in.u8()) {
      case SAMPLES -> new FoundSeries(name, null, in.list(in.count(), FoundSeries::label), in.sized());
      case SOURCE -> needing(name, in.sized());
      case GROUPS -> null;
      default -> throw new MalformedBytes("a found series of unknown kind");
    };
  }

  private static Label label(ByteReader in) { return new Label(Slice.of(in.sized()), Slice.of(in.sized())); }
}
