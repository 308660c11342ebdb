package io.vertikv.proof.sim.service;

import io.vertikv.proof.sim.ledger.ReferenceStore;
import io.vertikv.proof.sim.ledger.RegionLedger;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.member.PeerAddresses;
import java.util.List;

/** Whether the cluster could do without a node. Earlier faults may have left a group with two voters, or with a lost one. */
final class Majorities {
  private record Peers(Membership members, PeerAddresses addresses) {}

  private final SimCluster cluster;
  /** Decoded once for each applied entry, since a trial asks for each client every few steps. */
  private List<Peers> ofRegions = List.of();
  private long decodedAtEntries = -1;

  Majorities(SimCluster cluster) { this.cluster = cluster; }

  /** Every region and the placement group have a majority of voters on other stores that run. */
  boolean existWithout(SimNode sick) {
    for (Peers each : peersOfRegions()) if (!exists(each.members, each.addresses, sick)) return false;
    RaftGroup placement = newestPlacementReplica();
    return exists(placement.membership(), placement.addresses(), sick);
  }

  private List<Peers> peersOfRegions() {
    ReferenceStore reference = cluster.ledger().reference();
    if (decodedAtEntries != reference.appliedEntries()) {
      decodedAtEntries = reference.appliedEntries();
      ofRegions = cluster.ledger().all().stream().map(RegionLedger::region)
          .map(region -> new Peers(reference.membership(region), reference.addresses(region))).toList();
    }
    return ofRegions;
  }

  private RaftGroup newestPlacementReplica() {
    RaftGroup newest = null;
    for (SimNode node : cluster.nodes()) {
      RaftGroup group = node.up() ? node.store().replicas().oracle().group() : null;
      if (group != null && (newest == null || group.commitIndex() > newest.commitIndex())) newest = group;
    }
    return newest;
  }

  private boolean exists(Membership members, PeerAddresses addresses, SimNode sick) {
    return isMajority(members.voters(), addresses, sick)
        && (!members.isJoint() || isMajority(members.outgoing(), addresses, sick));
  }

  private boolean isMajority(PeerSet voters, PeerAddresses addresses, SimNode sick) {
    int healthy = 0;
    for (int i = 0; i < voters.size(); i++) {
      SimNode node = cluster.node(addresses.storeOf(voters.at(i)));
      if (node != sick && node.up()) healthy++;
    }
    return healthy > voters.size() / 2;
  }
}
