package io.vertikv.store.snapshot;

import io.vertikv.raft.invariant.Invariant;
import io.vertikv.store.bytes.Crc;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.snapshot.SnapshotRequest.Offer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes snapshots from other stores, at most one of a region and a few at once, and puts them in place when their replica wants
 * it. Lives on one loop; all methods are called there, and everything that it tells comes there.
 *
 * <p>Who wins when two leaders send at once: the later Raft term; among equals the later offer. What is replaced is deleted
 * first, and until that is done the new one is told to ask again.
 */
public final class SnapshotReceiver {
  /** Where the receiver lives. */
  public record Environment(Loop loop, Executor workers, Engine engine, SnapshotStore store, SnapshotHost host) {}

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotReceiver.class);
  private static final int FINISHED_MAX = 64;

  final Environment place;
  final SnapshotConfig config;
  final OffLoop offLoop;
  final SnapshotBudget budget;
  private final Map<Long, IncomingSnapshot> byRegion = new LinkedHashMap<>();
  /** The last one that each region was restored from: its sender may not have heard of it. */
  private final Map<Long, TransferId> finished = new LinkedHashMap<>();
  private boolean stopped;

  /** After {@link SnapshotRecovery}: nothing of earlier transfers is left. */
  public SnapshotReceiver(Environment place, SnapshotBudget budget) {
    this.place = place;
    this.budget = budget;
    config = budget.config;
    offLoop = new OffLoop(place.loop(), place.workers());
  }

  /** @throws MalformedBytes if the request names no region */
  public static long regionOf(byte[] request) {
    return SnapshotWire.regionOf(request);
  }

  /** A request of {@link SnapshotSender}; {@code answer} takes the reply, now or later, once. */
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    Consumer<SnapshotAnswer> reply = said -> answer.accept(SnapshotWire.encode(said));
    SnapshotRequest request;
    try {
      request = SnapshotWire.request(payload);
    } catch (MalformedBytes e) {
      reply.accept(new SnapshotAnswer.Refused(e.getMessage()));
      return;
    }
    IncomingSnapshot known = byRegion.get(request.transfer().snapshot().region());
    if (known != null && known.transfer().equals(request.transfer())) {
      if (request instanceof Offer offer) {
        known.offeredBy(new SnapshotArrival(fromStore, offer.fromPeer(), offer.toPeer(), offer.raftTerm(),
            known.manifest()));
      }
      known.asked(request, reply);
    } else if (request.transfer().equals(finished.get(request.transfer().snapshot().region()))) {
      reply.accept(new SnapshotAnswer.Complete());
    } else if (request instanceof Offer offer) {
      offered(fromStore, offer, known, reply);
    } else {
      reply.accept(new SnapshotAnswer.Unknown());
    }
  }

  /**
   * Replaces the region's data in the engine. Everything that was committed before must have been applied, nobody may
   * use the region meanwhile.
   *
   * @param isNew the replica has never had a state, and its range contains the snapshot's
   * @param done hears the outcome exactly once, never within this call
   */
  public void restore(SnapshotId snapshot, boolean isNew, Consumer<RestoreOutcome> done) {
    IncomingSnapshot known = byRegion.get(snapshot.region());
    if (known != null && known.isReady(snapshot)) known.restore(isNew, done);
    else place.loop().execute(() -> done.accept(new RestoreOutcome.Unchanged("there is no " + snapshot)));
  }

  /** What a snapshot that waits to be restored holds; empty: there is none. */
  public Optional<RegionPoint> point(SnapshotId snapshot) {
    return Optional.ofNullable(byRegion.get(snapshot.region())).filter(known -> known.isReady(snapshot))
        .map(known -> known.manifest().point());
  }

  /** The replica does not want it. */
  public void discard(SnapshotId snapshot) {
    IncomingSnapshot known = byRegion.get(snapshot.region());
    if (known != null && known.transfer().snapshot().equals(snapshot)) known.drop();
  }

  /**
   * Drops the unfinished transfers from leaders of past terms, whose snapshots the replicas would ignore. A sender that has died cannot
   * abandon its transfers, which would count against {@link SnapshotConfig#receivesMax} for minutes.
   *
   * @param terms gives the Raft term of a region's replica
   */
  public void dropOutdated(LongUnaryOperator terms) {
    for (IncomingSnapshot each : List.copyOf(byRegion.values())) {
      SnapshotId snapshot = each.transfer().snapshot();
      if (!each.isArriving() || each.raftTerm() >= terms.applyAsLong(snapshot.region())) continue;
      LOG.info("{} is dropped, because its sender no longer leads", snapshot);
      each.drop();
    }
  }

  /** Before the store stops: a restoration that waits for the engine is left to the next start. */
  public void stop() {
    stopped = true;
  }

  boolean isStopped() { return stopped; }

  /** Transfers under way and snapshots that wait to be restored. */
  public int underWay() { return byRegion.size(); }

  /** What is known of each region's transfer, for operators. */
  public List<SnapshotId> snapshots() {
    return byRegion.values().stream().map(receiving -> receiving.transfer().snapshot()).toList();
  }

  private void offered(long fromStore, Offer offer, IncomingSnapshot known, Consumer<SnapshotAnswer> reply) {
    SnapshotManifest manifest;
    try {
      manifest = manifest(offer);
    } catch (MalformedBytes e) {
      reply.accept(new SnapshotAnswer.Refused(e.getMessage()));
      return;
    }
    SnapshotArrival arrival = new SnapshotArrival(fromStore, offer.fromPeer(), offer.toPeer(), offer.raftTerm(),
        manifest);
    Optional<String> refusal = place.host().refusal(arrival);
    if (refusal.isPresent()) {
      reply.accept(new SnapshotAnswer.Refused(refusal.get()));
    } else if (known != null && known.raftTerm() > offer.raftTerm()) {
      reply.accept(new SnapshotAnswer.Refused("a leader of term " + known.raftTerm() + " is sending"));
    } else if (known != null || !budget.tryAcquireReceive()) {
      if (known != null) known.drop();
      reply.accept(new SnapshotAnswer.Busy());
    } else {
      IncomingSnapshot fresh = new IncomingSnapshot(this, offer, arrival);
      byRegion.put(offer.transfer().snapshot().region(), fresh);
      fresh.open(reply);
    }
  }

  private SnapshotManifest manifest(Offer offer) {
    SnapshotManifest manifest = SnapshotManifestCodec.decode(offer.manifest());
    boolean same = manifest.id().equals(offer.transfer().snapshot())
        && Crc.of(offer.manifest().array()) == offer.transfer().manifestCrc();
    if (!same) throw new MalformedBytes("the manifest is not that of the transfer");
    if (manifest.format() != place.engine().tableFormat()) {
      throw new MalformedBytes("tables of format " + manifest.format() + ", not " + place.engine().tableFormat());
    }
    return manifest;
  }

  void finished(TransferId transfer) {
    finished.remove(transfer.snapshot().region());
    finished.put(transfer.snapshot().region(), transfer);
    if (finished.size() > FINISHED_MAX) finished.remove(finished.keySet().iterator().next());
  }

  void gone(IncomingSnapshot receiving) {
    long region = receiving.transfer().snapshot().region();
    boolean removed = byRegion.remove(region, receiving);
    Invariant.check(removed, "a snapshot of region %s has ended twice", region);
    budget.releaseReceive();
  }

  long nowNanos() { return place.loop().nanoTime(); }

  long idleNanos() { return TimeUnit.MILLISECONDS.toNanos(config.idleMillis()); }
}
