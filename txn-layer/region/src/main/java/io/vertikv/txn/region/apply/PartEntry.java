package io.vertikv.txn.region.apply;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.txn.BufferedTx;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.Participant;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.action.Effects;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.RegionLogEntry;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.RequestGroup;
import java.util.ArrayList;
import java.util.List;

/**
 * The entry of a region's part in a replicated joint commit: a {@link RegionWrite} behind what a prewrite's record would have besides the writes. A
 * confirmed part is applied as that write. A part in doubt is applied as that prewrite.
 *
 * <pre>
 * u8 = 0x4E | head sized | write
 * head: {@link JointRecord} | held count varint, (key sized | alone u8)*
 * </pre>
 */
public final class PartEntry {
  private PartEntry() {}

  /** Returns the bytes that precede the write. */
  public static byte[] prefix(JointRecord record, List<Held> held) {
    ByteWriter head = new ByteWriter();
    record.writeTo(head);
    TransactionRecord.writeHeld(held, head);
    return new ByteWriter(head.length() + Long.BYTES).u8(RegionLogEntry.JOINT_PART).varint(head.length())
        .raw(head.buffer(), 0, head.length()).toByteArray();
  }

  /** Returns the entry marked as in doubt. Nothing is decoded, so a malformed entry fails where it is applied. */
  public static LogEntry inDoubt(LogEntry part) {
    byte[] marked = RegionLogEntry.bytesOf(part).array().clone();
    marked[0] = RegionLogEntry.JOINT_PART_IN_DOUBT;
    return new LogEntry(part.index(), part.term(), part.kind(), new EntryBytes(Bytes.of(marked)));
  }

  static JointRecord recordOf(byte[] entry) { return JointRecord.readFrom(headOf(entry)); }

  private static ByteReader headOf(byte[] entry) {
    Span head = new ByteReader(entry, 1, entry.length - 1).sized(new Span());
    return new ByteReader(entry, head.at(), head.length());
  }

  /**
   * Returns the write that a prewrite of the part would have logged, with the part's timestamp. Each replica encodes the record itself, so other bytes for
   * the same entry would need a new cluster version.
   */
  static byte[] asPrewrite(byte[] entry) {
    ByteReader head = headOf(entry);
    JointRecord joint = JointRecord.readFrom(head);
    List<Held> held = TransactionRecord.readHeld(head);
    head.expectEnd();
    PartEffects part = new PartEffects();
    RegionWrite.decode(entry, part);

    TransactionRecord committed = TransactionRecord.decode(joint.record());
    TransactionRecord prepared = TransactionRecord.prepared(committed.primary(), committed.others(), held,
        part.effects());
    Batch batch = new Batch(0);
    batch.commitTs = joint.commitTs();
    batch.leased = RegionWrite.noticeOf(entry);
    batch.lastUniqueId = part.uniqueId;
    batch.forgottenParts.addAll(part.forgotten);
    batch.bulk = Batch.Bulk.of(List.of(new OverlayCursor.Entry(joint.key(), prepared.encode())));
    batch.reminders.add(new Batch.Reminder(joint.key(), 0, prepared.state().dueMillis()));
    ByteWriter out = new ByteWriter();
    RegionWrite.encode(batch, part.regionVersion, part.clockMillis, part.kept, out);
    return out.toByteArray();
  }

  /** Collects the effects of a part's write. */
  private static final class PartEffects implements RegionWrite.Visitor {
    private final List<Effects.Write> writes = new ArrayList<>();
    private final List<BufferedTx.Reminder> reminders = new ArrayList<>();
    private final List<Effects.Count> counts = new ArrayList<>();
    private final List<Participant.Request> requests = new ArrayList<>();
    private final List<Long> forgotten = new ArrayList<>();
    private long regionVersion;
    private long clockMillis;
    private KeptHistory kept;
    private long uniqueId;

    Effects effects() { return new Effects(writes, reminders, counts, uniqueId).answering(requests); }

    @Override
    public void regionVersion(long version) { regionVersion = version; }

    @Override
    public void begin(long commitTs, long clock, KeptHistory history) {
      clockMillis = clock;
      kept = history;
    }

    @Override
    public void requests(List<RequestGroup> done, Span encoded) {
      for (RequestGroup group : done) {
        for (int i = 0; i < group.count(); i++) {
          byte[] outcome = group.outcome(i) == null ? new byte[0] : group.outcome(i);
          requests.add(new Participant.Request(group.stream(), group.sequence(i), outcome));
        }
      }
    }

    @Override
    public void count(int counter, long delta) { counts.add(new Effects.Count(counter, delta)); }

    @Override
    public void put(Span key, Span value) { writes.add(new Effects.Write(key.toByteArray(), value.toByteArray())); }

    @Override
    public void delete(Span key) { writes.add(new Effects.Write(key.toByteArray(), null)); }

    @Override
    public void remind(byte[] key, long oldDueMillis, long newDueMillis) {
      reminders.add(new BufferedTx.Reminder(key, oldDueMillis, newDueMillis));
    }

    @Override
    public void lastUniqueId(long id) { uniqueId = id; }

    @Override
    public void forgetPart(long commitTs) { forgotten.add(commitTs); }

    @Override
    public void asOf(long commitTs) { throw unexpected("an earlier timestamp"); }

    @Override
    public void deleteRange(KeyRange range) { throw unexpected("a deleted range"); }

    @Override
    public void settle(SharedSettings settings) { throw unexpected("settings"); }

    @Override
    public void retain(RetentionLeases leases) { throw unexpected("leases"); }

    @Override
    public void fills(KeyRange gap) { throw unexpected("a table"); }

    @Override
    public void raiseSafePoint(long ts) { throw unexpected("a safe point"); }

    private static MalformedBytes unexpected(String effect) {
      return new MalformedBytes("the part of a joint commit has " + effect);
    }
  }
}
