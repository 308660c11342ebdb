package io.vertikv.redis.rdb;

import io.vertikv.redis.rdb.BadPayload.Kind;
import io.vertikv.redis.type.ValueType;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * What DUMP answers and RESTORE takes.
 *
 * <pre>
 * type u8 | value | version u16 | CRC-64 of everything before, u64      (both little-endian)
 * </pre>
 */
public final class RdbPayload {
  /** Redis 7.0's; the forms that are written are older. */
  static final int VERSION_WRITTEN = 10;
  /** Redis 7.2's, for streams. */
  static final int VERSION_OF_7_2 = 11;
  /** Redis 7.4's, for fields that expire. */
  private static final int VERSION_OF_FIELD_TIMES = 12;
  /** Redis 8.8's, for streams with producers or released entries. */
  private static final int VERSION_OF_8_8 = 14;
  static final int VERSION_READ_MAX = VERSION_OF_8_8;
  /** Valkey 9's. Valkey leaves the versions from 12 to 79 to Redis. */
  static final int VERSION_OF_VALKEY_9 = 80;
  static final int FOOTER = 10;
  /** Precedes a big-endian number of 64 bits, such as the id of a module. */
  private static final byte LENGTH_OF_64_BITS = (byte) 0x81;

  private RdbPayload() {}

  public static byte[] encode(RdbValue value) {
    byte[] body = RdbEncoder.encode(value);
    return framed(body, versionFor(body[0]));
  }

  /** The version in which a value of this type is written. */
  static int versionFor(int type) {
    return switch (type) {
      case RdbDecoder.STREAM_3 -> VERSION_OF_7_2;
      case RdbDecoder.STREAM_5 -> VERSION_OF_8_8;
      case RdbDecoder.HASH_WITH_TIMES -> VERSION_OF_FIELD_TIMES;
      case RdbDecoder.VALKEY_HASH_WITH_TIMES -> VERSION_OF_VALKEY_9;
      default -> VERSION_WRITTEN;
    };
  }

  /** By a payload's first byte. */
  public static boolean isModulePiece(byte first) {
    return first == RdbDecoder.MODULE_PIECE;
  }

  /** By a payload's first byte. */
  public static boolean isString(byte first) { return first == RdbDecoder.STRING; }

  /** By a payload's first bytes; the rest is not checked. Null: the type or the module is unknown. */
  public static ValueType typeOf(byte[] payload, ModuleForm.Lookup modules) {
    if (payload.length == 0) return null;
    if (payload[0] != RdbDecoder.MODULE_2)
      return hasFieldTtls(payload[0]) ? ValueType.HASH : RdbDecoder.typeOf(payload[0]);
    if (payload.length < 2 + Long.BYTES || payload[1] != LENGTH_OF_64_BITS) return null;
    ModuleForm form = modules.named(ModuleId.of(ByteBuffer.wrap(payload).getLong(2)).name());
    return form == null ? null : form.tag();
  }

  /** By a payload's first byte. */
  public static boolean hasFieldTtls(byte first) {
    return RdbDecoder.hasFieldTimes(first) || first == RdbDecoder.VALKEY_HASH_WITH_TIMES;
  }

  /** Of a payload that this server has made of a hash with field TTLs: Valkey's form for that of Redis, and the other way round. */
  public static byte[] inOtherDialect(byte[] payload) {
    RdbValue.ExpiringHash hash = (RdbValue.ExpiringHash) decode(payload, Integer.MAX_VALUE);
    return version(payload) == VERSION_OF_VALKEY_9
        ? encode(hash)
        : framed(RdbEncoder.encodeForValkey(hash), VERSION_OF_VALKEY_9);
  }

  /** A payload that this server has made, for a reader of the dialect. Field TTLs have no form for Redis 7.2, which refuses that of 7.4 by its version. */
  public static byte[] inDialect(byte[] payload, RdbDialect dialect) {
    if (payload[0] == RdbDecoder.STREAM_5 && !dialect.hasFormatsOfRedis88())
      return encode(
          new RdbValue.StreamOf(((RdbValue.StreamOf) decode(payload, Integer.MAX_VALUE)).stream().forOlderServers()));
    return dialect == RdbDialect.VALKEY9 && hasFieldTtls(payload[0]) ? inOtherDialect(payload) : payload;
  }

  static byte[] framed(byte[] body, int version) {
    byte[] payload = Arrays.copyOf(body, body.length + FOOTER);
    payload[body.length] = (byte) version;
    long crc = Crc64.of(payload, 0, body.length + 2);
    for (int i = 0; i < 8; i++) payload[body.length + 2 + i] = (byte) (crc >>> 8 * i);
    return payload;
  }

  /**
   * @param bytesMax how much its elements may take in all
   * @throws BadPayload when it is not one
   */
  public static RdbValue decode(byte[] payload, int bytesMax) {
    return decode(payload, bytesMax, _ -> {});
  }

  /** @param weigh is told the length of each string before it is allocated; it may throw */
  public static RdbValue decode(byte[] payload, int bytesMax, LongConsumer weigh) {
    return RdbDecoder.decode(body(payload), version(payload) == VERSION_OF_VALKEY_9, bytesMax, weigh);
  }

  private static int version(byte[] payload) {
    return new LittleEndian(payload, payload.length - FOOTER, FOOTER).u16();
  }

  /** What is inside of the frame. */
  static LittleEndian body(byte[] payload) {
    int end = payload.length - FOOTER;
    if (end < 0) throw new BadPayload(Kind.FRAME, "too short");
    LittleEndian footer = new LittleEndian(payload, end, FOOTER);
    int version = footer.u16();
    if (version > VERSION_READ_MAX && version != VERSION_OF_VALKEY_9)
      throw new BadPayload(Kind.FRAME, "version " + version);
    if (footer.i64() != Crc64.of(payload, 0, end + 2)) throw new BadPayload(Kind.FRAME, "checksum");
    return new LittleEndian(payload, 0, end);
  }
}
