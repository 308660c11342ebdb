package io.vertikv.redis.series;

import io.vertikv.redis.rdb.Crc64;
import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.List;

/**
 * A part of a series on its way to a backup or another node.
 *
 * <pre>
 * version u8 = 1 | samples before it varint | kept from varint | has a head u8 | head, if so | {@link Chunk} sized*
 * head:  key sized | {@link SeriesOptions} | {@link Label}s sized | {@link RuleLinks}
 * </pre>
 *
 * @param keptFrom retention hides the samples before this time
 * @param head     null, except in the first part
 */
record SeriesPart(long samplesBefore, long keptFrom, Head head, Samples samples) {
  /** A part ends with the chunk that reaches this number. */
  static final int SAMPLES_TARGET = 32 * Chunk.SAMPLES_MAX;
  private static final int SAMPLES_MAX = SAMPLES_TARGET + 2 * Chunk.SAMPLES_MAX;
  private static final int VERSION = 1;

  /** @param key Redis' form has the name of its key, and Redis checks links by that name */
  record Head(Slice key, SeriesOptions options, List<Label> labels, RuleLinks links) {
    private void writeTo(ByteWriter out) {
      options.writeTo(out.sized(key.toByteArray()));
      links.writeTo(out.sized(Label.encode(labels)));
    }

    private static Head readFrom(ByteReader in) {
      Head head = new Head(Slice.of(in.sized()), SeriesOptions.readFrom(in), Label.decode(in.sized()),
          RuleLinks.readFrom(in));
      if (!head.labels.stream().allMatch(Label::isValid)
          || head.labels.stream().mapToLong(Label::bytes).sum() > Label.BYTES_MAX)
        throw new MalformedBytes("labels that no command could have set");
      return head;
    }
  }

  /** The caller adds the chunks. */
  static ByteWriter begin(long samplesBefore, long keptFrom, Head head) {
    ByteWriter out = new ByteWriter().u8(VERSION).varint(samplesBefore).varint(keptFrom).u8(head == null ? 0 : 1);
    if (head != null) head.writeTo(out);
    return out;
  }

  byte[] encode() {
    ByteWriter out = begin(samplesBefore, keptFrom, head);
    for (int from = 0; from < samples.size; from += Chunk.SAMPLES_MAX)
      out.sized(Chunk.encode(samples, from, Math.min(samples.size, from + Chunk.SAMPLES_MAX)));
    return out.finish();
  }

  /** Checks everything, since a client may have sent the bytes. */
  static SeriesPart decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    in.expectVersion(VERSION, "part of a time series");
    SeriesPart part = new SeriesPart(in.varint(), in.varint(), in.u8() == 0 ? null : Head.readFrom(in), new Samples());
    Samples all = part.samples;
    for (Samples chunk = new Samples(); in.remaining() > 0;) {
      Chunk.decode(in.sized(), chunk);
      if (all.size + chunk.size > SAMPLES_MAX) throw new MalformedBytes("a part with too many samples");
      all.addAll(chunk, 0, chunk.size);
    }
    for (int i = 0; i < all.size; i++)
      if (all.times[i] <= (i == 0 ? -1 : all.times[i - 1])) throw new MalformedBytes("samples out of order");
    return part;
  }

  /** Adds the options, labels and samples. Equal series have equal sums, however their parts are cut. */
  long addTo(long checksum) {
    ByteWriter out = new ByteWriter();
    if (head != null) head.options.writeTo(out.raw(Label.encode(head.labels)));
    for (int i = 0; i < samples.size; i++)
      out.u64(samples.times[i]).u64(Double.doubleToLongBits(samples.values[i]));
    return Crc64.next(checksum, out.buffer(), 0, out.length());
  }
}
