package io.vertikv.proof.sim.ledger;

import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.region.RegionRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A region that exists from the start of a run, with an empty log. Its peers are numbered by their stores. */
public record FoundedRegion(long id, RegionRecord record, List<Long> stores) {
  /** Adds the records by which a store opens its replica. */
  public void put(EngineBatch batch) {
    Membership members = Membership.of(PeerSet.of(stores.stream().mapToLong(Long::longValue).toArray()));
    Map<Long, Long> homes = new TreeMap<>();
    for (long store : stores) homes.put(store, store);
    record.put(id, batch);
    GroupRecord.put(id, new MembershipPayload(members, PeerAddresses.of(homes).attachment()), batch);
  }
}
