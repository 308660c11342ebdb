package io.vertikv.proof.sim.node;

import io.vertikv.placement.tso.PlacementSnapshotSource;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.mutation.Sabotage;
import io.vertikv.raft.log.LogMark;
import io.vertikv.raft.membership.MembershipCodec;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.raft.message.InstallSnapshot;
import io.vertikv.raft.message.SnapshotMark;
import io.vertikv.raft.ready.SnapshotNeed;
import io.vertikv.server.core.SnapshotTransfer;
import io.vertikv.server.core.StoreGroups;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.GroupSnapshots;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.SnapshotPort;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.snapshot.RegionSource;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.replica.ReplicaData;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Snapshots of regions, each in one request; the real sender and receiver have a crash test of their own
 * ({@code SnapshotCrashTest}). What matters here is when, and what the executor and the group make of it.
 *
 * <pre>
 * kind u8 | region u64 | to peer u64 | from peer u64 | term u64 | applied index u64 | its term u64 | start sized | end sized
 *     | version u64 | conf version u64
 *     | membership sized | (family u8, key sized, value sized)*
 * </pre>
 */
final class SimSnapshots implements SnapshotTransfer {
  private static final long DEADLINE_NANOS = 400 * SimScheduler.MILLI;
  private static final byte[] TAKEN = {1};

  private record Arrived(SnapshotMark mark, RegionRecord record, MembershipPayload membership, byte[] rows) {}

  private final SimStore store;
  private final Loop loop;
  private final SimReplicas replicas;
  private final Map<Long, Arrived> arrived = new HashMap<>();
  private PlacementSnapshots placement;

  SimSnapshots(SimStore store, Loop loop, SimReplicas replicas) {
    this.loop = loop;
    this.store = store;
    this.replicas = replicas;
  }

  @Override
  public SnapshotPort port(RegionSource source, GroupSnapshots.Replica replica) {
    if (!(source instanceof PlacementSnapshotSource ofPlacement)) return new Port(replica);
    placement = new PlacementSnapshots(store, ofPlacement, replica);
    return placement;
  }

  // A snapshot is one request, so no transfer is ever in progress.

  @Override
  public long cutLimit(long group) { return Long.MAX_VALUE; }

  @Override
  public int underWay() { return 0; }

  @Override
  public void tick() {}

  @Override
  public void stop() {}

  private final class Port implements SnapshotPort {
    private final GroupSnapshots.Replica replica;

    Port(GroupSnapshots.Replica replica) { this.replica = replica; }

    @Override
    public void send(RaftGroup group, SnapshotNeed need, long toStore) {
      store.cluster().retainedLogs().sendsSnapshot(store.cluster().profile(), store.id(), group.id());
      byte[] bytes = encode(group, need);
      store.trace("sends a snapshot to", toStore, need.atLeast());
      request(store, loop, group, need, toStore, bytes);
    }

    @Override
    public void restore(RaftGroup group, SnapshotMark mark, RestoreListener done) {
      Arrived snapshot = arrived.get(group.id());
      SimReplica here = replicas.find(group.id());
      if (snapshot == null || !snapshot.mark.equals(mark) || here == null || !fits(here, snapshot)) {
        loop.execute(() -> done.restored(false));
        return;
      }
      boolean grows = !here.executor().region().range().contains(snapshot.record.range());
      if (grows) store.trace("gets a snapshot from after a merge", group.id(), 0);
      if (store.mutation() == Mutation.SNAPSHOT_OVER_OPEN_REPLICAS) install(group.id(), snapshot, done);
      else
        replica.makeRoom(snapshot.record, made -> {
          if (made) install(group.id(), snapshot, done);
          else loop.execute(() -> done.restored(false));
        });
    }

    private void install(long region, Arrived snapshot, RestoreListener done) {
      replica.suspend(() -> store.workers().execute(() -> {
        put(region, snapshot);
        // A crash may come in between, as it may for the real receiver.
        store.workers().execute(() -> {
          Runnable install = replica.reread();
          loop.execute(() -> {
            install.run();
            done.restored(true);
          });
        });
      }));
    }
  }

