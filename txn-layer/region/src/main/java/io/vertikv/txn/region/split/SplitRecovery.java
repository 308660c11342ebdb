package io.vertikv.txn.region.split;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.group.entry.EntryCodec;
import io.vertikv.store.raftlog.GroupLog;
import io.vertikv.store.raftlog.LogOperation;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.StoredMark;
import io.vertikv.store.raftlog.StoredState;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.txn.region.RegionLogEntry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sees to it that a split which the engine forgot in a crash is applied again, and by no other way than by the parent's log.
 *
 * <p>A child takes part in its group, and promises, as soon as it is open, while the split lies in memtables. After a crash the child's log
 * is there and its state is not. The parent's log has the split, since it was written before the child's; but it may not say yet that
 * the split is committed, and a leader that has cut its own log would send a snapshot from after the split. Then nothing would ever
 * make the child's state again, and its log, whose promises must be kept, would forbid that an empty replica takes its place.
 *
 * <p>That the child's log exists proves that the split was committed. So the parent's log is told that before it is opened: it
 * applies the split first, whatever it is sent, and the child is opened on its own log ({@code ChildOpener}).
 */
public final class SplitRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(SplitRecovery.class);

  private SplitRecovery() {}

  /** Before anything is opened and before the log's writer starts. Blocks. */
  public static void remember(Engine engine, SegmentedLog log) {
    Set<Long> groups = log.recovery().groups();
    Set<Long> known = RegionRecord.all(engine).keySet();
    NavigableMap<Long, Set<Long>> forgotten = new TreeMap<>();
    for (long child : groups) {
      StoredMark begins = log.group(child).mark();
      boolean split = begins.index() > 0 && begins.term() == 0; // as Delivery has a child's log begin
      if (split && !known.contains(child)) forgotten.computeIfAbsent(begins.index(), at -> new HashSet<>()).add(child);
    }
    Map<Long, Long> committed = new TreeMap<>();
    if (!forgotten.isEmpty()) for (long parent : groups) {
      long last = lastMade(log.group(parent), forgotten);
      if (last > 0) committed.put(parent, last);
    }
    if (!committed.isEmpty())
      LOG.info("{} regions were split in entries that the engine has forgotten: they are applied again",
          committed.size());
    List<LogOperation> operations = new ArrayList<>();
    committed.forEach((parent, index) -> {
      StoredState state = log.group(parent).state();
      if (state.commit() >= index) return;
      StoredState now = new StoredState(state.term(), state.vote(), index);
      operations.add(new LogOperation.Append(parent, Optional.of(now), List.of()));
    });
    if (operations.isEmpty()) return;
    log.write(operations);
    log.sync();
  }

  /** The last entry by which one of these was made; 0: there is none. @param forgotten by the entry with which their logs begin */
  private static long lastMade(GroupLog parent, NavigableMap<Long, Set<Long>> forgotten) {
    long last = 0;
    long from = parent.firstIndex();
    for (long index : forgotten.subMap(from, true, Math.max(from, parent.lastIndex()), true).keySet())
      if (index <= parent.lastIndex() && made(parent, index, forgotten.get(index))) last = index;
    return last;
  }

  private static boolean made(GroupLog parent, long index, Set<Long> children) {
    LogEntry entry = EntryCodec.entry(parent.entries(index, index + 1, Long.MAX_VALUE).getFirst());
    if (!(RegionLogEntry.of(entry) instanceof RegionLogEntry.Split split)) return false;
    return RegionSplit.decode(split.bytes().array()).children().stream()
        .anyMatch(each -> children.contains(each.region()));
  }
}
