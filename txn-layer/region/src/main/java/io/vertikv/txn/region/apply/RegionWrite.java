package io.vertikv.txn.region.apply;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.PackedRows;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.RegionLogEntry;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.region.batch.RequestGroup;
import io.vertikv.txn.region.once.RequestCodec;
import java.util.List;

/**
 * The effects of a batch as replicated: what to put and delete, never how it was decided.
 *
 * <pre>
 * version u8 = 3 | region version varint | commit_ts u64 | clock ms u64 | keep u8 | requests | counters varint, (counter varint, delta i64)* | effect*
 * region version: of the epoch that it was written in; not in versions 1 and 2, which are of the first one
 * requests: those that are remembered, with their outcomes ({@link RequestCodec}); not in version 1
 * keep: what goes to the history of the versions that the effects replace ({@link KeptHistory}). If its highest bit is set, a {@link LeaseNotice}
 *       follows: what the entry keeps for the cluster's leases
 * effect: PUT          u8 = 1 | key sized | value sized
 *         CREATE       u8 = 12 | key sized | value sized: a PUT of a row that the region did not have before the entry
 *         ROWS         u8 = 11 | a chunk of {@link PackedRows}, sized: a PUT of each row
 *         DELETE       u8 = 2 | key sized
 *         REMIND       u8 = 3 | key sized | old due ms u64 | new due ms u64
 *         DELETE_RANGE u8 = 4 | start sized | end sized
 *         AS_OF        u8 = 5 | commit_ts u64: of the puts, deletes and settings that follow, when it is not the entry's; 0: the entry's
 *         SETTINGS     u8 = 6 | {@link SharedSettings}: what all regions agree on from here on
 *         LEASES       u8 = 7 | {@link RetentionLeases}: all that there are behind this entry
 *         UNIQUE_ID    u8 = 8 | the greatest unique id so far u64, if it is above commit_ts
 *         SAFE_POINT   u8 = 9 | the new safe point u64
 *         FORGET_PART  u8 = 13 | commit_ts u64 of a {@link JointRecord} that the region drops
 * sized: length varint | bytes
 *
 * table entry: u8 = 0x4D | start sized | end sized | a write as above
 * </pre>
 *
 * In a <em>table entry</em>, the only changes of rows are ROWS with ascending keys. They fill the range, in which the region has no row, and
 * the first key is the range's start. See {@link FilledGap}. The decoder also reads the write of a {@link PartEntry}.
 */
public final class RegionWrite {
  /** The notice of an entry that seals the region's own leases. Any greater generation is one of the record, and ends them. */
  public static final LeaseNotice SEAL = new LeaseNotice(1, 0);
  private static final int HAS_NOTICE = 0x80;
  private static final int ROWS = 11;
  private static final int CREATE = 12;
  private static final int PUT = 1;
  private static final int DELETE = 2;
  private static final int REMIND = 3;
  private static final int DELETE_RANGE = 4;
  private static final int AS_OF = 5;
  private static final int SETTINGS = 6;
  private static final int LEASES = 7;
  private static final int UNIQUE_ID = 8;
  private static final int SAFE_POINT = 9;
  private static final int FORGET_PART = 13;

  private RegionWrite() {}

  /** Receives the effects in order. Spans are valid during the call. */
  interface Visitor {
    /** Only in a table entry, before all else. */
    default void fills(KeyRange gap) {}

    /** Comes first in other entries. */
    void regionVersion(long version);

    void begin(long commitTs, long clockMillis, KeptHistory kept);

    /** Also when there are none. @param encoded the same requests as {@link RequestCodec#encode} wrote them */
    void requests(List<RequestGroup> done, Span encoded);

    void count(int counter, long delta);

    /** Of the puts and deletes that follow; 0: that of the entry. */
    void asOf(long commitTs);

    void put(Span key, Span value);

    /** The region had no such row before the entry. */
    default void create(Span key, Span value) { put(key, value); }

    void delete(Span key);

    void remind(byte[] key, long oldDueMillis, long newDueMillis);

    void deleteRange(KeyRange range);

    void settle(SharedSettings settings);

    void retain(RetentionLeases leases);

    default void lastUniqueId(long id) {}

    default void raiseSafePoint(long ts) {}

    default void forgetPart(long commitTs) {}
  }

