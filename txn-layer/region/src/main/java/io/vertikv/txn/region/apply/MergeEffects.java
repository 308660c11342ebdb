package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.LostPeers;
import io.vertikv.store.group.member.ReplicaRecord;
import io.vertikv.store.group.member.Tombstone;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.batch.RequestGroup;
import io.vertikv.txn.region.once.RequestCodec;
import io.vertikv.txn.region.once.RequestWindow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What a merge makes of two regions' records, on the apply thread of every replica of the left one. The right replica is closed, and all that it
 * has applied is in the engine. Versions, reminders and logged changes stay where they are.
 */
final class MergeEffects {
  /** Remembered requests are stored by log index, and the left log may have few. So both regions' records are packed into at most so many. */
  private static final int REQUEST_RECORDS_MAX = 64;

  private MergeEffects() {}

  /** All but the change logs. */
  static void join(AppliedState left, KeyRange leftRange, AppliedState right, KeyRange rightRange) {
    left.commitTs = Math.max(left.commitTs, right.commitTs);
    left.clockMillis = Math.max(left.clockMillis, right.clockMillis);
    left.lastUniqueId = Math.max(left.lastUniqueId, right.lastUniqueId);
    left.safePoint = Math.max(left.safePoint, right.safePoint);
    joinFloors(left, leftRange, right, rightRange);
    if (right.settings.number() > left.settings.number()) left.settings = right.settings;
    // Sealed leases are final: the right region may still have one that was dropped.
    if (left.leaseGeneration == 0)
      left.leases = left.leases.at(left.clockMillis).with(right.leases.at(left.clockMillis));
    left.leaseGeneration = Math.max(left.leaseGeneration, right.leaseGeneration);
    for (int i = 0; i < right.counters.length; i++) if (right.counters[i] != 0) left.count(i, right.counters[i]);
  }

  /** A region without raw keys keeps nothing for snapshots of raw keys, so its floor must not end them, unless it has newer settings. */
  private static void joinFloors(AppliedState left, KeyRange leftRange, AppliedState right, KeyRange rightRange) {
    boolean inLeft = HistoryScope.RAW.within(leftRange) != HistoryScope.NONE;
    boolean inRight = HistoryScope.RAW.within(rightRange) != HistoryScope.NONE;
    AppliedState withRawKeys = inLeft ? left : right;
    long ofRawKeys = withRawKeys.rawHistoryFloor;
    long newestSettings = Math.max(left.settings.number(), right.settings.number());
    left.raiseFloors(right);
    if (inLeft != inRight && withRawKeys.settings.number() == newestSettings) left.rawHistoryFloor = ofRawKeys;
  }

  /** @param state of the merged region */
  static void joinRequests(long region, AppliedState state, RequestWindow left, RequestWindow right, EngineBatch out) {
    List<RequestWindow.Entry> both = new ArrayList<>();
    left.entries().forEach(both::add);
    right.entries().forEach(both::add);
    both.sort(Comparator.comparingLong(RequestWindow.Entry::clockMillis));
    left.join(right, packed(region, both, state.index), state.clockMillis);
    out.deleteRange(Family.META, RegionKeys.requests(region));
    for (RequestWindow.Entry done : left.entries())
      out.put(Family.META, RegionKeys.requests(region, done.index()),
          RequestCodec.record(done.clockMillis(), done.groups()));
    out.put(Family.META, RegionKeys.floors(region), RequestCodec.floors(left));
  }

  private static List<RequestWindow.Entry> packed(long region, List<RequestWindow.Entry> all, long lastIndex) {
    long count = Math.min(lastIndex, Math.min(all.size(), REQUEST_RECORDS_MAX));
    List<RequestWindow.Entry> packed = new ArrayList<>();
    for (long i = 0; i < count; i++) {
      List<RequestWindow.Entry> some = all.subList((int) (i * all.size() / count),
          (int) ((i + 1) * all.size() / count));
      List<RequestGroup> groups = some.stream().flatMap(done -> done.groups().stream()).toList();
      long index = lastIndex - count + 1 + i;
      long clockMillis = some.getLast().clockMillis();
      int bytes = RegionKeys.requests(region, index).length + RequestCodec.record(clockMillis, groups).length;
      packed.add(new RequestWindow.Entry(index, clockMillis, groups, bytes));
    }
    return packed;
  }

  /** Its Raft log is still needed until this write is flushed; the tombstone lets the next start remove it. */
  static void remove(long right, EngineBatch out) {
    for (KeyRange records : List.of(RegionKeys.records(right), GroupRecord.records(right), ReplicaRecord.record(right),
        LostPeers.record(right))) {
      out.deleteRange(Family.META, records);
    }
    Tombstone.ofMerged(right).put(out);
  }
}
