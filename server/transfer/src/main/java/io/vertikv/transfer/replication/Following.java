package io.vertikv.transfer.replication;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.resp.replication.RedisReplication.LinkState;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.standby.Ancestry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The masters that this node follows at once: one, or those of a Redis Cluster. They share a {@link FollowClaim}. Blocks. */
final class Following {
  static final String LEASE = LeaseKeeper.FOLLOWING;
  private static final Logger LOG = LoggerFactory.getLogger(Following.class);
  /** So long a node that stops waits for its followers. */
  private static final Duration FAREWELL = Duration.ofSeconds(2);
  /** An unchanged ancestry is announced again well before it expires. */
  private static final long ANNOUNCE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final ReplicationService.Host node;
  private final List<MasterShard> shards;
  private final UnaryOperator<RedisServer> login;
  private final List<MasterFollower> followers;
  private final FollowClaim claim;
  private final OmissionWatch omissions;
  private final Thread heartbeat = Thread.ofPlatform().daemon().name("follow heartbeat").unstarted(this::beat);
  private Ancestry announced = Ancestry.NONE;
  private long announcedNanos;

  /** @param login as it is at the time of a connection. @param admitted see {@link FollowGuard#admit} */
  Following(ReplicationService.Host node, List<MasterShard> shards, UnaryOperator<RedisServer> login,
      FollowRecord admitted, OmissionWatch omissions, Ancestry ancestry) {
    this.omissions = omissions;
    this.node = node;
    this.shards = shards;
    this.login = login;
    followers = shards.stream().map(shard -> new MasterFollower(node, this, shard, ancestry)).toList();
    claim = new FollowClaim(node.store(),
        Integer.toHexString(shards.stream().map(MasterShard::name).sorted().toList().hashCode()), admitted);
  }

  void start() {
    followers.forEach(MasterFollower::start);
    heartbeat.start();
    omissions.start();
  }

  /** Does not block. */
  List<RedisReplication.MasterLink> status() {
    List<RedisReplication.MasterLink> links = new ArrayList<>(followers.stream().map(MasterFollower::status).toList());
    RedisReplication.MasterLink first = links.getFirst();
    links.set(0, new RedisReplication.MasterLink(first.host(), first.port(), first.state(), first.offset(),
        first.readOffset(), first.silentMillis(), first.losses() + omissions.count(), first.lineage(),
        joined(Stream.of(first.problem(), omissions.summary()))));
    return links;
  }

  /** See {@link FollowClaim#leaseTs}. */
  long leaseTs(ClusterLink cluster) throws IOException {
    return claim.leaseTs(cluster);
  }

  /** Must precede the first change of data. Returns the lease that keeps expired keys. */
  LeaseKeeper claim(ClusterLink cluster) throws IOException {
    List<String> streams = shards.stream().map(MasterShard::name).toList();
    FollowFence.list(streams, cluster);
    LeaseKeeper lease = claim.take(node, cluster);
    FollowFence.afterClaim(cluster, claim.token(), streams);
    return lease;
  }

  /** For each of the master's writes that its checkpoint does not protect. */
  FollowLoad beginLoad(MasterShard shard) {
    return new FollowLoad(node.cluster(), claim, shard);
  }

  /** Tells all nodes of a changed link. */
  void publish(ClusterLink cluster) throws IOException {
    // Under the claim's lock, so that an older state never replaces a newer one.
    synchronized (claim) {
      if (claim.isHeld())
        claim.renew(cluster, followers.stream().allMatch(MasterFollower::isLinked), followers.getFirst().upstream(),
            losses());
    }
  }

  /** Tells other clusters where this one's data comes from. */
  synchronized void announce(ClusterLink cluster) throws IOException {
    // The masters of a Redis Cluster have no VertiKV before them, so the first one stands for all.
    Ancestry now = followers.getFirst().ancestry();
    if (now.equals(announced) && (now.isEmpty() || System.nanoTime() - announcedNanos < ANNOUNCE_NANOS)) return;
    writeAncestry(cluster, now);
    announced = now;
    announcedNanos = System.nanoTime();
  }

  /** All nodes share one announcement, so it is left to the node that follows. */
  private void writeAncestry(ClusterLink cluster, Ancestry ancestry) throws IOException {
    if (!claim.isSuperseded(cluster)) Ancestry.Announcement.OF_FOLLOWER.write(cluster, ancestry);
  }

  /** Must precede a full copy's first deletion, and follow the end of {@link MasterFollower#hasWholeCopy}. */
  synchronized void beginCopy() throws IOException {
    node.fullSync().set(claim::isOnRecord);
  }

  /** Clients are served again when the keys of all masters are here. */
  synchronized void endCopy() throws IOException {
    if (followers.stream().allMatch(MasterFollower::hasWholeCopy)) node.fullSync().clear(claim::isOnRecord);
  }

  private String losses() {
    return joined(Stream.concat(followers.stream().map(MasterFollower::losses), Stream.of(omissions.summary())));
  }

