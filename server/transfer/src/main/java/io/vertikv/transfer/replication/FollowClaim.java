package io.vertikv.transfer.replication;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.replication.FollowRecord.Phase;
import io.vertikv.txn.lease.RetentionLease;
import java.io.IOException;
import java.time.Duration;
import java.util.function.UnaryOperator;

/**
 * One order's hold on the {@link FollowRecord} and on the lease that keeps expired keys. It is taken only when a master has accepted PSYNC, so an order
 * with a wrong address or password leaves no trace. Any thread; the methods that take a link block.
 */
final class FollowClaim {
  /** So long another node can go on without a full copy. */
  private static final Duration LEASE_LASTS = Duration.ofHours(1);

  private final long store;
  private final String token = LeaseKeeper.newName("order");
  private final String shards;
  private final FollowRecord admitted;
  private volatile LeaseKeeper lease;

  /** @param admitted the record as it was when the order was accepted; any other writer since then has precedence */
  FollowClaim(long store, String shards, FollowRecord admitted) {
    this.store = store;
    this.shards = shards;
    this.admitted = admitted;
  }

  String token() { return token; }

  boolean isHeld() { return lease != null; }

  /** True if the cluster follows by this order. */
  boolean isOnRecord(ClusterLink cluster) throws IOException {
    FollowRecord stored = FollowRecord.read(cluster);
    return stored.phase() == Phase.FOLLOWING && stored.token().equals(token);
  }

  /** True if another order has begun to follow since this one was accepted. */
  boolean isSuperseded(ClusterLink cluster) throws IOException {
    FollowRecord stored = FollowRecord.read(cluster);
    return stored.phase() == Phase.FOLLOWING && isOfAnother(stored);
  }

  private boolean isOfAnother(FollowRecord stored) {
    return !stored.token().equals(token) && !stored.equals(admitted);
  }

  /** The timestamp that a checkpoint must name to be valid; 0: none is. */
  synchronized long leaseTs(ClusterLink cluster) throws IOException {
    if (lease != null) return lease.ts();
    // An older program leaves a lease and no record.
    boolean sameSource = admitted.phase() == Phase.NEVER || admitted.shards().equals(shards);
    return sameSource && LeaseKeeper.renew(cluster, Following.LEASE, 0)
        ? LeaseKeeper.find(cluster, Following.LEASE).orElse(0)
        : 0;
  }

  /** @throws Refusal CHECKPOINT: another node has begun to follow, or has switched */
  synchronized LeaseKeeper take(ReplicationService.Host node, ClusterLink cluster) throws IOException {
    long ts = leaseTs(cluster);
    renew(cluster, false, FollowRecord.UNKNOWN, null);
    if (lease != null) return lease;
    if (ts == 0) {
      LeaseKeeper.create(cluster, Following.LEASE, LEASE_LASTS, RetentionLease.Kind.EXPIRED);
      ts = LeaseKeeper.find(cluster, Following.LEASE).orElseThrow(() -> new IOException("the lease was dropped"));
    }
    return lease = LeaseKeeper.keep(node.cluster(), Following.LEASE, ts);
  }

  /** @param upstream {@link FollowRecord#UNKNOWN}, and missing null: as recorded */
  synchronized void renew(ClusterLink cluster, boolean linkUp, String upstream, String missing) throws IOException {
    long nowMillis = Timestamps.millis(cluster.now());
    // Each heartbeat differs from the last, also while timestamps that are ahead of the clock stand still.
    change(cluster, stored -> new FollowRecord(Phase.FOLLOWING, store, token,
        Math.max(nowMillis, stored.heartbeatMillis() + 1), linkUp, shards,
        upstream.equals(FollowRecord.UNKNOWN) ? stored.upstream() : upstream,
        missing == null ? stored.missing() : missing));
  }

  /** Lease and checkpoints stay, and another node need not wait for the heartbeat to run out. */
  synchronized void release(ClusterLink cluster, String missing) throws IOException {
    if (lease == null) return;
    lease.leave();
    change(cluster, record -> record.released(missing));
  }

  /** What an earlier order had left out, if this one has not taken over. */
  String inheritedLosses() {
    return isHeld() || admitted.phase() != Phase.FOLLOWING ? "" : admitted.missing();
  }

  /** Records the switch. False if there is none to record: no master was ever reached, or another node has taken over. */
  synchronized boolean switchOver(ClusterLink cluster, String missing) throws IOException {
    if (lease != null) lease.leave();
    FollowRecord stored = FollowRecord.read(cluster);
    if (!stored.token().equals(token) && (stored.phase() != Phase.FOLLOWING || !stored.equals(admitted))) return false;
    change(cluster, record -> record.switched(missing));
    return true;
  }

  /** Repeats if a write of an interrupted heartbeat comes in between. */
  private void change(ClusterLink cluster, UnaryOperator<FollowRecord> next) throws IOException {
    FollowRecord stored;
    FollowRecord changed;
    do {
      stored = FollowRecord.read(cluster);
      changed = next.apply(stored);
      // REPLICAOF NO ONE FORCE at another node keeps the token of the order that it ends.
      boolean hasEnded = stored.phase() == Phase.SWITCHED && stored.token().equals(token);
      if ((hasEnded && changed.phase() == Phase.FOLLOWING) || isOfAnother(stored))
        throw new Refusal(ErrorKind.CHECKPOINT,
            "the node of store " + stored.store() + " has taken over or ended following");
    } while (!stored.replaceBy(changed, cluster));
  }
}
