package io.vertikv.txn.region.replica;

import io.vertikv.raft.membership.Membership;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.group.NewPeers;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.member.CreatePeer;
import io.vertikv.store.group.member.CreatePeerAnswer;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.group.member.ReplicaRecord;
import io.vertikv.store.group.member.Tombstones;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.raftlog.GroupLog;
import io.vertikv.store.raftlog.StoredState;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes replicas of regions that this store is asked to hold: empty ones, which wait for a snapshot. No two replicas of a store
 * ever overlap; so one is refused as long as another has some of its range, which then is about to be given up (its region has
 * split, or left this store) and the leader asks again.
 *
 * <p>What counts is what the loop and the engine say. The engine is ahead: a region that has split off a moment ago is there before
 * its replica is opened. The loop is behind: a replica that takes a snapshot from after a split shows its smaller range when it
 * has cleared away what it gave up ({@link ReplicaRestore}), and not before. So the engine is asked first, and then the loop: whoever is not opened yet
 * when the loop is asked had not given up anything when the engine was. A range grows only over another replica, or under a claim
 * ({@link RangeClaims}) as a new replica does; so what was found free by both stays free.
 *
 * <p><b>Crashes.</b> The range is erased first, whatever an older build may have left there. Descriptor and peer are one write,
 * and durable before the answer: a start finds them and opens the replica, as empty as it was. That needs no flush, because a range becomes
 * free only by a durable write, of an erasure or of a snapshot. Used on the home loop.
 */
public final class EmptyReplicas implements NewPeers.PeerFactory {
  private static final Logger LOG = LoggerFactory.getLogger(EmptyReplicas.class);

  private record Claimed(CreatePeer request, Consumer<CreatePeerAnswer> answer) {}

  private final RegionHost.Shared shared;
  private final RegionHost host;
  private final ReplicaFactory replicaFactory;
  private final Tombstones tombstones;
  private final Loop loop;
  /** The requests that wait for the next pass over the engine. Each holds a claim, so there is at most one for a region. */
  private List<Claimed> unchecked = new ArrayList<>();
  private boolean checking;

  public EmptyReplicas(RegionHost host, ReplicaFactory replicaFactory, Tombstones tombstones, Loop loop) {
    this.shared = host.shared;
    this.host = host;
    this.replicaFactory = replicaFactory;
    this.tombstones = tombstones;
    this.loop = loop;
  }

  @Override
  public void create(CreatePeer request, Consumer<CreatePeerAnswer> answer) {
    RegionHost.Hosted here = host.region(request.region());
    if (here != null) {
      here.loop().execute(() -> {
        CreatePeerAnswer standing = standing(here.group(), request.peer());
        loop.execute(() -> answer.accept(standing));
      });
      return;
    }
    CreatePeerAnswer known = known(request);
    if (known == null && !host.claims.claim(request.region(), request.record().range()))
      known = refused("a replica of the region or of its range is being created");
    if (known != null) {
      answer.accept(known);
      return;
    }
    unchecked.add(new Claimed(request, answer));
    if (!checking) checkAll();
  }

  /**
   * One pass over the engine's records serves all requests that came before it began. After thousands of splits, leaders ask for every child
   * that this store has not opened yet, and a pass for each would keep the workers from opening them.
   */
  private void checkAll() {
    List<Claimed> batch = unchecked;
    unchecked = new ArrayList<>();
    checking = !batch.isEmpty();
    if (!checking) return;
    shared.workers().execute(() -> {
      Map<Long, RegionRecord> found = RegionHost.found(shared.engine());
      // An exception here ends the node. The loop only logs one, so each request and the next pass have tasks of their own.
      for (Claimed each : batch) {
        Optional<String> obstacle = obstacle(each.request, found);
        loop.execute(() -> checked(each, obstacle));
      }
      loop.execute(this::checkAll);
    });
  }

