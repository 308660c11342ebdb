package io.vertikv.store.group.member;

import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.entry.EntryCodec;
import io.vertikv.store.raftlog.StoredEntry;

/**
 * Peers of a group that were given up together with its majority (unsafe recovery): no membership has them any more, whoever tells
 * of it. The log is left as it is, so it may still tell of memberships with them, in entries that are yet to be applied here or to be
 * sent to a peer that is behind; they are taken out when such an entry is read. All who are left do the same, so they agree, and
 * elect the one with the longest log as ever. Ids of peers never return, so this stays true.
 *
 * <pre>
 * META u | group u64      version u8 = 1 | count u8 | peer u64 each
 * </pre>
 */
public record LostPeers(PeerSet peers) {
  public static final LostPeers NONE = new LostPeers(PeerSet.NONE);
  private static final int VERSION = 1;

  /** Blocks. */
  public static LostPeers read(EngineReader engine, long group) {
    byte[] bytes = engine.get(Family.META, key(group), ReadTier.DISK);
    return bytes == null ? NONE : decode(bytes);
  }

  static LostPeers decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    in.expectVersion(VERSION, "lost peers");
    long[] peers = new long[in.u8()];
    for (int i = 0; i < peers.length; i++) peers[i] = in.u64();
    in.expectEnd();
    return new LostPeers(PeerSet.of(peers));
  }

  public void put(long group, EngineBatch batch) {
    ByteWriter out = new ByteWriter(2 + 8 * peers.size()).u8(VERSION).u8(peers.size());
    for (int i = 0; i < peers.size(); i++) out.u64(peers.at(i));
    batch.put(Family.META, key(group), out.toByteArray());
  }

  /** Where it lies in META. */
  public static KeyRange record(long group) {
    return KeyRange.prefix(key(group));
  }

  private static byte[] key(long group) { return new ByteWriter(9).u8('u').u64(group).toByteArray(); }

  /**
   * Who is left of them. Where no new voter of a joint phase is, the old ones are the voters; where no voter is, the learners, since nobody
   * else has anything. Where nobody is left at all it is not for those to decide who are not in it: the membership stays.
   */
  public Membership without(Membership members) {
    if (peers.isEmpty()) return members;
    PeerSet voters = without(members.voters());
    PeerSet outgoing = without(members.outgoing());
    PeerSet learners = without(members.learners());
    if (!voters.isEmpty()) return new Membership(voters, outgoing, learners, without(members.demoting()));
    if (!outgoing.isEmpty()) return Membership.of(outgoing, learners);
    return learners.isEmpty() ? members : Membership.of(learners);
  }

  private PeerSet without(PeerSet members) {
    PeerSet left = members;
    for (int i = 0; i < peers.size(); i++) left = left.minus(peers.at(i));
    return left;
  }

  /** An entry as those who are left are to know it. */
  public LogEntry entry(StoredEntry stored) {
    LogEntry entry = EntryCodec.entry(stored);
    if (peers.isEmpty() || entry.kind() != EntryKind.MEMBERSHIP) return entry;
    MembershipPayload told = (MembershipPayload) entry.payload();
    return new LogEntry(entry.index(), entry.term(), entry.kind(),
        new MembershipPayload(without(told.membership()), told.attachment()));
  }
}
