package io.vertikv.txn.region.replica;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.LostPeers;
import io.vertikv.store.group.member.ReplicaRecord;
import io.vertikv.store.snapshot.RegionErasure;
import io.vertikv.txn.mvcc.HistoryKeys;
import io.vertikv.txn.region.RegionKeys;
import java.util.ArrayList;
import java.util.List;

/** Everything in a store's engine that belongs to one region's replica and to nobody else. */
public final class ReplicaData {
  private ReplicaData() {}

  /** As a snapshot takes it along. */
  public static List<FamilyRange> copied(long region, KeyRange range) {
    return List.of(new FamilyRange(Family.META, RegionKeys.records(region)),
        new FamilyRange(Family.META, GroupRecord.records(region)),
        new FamilyRange(Family.WRITE, range),
        new FamilyRange(Family.HISTORY, HistoryKeys.of(range)),
        new FamilyRange(Family.TTL, RegionKeys.reminders(range)));
  }

  /**
   * With the descriptor, and as one write: where a crash finds the descriptor nothing was destroyed, and where it does not,
   * everything. Durable when it returns. Blocks.
   */
  static void erase(Engine engine, long region, KeyRange range) {
    RegionErasure.run(engine, withLocalRecords(region, copied(region, range)));
  }

  /** Before a replica is made: the same, but without a flush if nothing is there. Blocks. */
  static void eraseLeftovers(Engine engine, long region, KeyRange range) {
    if (!RegionErasure.isEmpty(engine, withLocalRecords(region, copied(region, range)))) erase(engine, region, range);
  }

  /** Of a replica whose keys are another's. Durable when it returns. Blocks. */
  static void eraseRecords(Engine engine, long region) {
    RegionErasure.run(engine,
        withLocalRecords(region,
            copied(region, KeyRange.ALL).stream().filter(part -> part.family() == Family.META).toList()));
  }

  private static List<FamilyRange> withLocalRecords(long region, List<FamilyRange> copied) {
    List<FamilyRange> all = new ArrayList<>(copied);
    all.add(new FamilyRange(Family.META, ReplicaRecord.record(region)));
    all.add(new FamilyRange(Family.META, QuarantineRecord.record(region)));
    all.add(new FamilyRange(Family.META, LostPeers.record(region)));
    return all;
  }

  /** Before {@link #erase}, of what may be damaged: a compaction that reads it would end the process. Blocks. */
  static void dropTables(Engine engine, long region, KeyRange range) {
    for (FamilyRange part : copied(region, range)) if (part.family() != Family.META) engine.dropTables(part);
  }

  /** What the region has given up of its range: its keys would be in nobody's way, but on the disk. Blocks. */
  static void eraseKeys(Engine engine, KeyRange range) {
    RegionErasure.run(engine,
        List.of(new FamilyRange(Family.WRITE, range), new FamilyRange(Family.HISTORY, HistoryKeys.of(range)),
            new FamilyRange(Family.TTL, RegionKeys.reminders(range))));
  }
}
