package io.vertikv.redis.series;

import io.vertikv.redis.rdb.ModuleForm;
import io.vertikv.redis.rdb.ModuleOutput;
import io.vertikv.redis.rdb.RdbDialect;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Writes the parts of a series in the form that {@link SeriesRdb} reads. Each part begins a chunk, so nothing is held between parts. The version is the
 * oldest that can hold the series, from that of Redis Stack 7.2 on, because a server refuses later versions than its own.
 */
final class SeriesJoiner implements ModuleForm.Joiner {
  /** Redis counts the samples of an uncompressed chunk in a short when it inserts one. */
  private static final int UNCOMPRESSED_SAMPLES_MAX = 16_384;

  private SeriesOptions options;
  private int version = SeriesRdb.WITH_PLAIN_SUMS;
  private long sampleCount;
  private long chunkCount;
  private long lastTime;
  private double lastValue;

  @Override
  public void measure(byte[] bytes) {
    SeriesPart part = SeriesPart.decode(bytes);
    if (part.head() != null) measureHead(part.head());
    Samples samples = part.samples();
    if (Arrays.stream(samples.values, 0, samples.size).anyMatch(Double::isNaN)) version = SeriesRdb.WITH_NAN;
    chunkCount += writeChunks(part, null);
    sampleCount += samples.size;
    if (samples.size == 0) return;
    lastTime = samples.lastTime();
    lastValue = samples.values[samples.size - 1];
  }

  private void measureHead(SeriesPart.Head head) {
    options = head.options();
    if (options.ignoredTime() != 0 || options.ignoredDifference() != 0) version = SeriesRdb.WITH_IGNORE;
    if (head.links().rules.stream().anyMatch(SeriesJoiner::concernsNaN)) version = SeriesRdb.WITH_NAN;
  }

  /** Only NaN opens a bucket without being one of its samples. */
  private static boolean concernsNaN(Rule rule) {
    return rule.aggregator.takes(Double.NaN) || rule.hasSamples != (rule.openBucket != Rule.NONE);
  }

  @Override
  public int rdbVersion(int newest) { return version; }

  @Override
  public Optional<String> newerServerThan(RdbDialect dialect) {
    if (version == SeriesRdb.WITH_NAN && !dialect.hasFormatsOfRedis88()) return Optional.of("Redis 8.6");
    boolean ignores = version == SeriesRdb.WITH_IGNORE;
    return ignores && dialect == RdbDialect.REDIS72 ? Optional.of("Redis Stack 7.4") : Optional.empty();
  }

  @Override
  public void write(byte[] bytes, ModuleOutput out) {
    SeriesPart part = SeriesPart.decode(bytes);
    if (part.head() != null) writeHead(part.head(), out);
    writeChunks(part, out);
  }

  private void writeHead(SeriesPart.Head head, ModuleOutput out) {
    out.string(head.key().toByteArray());
    out.unsigned(options.retention());
    out.unsigned(options.chunkBytes());
    out.unsigned(options.uncompressed() ? SeriesRdb.FLAG_UNCOMPRESSED : SeriesRdb.FLAG_COMPRESSED);
    out.unsigned(lastTime);
    out.float64(lastValue);
    out.unsigned(sampleCount);
    out.unsigned(options.policy().code);
    out.unsigned(head.links().source == null ? 0 : 1);
    if (head.links().source != null) out.string(head.links().source.toByteArray());
    if (version >= SeriesRdb.WITH_IGNORE) {
      out.unsigned(options.ignoredTime());
      out.float64(options.ignoredDifference());
    }
    out.unsigned(head.labels().size());
    for (Label label : head.labels()) {
      out.string(label.name().toByteArray());
      out.string(label.value().toByteArray());
    }
    out.unsigned(head.links().rules.size());
    for (Rule rule : head.links().rules) {
      out.string(rule.destination.toByteArray());
      LongStream.of(rule.buckets.duration(), rule.buckets.alignment(), rule.aggregator.code, rule.openBucket)
          .forEach(out::unsigned);
      if (version >= SeriesRdb.WITH_NAN) out.unsigned(rule.hasSamples ? 1 : 0);
      rule.state.write(new BucketState.StateOutput(out::float64, out::unsigned));
    }
    out.unsigned(chunkCount);
  }

  /** Returns the number of chunks. Redis needs one even for an empty series. @param out null: they are only counted */
  private int writeChunks(SeriesPart part, ModuleOutput out) {
    Samples samples = part.samples();
    int chunks = 0;
    for (int at = 0; at < samples.size || (chunks == 0 && part.head() != null); chunks++) {
      at = options.uncompressed()
          ? writeUncompressed(samples, at, out)
          : GorillaChunk.write(samples, at, options.chunkBytes(), out);
    }
    return chunks;
  }

  private int writeUncompressed(Samples samples, int from, ModuleOutput out) {
    int count = Math.min(samples.size - from,
        Math.min(UNCOMPRESSED_SAMPLES_MAX, options.chunkBytes() / SeriesRdb.SAMPLE_BYTES));
    if (out == null) return from + count;
    ByteBuffer bytes = ByteBuffer.allocate(Math.max(1, count) * SeriesRdb.SAMPLE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    for (int i = from; i < from + count; i++) bytes.putLong(samples.times[i]).putDouble(samples.values[i]);
    LongStream.of(count == 0 ? 0 : samples.times[from], count, bytes.capacity()).forEach(out::unsigned);
    out.string(bytes.array());
    return from + count;
  }
}