  private void checked(Claimed claimed, Optional<String> obstacle) {
    CreatePeerAnswer refusal = obstacle.map(EmptyReplicas::refused).orElseGet(() -> known(claimed.request));
    if (refusal == null) shared.workers().execute(() -> make(claimed.request, claimed.answer));
    else finish(claimed.request, refusal, claimed.answer);
  }

  private void finish(CreatePeer request, CreatePeerAnswer outcome, Consumer<CreatePeerAnswer> answer) {
    host.claims.release(request.region());
    answer.accept(outcome);
  }

  /** What can be said without looking at the disk; null: look. */
  private CreatePeerAnswer known(CreatePeer request) {
    long id = request.region();
    if (tombstones.has(id, request.peer())) return removed(request.peer());
    if (host.region(id) != null) return refused("a replica of the region has just been opened");
    for (RegionHost.Hosted other : host.overlapping(request.record().range()))
      return refused("region " + other.id() + " has " + other.region().range() + " here");
    return null;
  }

  private static CreatePeerAnswer removed(long peer) {
    return refused("peer " + peer + " was removed from this store");
  }

  /** On the group's loop. */
  private CreatePeerAnswer standing(RaftGroup group, long peer) {
    if (tombstones.has(group.id(), peer)) return removed(peer);
    if (group.peer() != peer) return refused("peer " + group.peer() + " of the region is here");
    if (group.isRetired()) return refused("the peer is being removed");
    if (group.restoring()) return new CreatePeerAnswer.Restoring();
    return group.isEmpty() ? new CreatePeerAnswer.Empty() : new CreatePeerAnswer.Settled();
  }

  private static CreatePeerAnswer refused(String why) { return new CreatePeerAnswer.Refused(why); }

  /** On a worker. */
  private void make(CreatePeer request, Consumer<CreatePeerAnswer> answer) {
    if (!recorded(request)) {
      loop.execute(() -> finish(request, refused("the disk is full"), answer));
      return;
    }
    Region region = new Region(request.region(), request.record().range(), request.record().epoch(),
        Membership.UNINITIALISED);
    RaftGroup.Identity identity = new RaftGroup.Identity(region.id(), request.peer(), region.membership(),
        PeerAddresses.NONE);
    ReplicaFactory.Assignment assignment = replicaFactory.assign(region, identity);
    RegionHost.Hosted hosted = host.build(region, assignment, replicaFactory);
    hosted.loop().execute(() -> {
      LOG.info("region {} gets a replica here, peer {}: {}", region.id(), request.peer(), region.range());
      host.add(hosted);
      replicaFactory.opened(hosted);
      CreatePeerAnswer standing = standing(hosted.group(), request.peer());
      loop.execute(() -> finish(request, standing, answer));
    });
  }

  /** False: the disk has no room, and the leader asks again. Blocks. */
  private boolean recorded(CreatePeer request) {
    EngineBatch batch = new EngineBatch();
    request.record().put(request.region(), batch);
    ReplicaRecord.put(request.region(), request.peer(), batch);
    try {
      ReplicaData.eraseLeftovers(shared.engine(), request.region(), request.record().range());
      shared.engine().writeDurably(batch);
      return true;
    } catch (EngineFailure failure) {
      if (failure.kind() != EngineFailure.Kind.DISK_FULL) throw failure;
      return false;
    }
  }

  /** On a worker: what the engine and the log say. */
  private Optional<String> obstacle(CreatePeer request, Map<Long, RegionRecord> records) {
    if (records.containsKey(request.region()))
      return Optional.of("a replica of the region is about to be opened or to go");
    for (Map.Entry<Long, RegionRecord> found : records.entrySet()) {
      if (found.getValue().range().overlaps(request.record().range()))
        return Optional.of("region " + found.getKey() + " has " + found.getValue().range() + " here");
    }
    GroupLog log = shared.log().group(request.region());
    boolean fresh = log.lastIndex() == 0 && log.state().equals(StoredState.NONE);
    return fresh ? Optional.empty() : Optional.of("the log of the last replica is not gone yet");
  }
}
