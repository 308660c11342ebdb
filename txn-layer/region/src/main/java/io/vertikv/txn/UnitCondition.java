package io.vertikv.txn;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.Arrays;
import java.util.List;

/**
 * What an open transaction requires of a unit that it has not read. The unit's region checks the condition with the prewrite.
 *
 * <pre>
 * unit sized | kind u8 | value sized | lock name u64
 * </pre>
 *
 * @param unit     the unit's only key
 * @param value    the stored bytes, or their beginning; empty for {@link Kind#ABSENT}
 * @param lockName of one of SQL's locks on rows, which no session may hold or wait for; 0: none
 */
public record UnitCondition(byte[] unit, Kind kind, byte[] value, long lockName) {
  private static final List<Kind> KINDS = List.of(Kind.values());

  /** The order is on the wire. */
  public enum Kind { ABSENT, EQUAL, BEGINS_WITH, ABSENT_OR_BEGINS_WITH }

  /** What the transaction's operations see as stored; null: nothing. */
  public byte[] assumedValue() {
    return kind == Kind.ABSENT ? null : value;
  }

  /** At the region's leader. */
  public boolean holds(Tx tx, Participant region) {
    return admits(tx.get(unit)) && (lockName == 0 || region.passRowLock(lockName));
  }

  private boolean admits(byte[] stored) {
    return switch (kind) {
      case ABSENT -> stored == null;
      case EQUAL -> Arrays.equals(stored, value);
      case BEGINS_WITH -> stored != null && isBeginningOf(stored);
      case ABSENT_OR_BEGINS_WITH -> stored == null || isBeginningOf(stored);
    };
  }

  private boolean isBeginningOf(byte[] stored) {
    return stored.length >= value.length && Arrays.equals(stored, 0, value.length, value, 0, value.length);
  }

  public void writeTo(ByteWriter out) { out.sized(unit).u8(kind.ordinal()).sized(value).u64(lockName); }

  public static UnitCondition readFrom(ByteReader in) {
    byte[] unit = in.sized();
    int kind = in.u8();
    if (kind >= KINDS.size()) throw new MalformedBytes("a condition of unknown kind " + kind);
    return new UnitCondition(unit, KINDS.get(kind), in.sized(), in.u64());
  }
}
