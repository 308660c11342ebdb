package io.vertikv.redis.series;

import io.vertikv.redis.rdb.BadPayload;
import io.vertikv.redis.rdb.ModuleInput;
import io.vertikv.redis.rdb.ModuleOutput;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * A compressed chunk in Redis' form: Pelkonen et al., <i>Gorilla</i>, section 4.1, with other widths. Bits fill little-endian words from the lowest.
 *
 * <pre>
 * bytes | samples | bits used | first value | first time | last time | last step | last value | leading zeros | trailing zeros | bits string
 * for each sample after the first:
 *   change of the step:  0,  or 1 to 5 ones and a zero, then 5, 8, 11, 15 or 32 bits,  or 6 ones, then 64 bits
 *   XOR of the value:    0,  or 1 0, then the bits of the last window,  or 1 1, leading zeros (5 bits), width - 1 (6 bits), then those bits
 * </pre>
 */
final class GorillaChunk {
  /** By the number of ones. */
  private static final int[] STEP_WIDTHS = {0, 5, 8, 11, 15, 32, 64};
  private static final int ONES_MAX = STEP_WIDTHS.length - 1;
  private static final int LEADING_BITS = 5;
  private static final int WIDTH_BITS = 6;
  private static final int SAMPLE_BITS_MAX = ONES_MAX + Long.SIZE + 2 + LEADING_BITS + WIDTH_BITS + Long.SIZE;

  @FunctionalInterface
  interface Sink {
    void add(long time, double value);
  }

  private final long[] words;
  private long usedBits;
  private long position;
  private long time;
  private long step;
  private long value;
  private int leading = Integer.SIZE;
  private int trailing = Integer.SIZE;

  private GorillaChunk(long[] words) { this.words = words; }

  /**
   * Encodes samples from an index on, until the chunk has about so many bytes. Returns the index after the last.
   *
   * @param out null: nothing is written
   */
  static int write(Samples samples, int from, int bytesMax, ModuleOutput out) {
    long bitsMax = Math.min((long) bytesMax * Byte.SIZE, (long) (samples.size - from) * SAMPLE_BITS_MAX);
    GorillaChunk chunk = new GorillaChunk(new long[(int) (bitsMax / Long.SIZE) + 1]);
    long firstTime = from == samples.size ? 0 : samples.times[from];
    long firstValue = from == samples.size ? 0 : Double.doubleToLongBits(samples.values[from]);
    chunk.time = firstTime;
    chunk.value = firstValue;
    int until = Math.min(from + 1, samples.size);
    for (; until < samples.size && chunk.position + SAMPLE_BITS_MAX <= bitsMax; until++) {
      chunk.putTime(samples.times[until]);
      chunk.putValue(Double.doubleToLongBits(samples.values[until]));
    }
    if (out == null) return until;
    int wordCount = (int) (chunk.position / Long.SIZE) + 1;
    ByteBuffer bits = ByteBuffer.allocate(wordCount * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    bits.asLongBuffer().put(chunk.words, 0, wordCount);
    LongStream.of(bits.capacity(), until - from, chunk.position, firstValue, firstTime, chunk.time, chunk.step,
        chunk.value, chunk.leading, chunk.trailing).forEach(out::unsigned);
    out.string(bits.array());
    return until;
  }

  private void putTime(long next) {
    long change = next - time - step;
    int ones = 0;
    while (signExtended(change, STEP_WIDTHS[ones]) != change) ones++;
    put((1L << ones) - 1, Math.min(ones + 1, ONES_MAX));
    put(change, STEP_WIDTHS[ones]);
    step = next - time;
    time = next;
  }

  private void putValue(long next) {
    long xor = next ^ value;
    value = next;
    put(xor == 0 ? 0 : 1, 1);
    if (xor == 0) return;
    int newLeading = Math.min(Long.numberOfLeadingZeros(xor), (1 << LEADING_BITS) - 1);
    int newTrailing = Long.numberOfTrailingZeros(xor);
    int newWidth = Long.SIZE - newLeading - newTrailing;
    boolean keepsWindow = newLeading >= leading && newTrailing >= trailing
        && width() < LEADING_BITS + WIDTH_BITS + newWidth;
    put(keepsWindow ? 0 : 1, 1);
    if (!keepsWindow) {
      leading = newLeading;
      trailing = newTrailing;
      put(leading, LEADING_BITS);
      put(newWidth - 1, WIDTH_BITS);
    }
    put(xor >>> trailing, width());
  }

  private int width() { return Long.SIZE - leading - trailing; }

  private void put(long bits, int width) {
    if (width == 0) return;
    long own = bits & -1L >>> (Long.SIZE - width);
    int word = (int) (position / Long.SIZE);
    int offset = (int) (position % Long.SIZE);
    words[word] |= own << offset;
    if (offset + width > Long.SIZE) words[word + 1] = own >>> (Long.SIZE - offset);
    position += width;
  }

  private static long signExtended(long bits, int width) {
    return width == 0 ? 0 : bits << (Long.SIZE - width) >> (Long.SIZE - width);
  }

  static void read(ModuleInput in, Sink sink) {
    long[] head = LongStream.range(0, 10).map(_ -> in.unsigned()).toArray();
    byte[] bytes = SeriesRdb.string(in);
    // Old versions have chunks of any length.
    GorillaChunk chunk = new GorillaChunk(new long[Math.ceilDiv(bytes.length, Long.BYTES)]);
    ByteBuffer.wrap(Arrays.copyOf(bytes, chunk.words.length * Long.BYTES)).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer()
        .get(chunk.words);
    long count = head[1];
    chunk.usedBits = head[2];
    chunk.value = head[3];
    chunk.time = head[4];
    if (bytes.length == 0 || count < 0 || chunk.usedBits < 0 || chunk.usedBits > (long) bytes.length * Byte.SIZE)
      throw BadPayload.content("a chunk of a time series is shorter than it says");
    for (long i = 0; i < count; i++) {
      if (i > 0) chunk.takeSample();
      sink.add(chunk.time, Double.longBitsToDouble(chunk.value));
    }
    if (count > 0 && (chunk.time != head[5] || chunk.value != head[7]))
      throw BadPayload.content("a chunk of a time series does not end with its last sample");
  }

  private void takeSample() {
    int ones = 0;
    while (ones < ONES_MAX && take(1) == 1) ones++;
    step += signExtended(take(STEP_WIDTHS[ones]), STEP_WIDTHS[ones]);
    time += step;
    if (take(1) == 0) return;
    if (take(1) == 1) {
      leading = (int) take(LEADING_BITS);
      trailing = Long.SIZE - leading - ((int) take(WIDTH_BITS) + 1);
      if (trailing < 0) throw BadPayload.content("a value of more than 64 bits in a time series");
    }
    value ^= take(width()) << trailing;
  }

  private long take(int width) {
    if (width == 0) return 0;
    if (position + width > usedBits) throw BadPayload.content("a chunk of a time series has too few bits");
    int word = (int) (position / Long.SIZE);
    int offset = (int) (position % Long.SIZE);
    long bits = words[word] >>> offset;
    if (offset + width > Long.SIZE) bits |= words[word + 1] << (Long.SIZE - offset);
    position += width;
    return bits & -1L >>> (Long.SIZE - width);
  }
}
