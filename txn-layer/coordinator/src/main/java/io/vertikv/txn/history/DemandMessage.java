package io.vertikv.txn.history;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.txn.mvcc.HistoryHold;
import io.vertikv.txn.mvcc.HistoryRanges;
import io.vertikv.txn.mvcc.HistoryScope;

/**
 * What one node tells another, as a request and as its answer.
 *
 * <pre>
 * kind u8 = HISTORY | version u8 = 1 | incarnation u64 | sequence u64 | scope u8 | from ts u64 | abandoned ts u64 | awaited u8
 * version 2 goes on:    ranges of the demand | ranges of the location | count varint | store u64*
 * ranges:               count varint | (start sized | end sized)*
 * </pre>
 *
 * Version 2 is written only if one of its lists has items, which needs {@link io.vertikv.store.version.Feature#HISTORY_OF_RANGES}.
 *
 * @param sequence    rises with each message of an incarnation, since requests and answers overtake each other
 * @param demand      the hold of the sender's own snapshots
 * @param abandonedTs the sender's store has given up the history before this timestamp
 * @param awaited     a snapshot waits for the answer before it takes its timestamp
 * @param location    of a request: the ranges whose stores the sender wants to know; of an answer: the regions there that the sender leads
 */
public record DemandMessage(long incarnation, long sequence, HistoryHold demand, long abandonedTs, boolean awaited,
    StoresOfRanges location) {
  private static final int VERSION = 1;
  private static final int VERSION_WITH_RANGES = 2;

  public byte[] encode() {
    boolean hasRanges = !demand.ranges().isEmpty() || !location.equals(StoresOfRanges.NONE);
    ByteWriter out = new ByteWriter().u8(RequestKind.HISTORY.code()).u8(hasRanges ? VERSION_WITH_RANGES : VERSION)
        .u64(incarnation)
        .u64(sequence).u8(demand.scope().ordinal()).u64(demand.fromTs()).u64(abandonedTs).u8(awaited ? 1 : 0);
    if (!hasRanges) return out.toByteArray();
    KeyRange.writeList(demand.ranges().all(), out);
    KeyRange.writeList(location.ranges(), out);
    out.varint(location.stores().size());
    for (long store : location.stores()) out.u64(store);
    return out.toByteArray();
  }

  /** @throws MalformedBytes if the bytes are no such message */
  public static DemandMessage decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    int kind = in.u8();
    int version = in.u8();
    if (kind != RequestKind.HISTORY.code() || version != VERSION && version != VERSION_WITH_RANGES)
      throw new MalformedBytes("a demand for history of an unknown version");
    long incarnation = in.u64();
    long sequence = in.u64();
    int scope = in.u8();
    if (scope >= HistoryScope.values().length) throw new MalformedBytes("unknown scope of history " + scope);
    long fromTs = in.u64();
    long abandonedTs = in.u64();
    boolean awaited = in.u8() != 0;
    HistoryRanges ranges = version == VERSION ? HistoryRanges.NONE : HistoryRanges.of(KeyRange.readList(in));
    StoresOfRanges location = version == VERSION
        ? StoresOfRanges.NONE
        : new StoresOfRanges(KeyRange.readList(in), in.list(in.count(), ByteReader::u64));
    in.expectEnd();
    return new DemandMessage(incarnation, sequence,
        HistoryHold.ofSnapshots(HistoryScope.values()[scope], ranges, fromTs), abandonedTs,
        awaited, location);
  }

  boolean isAfter(DemandMessage other) {
    return incarnation == other.incarnation ? sequence > other.sequence : incarnation > other.incarnation;
  }
}
