package io.vertikv.tikv.mvcc;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.Span;
import java.util.List;

/**
 * A transaction's lock on one key, with the value that its commit will store.
 *
 * <pre>
 * version u8 = 1 | intent u8 | start ts, TTL, for-update ts, least commit ts, keys: varints | primary sized
 *   | async u8 | if async: count varint, secondaries sized | value
 * </pre>
 *
 * @param ttlMillis   counted from the start timestamp
 * @param forUpdateTs 0: the transaction is optimistic
 * @param minCommitTs 0: its client does not let readers raise it
 * @param txnSize     the number of the transaction's keys in the region, as its client has said
 * @param secondaries null: no async commit. Only the primary's lock lists them
 */
public record KeyLock(Intent intent, long startTs, long ttlMillis, long forUpdateTs, long minCommitTs, long txnSize,
    Bytes primary, List<byte[]> secondaries, Span value) {
  private static final int VERSION = 1;
  private static final int HEADER_BYTES = 64;

  /** The codes are stored, and are also those of TiKV's {@code Op}. */
  public enum Intent {
    PUT(0), DELETE(1), LOCK(2),
    /** Not prewritten yet. */
    PESSIMISTIC(5);

    private static final List<Intent> ALL = List.of(values());
    private final int code;

    Intent(int code) { this.code = code; }

    public int code() { return code; }

    public static Intent of(int code) {
      for (Intent each : ALL) if (each.code == code) return each;
      throw new MalformedBytes("a lock of kind " + code);
    }
  }

  /** Null for null. The value is not copied. @throws MalformedBytes it is none */
  public static KeyLock decode(byte[] stored) {
    if (stored == null) return null;
    ByteReader in = new ByteReader(stored);
    in.expectVersion(VERSION, "a key's lock");
    return new KeyLock(Intent.of(in.u8()), in.varint(), in.varint(), in.varint(), in.varint(), in.varint(),
        Bytes.of(in.sized()), in.u8() == 0 ? null : in.list(in.count(), ByteReader::sized),
        in.raw(in.remaining(), new Span()));
  }

  public byte[] encode() {
    ByteWriter out = new ByteWriter(HEADER_BYTES + primary.length() + value.length());
    out.u8(VERSION).u8(intent.code).varint(startTs).varint(ttlMillis).varint(forUpdateTs).varint(minCommitTs)
        .varint(txnSize).sized(primary.array()).u8(isAsync() ? 1 : 0);
    if (isAsync()) {
      out.varint(secondaries.size());
      secondaries.forEach(out::sized);
    }
    return out.raw(value.bytes(), value.at(), value.length()).finish();
  }

  public boolean isAsync() { return secondaries != null; }

  public boolean isPessimistic() { return intent == Intent.PESSIMISTIC; }

  public boolean changesValue() { return intent == Intent.PUT || intent == Intent.DELETE; }

  /** The newest timestamp at which a read passes this lock; its transaction commits later. */
  public long passableTs() {
    return changesValue() ? Math.max(startTs, minCommitTs) - 1 : Long.MAX_VALUE;
  }

  public boolean isExpiredAt(long ts) { return isExpired(startTs, ttlMillis, ts); }

  /** The greatest timestamp ends every lock. */
  public static boolean isExpired(long startTs, long ttlMillis, long ts) {
    return ts == Long.MAX_VALUE || Timestamps.millis(ts) - Timestamps.millis(startTs) > ttlMillis;
  }

  /** With at least this TTL and least commit timestamp. */
  public KeyLock raised(long leastTtlMillis, long leastCommitTs) {
    return new KeyLock(intent, startTs, Math.max(ttlMillis, leastTtlMillis), forUpdateTs,
        Math.max(minCommitTs, leastCommitTs), txnSize, primary, secondaries, value);
  }
}