  public static void encode(Batch batch, long regionVersion, long clockMillis, KeptHistory kept, ByteWriter out) {
    if (batch.partPrefix != null) out.raw(batch.partPrefix);
    PackedRows gapRows = batch.bulk.gapRows();
    if (gapRows != null && batch.states.isEmpty() && batch.deletedRanges.isEmpty()) encodeGap(gapRows.range(), out);
    if (regionVersion == RegionEpoch.FIRST.version()) out.u8(RegionLogEntry.WRITE_V2);
    else out.u8(RegionLogEntry.WRITE_V3).varint(regionVersion);
    out.u64(batch.commitTs).u64(clockMillis).u8(kept.ordinal() | (batch.leased.isNone() ? 0 : HAS_NOTICE));
    if (!batch.leased.isNone()) batch.leased.writeTo(out);
    RequestCodec.encode(batch.requests, out);
    encodeCounters(batch.counterDeltas, out);
    if (gapRows != null) for (byte[] chunk : gapRows.chunks()) out.u8(ROWS).sized(chunk);
    for (OverlayCursor.Entry row : batch.bulk.rows()) out.u8(PUT).sized(row.key()).sized(row.value());
    long asOf = batch.deletedRanges.isEmpty() ? 0 : batch.deletedAsOf;
    if (asOf != 0) out.u8(AS_OF).u64(asOf);
    for (KeyRange range : batch.deletedRanges) out.u8(DELETE_RANGE).sized(range.start()).sized(range.end());
    if (batch.settings != null) {
      if (batch.settledAsOf != asOf) out.u8(AS_OF).u64(batch.settledAsOf);
      asOf = batch.settledAsOf;
      batch.settings.writeTo(out.u8(SETTINGS));
    }
    for (int i = 0, n = batch.states.size(); i < n; i++) {
      KeyState state = batch.states.get(i);
      if (state.batch != batch || !state.changes()) continue;
      if (state.asOf != asOf) out.u8(AS_OF).u64(state.asOf);
      asOf = state.asOf;
      if (state.value == null) out.u8(DELETE).sized(state.key);
      else out.u8(batch.marksCreatedRows && state.wasAbsent ? CREATE : PUT).sized(state.key).sized(state.value);
    }
    for (Batch.Reminder r : batch.reminders) out.u8(REMIND).sized(r.key()).u64(r.oldDueMillis()).u64(r.newDueMillis());
    if (batch.leases != null) batch.leases.writeTo(out.u8(LEASES));
    if (batch.lastUniqueId > batch.commitTs) out.u8(UNIQUE_ID).u64(batch.lastUniqueId);
    if (batch.safePoint != 0) out.u8(SAFE_POINT).u64(batch.safePoint);
    for (int i = 0; i < batch.forgottenParts.size(); i++) out.u8(FORGET_PART).u64(batch.forgottenParts.get(i));
  }

  private static void encodeGap(KeyRange gap, ByteWriter out) {
    out.u8(RegionLogEntry.TABLE).sized(gap.start()).sized(gap.end());
  }

  private static void encodeCounters(long[] deltas, ByteWriter out) {
    int used = 0;
    for (long delta : deltas) if (delta != 0) used++;
    out.varint(used);
    for (int i = 0; i < deltas.length; i++) if (deltas[i] != 0) out.varint(i).u64(deltas[i]);
  }

  /** Reads only the head of the entry. */
  static LeaseNotice noticeOf(byte[] bytes) {
    ByteReader in = behindPrefix(bytes);
    if (in.peek() == RegionLogEntry.TABLE) readGap(in);
    if (version(in) == RegionLogEntry.WRITE_V3) in.varint();
    in.skip(2 * Long.BYTES);
    return (in.u8() & HAS_NOTICE) == 0 ? LeaseNotice.NONE : LeaseNotice.readFrom(in);
  }

  private static ByteReader behindPrefix(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    if (in.peek() != RegionLogEntry.JOINT_PART && in.peek() != RegionLogEntry.JOINT_PART_IN_DOUBT) return in;
    in.u8();
    in.skip(in.count());
    return in;
  }

  private static KeyRange readGap(ByteReader in) {
    in.u8();
    return new KeyRange(in.sized(), in.sized());
  }

  private static int version(ByteReader in) {
    int version = in.u8();
    if (version > RegionLogEntry.WRITE_V3 || version < RegionLogEntry.WRITE_V1)
      throw new MalformedBytes("region write of unknown version " + version);
    return version;
  }

  static void decode(byte[] bytes, Visitor to) { decode(bytes, to, new Span(), new Span()); }

  /** The same with the caller's spans, which point into the entry afterwards. */
  static void decode(byte[] bytes, Visitor to, Span key, Span value) {
    ByteReader in = behindPrefix(bytes);
    if (in.peek() == RegionLogEntry.TABLE) to.fills(readGap(in));
    int version = version(in);
    to.regionVersion(version == RegionLogEntry.WRITE_V3 ? in.varint() : RegionEpoch.FIRST.version());
    to.begin(in.u64(), in.u64(), KeptHistory.decode(in.peek() & ~HAS_NOTICE));
    if ((in.u8() & HAS_NOTICE) != 0) LeaseNotice.readFrom(in);
    int requestsAt = in.position();
    List<RequestGroup> requests = version == RegionLogEntry.WRITE_V1 ? List.of() : RequestCodec.decode(in);
    to.requests(requests, value.of(bytes, requestsAt, in.position() - requestsAt));
    for (long n = in.varint(); n > 0; n--) to.count((int) in.varint(), in.u64());
    while (in.remaining() > 0) {
      int effect = in.u8();
      switch (effect) {
        case PUT -> to.put(in.sized(key), in.sized(value));
        case CREATE -> to.create(in.sized(key), in.sized(value));
        case ROWS -> PackedRows.forEach(in.sized(value), to::put);
        case DELETE -> to.delete(in.sized(key));
        case AS_OF -> to.asOf(in.u64());
        case REMIND -> to.remind(in.sized(), in.u64(), in.u64());
        case DELETE_RANGE -> to.deleteRange(new KeyRange(in.sized(), in.sized()));
        case SETTINGS -> to.settle(SharedSettings.readFrom(in));
        case LEASES -> to.retain(RetentionLeases.readFrom(in));
        case UNIQUE_ID -> to.lastUniqueId(in.u64());
        case SAFE_POINT -> to.raiseSafePoint(in.u64());
        case FORGET_PART -> to.forgetPart(in.u64());
        default -> throw new MalformedBytes("unknown effect " + effect);
      }
    }
  }
}
