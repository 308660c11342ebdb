package io.vertikv.server.replication;

import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.server.copy.ClusterLink;
import io.vertikv.server.copy.LeaseKeeper;
import io.vertikv.server.copy.RedisServer;
import io.vertikv.server.copy.Refusal;
import io.vertikv.txn.change.RetentionLease;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The masters that this node follows at once: one, or those of a Redis Cluster. They share the lease that keeps expired keys. Blocks. */
final class Following implements MasterFollower.Source {
  static final String LEASE = "follow";
  /** So long another node can go on without a full copy. */
  private static final Duration LEASE_LASTS = Duration.ofHours(1);

  private final ReplicationService.Host node;
  private final List<MasterShard> shards;
  private final UnaryOperator<RedisServer> login;
  private final List<MasterFollower> followers;
  private LeaseKeeper lease;

  /** @param login as it is at the time of a connection */
  Following(ReplicationService.Host node, List<MasterShard> shards, UnaryOperator<RedisServer> login) {
    this.node = node;
    this.shards = shards;
    this.login = login;
    followers = shards.stream().map(shard -> new MasterFollower(node, this, shard)).toList();
  }

  void start() { followers.forEach(MasterFollower::start); }

  /** Does not block. */
  List<RedisReplication.MasterLink> status() {
    return followers.stream().map(MasterFollower::status).toList();
  }

  /** One that has lasted is taken over, and the checkpoints that name it hold. */
  @Override
  public synchronized LeaseKeeper lease() throws IOException {
    if (lease != null) return lease;
    try (ClusterLink link = new ClusterLink(node.cluster())) {
      if (!LeaseKeeper.renew(link, LEASE, 0)) LeaseKeeper.create(link, LEASE, LEASE_LASTS, RetentionLease.Kind.EXPIRED);
      long ts = LeaseKeeper.find(link, LEASE).orElseThrow(() -> new IOException("the lease " + LEASE + " was dropped"));
      return lease = LeaseKeeper.keep(node.cluster(), LEASE, ts);
    }
  }

  @Override
  public MasterShard locate(MasterShard shard) throws IOException {
    if (shard.slots() == null) return new MasterShard(login.apply(shard.master()), null);
    IOException failure = null;
    for (MasterShard asked : Stream.concat(Stream.of(shard), shards.stream()).toList()) {
      try {
        return MasterShard.ofCluster(asked.master()).stream().filter(each -> each.slots().equals(shard.slots()))
            .findFirst()
            .orElseThrow(() -> new Refusal(
                "CHECKPOINT the slots of " + shard.master() + " have moved; follow the cluster anew"));
      } catch (Refusal forGood) {
        throw forGood;
      } catch (IOException silent) {
        failure = silent;
      }
    }
    throw failure;
  }

  /** Lease and checkpoints stay, for whoever follows next. */
  void pause() throws IOException, InterruptedException {
    for (MasterFollower follower : followers) follower.stop();
    synchronized (this) {
      if (lease != null) lease.leave();
    }
  }

  /** Returns what is missing of the masters' writes. */
  List<String> finish() throws IOException, InterruptedException {
    List<String> missing = new ArrayList<>();
    for (MasterFollower follower : followers) follower.catchUp().ifPresent(missing::add);
    boolean replaced = status().stream().anyMatch(link -> link.state() == RedisReplication.LinkState.FAILED);
    pause();
    // Lease and checkpoints may be another node's by now.
    if (replaced) return missing;
    for (MasterFollower follower : followers) follower.forget();
    try (ClusterLink link = new ClusterLink(node.cluster())) {
      link.call("RETENTION", "DROP", LEASE);
    }
    return missing;
  }
}
