package io.vertikv.txn.ordered;

import io.vertikv.store.bytes.MalformedBytes;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The value of a raw key: a part of an array that does not change.
 *
 * <pre>
 * version u8 = 1 | 0 u16 | flags u8 | expireAt ms u64, if flag 1 | value
 * </pre>
 *
 * @param expireAtMillis since 1970; 0: never
 */
public record RawValue(byte[] array, int offset, int length, long expireAtMillis) {
  private static final int VERSION = 1;
  private static final int FLAGS_AT = 3;
  private static final int EXPIRES = 1;
  private static final int FIXED = 4;
  private static final VarHandle U64 = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  /** Without a copy. @throws MalformedBytes it is none */
  public static RawValue decode(byte[] stored) {
    if (stored.length < FIXED || stored[0] != VERSION)
      throw new MalformedBytes("not a raw value of version " + VERSION);
    boolean expires = (stored[FLAGS_AT] & EXPIRES) != 0;
    int offset = expires ? FIXED + Long.BYTES : FIXED;
    if (stored.length < offset) throw new MalformedBytes("a raw value of " + stored.length + " bytes");
    return new RawValue(stored, offset, stored.length - offset, expires ? (long) U64.get(stored, FIXED) : 0);
  }

  public byte[] encode() {
    int at = expireAtMillis == 0 ? FIXED : FIXED + Long.BYTES;
    byte[] stored = new byte[at + length];
    stored[0] = VERSION;
    if (expireAtMillis != 0) {
      stored[FLAGS_AT] = EXPIRES;
      U64.set(stored, FIXED, expireAtMillis);
    }
    System.arraycopy(array, offset, stored, at, length);
    return stored;
  }

  /** At its time it is still there. */
  boolean expiredAt(long nowMillis) {
    return expireAtMillis != 0 && nowMillis > expireAtMillis;
  }

  public byte[] toByteArray() { return Arrays.copyOfRange(array, offset, offset + length); }
}
