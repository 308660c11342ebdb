package io.vertikv.txn.region;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.entry.EntryBytes;

/**
 * The kinds of entries in a region's Raft log. The first byte of a command is its code. All codes are listed here, and only {@link #of}
 * tells the kinds apart.
 *
 * <p>{@link #of} decodes nothing, and does not fail. So the region's loop can ask it about every entry, and a malformed entry fails on the
 * apply thread, where it stops only its replica. Each kind names the class that has its format.
 */
public sealed interface RegionLogEntry {
  /** A write without requests. Old logs have it. */
  int WRITE_V1 = 1;
  /** A write without the region's version. It is written until the region first splits, so that older builds can read it. */
  int WRITE_V2 = 2;
  int WRITE_V3 = 3;
  int SPLIT = 0x40;
  int COUNTED_DIVISION = 0x41;
  int WEIGHED_DIVISION = 0x42;
  int FREEZE = 0x43;
  int THAW = 0x44;
  int TAKE_OVER = 0x45;
  int CANCEL = 0x46;
  int CHECK = 0x47;
  int SPLIT_WITH_COUNTERS = 0x4C;
  int TABLE = 0x4D;
  int JOINT_PART = 0x4E;
  /** Never in a log: a replica marks a part so before it applies it. */
  int JOINT_PART_IN_DOUBT = 0x4F;
  int COPYING_WRITE = 0x50;
  int CLOSING = 0x51;

  /**
   * The effects of a batch ({@code RegionWrite}). Nearly all entries are writes, so they share two instances, and {@link #bytesOf} gives
   * the content.
   *
   * @param isTable its rows fill an empty range, and may reach the engine as a table file
   */
  record Write(boolean isTable) implements RegionLogEntry {
    private static final Write OF_ROWS = new Write(false);
    private static final Write OF_TABLE = new Write(true);
  }

  /** The region's part in a replicated joint commit ({@code PartEntry}). It is applied only when the next entry is committed. */
  record Part(boolean isInDoubt) implements RegionLogEntry {
    private static final Part AS_LOGGED = new Part(false);
  }

  /** Follows a {@link Part} where no write does ({@code ClosingEntry}). */
  record Closing(Bytes bytes) implements RegionLogEntry {}

  /** A write that copies large values from the records of transactions ({@code CopyingEntry}). */
  record CopyingWrite() implements RegionLogEntry {}

  /** Makes several regions of one ({@code RegionSplit}). */
  record Split(Bytes bytes) implements RegionLogEntry {}

  /** Moves reminders before a split or after a merge ({@code DueDivision}). */
  record Division(Bytes bytes) implements RegionLogEntry {}

  /** A step of a merge ({@code MergeEntry}). @param isTakeOver the step in which the region grows by its right neighbour */
  record Merge(Bytes bytes, boolean isTakeOver) implements RegionLogEntry {}

  /** Marks where the replicas are compared ({@code CheckEntry}). */
  record Check() implements RegionLogEntry {}

  /** Raft's entry that changes the peers. */
  record PeerChange() implements RegionLogEntry {}

  /** Raft's entry with which a leader begins its term. */
  record NoOp() implements RegionLogEntry {}

  /** A command that this build cannot apply. */
  record Unknown(Bytes bytes) implements RegionLogEntry {
    /** For messages. It leaves out the content, which may be large or a user's data. */
    public String describe() {
      if (bytes.length() == 0) return "an empty command";
      return "an unknown command of " + bytes.length() + " bytes with the code " + (bytes.array()[0] & 0xFF);
    }
  }

  /** True for the kinds that log a batch of the leader. */
  default boolean isBatch() {
    return this instanceof Write || this instanceof Part || this instanceof CopyingWrite;
  }

  /** Allocates nothing for a write. */
  static RegionLogEntry of(LogEntry entry) {
    return switch (entry.kind()) {
      case COMMAND -> ofCommand(bytesOf(entry));
      case MEMBERSHIP -> new PeerChange();
      case NO_OP -> new NoOp();
    };
  }

  private static RegionLogEntry ofCommand(Bytes command) {
    if (command.length() == 0) return new Unknown(command);
    return switch (command.array()[0] & 0xFF) {
      case WRITE_V1, WRITE_V2, WRITE_V3 -> Write.OF_ROWS;
      case TABLE -> Write.OF_TABLE;
      case JOINT_PART -> Part.AS_LOGGED;
      case JOINT_PART_IN_DOUBT -> new Part(true);
      case CLOSING -> new Closing(command);
      case COPYING_WRITE -> new CopyingWrite();
      case SPLIT, SPLIT_WITH_COUNTERS -> new Split(command);
      case COUNTED_DIVISION, WEIGHED_DIVISION -> new Division(command);
      case FREEZE, THAW, CANCEL -> new Merge(command, false);
      case TAKE_OVER -> new Merge(command, true);
      case CHECK -> command.length() == 1 ? new Check() : new Unknown(command);
      default -> new Unknown(command);
    };
  }

  /** The content of a command, with its code. */
  static Bytes bytesOf(LogEntry command) {
    return ((EntryBytes) command.payload()).bytes();
  }
}
