package io.vertikv.proof.sim.ledger;

import static io.vertikv.proof.sim.kernel.SimViolation.check;

import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.raftlog.GroupLog;
import io.vertikv.txn.region.RegionLogEntry;
import io.vertikv.txn.region.merge.MergeEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a region's replicas have agreed on so far, by anybody's account: it only grows, and nobody may contradict it. Commits are
 * noted by index and term when the first replica knows of them, contents when the first one applies them; what follows
 * from them, the {@link ReferenceStore} says. A region that has split off another one begins where that one was.
 */
public final class RegionLedger {
  private record Commitment(long term, long knownInTerm) {}

  private final List<Commitment> committed = new ArrayList<>();
  private final List<LogEntry> entries = new ArrayList<>();
  private final long region;
  private final long base;
  private final TreeMap<Long, Membership> memberships = new TreeMap<>();
  private final Map<RaftGroup, Long> seen = new HashMap<>();
  private long lastCommitTs;
  private long lastClockMillis;

  /** @param base what it has from its parent; 0: it has none */
  RegionLedger(long region, long base) {
    this.region = region;
    this.base = base;
  }

  /** One that has split off this one, a moment ago. */
  RegionLedger child(long id, long from) {
    RegionLedger child = new RegionLedger(id, from);
    child.lastCommitTs = lastCommitTs;
    child.lastClockMillis = lastClockMillis;
    return child;
  }

  void takeOver(RegionLedger right) {
    lastCommitTs = Math.max(lastCommitTs, right.lastCommitTs);
    lastClockMillis = Math.max(lastClockMillis, right.lastClockMillis);
  }

  /** A frozen region may still get leaders, and refuse to take over its own right neighbour. */
  static boolean leavesFrozen(LogEntry entry) {
    RegionLogEntry kind = RegionLogEntry.of(entry);
    return kind instanceof RegionLogEntry.NoOp || kind instanceof RegionLogEntry.Merge merge
        && MergeEntry.decode(merge.bytes().array()) instanceof MergeEntry.Cancel;
  }

  public long region() { return region; }

  /** The highest index that any replica has known to be committed. */
  public long highest() {
    return base + committed.size();
  }

  /** True when somebody has applied that far. */
  public boolean hasBeenApplied(long index) {
    return index <= base + entries.size();
  }

  public void look(long store, RaftGroup replica) {
    long commit = replica.commitIndex();
    long before = seen.getOrDefault(replica, 0L);
    if (commit == before) return;
    check(commit > before, "commit of store %s in region %s went back from %s to %s", store, region,
        before,
        commit);
    for (long index = Math.max(base, before) + 1; index <= commit; index++)
      note(store, replica, index, replica.logTerm(index));
    seen.put(replica, commit);
  }

  private void note(long store, RaftGroup replica, long index, long term) {
    if (term == GroupLog.NO_TERM) {
      check(index <= highest(), "store %s knows %s of region %s to be committed and does not hold it",
          store, index, region);
    } else if (index <= highest()) {
      long agreed = committed.get(at(index)).term;
      check(agreed == term, "store %s committed %s of region %s in term %s, others had it of term %s",
          store, index, region, term, agreed);
    } else {
      check(index == highest() + 1, "store %s committed %s of region %s, nobody the one before",
          store, index, region);
      committed.add(new Commitment(term, replica.term()));
    }
  }

  private int at(long index) { return (int) (index - base - 1); }

  /** A replica applies an entry; true: it is the first one that does. */
  boolean applied(long store, LogEntry entry, boolean timeFell) {
    long index = entry.index();
    check(index <= highest(), "store %s applies %s of region %s, but only %s is committed", store, index, region,
        highest());
    long next = base + entries.size() + 1;
    check(index > base && index <= next, "store %s applies %s of region %s, which is at %s", store, index, region,
        next);
    if (index < next) {
      check(same(entries.get(at(index)), entry), "store %s applies %s of region %s in term %s, others something else",
          store, index, region, entry.term());
      return false;
    }
    entries.add(entry);
    if (RegionLogEntry.of(entry).isBatch()) mustBeLater(entry, timeFell);
    if (entry.kind() == EntryKind.MEMBERSHIP) {
      memberships.put(index, ((MembershipPayload) entry.payload()).membership());
    }
    return true;
  }

  private static boolean same(LogEntry one, LogEntry other) {
    boolean alike = one.term() == other.term() && one.kind() == other.kind();
    return alike && (one.kind() != EntryKind.COMMAND || one.payload().equals(other.payload()));
  }

  /**
   * R1: log order is timestamp order; and the region's clock, by which keys expire, stands still rather than going back.
   * Every write of a region begins with its version, its commit timestamp and that clock; splits and merges have none.
   */
  private void mustBeLater(LogEntry entry, boolean timeFell) {
    ByteReader in = headOfWrite(entry);
    if (in.u8() == RegionLogEntry.WRITE_V3) in.varint();
    long commitTs = in.u64();
    check(commitTs > lastCommitTs, "entry %s has timestamp %s, an earlier one %s", entry.index(), commitTs,
        lastCommitTs);
    lastCommitTs = commitTs;
    long clockMillis = in.u64();
    check(timeFell || clockMillis >= lastClockMillis, "the region's clock goes back from %s to %s with entry %s",
        lastClockMillis, clockMillis, entry.index());
    lastClockMillis = clockMillis;
  }

  /** Skips the bounds of a table's gap, the head of a part, or the start of the first literal of an entry that copies. */
  private static ByteReader headOfWrite(LogEntry entry) {
    ByteReader in = new ByteReader(RegionLogEntry.bytesOf(entry).array());
    if (in.peek() <= RegionLogEntry.WRITE_V3) return in;
    int code = in.u8();
    if (code == RegionLogEntry.COPYING_WRITE) {
      in.varint();
      return new ByteReader(in.sized());
    }
    in.sized();
    if (code == RegionLogEntry.TABLE) in.sized();
    return in;
  }

  /** Who takes part after that many entries; null: the founders, or nobody has applied that far. */
  public Membership membershipAt(long index) {
    Map.Entry<Long, Membership> last = memberships.floorEntry(index);
    return index > base + entries.size() || last == null ? null : last.getValue();
  }

  /** True when this is the term of the entry that was agreed on at the index. */
  public boolean agreed(long index, long term) {
    return index > base && index <= highest() && committed.get(at(index)).term == term;
  }

  /** Leader completeness: what was known to be committed in an earlier term is in this leader's log. */
  public void mustHoldAll(long store, RaftGroup leader, GroupLog log, long term) {
    for (long index = Math.max(base + 1, log.firstIndex()); index <= highest(); index++) {
      Commitment commitment = committed.get(at(index));
      if (commitment.knownInTerm >= term) return;
      long held = leader.logTerm(index);
      check(held == commitment.term, "store %s leads region %s in term %s with %s of term %s; committed was term %s",
          store, region, term, index, held, commitment.term);
    }
  }
}
