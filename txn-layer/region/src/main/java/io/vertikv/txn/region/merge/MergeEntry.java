package io.vertikv.txn.region.merge;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.log.LogMark;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.txn.region.RegionLogEntry;

/**
 * The log entries of a merge. The right region logs {@link Freeze}. The left one then logs {@link TakeOver} or {@link Cancel}; both change its
 * epoch, so only the first of them has an effect. After a cancellation the right region logs {@link Thaw}.
 *
 * <pre>
 * epoch      version u64 | conf version u64
 * Freeze     u8 = 0x43 | epoch | left region u64 | its epoch
 * Thaw       u8 = 0x44 | index of the freeze u64
 * TakeOver   u8 = 0x45 | epoch | right region u64 | index of its freeze u64 | term u64
 * Cancel     u8 = 0x46 | epoch
 * </pre>
 */
public sealed interface MergeEntry {
  /** The region neither changes nor answers until it is thawed. It has no effect in another epoch. */
  record Freeze(RegionEpoch epoch, long left, RegionEpoch leftEpoch) implements MergeEntry {}

  record Thaw(long freezeIndex) implements MergeEntry {}

  /** The region grows by the right one, as that was frozen. It has no effect in another epoch. */
  record TakeOver(RegionEpoch epoch, long right, LogMark freeze) implements MergeEntry {
    public boolean fits(RegionEpoch now, MergeState state) { return epoch.equals(now) && !state.isFrozen(); }

    /** Versions rise for each key, so the merged region's is above both. */
    public static RegionRecord joined(RegionRecord left, RegionRecord right) {
      long version = Math.max(left.epoch().version(), right.epoch().version()) + 1;
      return new RegionRecord(new KeyRange(left.range().start(), right.range().end()),
          new RegionEpoch(version, left.epoch().confVersion()));
    }
  }

  /** Ends this epoch. It raises the conf version, which writes do not carry, so they need not stop. */
  record Cancel(RegionEpoch epoch) implements MergeEntry {}

  /** Null if the entry is of another kind. */
  static TakeOver takeOverIn(LogEntry entry) {
    return RegionLogEntry.of(entry) instanceof RegionLogEntry.Merge merge && merge.isTakeOver()
        ? (TakeOver) decode(merge.bytes().array())
        : null;
  }

  default byte[] encode() {
    ByteWriter out = new ByteWriter(48);
    switch (this) {
      case Freeze freeze ->
        write(freeze.leftEpoch, write(freeze.epoch, out.u8(RegionLogEntry.FREEZE)).u64(freeze.left));
      case Thaw thaw -> out.u8(RegionLogEntry.THAW).u64(thaw.freezeIndex);
      case TakeOver over ->
        write(over.epoch, out.u8(RegionLogEntry.TAKE_OVER)).u64(over.right).u64(over.freeze.index())
            .u64(over.freeze.term());
      case Cancel cancel -> write(cancel.epoch, out.u8(RegionLogEntry.CANCEL));
    }
    return out.toByteArray();
  }

  static MergeEntry decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    int kind = in.u8();
    MergeEntry entry = switch (kind) {
      case RegionLogEntry.FREEZE -> new Freeze(epoch(in), in.u64(), epoch(in));
      case RegionLogEntry.THAW -> new Thaw(in.u64());
      case RegionLogEntry.TAKE_OVER -> new TakeOver(epoch(in), in.u64(), new LogMark(in.u64(), in.u64()));
      case RegionLogEntry.CANCEL -> new Cancel(epoch(in));
      default -> throw new MalformedBytes("a merge entry of kind " + kind);
    };
    in.expectEnd();
    return entry;
  }

  /** Returns the entry's index; 0: the group takes none now. Call {@link RaftGroup#pump} afterwards. */
  default long proposeTo(RaftGroup group) {
    ProposeOutcome outcome = group.propose(new EntryBytes(Bytes.of(encode())));
    return outcome instanceof ProposeOutcome.Proposed proposed ? proposed.index() : 0;
  }

  private static ByteWriter write(RegionEpoch epoch, ByteWriter out) {
    return out.u64(epoch.version()).u64(epoch.confVersion());
  }

  private static RegionEpoch epoch(ByteReader in) { return new RegionEpoch(in.u64(), in.u64()); }
}
