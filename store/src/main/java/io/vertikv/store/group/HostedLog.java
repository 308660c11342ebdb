package io.vertikv.store.group;

import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.EntryRead;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.log.LogReader;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.store.group.catchup.Backlogs;
import io.vertikv.store.group.member.LostPeers;
import io.vertikv.store.raftlog.GroupLog;
import io.vertikv.store.raftlog.StoredEntry;
import java.util.ArrayList;
import java.util.List;

/**
 * A group's log as its node sees it: what is on disk or in its cache, and behind it what is held since. What a peer needs from
 * the disk comes through {@link Backlogs}.
 */
final class HostedLog implements LogReader {
  /** So many appends are cached after a follower has needed an entry that was not held any more. */
  private static final int CACHED_APPENDS = 1024;

  private final GroupLog log;
  private final LostPeers lost;
  private final HeldEntries held;
  private final Backlogs backlogs;
  private int appendsToCache;
  private final List<MembershipPayload> recovered = new ArrayList<>();

  HostedLog(GroupLog log, LostPeers lost, HeldEntries held, Backlogs backlogs) {
    this.log = log;
    this.lost = lost;
    this.held = held;
    this.backlogs = backlogs;
  }

  /** Asked once for each append. While all followers keep up, nothing is cached: the collector would copy it in each of its pauses. */
  boolean cachesNext() {
    if (appendsToCache == 0) return false;
    appendsToCache--;
    return true;
  }

  @Override
  public long firstIndex() { return log.firstIndex(); }

  @Override
  public long lastIndex() { return held.isEmpty() ? log.lastIndex() : held.lastIndex(); }

  @Override
  public long term(long index) { return log.term(index); }

  /** Blocks. The node calls this only while it is constructed, when nothing is held. */
  @Override
  public EntryRead entries(long first, long last, int bytesMax) {
    if (first < log.firstIndex()) return new EntryRead.Compacted();
    return new EntryRead.Available(recovered(log.entries(first, Math.min(last, log.lastIndex()) + 1, bytesMax)));
  }

  @Override
  public EntryRead entriesFor(long peer, long first, long last, int bytesMax) {
    if (first < log.firstIndex()) return new EntryRead.Compacted();
    if (first >= held.firstIndex()) return new EntryRead.Available(held.range(first, last, bytesMax));
    // Behind what is held, the writer may not yet have cut what Raft has already replaced.
    long end = Math.min(Math.min(last, held.firstIndex() - 1), log.lastIndex()) + 1;
    appendsToCache = CACHED_APPENDS;
    List<LogEntry> found = decoded(log.cached(first, end, bytesMax));
    if (found.isEmpty()) found = backlogs.entries(peer, first, end, bytesMax);
    return found.isEmpty() ? new EntryRead.Loading() : new EntryRead.Available(found);
  }

  @Override
  public boolean isOld(long index) { return index >= log.firstIndex() && index < held.firstIndex(); }

  private List<LogEntry> recovered(List<StoredEntry> stored) {
    List<LogEntry> entries = decoded(stored);
    for (LogEntry entry : entries) {
      if (entry.kind() == EntryKind.MEMBERSHIP) recovered.add((MembershipPayload) entry.payload());
    }
    return entries;
  }

  /** Of the entries that the node has gone through to begin where it ended. */
  List<MembershipPayload> recoveredMemberships() {
    return recovered;
  }

  /** On a worker. Nothing when the log was cut meanwhile: the node will ask again and hear that. */
  List<LogEntry> read(long first, long end) {
    if (first < log.firstIndex() || end > log.lastIndex() + 1) return List.of();
    try {
      return decoded(log.entries(first, end, Long.MAX_VALUE));
    } catch (IndexOutOfBoundsException cutMeanwhile) {
      return List.of();
    }
  }

  private List<LogEntry> decoded(List<StoredEntry> stored) {
    List<LogEntry> entries = new ArrayList<>(stored.size());
    for (StoredEntry entry : stored) entries.add(lost.entry(entry));
    return entries;
  }
}
