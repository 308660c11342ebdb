package io.vertikv.store.group;

import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.raft.membership.PeerChange;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.PeerAddresses;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * The peers of a group as one replica knows them: where they live, who has left for good, who is out of service. On the group's loop.
 *
 * <p><b>Where they live.</b> New peers are addressed as soon as they are in the log, as they take part from then on; nobody moves.
 *
 * <p><b>Who has left.</b> A committed membership names everybody who took part (its addresses, from which only those go whose stores
 * know) and who takes part now; the difference has left. Peer ids are never used again, so that stays true whatever comes.
 */
public final class GroupPeers {
  private final EngineReader engine;
  private final long group;
  private PeerAddresses addresses;
  /** As committed last. */
  private Membership members;
  /** Everybody who took part, as far as was ever committed: the end of a joint phase names nobody. */
  private PeerAddresses ever = PeerAddresses.NONE;
  /** With their stores. */
  private final SortedMap<Long, Long> departed = new TreeMap<>();
  /** Of them, those whose stores have not said that they know. */
  private final SortedMap<Long, Long> untold = new TreeMap<>();
  private final Set<Long> broken = new HashSet<>();
  private boolean outgrowsDeparted;
  private LongPredicate goneStores = _ -> false;

  /** Blocks, as {@link #reread} does. */
  GroupPeers(EngineReader engine, RaftGroup.Identity identity) {
    this.engine = engine;
    this.group = identity.group();
    addresses = identity.addresses();
    members = identity.founders();
    reread();
  }

  /** The engine's state has come from elsewhere. */
  void reread() {
    Optional<PeerAddresses> recorded = GroupRecord.addresses(engine, group);
    if (recorded.isEmpty()) return;
    addresses = recorded.get();
    GroupRecord.membership(engine, group).ifPresent(now -> committed(now, recorded.get()));
  }

  // ---- where they live

  PeerAddresses addresses() { return addresses; }

  /** 0 when it is not known. */
  long storeOf(long peer) { return addresses.storeOf(peer); }

  /** A message came from there. */
  void heard(long peer, long store) {
    if (addresses.storeOf(peer) == 0) addresses = addresses.with(peer, store);
    if (!broken.isEmpty()) broken.remove(peer);
  }

  /** Of a membership that is in the log. */
  void learn(MembershipPayload payload) {
    if (payload.attachment().sizeBytes() == 0) return;
    PeerAddresses told = PeerAddresses.decode(payload.attachment().toByteArray());
    told.storeOfPeer().forEach((peer, store) -> addresses = addresses.with(peer, store));
  }

  /**
   * What a change may name. Whoever a committed change names and does not include has left for good, so it must not name those who
   * were only about to join, by an entry that was never committed. If the rest are too many for an entry, it also omits departed
   * peers whose ids will not be offered again, the oldest first.
   *
   * @param now includes what is merely in the log
   */
  PeerAddresses withoutStrangers(PeerAddresses after, Membership now, List<PeerChange> steps) {
    PeerAddresses named = after;
    List<Long> others = after.storeOfPeer().keySet().stream()
        .filter(peer -> !now.contains(peer) && steps.stream().noneMatch(step -> step.peer() == peer)).toList();
    for (long peer : others) if (!hasLeft(peer)) named = named.without(peer);
    for (long peer : others) {
      if (!named.fits() && (outgrowsDeparted || goneStores.test(after.storeOf(peer)))) named = named.without(peer);
    }
    return named;
  }

  // ---- who has left

  void committed(List<LogEntry> entries) {
    for (int i = 0; i < entries.size(); i++) {
      if (entries.get(i).kind() != EntryKind.MEMBERSHIP) continue;
      MembershipPayload payload = (MembershipPayload) entries.get(i).payload();
      byte[] named = payload.attachment().toByteArray();
      committed(payload.membership(), named.length > 0 ? PeerAddresses.decode(named) : ever);
    }
  }

  /** Not one that is merely in the log: it may be taken back. */
  private void committed(Membership now, PeerAddresses all) {
    members = now;
    ever = all;
    ever.storeOfPeer().forEach((peer, store) -> {
      if (!now.contains(peer) && departed.put(peer, store) == null) untold.put(peer, store);
    });
  }

  /** True when no change is under way. */
  boolean isCommitted(Membership now) { return members.equals(now); }

  /** True for a peer that takes part by what is committed. */
  public boolean hasJoined(long peer) {
    return members.contains(peer);
  }

  /** True for a peer that was removed: it never comes back. */
  public boolean hasLeft(long peer) {
    return departed.containsKey(peer);
  }

  /** Those who have left and whose stores are to be told, with these stores. */
  public SortedMap<Long, Long> untold() {
    return Collections.unmodifiableSortedMap(untold);
  }

  /** The peer's store knows, durably, that it has left. */
  public void departureKnown(long peer) {
    untold.remove(peer);
    if (outgrowsDeparted) addresses = addresses.without(peer);
  }

  /**
   * Before the start, of a group whose peers come and go for as long as it lives: the next membership change forgets where
   * those lived whose stores know that they have left. Their ids must be such that nobody ever offers them again.
   */
  public void outgrowDeparted() { outgrowsDeparted = true; }

  /** Of a group in which each store has one id for all times: the stores that are gone for good, whose peers may be forgotten. */
  public void mayForgetOn(LongPredicate gone) {
    goneStores = gone;
  }

  // ---- who is out of service

  void reportBroken(long peer) { broken.add(peer); }

  /** The members that are out of service by the word of their stores, and have not been heard of since. */
  Set<Long> broken(Membership now) {
    if (broken.isEmpty()) return Set.of();
    broken.removeIf(peer -> !now.contains(peer));
    return Set.copyOf(broken);
  }
}