  /** Tells the group whether the other store has taken it. */
  static void request(SimStore store, Loop loop, RaftGroup group, SnapshotNeed need, long toStore, byte[] bytes) {
    store.transport(loop).request(toStore, bytes, loop.nanoTime() + DEADLINE_NANOS, new Transport.ReplyTarget() {
      @Override
      public void answered(byte[] payload) { group.snapshotSent(need.peer(), true); }

      @Override
      public void failed(Transport.RequestFailure failure) { group.snapshotSent(need.peer(), false); }
    });
  }

  private byte[] encode(RaftGroup group, SnapshotNeed need) {
    long region = group.id();
    ByteWriter out = new ByteWriter(1024).u8(RequestKind.SNAPSHOT.code()).u64(region).u64(need.peer())
        .u64(group.peer()).u64(need.term());
    out.u64(RegionHost.appliedIndex(store.engine(), region)).u64(RegionHost.appliedTerm(store.engine(), region));
    try (EngineSnapshot engine = store.engine().snapshot()) {
      RegionRecord record = RegionRecord.read(engine, region).orElseThrow();
      KeyRange range = record.range();
      MembershipPayload members = new MembershipPayload(GroupRecord.membership(engine, region).orElseThrow(),
          GroupRecord.addresses(engine, region).orElse(PeerAddresses.NONE).attachment());
      out.sized(range.start()).sized(range.end()).u64(record.epoch().version()).u64(record.epoch().confVersion())
          .sized(MembershipCodec.encode(members));
      for (FamilyRange part : ReplicaData.copied(region, range)) {
        try (EngineCursor cursor = engine.cursor(part.family(), part.range(), ReadTier.DISK)) {
          while (cursor.next()) {
            if (store.mutation() == Mutation.SNAPSHOT_WITHOUT_REQUESTS
                && Sabotage.isRequests(part.family(), cursor.key()))
              continue;
            out.u8(part.family().id()).sized(cursor.key()).sized(cursor.value());
          }
        }
      }
    }
    return out.toByteArray();
  }

  @Override
  public long groupOf(byte[] payload) { return new ByteReader(payload, 1, Long.BYTES).u64(); }

  /** What no replica here can take has no answer. */
  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    ByteReader in = new ByteReader(payload);
    in.u8();
    long id = in.u64();
    if (id == StoreGroups.PLACEMENT_GROUP) {
      placement.asked(fromStore, replicas.oracle().group(), payload, answer);
      return;
    }
    SimReplica replica = replicas.find(id);
    if (replica == null || replica.loop() != loop || replica.group().peer() != in.u64()) return;
    RaftGroup group = replica.group();
    long peer = in.u64();
    long term = in.u64();
    LogMark last = new LogMark(in.u64(), in.u64());
    RegionRecord record = new RegionRecord(new KeyRange(in.sized(), in.sized()), new RegionEpoch(in.u64(), in.u64()));
    MembershipPayload membership = MembershipCodec.decode(in.sized());
    SnapshotMark mark = new SnapshotMark(last, membership.membership());
    Arrived snapshot = new Arrived(mark, record, membership, in.rest());
    if (!fits(replica, snapshot)) return;
    arrived.put(group.id(), snapshot);
    group.step(fromStore, new InstallSnapshot(peer, term, mark));
    group.pump();
    answer.accept(TAKEN);
  }

  private static boolean fits(SimReplica replica, Arrived snapshot) {
    return GroupSnapshots
        .misfit(replica.group(), replica.executor().region(), snapshot.record, snapshot.mark.membership())
        .isEmpty();
  }

  /** The replica is being destroyed. */
  @Override
  public void forget(long region) {
    arrived.remove(region);
  }

  private void put(long region, Arrived snapshot) {
    EngineBatch batch = new EngineBatch();
    for (FamilyRange part : ReplicaData.copied(region, snapshot.record.range())) {
      try (EngineCursor cursor = store.engine().cursor(part.family(), part.range(), ReadTier.DISK)) {
        while (cursor.next()) batch.delete(part.family(), cursor.key());
      }
    }
    ByteReader in = new ByteReader(snapshot.rows);
    while (in.remaining() > 0) batch.put(Family.of(in.u8()), in.sized(), in.sized());
    GroupRecord.put(region, snapshot.membership, batch);
    store.engine().write(batch);
    if (store.mutation() != Mutation.LOG_RESET_BEFORE_SNAPSHOT_IS_DURABLE) store.engine().flush();
  }
}
