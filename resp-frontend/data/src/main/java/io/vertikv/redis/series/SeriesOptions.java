package io.vertikv.redis.series;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Numbers;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.List;

/**
 * The settings of a series. The chunk size and the encoding apply only to Redis' form.
 *
 * <pre>
 * retention varint | chunk size / 8 varint | policy u8 | flags u8 | if flag 2:  ignored time varint | ignored difference f64
 * flag 1: uncompressed
 * </pre>
 *
 * @param retention 0: for ever
 */
record SeriesOptions(long retention, int chunkBytes, boolean uncompressed, DuplicatePolicy policy, long ignoredTime,
    double ignoredDifference) {
  static final SeriesOptions DEFAULT = new SeriesOptions(0, 4096, false, DuplicatePolicy.BLOCK, 0, 0);
  static final int CHUNK_BYTES_MIN = 48;
  static final int CHUNK_BYTES_MAX = 1 << 20;
  private static final int UNCOMPRESSED = 1;
  private static final int IGNORES = 2;
  private static final CommandError BAD_RETENTION = SeriesArgs.error("Couldn't parse RETENTION");
  private static final CommandError NEGATIVE_RETENTION = new CommandError("TSDB: Couldn't parse RETENTION");
  private static final CommandError BAD_CHUNK_SIZE = SeriesArgs.error("Couldn't parse CHUNK_SIZE");
  private static final CommandError ODD_CHUNK_SIZE = SeriesArgs.error(
      "CHUNK_SIZE value must be a multiple of 8 in the range [" + CHUNK_BYTES_MIN + " .. " + CHUNK_BYTES_MAX + "]");
  private static final CommandError BAD_ENCODING = SeriesArgs.error("unknown ENCODING parameter");
  private static final CommandError BAD_IGNORE = SeriesArgs.error("Couldn't parse IGNORE");
  private static final CommandError NEGATIVE_IGNORE = SeriesArgs.error("IGNORE arguments cannot be negative");

  /** Returns a copy with the options that the arguments have from a position on. */
  SeriesOptions with(Args args, int from) {
    int at = SeriesArgs.find(args, from, "RETENTION");
    long newRetention = at < 0 ? retention : SeriesArgs.integer(args, at + 1, BAD_RETENTION);
    if (newRetention < 0) throw NEGATIVE_RETENTION;
    at = SeriesArgs.find(args, from, "CHUNK_SIZE");
    long bytes = at < 0 ? chunkBytes : SeriesArgs.integer(args, at + 1, BAD_CHUNK_SIZE);
    if (!isChunkSize(bytes)) throw ODD_CHUNK_SIZE;
    boolean plain = asksUncompressed(args, from);
    DuplicatePolicy newPolicy = DuplicatePolicy.parse(args, from, "DUPLICATE_POLICY", policy);
    at = SeriesArgs.find(args, from, "IGNORE");
    if (at >= 0 && at + 2 >= args.count()) throw BAD_IGNORE;
    long time = at < 0 ? ignoredTime : args.integer(at + 1, BAD_IGNORE);
    double difference = at < 0 ? ignoredDifference : args.decimal(at + 2, BAD_IGNORE);
    if (time < 0 || difference < 0) throw NEGATIVE_IGNORE;
    return new SeriesOptions(newRetention, (int) bytes, plain, newPolicy, time, difference);
  }

  private static boolean isChunkSize(long bytes) {
    return bytes >= CHUNK_BYTES_MIN && bytes <= CHUNK_BYTES_MAX && bytes % Long.BYTES == 0;
  }

  private static boolean asksUncompressed(Args args, int from) {
    int at = SeriesArgs.find(args, from, "ENCODING");
    if (at < 0) return SeriesArgs.find(args, from, "UNCOMPRESSED") >= 0;
    if (at + 1 == args.count()) throw Parse.wrongArity(args);
    if (!args.is(at + 1, "UNCOMPRESSED") && !args.is(at + 1, "COMPRESSED")) throw BAD_ENCODING;
    return args.is(at + 1, "UNCOMPRESSED");
  }

  SeriesOptions encodedLike(SeriesOptions other) {
    return new SeriesOptions(retention, chunkBytes, other.uncompressed, policy, ignoredTime, ignoredDifference);
  }

  /** All options as arguments. None is left out, because a label's name or value would then be taken for it. */
  List<Object> words() {
    return List.of("RETENTION", retention, "ENCODING", uncompressed ? "UNCOMPRESSED" : "COMPRESSED", "CHUNK_SIZE",
        chunkBytes, "DUPLICATE_POLICY", policy, "IGNORE", ignoredTime, Numbers.text(ignoredDifference));
  }

  boolean ignores() { return ignoredTime != 0 || Double.compare(ignoredDifference, 0) != 0; }

  /** The time of the oldest sample that retention keeps. */
  long keptFrom(long lastTime) {
    return retention == 0 ? 0 : Math.max(0, lastTime - retention);
  }

  void writeTo(ByteWriter out) {
    out.varint(retention).varint(chunkBytes / Long.BYTES).u8(policy.code)
        .u8((uncompressed ? UNCOMPRESSED : 0) | (ignores() ? IGNORES : 0));
    if (ignores()) out.varint(ignoredTime).u64(Double.doubleToLongBits(ignoredDifference));
  }

  static SeriesOptions readFrom(ByteReader in) {
    long retention = in.varint();
    long chunkBytes = in.varint() * Long.BYTES;
    DuplicatePolicy policy = DuplicatePolicy.ofCode(in.u8());
    int flags = in.u8();
    boolean ignores = (flags & IGNORES) != 0;
    return checked(retention, chunkBytes, (flags & UNCOMPRESSED) != 0, policy, ignores ? in.varint() : 0,
        ignores ? Double.longBitsToDouble(in.u64()) : 0);
  }

  /** @throws MalformedBytes no command could have set these */
  static SeriesOptions checked(long retention, long chunkBytes, boolean uncompressed, DuplicatePolicy policy,
      long ignoredTime, double ignoredDifference) {
    if (retention < 0 || !isChunkSize(chunkBytes) || ignoredTime < 0 || ignoredDifference < 0
        || Double.isNaN(ignoredDifference))
      throw new MalformedBytes("an option of a time series is out of range");
    return new SeriesOptions(retention, (int) chunkBytes, uncompressed, policy, ignoredTime, ignoredDifference);
  }
}
