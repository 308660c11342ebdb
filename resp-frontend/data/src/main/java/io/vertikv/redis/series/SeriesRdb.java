package io.vertikv.redis.series;

import io.vertikv.redis.rdb.BadPayload;
import io.vertikv.redis.rdb.ModuleInput;
import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.MalformedBytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads a series in Redis' form, and cuts it into parts. A number in brackets is the first version that has the item.
 *
 * <pre>
 * key | retention | chunk size | flags [1] | last time, last value, samples [2] | policy [3] | has a source, source [2] | IGNORE [8]
 *     | count | (name | value)* | count | rule* | count | chunk*,  or before version 2:  count | (time | value)*
 * rule:                destination | duration | alignment [6] | aggregator | open bucket | has samples [9] | {@link BucketState}
 * uncompressed chunk:  first time | samples | bytes | string of (time u64 | value f64)*, little-endian
 * compressed chunk:    {@link GorillaChunk}
 * </pre>
 */
final class SeriesRdb {
  static final int VERSION = 9;
  static final int FLAG_UNCOMPRESSED = 1;
  static final int FLAG_COMPRESSED = 2;
  static final int SAMPLE_BYTES = 16;
  private static final int WITH_FLAGS = 1;
  private static final int WITH_CHUNKS = 2;
  private static final int WITH_POLICY = 3;
  private static final int WITH_OVERFLOW = 4;
  private static final int WITH_ALIGNMENT = 6;
  static final int WITH_PLAIN_SUMS = 7;
  static final int WITH_IGNORE = 8;
  static final int WITH_NAN = 9;
  /** Late samples let a chunk grow beyond its size, though not by this much. */
  private static final int STRING_BYTES_MAX = 8 * SeriesOptions.CHUNK_BYTES_MAX;

  private final int version;
  private final ModuleInput in;
  private final Consumer<byte[]> parts;
  private final Samples samples = new Samples();
  /** Null once the first part has left. */
  private SeriesPart.Head head;
  private long keptFrom;
  private long samplesBefore;
  private long previousTime = -1;

  private SeriesRdb(int version, ModuleInput in, Consumer<byte[]> parts) {
    this.version = version;
    this.in = in;
    this.parts = parts;
  }

  static void cut(int version, ModuleInput in, Consumer<byte[]> parts) {
    if (version > VERSION) throw BadPayload.unsupported("a time series in encoding " + version);
    try {
      new SeriesRdb(version, in, parts).read();
    } catch (MalformedBytes damage) {
      throw BadPayload.content(damage.getMessage());
    }
  }

  private void read() {
    readHead();
    boolean uncompressed = head.options().uncompressed();
    for (long left = in.unsigned(); left != 0; left--) {
      if (version < WITH_CHUNKS) add(in.unsigned(), in.float64());
      else if (uncompressed) readUncompressed();
      else GorillaChunk.read(in, this::add);
    }
    endPart();
  }

  private void readHead() {
    Slice key = Slice.of(string(in));
    long retention = in.unsigned();
    long chunkBytes = in.unsigned() * (version < WITH_CHUNKS ? SAMPLE_BYTES : 1);
    boolean uncompressed = (since(WITH_FLAGS, FLAG_UNCOMPRESSED) & FLAG_UNCOMPRESSED) != 0;
    long lastTime = since(WITH_CHUNKS, 0);
    // The last value and the number of samples follow from the chunks.
    if (version >= WITH_CHUNKS) in.float64();
    since(WITH_CHUNKS, 0);
    long policy = since(WITH_POLICY, 0);
    RuleLinks links = new RuleLinks();
    if (since(WITH_CHUNKS, 0) != 0) links.source = Slice.of(string(in));
    // Old versions allow any chunk size, and leave the policy to the server's default.
    SeriesOptions options = SeriesOptions.checked(retention,
        Math.clamp(chunkBytes / Long.BYTES * Long.BYTES, SeriesOptions.CHUNK_BYTES_MIN, SeriesOptions.CHUNK_BYTES_MAX),
        uncompressed, policy == 0 ? SeriesOptions.DEFAULT.policy() : DuplicatePolicy.ofCode(policy),
        since(WITH_IGNORE, 0), version >= WITH_IGNORE ? in.float64() : 0);
    keptFrom = options.keptFrom(Math.max(0, lastTime));
    head = new SeriesPart.Head(key, options, readLabels(), links);
    for (long left = in.unsigned(); left != 0; left--) {
      if (links.rules.size() == RuleLinks.RULES_MAX)
        throw BadPayload.unsupported("a time series with more than " + RuleLinks.RULES_MAX + " rules");
      links.rules.add(readRule());
    }
  }

  private long since(int firstVersion, long otherwise) { return version >= firstVersion ? in.unsigned() : otherwise; }

  private List<Label> readLabels() {
    List<Label> labels = new ArrayList<>();
    long bytes = 0;
    for (long left = in.unsigned(); left != 0; left--) {
      Label label = new Label(Slice.of(string(in)), Slice.of(string(in)));
      bytes += label.bytes();
      if (!label.isValid() || bytes > Label.BYTES_MAX)
        throw BadPayload.unsupported("a time series with invalid or too many labels");
      labels.add(label);
    }
    return labels;
  }

  private Rule readRule() {
    Slice destination = Slice.of(string(in));
    Buckets buckets = new Buckets(in.unsigned(), since(WITH_ALIGNMENT, 0));
    Rule rule = new Rule(destination, 0, Aggregator.ofCode(in.unsigned()), buckets);
    rule.openBucket = in.unsigned();
    rule.hasSamples = version >= WITH_NAN ? in.unsigned() != 0 : rule.openBucket != Rule.NONE;
    rule.state.read(new BucketState.StateInput(in::float64, () -> switch (rule.aggregator) {
      case FIRST -> since(WITH_POLICY, 1);
      case AVG -> since(WITH_OVERFLOW, 0);
      default -> in.unsigned();
    }));
    // Old versions have flags that are of no use.
    if (rule.state instanceof BucketState.Extremes && version < WITH_ALIGNMENT) string(in);
    boolean isOneNumber = rule.state instanceof BucketState.Sum || rule.state instanceof BucketState.Last;
    if (isOneNumber && version < WITH_PLAIN_SUMS) since(WITH_POLICY, 0);
    return rule.checked();
  }

  private void readUncompressed() {
    in.unsigned();
    long count = in.unsigned();
    long size = in.unsigned();
    ByteBuffer bytes = ByteBuffer.wrap(string(in)).order(ByteOrder.LITTLE_ENDIAN);
    if (size != bytes.capacity() || count < 0 || count > size / SAMPLE_BYTES)
      throw BadPayload.content("a chunk of a time series is shorter than it says");
    for (long i = 0; i < count; i++) add(bytes.getLong(), bytes.getDouble());
  }

  private void add(long time, double value) {
    if (time <= previousTime) throw BadPayload.unsupported("a time series with negative or unordered timestamps");
    previousTime = time;
    if (samples.size == SeriesPart.SAMPLES_TARGET) endPart();
    samples.add(time, value);
  }

  private void endPart() {
    parts.accept(new SeriesPart(samplesBefore, keptFrom, head, samples).encode());
    samplesBefore += samples.size;
    samples.size = 0;
    head = null;
  }

  static byte[] string(ModuleInput in) {
    long length = in.beginString();
    if (length < 0 || length > STRING_BYTES_MAX)
      throw BadPayload.unsupported("a time series with a string of more than " + STRING_BYTES_MAX + " bytes");
    return in.read((int) length);
  }
}
