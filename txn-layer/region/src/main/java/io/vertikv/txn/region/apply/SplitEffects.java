package io.vertikv.txn.region.apply;

import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.once.RequestCodec;
import io.vertikv.txn.region.once.RequestWindow;
import io.vertikv.txn.region.split.RegionSplit;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a split writes beside the parent's own records, on the apply thread of every replica. A child begins as if it had
 * applied all that its parent has: its log goes on behind the split's
 * own index, at term 0, as one in which nobody has promised anything yet. So what it remembers
 * of requests keeps its place before all that it will do itself. Versions and reminders stay where they are; each child takes the counters
 * that the entry names for it from the parent's ({@link CounterDivision}).
 */
final class SplitEffects {
  private SplitEffects() {}

  /**
   * @param state    of the parent, the split's entry included
   * @param requests what the parent remembers
   * @param logs     the parent's, of which each child gets those in its range
   */
  static List<RegionChange.NewRegion> make(RegionSplit split, RegionRecord before, AppliedState state,
      RequestWindow requests, InheritedLogs logs, EngineBatch out) {
    List<RegionChange.NewRegion> made = new ArrayList<>();
    byte[] floors = RequestCodec.floors(requests);
    SortedMap<Long, byte[]> remembered = new TreeMap<>();
    for (RequestWindow.Entry done : requests.entries()) {
      remembered.put(done.index(), RequestCodec.record(done.clockMillis(), done.groups()));
    }
    for (int i = 0; i < split.children().size(); i++) {
      RegionSplit.Child child = split.children().get(i);
      RegionRecord record = split.child(i, before);
      record.put(child.region(), out);
      GroupRecord.put(child.region(), new MembershipPayload(child.members(), child.homes().attachment()), out);
      InheritedLogs its = logs.within(record.range());
      AppliedState applied = state.ofChild();
      child.counters().forEach((counter, value) -> {
        applied.count(counter, value);
        state.count(counter, -value);
      });
      applied.lastChangeTs = its.greatestTs();
      if (applied.lastChangeTs != 0) its.put(child.region(), out);
      out.put(Family.META, RegionKeys.appliedState(child.region()), applied.encode());
      out.put(Family.META, RegionKeys.floors(child.region()), floors);
      remembered.forEach(
          (index, done) -> out.put(Family.META, RegionKeys.requests(child.region(), index), done));
      made.add(new RegionChange.NewRegion(child, record));
    }
    return made;
  }
}
