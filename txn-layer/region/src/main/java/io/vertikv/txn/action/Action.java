package io.vertikv.txn.action;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.TimestampNeed;
import io.vertikv.txn.Tx;
import io.vertikv.txn.UnitCondition;
import io.vertikv.txn.split.KeyUnits;
import java.util.List;
import java.util.function.Consumer;

/**
 * One step of a transaction over several regions, at one of them, and what came of it. All may be asked for more than once.
 *
 * <pre>
 * kind u8 | body
 * </pre>
 */
public abstract sealed class Action
    permits ReadUnits, ReadRange, CheckRanges, RegionScan, Lock, TransactionHeartbeat, Prewrite, Decision, StageStep,
    NamedLockStep {
  static final int READ_UNITS = 1;
  static final int PREWRITE = 2;
  static final int DECISION = 3;
  static final int LOCK = 4;
  static final int HEARTBEAT = 5;
  static final int REGION_SCAN = 6;
  /** A prewrite whose record has a {@link RegionWideChange}. */
  static final int PREWRITE_CLEARING = 7;
  /** A reading that wants pages. */
  static final int READ_PAGES = 8;
  /** A heartbeat with the error for those that wait. */
  static final int HEARTBEAT_BUSY = 9;
  /** A prewrite with units that were not read. */
  static final int PREWRITE_BLIND = 10;
  /** A reading with a {@link Participant.ReadMark}. */
  static final int READ_MARKED = 11;
  static final int READ_RANGE = 12;
  static final int CHECK_RANGES = 13;
  /** A prewrite of an open transaction that has read ranges, or that commits at once. */
  static final int PREWRITE_OPEN = 14;
  static final int STAGE_STEP = 15;
  /** A prewrite with predecessors, or with requests of other nodes. */
  static final int PREWRITE_AFTER = 16;
  static final int NAMED_LOCKS = 17;
  /** A reading with a mark, whose outcome has {@link Participant#quietNanos}. */
  static final int READ_TIMED = 18;
  /** A prewrite with a {@link CommandShare}. */
  static final int PREWRITE_SHARE = 19;
  /** A request for the locks of rows, for a lease on the schema, or about a wait for rows. */
  static final int NAMED_LOCKS_AT = 20;
  /** A prewrite of an open transaction that has a deadline. */
  static final int PREWRITE_BEFORE = 21;
  /** A prewrite of an open transaction that has conditions on units which were not read. */
  static final int PREWRITE_IF = 22;
  /** A reading that announces its transaction's prewrite. The kind of the reading follows. */
  static final int READ_BEFORE_PREWRITE = 23;
  /** The deadline of a batch's prewrite. The kind of the prewrite follows. */
  static final int PREWRITE_UNTIL = 24;
  /** A reading that also wants the versions of absent units. Those units and the kind of the reading follow. */
  static final int READ_WATCHED = 25;
  /** The deadlines of the connections whose writes a prewrite has. The kind of the prewrite follows. */
  static final int PREWRITE_IN_TIME = 26;

  /** False: it only reads. */
  public abstract boolean writes();

  /** The region must have the settings by which the action was made; else it goes on whatever is agreed on meanwhile. */
  public boolean restsOnSettings() {
    return false;
  }

  /** Of the state that it reads; 0: the newest. */
  public long asOf() {
    return 0;
  }

  public TimestampNeed timestampNeed() {
    return TimestampNeed.FRESH;
  }

  /** All that must lie in the region. */
  public abstract void keys(Consumer<byte[]> each);

  /** At the region's leader; may run again from the start. */
  public abstract void run(Tx tx);

  public abstract void writeTo(ByteWriter out);

  /** Once everything that the run rests on is committed; of one that {@link #writes}, right after the run. */
  public abstract void writeOutcome(ByteWriter out);

  public abstract void readOutcome(ByteReader in);

  /** @param units of the region's keys */
  public static Action read(ByteReader in, KeyUnits units) {
    int kind = in.u8();
    return switch (kind) {
      case READ_UNITS -> ReadUnits.readFrom(in, false);
      case READ_MARKED -> ReadUnits.readMarkedFrom(in, false);
      case READ_TIMED -> ReadUnits.readMarkedFrom(in, true);
      case READ_PAGES -> ReadUnits.readFrom(in, true);
      case READ_BEFORE_PREWRITE -> ReadUnits.readBeforePrewriteFrom(in);
      case READ_WATCHED -> ReadUnits.readWatchedFrom(in);
      case PREWRITE -> Prewrite.readFrom(in, false);
      case PREWRITE_BLIND -> Prewrite.readBlindFrom(in, units);
      case PREWRITE_AFTER -> Prewrite.readAfterFrom(in, units);
      case PREWRITE_SHARE -> Prewrite.readWithShareFrom(in, units);
      case PREWRITE_OPEN -> Prewrite.readOpenFrom(in, List.of(), 0);
      case PREWRITE_BEFORE -> Prewrite.readOpenFrom(in, List.of(), in.u64());
      case PREWRITE_IF -> Prewrite.readOpenFrom(in, ActionCodec.list(in, UnitCondition::readFrom), in.u64());
      case PREWRITE_IN_TIME -> Prewrite.readInTimeFrom(in, units);
      case PREWRITE_UNTIL -> Prewrite.readUntilFrom(in, units);
      case READ_RANGE -> ReadRange.readFrom(in, units);
      case CHECK_RANGES -> CheckRanges.readFrom(in);
      case DECISION -> Decision.readFrom(in);
      case LOCK -> Lock.readFrom(in);
      case HEARTBEAT -> TransactionHeartbeat.readFrom(in, false);
      case HEARTBEAT_BUSY -> TransactionHeartbeat.readFrom(in, true);
      case REGION_SCAN -> RegionScan.readFrom(in, units);
      case PREWRITE_CLEARING -> Prewrite.readFrom(in, true);
      case STAGE_STEP -> StageStep.readFrom(in);
      case NAMED_LOCKS -> NamedLockStep.readFrom(in, false);
      case NAMED_LOCKS_AT -> NamedLockStep.readFrom(in, true);
      default -> throw new MalformedBytes("a step of unknown kind " + kind);
    };
  }
}
