package io.vertikv.txn.coordinate.gather;

import io.vertikv.txn.UnitCondition;
import io.vertikv.txn.Version;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.coordinate.step.CommitPhase;
import java.util.Arrays;

/** A unit as a {@link GatheredTx} knows it. */
public final class GatheredUnit {
  /** For {@link #reading}: it was taken from the transaction that wrote or read it last, and that still holds it. */
  public static final long CARRIED = -1;
  /** For {@link #reading}: it was copied from a leader on this store, at a moment of its own. */
  static final long COPIED = -2;

  public final byte[] start;
  /** Under the first key; null: there is none, or it was evicted. */
  public byte[] value;
  /** Of the value; -1: there is none. */
  public int valueBytes = -1;
  /** The others; null: none was read. */
  public UnitRows rows;
  /** Which reading has brought it, from 1; those of one reading are of one moment. 0: none has. */
  public long reading;
  /** It had its value already when that reading was sent; see {@code ReadMarks}. */
  boolean stable;
  /** By the last run. */
  public boolean touched;
  public boolean written;
  /** It is not read, and counts as absent. The prewrite checks that. */
  public boolean assumed;
  /** What the prewrite checks beside the version, or in its place while no reading has brought the unit; null: nothing. */
  public UnitCondition condition;
  /** Until the next reading it counts as absent, or as it was last seen. */
  boolean guessed;
  /** It was guessed once: a script has computed its name, and another one may do so again. */
  boolean computed;
  /** The last reading has shown another unit than the members saw. */
  public boolean outdated;
  /** A blocked client was waiting for the unit at its last reading. */
  public boolean awaited;
  /** Its readings ask for the {@link #absentVersion}. */
  boolean watched;
  /** As of the last reading, see {@link io.vertikv.txn.Execution#absentVersions}; 0: not known. */
  public long absentVersion;
  /** A run rests on the {@link #absentVersion}, so later readings and the prewrite compare it. */
  public boolean mustStayAbsent;
  /** How many members of the batch have touched it, and have written it. */
  public int touchers;
  int writers;
  /** The earliest end of a TTL that was running when its row was read. */
  long aliveUntilMillis = GatheredClock.NEVER;
  /** The earliest end of a running TTL that the writes have removed or extended. */
  long outlastedMillis = GatheredClock.NEVER;
  /** The earliest end of a TTL that the writes have set. */
  long ownTtlMillis = GatheredClock.NEVER;
  RunFootprint lastToucher;
  RunFootprint lastWriter;
  private long commitTs;
  /** Null: {@link #commitTs} is its version. */
  private CommitPhase.Part writer;

  GatheredUnit(byte[] start) { this.start = start; }

  public boolean there() { return valueBytes >= 0; }

  boolean isEvicted() { return there() && value == null; }

  void setValue(byte[] now) {
    value = now;
    valueBytes = now == null ? -1 : now.length;
  }

  /** No run that has written it counts any more. */
  void forgetWrites() {
    outlastedMillis = GatheredClock.NEVER;
    ownTtlMillis = GatheredClock.NEVER;
  }

  /** Takes a committed write of one of its keys. @param now null: deleted */
  void write(byte[] key, byte[] now) {
    if (Arrays.equals(start, key)) setValue(now);
    else if (rows != null) rows.write(key, now);
  }

  /** {@link Version#UNDECIDED} until its {@link #writer} knows. */
  public long commitTs() {
    return writer == null ? commitTs : writer.commitTs();
  }

  /** The commit that gives it its version; null: it was read. */
  public CommitPhase.Part writer() { return writer; }

  void setVersion(long ts) {
    commitTs = ts;
    writer = null;
  }

  void writtenBy(CommitPhase.Part commit) { writer = commit; }

  /** One that was made and deleted meanwhile is not as it was, though absent both times. */
  boolean isAs(ReadUnits.Seen seen) {
    return there() == (seen.value() != null) && commitTs() == seen.version().commitTs();
  }

  /** A copy for a later transaction, without the rows. */
  public GatheredUnit carry() {
    GatheredUnit next = new GatheredUnit(start);
    next.setValue(value);
    next.commitTs = commitTs;
    next.writer = writer;
    next.reading = CARRIED;
    return next;
  }
}
