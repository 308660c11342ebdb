package io.vertikv.store.group.member;

import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.log.LogMark;
import io.vertikv.raft.membership.Attachment;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.raftlog.GroupLog;
import io.vertikv.store.raftlog.StoredEntry;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What can be done for a group after stores with a majority of its voters were lost for good: those who are left form it. Looked at on
 * one store that does not run; the others that are left must be told of the same stores, and then come to the same voters.
 *
 * <p>Log, terms and the region's epoch are left as they are. So the group elects as ever, who has the longest log wins, and replicas that
 * are not equally far go on to agree. What the lost ones had acknowledged and nobody who is left has is gone. (TiKV's
 * {@code tikv-ctl unsafe-recover remove-fail-stores} leaves the epoch for the same reason.)
 *
 * @param before as this replica knows it, by engine and log
 * @param after  without the lost ones
 * @param last   the end of the log here
 */
public record LostMajority(Replica replica, Diagnosis standing, Membership before, Membership after, LogMark last,
    LostPeers lost, Membership recorded) {
  private static final int READ_BYTES = 4 << 20;

  /** This store's part in a group, and what it has applied. */
  public record Replica(long group, long peer, long appliedIndex) {}

  /** Whether anything is to be done. */
  public enum Diagnosis {
    /** A majority is not among the lost: it needs no help, and helping it would split it in two. */
    DECIDES,
    /** This replica is no member, or would not be one of those who are left. */
    STRANGER,
    /** It can do nothing any more. */
    LOST
  }

  /** @param founders hold where the engine knows of no membership. Blocks. */
  public static LostMajority look(EngineReader engine, GroupLog log, Replica replica, Membership founders,
      Set<Long> stores) {
    LostPeers before = LostPeers.read(engine, replica.group);
    Membership recorded = GroupRecord.membership(engine, replica.group).orElse(founders);
    Membership members = before.without(recorded);
    PeerAddresses homes = GroupRecord.addresses(engine, replica.group).orElse(PeerAddresses.NONE);
    for (long next = log.firstIndex(); next <= log.lastIndex();) {
      List<StoredEntry> some = log.entries(next, log.lastIndex() + 1, READ_BYTES);
      for (StoredEntry stored : some) {
        LogEntry entry = before.entry(stored);
        if (entry.kind() != EntryKind.MEMBERSHIP) continue;
        MembershipPayload told = (MembershipPayload) entry.payload();
        homes = with(homes, told.attachment());
        // It holds from its append on, committed or not.
        if (entry.index() > replica.appliedIndex) members = told.membership();
      }
      next = some.getLast().index() + 1;
    }
    LostPeers lost = new LostPeers(before.peers().union(livingOn(stores, homes)));
    Membership after = lost.without(members);
    LogMark last = new LogMark(log.lastIndex(), log.term(log.lastIndex()));
    return new LostMajority(replica, standing(replica.peer, members, after, lost.peers()), members, after, last, lost,
        recorded);
  }

  private static PeerAddresses with(PeerAddresses known, Attachment told) {
    PeerAddresses all = known;
    if (told.sizeBytes() == 0) return all;
    for (Map.Entry<Long, Long> each : PeerAddresses.decode(told.toByteArray()).storeOfPeer().entrySet())
      all = all.with(each.getKey(), each.getValue());
    return all;
  }

  private static PeerSet livingOn(Set<Long> stores, PeerAddresses homes) {
    return PeerSet.of(homes.storeOfPeer().entrySet().stream().filter(each -> stores.contains(each.getValue()))
        .mapToLong(Map.Entry::getKey).toArray());
  }

  private static Diagnosis standing(long peer, Membership members, Membership after, PeerSet lost) {
    if (!members.contains(peer) || !after.isVoter(peer)) return Diagnosis.STRANGER;
    return decides(members.voters(), lost) && decides(members.outgoing(), lost) ? Diagnosis.DECIDES : Diagnosis.LOST;
  }

  private static boolean decides(PeerSet voters, PeerSet lost) {
    int left = 0;
    for (int i = 0; i < voters.size(); i++) if (!lost.contains(voters.at(i))) left++;
    return voters.isEmpty() || left > voters.size() / 2;
  }

  /** Those who are left form the group, once this is durable and the store runs again. */
  public void recover(EngineBatch batch) {
    if (standing != Diagnosis.LOST) throw new IllegalStateException("group " + replica.group + " " + standing);
    GroupRecord.put(replica.group, new MembershipPayload(lost.without(recorded), Attachment.NONE), batch);
    lost.put(replica.group, batch);
  }
}
