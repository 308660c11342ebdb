package io.vertikv.txn.region.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.StoreAddresses;
import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.driver.PlacementDriver;
import io.vertikv.placement.host.PlacementRepair;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.placement.topology.RegionSlots;
import io.vertikv.placement.tso.PlacementGroup;
import io.vertikv.placement.tso.PlacementRaft;
import io.vertikv.placement.tso.PlacementState;
import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.raft.RaftConfig;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.raft.membership.PeerChange;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.ApplyWorker;
import io.vertikv.store.group.GroupHost;
import io.vertikv.store.group.GroupLimits;
import io.vertikv.store.group.GroupWire;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.SnapshotPort;
import io.vertikv.store.group.WriteBehind;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.txn.region.ConnectedStores;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.VirtualRegionLoop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A placement group of one voter, which has had as many peers as its record of addresses holds. Peer n is on store n. */
class PlacementPeersTest {
  private static final long GROUP = 1;
  private static final long ADDRESSES_MAX = 3L * Membership.PEERS_MAX;

  private final MemoryEngine engine = new MemoryEngine();
  private VirtualRegionLoop loop;
  private RaftGroup group;

  @BeforeEach
  void elect(@TempDir Path folder) throws IOException {
    TestReplicas replicas = TestReplicas.single(folder);
    loop = replicas.loop;
    PeerAddresses all = PeerAddresses
        .of(LongStream.rangeClosed(1, ADDRESSES_MAX).boxed().collect(Collectors.toMap(id -> id, id -> id)));
    EngineBatch batch = new EngineBatch();
    GroupRecord.put(GROUP, new MembershipPayload(Membership.of(PeerSet.of(1)), all.attachment()), batch);
    engine.write(batch);
    ApplyWorker apply = new ApplyWorker(loop.lanes(() -> true, () -> false), engine, WriteBehind.NONE, failure -> {
      throw new AssertionError(failure);
    });
    apply.start("apply");
    PlacementGroup machine = new PlacementGroup(loop, PlacementState.read(engine, ReadTier.DISK),
        (target, entries) -> apply.submit(GROUP, target, loop, entries));
    TestReplica store = replicas.replica(1);
    replicas.holds = _ -> true;
    GroupHost host = new GroupHost(loop, store.host.shared.writer(), apply, engine,
        new GroupWire(loop, store, ConnectedStores.create()), loop::execute, RaftConfig.defaults(),
        GroupLimits.defaults());
    group = new RaftGroup(host, RaftGroup.Identity.alone(GROUP, 1),
        new RaftGroup.Machine(machine, machine, SnapshotPort.NONE, 0), store.host.shared.log().group(GROUP),
        new SplittableRandom(1));
    machine.bind(new PlacementRaft(group, loop));
    group.start();
    loop.until(() -> machine.next() != 0);
  }

  /** Adds a learner, and returns those of the first stores whose peers the group still has on record. */
  private List<Long> rememberedAfterJoin(long store) {
    assertInstanceOf(ProposeOutcome.Proposed.class,
        group.proposeMembership(List.of(new PeerChange.AddLearner(store)), group.addresses().with(store, store)));
    loop.elapse(100);
    return List.copyOf(GroupRecord.addresses(engine, GROUP).orElseThrow().storeOfPeer().headMap(6L).keySet());
  }

  @Test
  void newPeersDisplaceOnlyThoseWhoseStoresAreRemovedOrForgotten() {
    ClusterState record = ClusterState.EMPTY;
    for (long store : List.of(1L, 2L, 3L, 1_000L, 1_001L))
      record = record
          .apply(new ClusterCommand.PutStore(store, new StoreAddresses("h" + store, "", ""), StoreLabels.NONE))
          .state();
    for (StoreLife life : List.of(StoreLife.REMOVING, StoreLife.REMOVED))
      record = record.apply(new ClusterCommand.ChangeLife(3, life)).state();
    assertEquals(StoreLife.REMOVED, record.stores().get(3L).life());
    new PlacementRepair(group, store -> store)
        .everySecond(new PlacementDriver(record, RegionSlots.NONE, new SplittableRandom(1), 0).overview(0));
    assertEquals(List.of(1L, 2L, 4L, 5L), rememberedAfterJoin(1_000));
    assertEquals(List.of(1L, 2L, 5L), rememberedAfterJoin(1_001));
  }
}
