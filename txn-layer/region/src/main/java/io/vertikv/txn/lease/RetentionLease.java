package io.vertikv.txn.lease;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * A request that the regions keep what they would drop. It lapses unless it is renewed, so that a reader who is gone fills no disk.
 *
 * @param fromTs      what is older is not wanted any more
 * @param millis      how long it lasts after each renewal
 * @param untilMillis by the clock of the placement leader, or of the region that has the lease in its own state
 */
public record RetentionLease(Bytes name, Set<Kind> kinds, long fromTs, long millis, long untilMillis) {
  /** The order is on disk. */
  public enum Kind {
    /** The log of changes. */
    CHANGES,
    /** Replaced versions, so that a state of the past can be read. */
    SNAPSHOT,
    /** Keys whose time is over: nobody sees them, and only a write removes them. */
    EXPIRED;

    /** Whether this kind is among those bits. */
    public boolean isIn(int bits) { return (bits & 1 << ordinal()) != 0; }
  }

  public RetentionLease {
    kinds = Collections.unmodifiableSet(EnumSet.copyOf(kinds));
  }

  /** Stands for leases of these kinds whose names and timestamps a store does not know yet, so it keeps everything. */
  static RetentionLease unknown(int kindBits) {
    return new RetentionLease(Bytes.EMPTY, kindsOf(kindBits), 0, 0, Long.MAX_VALUE);
  }

  /** See {@link #unknown}. Clients cannot give a lease an empty name. */
  public boolean isUnknown() {
    return name.length() == 0;
  }

  /** Returns a copy of this lease that never expires. */
  RetentionLease endless() {
    return new RetentionLease(name, kinds, fromTs, millis, Long.MAX_VALUE);
  }

  /** Its snapshot may be read without the ranges that were deleted since, because its changes name those. */
  public boolean outlastsDeletions() {
    return kinds.contains(Kind.SNAPSHOT) && kinds.contains(Kind.CHANGES);
  }

  /** @param ts it never goes back */
  public RetentionLease renewed(long ts, long nowMillis) {
    return new RetentionLease(name, kinds, Math.max(fromTs, ts), millis, nowMillis + millis);
  }

  int kindBits() {
    int bits = 0;
    for (Kind kind : kinds) bits |= 1 << kind.ordinal();
    return bits;
  }

  public void writeTo(ByteWriter out) {
    out.sized(name.array()).u8(kindBits()).u64(fromTs).varint(millis).u64(untilMillis);
  }

  public static RetentionLease readFrom(ByteReader in) {
    Bytes name = Bytes.of(in.sized());
    return new RetentionLease(name, kindsOf(in.u8()), in.u64(), in.varint(), in.u64());
  }

  private static Set<Kind> kindsOf(int bits) {
    if (bits == 0 || bits >> Kind.values().length != 0) throw new MalformedBytes("a lease of the kinds " + bits);
    Set<Kind> kinds = EnumSet.allOf(Kind.class);
    kinds.removeIf(kind -> !kind.isIn(bits));
    return kinds;
  }
}