  private static String joined(Stream<String> texts) {
    return texts.filter(text -> !text.isEmpty()).collect(Collectors.joining("; "));
  }

  private void beat() {
    while (!heartbeat.isInterrupted()) {
      try (ClusterLink cluster = new ClusterLink(node.cluster())) {
        while (true) {
          ClusterLink.pause(FollowGuard.HEARTBEAT_MILLIS);
          publish(cluster);
          announce(cluster);
        }
      } catch (IOException failure) {
        if (failure instanceof Refusal refusal && refusal.is(ErrorKind.CHECKPOINT)) {
          followers.forEach(follower -> follower.abandon(refusal.getMessage()));
          return;
        }
        LOG.debug("the heartbeat of following was not written: {}", failure.toString());
      }
    }
  }

  /** Who is the shard's master now. */
  MasterShard locate(MasterShard shard) throws IOException {
    if (shard.slots() == null) return new MasterShard(login.apply(shard.master()), null);
    IOException failure = null;
    for (MasterShard asked : Stream.concat(Stream.of(shard), shards.stream()).toList()) {
      try {
        return MasterShard.ofCluster(asked.master()).stream().filter(each -> each.slots().equals(shard.slots()))
            .findFirst()
            .orElseThrow(() -> new Refusal(ErrorKind.CHECKPOINT,
                "the slots of " + shard.master() + " have moved; start following the cluster again"));
      } catch (Refusal forGood) {
        throw forGood;
      } catch (IOException silent) {
        failure = silent;
      }
    }
    throw failure;
  }

  private void interruptThreads() throws InterruptedException {
    omissions.stop();
    heartbeat.interrupt();
    followers.forEach(MasterFollower::interrupt);
  }

  private void stopThreads() throws InterruptedException {
    interruptThreads();
    for (MasterFollower follower : followers) follower.join();
    heartbeat.join();
  }

  private synchronized void withdraw(ClusterLink cluster) throws IOException {
    if (!announced.isEmpty()) writeAncestry(cluster, Ancestry.NONE);
    announced = Ancestry.NONE;
  }

  /** Lease and checkpoints stay for the next order, here or at another node. */
  void pause() throws InterruptedException {
    stopThreads();
    release();
  }

  /**
   * Like {@link #pause}, but does not wait out the deadline of a flush or a copy, which would use up the time in which the node drains its
   * clients. The load's notice stays, so the next follower waits instead.
   */
  void stopWithNode() throws InterruptedException {
    interruptThreads();
    long endNanos = System.nanoTime() + FAREWELL.toNanos();
    for (MasterFollower follower : followers) follower.joinUntil(endNanos);
    heartbeat.join();
    release();
  }

  private void release() {
    try {
      ClusterLink.sendLast(node.cluster(), cluster -> {
        claim.release(cluster, losses());
        withdraw(cluster);
      });
    } catch (IOException failure) {
      LOG.info("following has stopped, which could not be recorded: {}", failure.getMessage());
    }
  }

  /** Pauses for another order at this node, and returns the record that the new order may replace. */
  FollowRecord makeWay(ClusterLink cluster, boolean force) throws IOException {
    try {
      pause();
      return FollowGuard.admit(cluster, node.store(), force);
    } catch (InterruptedException stopped) {
      throw ClusterLink.interrupted();
    } catch (IOException failure) {
      followers.forEach(follower -> follower.abandon("the change of master has failed: " + failure.getMessage()));
      throw failure;
    }
  }

  /** Makes the switch. Returns what is missing of the masters' writes; empty: nothing. After a failure it may be called again. */
  String finish() throws IOException, InterruptedException {
    List<String> missing = new ArrayList<>();
    List<MasterFollower.Goal> goals = new ArrayList<>();
    for (MasterFollower follower : followers) goals.add(follower.catchUp());
    stopThreads();
    for (int i = 0; i < goals.size(); i++) missing.addAll(followers.get(i).missing(goals.get(i)));
    missing.add(claim.inheritedLosses());
    missing.add(omissions.checkLast());
    String all = joined(missing.stream()).replaceAll("\\p{Cntrl}", " ");
    try (ClusterLink cluster = new ClusterLink(node.cluster())) {
      withdraw(cluster);
      if (!claim.switchOver(cluster, all)) return all.isEmpty() ? "another node has taken over" : all;
      for (MasterFollower follower : followers) follower.forget();
      cluster.call("RETENTION", "DROP", LEASE);
      FollowFence.afterSwitch(cluster);
      return all;
    } catch (IOException failure) {
      followers.forEach(follower -> follower.abandon("the switch has failed: " + failure.getMessage()));
      throw failure;
    }
  }

  /** Does not block. */
  boolean follows(String host, int port) {
    return status().stream()
        .anyMatch(link -> link.host().equals(host) && link.port() == port && link.state() != LinkState.FAILED);
  }
}
