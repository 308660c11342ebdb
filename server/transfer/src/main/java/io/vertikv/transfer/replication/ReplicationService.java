package io.vertikv.transfer.replication;

import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.resp.replication.ReplicaConnection;
import io.vertikv.resp.replication.ReplicationMarker;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.ExtraData;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.standby.Ancestry;
import io.vertikv.transfer.standby.FullSyncMark;
import io.vertikv.transfer.standby.StandbyNode;
import io.vertikv.transfer.standby.StandbyOrders;
import io.vertikv.transfer.standby.StandbyRoster;
import io.vertikv.transfer.standby.StandbyWatch;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node as a replica of Redis, as a master for it, and as a writer of its files. It is a client of its own front end for that. */
public final class ReplicationService implements RedisReplication {
  /** The node's settings of the section {@code replication}. */
  public interface Settings {
    String masteruser();

    String masterauth();

    boolean tls();

    String tlsCa();

    String tlsCert();

    String tlsKey();

    String rdbFile();

    RdbDialect rdbDialect();

    Set<ExtraData> leaveOut();
  }

  /**
   * What its threads need of the node.
   *
   * @param cluster  opens sessions that may do everything
   * @param scratch  a folder for files that last no longer than the process
   * @param store    the id of its store
   * @param leaveOut the setting replication.leave-out
   */
  record Host(RespLink.Opener cluster, IntSupplier clientPort, LongSupplier clock, Path scratch, long store,
      Set<ExtraData> leaveOut, FullSyncMark fullSync) {
    /** Where clients reach it. */
    int port() { return clientPort.getAsInt(); }

    /** The cluster's time, since 1970. */
    long wallMillis() { return clock.getAsLong(); }
  }

  /**
   * @param user     and password: empty where there are none
   * @param force    also after a switch
   * @param leaveOut in addition to the setting replication.leave-out
   */
  public record FollowOrder(String address, String user, String password, boolean tls, boolean cluster, boolean force,
      Set<ExtraData> leaveOut) {
    @Override
    public String toString() { return "FollowOrder[" + address + "]"; }
  }

  private static final Logger LOG = LoggerFactory.getLogger(ReplicationService.class);
  private static final String FOLDER = "replication";
  private static final int REPLICAS_MAX = 8;
  private static final Duration FAREWELL = Duration.ofSeconds(4);
  private static final CommandError TOO_MANY_REPLICAS = new CommandError(
      "ERR this node feeds " + REPLICAS_MAX + " replicas, which is the limit");
  /** A Redis that gets this code keeps its replication id, and tries again. */
  private static final CommandError STOPPING = new CommandError("NOMASTERLINK this node is stopping");
  private static final RespReply ALREADY = RespReply.simple("OK Already connected to specified master");
  private static final Duration GLANCE = Duration.ofSeconds(2);

  private final Vertx vertx;
  private final Settings config;
  private final Host node;
  private final RdbSaver saver;
  private final StandbyWatch standbyWatch;
  private final StandbyOrders standbyOrders;
  private final StandbyRoster standbyRoster;
  private final List<ReplicaFeed> feeds = new CopyOnWriteArrayList<>();
  private final OrderQueue orders = new OrderQueue();
  private final ReplicationOffsets offsets = new ReplicationOffsets(System.currentTimeMillis());
  private boolean feedsNoMore;
  private volatile RdbDialect dialect;
  private volatile MasterLogin login;
  /** Null: this node follows no master. Written by the thread of {@link #orders}. */
  private volatile Following following;

  /** @param loops of the front end, once that has started @param applied see {@link StandbyWatch} */
  public ReplicationService(Vertx vertx, Settings config, Path data, long store, Supplier<List<FrontLoop>> loops,
      Supplier<Optional<SharedSettings>> applied, Supplier<Optional<Map<String, Long>>> leases,
      IntSupplier regions) {
    this.vertx = vertx;
    this.config = config;
    login = new MasterLogin(config.masteruser(), config.masterauth());
    StandbyNode standby = new StandbyNode(store, () -> InternalLink.open(loops.get().getLast()),
        () -> loops.get().getFirst(), data.resolve(FOLDER), this::tls, regions);
    node = new Host(standby.cluster(), () -> loops.get().getFirst().frontEnd().config().port(),
        () -> loops.get().getFirst().loop().wallMillis(), standby.scratch(), store, config.leaveOut(),
        new FullSyncMark(standby));
    dialect = config.rdbDialect();
    saver = new RdbSaver(node, config.rdbFile());
    standbyWatch = new StandbyWatch(standby, applied);
    standbyOrders = new StandbyOrders(standby);
    standbyRoster = new StandbyRoster(standby, leases);
  }

  /** Opens sessions of this node that may do everything, once the front end has started. */
  public RespLink.Opener ownNode() {
    return node.cluster();
  }

  public Future<?> start() {
    return vertx.executeBlocking(() -> {
      try (Stream<Path> left = Files.list(Files.createDirectories(node.scratch()))) {
        for (Path file : left.toList()) Files.delete(file);
      } catch (IOException failure) {
        // A full disk must not keep the node from serving.
        LOG.warn("{} cannot be used, which REPLICAOF, PSYNC and SAVE need: {}", node.scratch(), failure.toString());
      }
      standbyWatch.start();
      standbyRoster.start();
      return null;
    });
  }

  public Future<?> stop() {
    orders.stop();
    standbyWatch.stop();
    standbyRoster.stop();
    stopFeeds();
    return vertx.executeBlocking(() -> {
      saver.stop(FAREWELL);
      // The read of a socket ignores the interrupt. Following can end beside the order, which then only withdraws its announcement:
      // each later change of the cluster begins with a read, which fails on the interrupted thread.
      if (!orders.awaitEnd(FAREWELL)) LOG.info("the node stops while an order of replication waits for another server");
      Following last = following;
      if (last != null) last.stopWithNode();
      for (ReplicaFeed feed : feeds) feed.awaitEnd(FAREWELL);
      return null;
    });
  }

  // ---- as a standby, or its primary

  public StandbyWatch standbyWatch() { return standbyWatch; }

  /** Call them within an {@link #order}. */
  public StandbyOrders standbyOrders() { return standbyOrders; }

  /** Within an {@link #order}. */
  public void followAsStandby(FollowOrder order) throws IOException {
    standbyOrders.follow(order.address(), loginOf(order), order.tls() || config.tls(), order.force());
  }

  @Override
  public Optional<MasterLink> primary() { return standbyWatch.status().asMaster(); }

  @Override
  public List<StandbyLink> standbys() { return standbyRoster.standbys(); }

  @Override
  public IncompleteCopy incompleteCopy() { return standbyWatch.incompleteCopy(); }

  @Override
  public void yieldTo(String addresses, MasterLogin offered, boolean tls, boolean dryRun, Consumer<RespReply> done) {
    order(() -> standbyOrders.replyToYield(addresses, offered, tls, dryRun), done);
  }

  private void refuseAtStandby() throws Refusal {
    if (primary().isPresent())
      throw new Refusal("ERR this cluster is a standby; use vertikv ctl standby switchover or promote");
  }

  // ---- as a replica

  @Override
  public boolean isFollowing() { return following != null; }

  @Override
  public List<MasterLink> masters() {
    Following now = following;
    return now == null ? List.of() : now.status();
  }

  /** What the cluster has on record as missing, whichever node followed; empty: nothing. Blocks. */
  public String missing() throws IOException {
    try (ClusterLink cluster = new ClusterLink(node.cluster(), GLANCE)) {
      return FollowRecord.read(cluster).missing();
    }
  }

  @Override
  public MasterLogin login() { return login; }

  @Override
  public void login(MasterLogin next) { login = next; }

  @Override
  public void follow(String host, int port, boolean force, Consumer<RespReply> done) {
    order(() -> {
      if (following != null && following.follows(host, port)) return ALREADY;
      SSLContext tls = config.tls() ? tls() : null;
      RedisServer master = new RedisServer(host, port, "", "", null);
      UnaryOperator<RedisServer> withLogin = server -> new RedisServer(server.host(), server.port(), login.user(),
          login.password(), tls);
      begin(List.of(new MasterShard(master, null)), withLogin, force,
          new OmissionWatch(() -> withLogin.apply(master), node.cluster(), config.leaveOut()), false);
      return RespReply.OK;
    }, done);
  }

  /**
   * As REPLICAOF, with a login of its own. It is refused if the master cannot be reached, or has data that would be left out.
   *
   * @param done hears the reply, on any thread
   */
  public void follow(FollowOrder order, Consumer<RespReply> done) {
    order(() -> {
      MasterLogin given = loginOf(order);
      RedisServer master = new RedisServer("", 0, given.user(), given.password(),
          order.tls() || config.tls() ? tls() : null).at(order.address());
      try (RespLink link = master.open()) {
        link.call("PING");
      } catch (Refusal refusal) {
        // The check for loops comes first, and following waits for the end of the copy.
        if (!refusal.is(ErrorKind.INCOMPLETE_COPY)) throw refusal;
      }
      List<MasterShard> shards = order.cluster()
          ? MasterShard.ofCluster(master)
          : List.of(new MasterShard(master, null));
      Set<ExtraData> accepted = new HashSet<>(config.leaveOut());
      accepted.addAll(order.leaveOut());
      begin(shards, UnaryOperator.identity(), order.force(), new OmissionWatch(() -> master, node.cluster(), accepted),
          true);
      return RespReply.OK;
    }, done);
  }

  private MasterLogin loginOf(FollowOrder order) {
    return order.user().isEmpty() && order.password().isEmpty()
        ? login
        : new MasterLogin(order.user(), order.password());
  }

  private SSLContext tls() throws IOException {
    return RedisServer.tls(config.tlsCa(), config.tlsCert(), config.tlsKey());
  }

  /** A refused order leaves an earlier one running. */
  private void begin(List<MasterShard> shards, UnaryOperator<RedisServer> withLogin, boolean force,
      OmissionWatch omissions, boolean refusesOmissions) throws IOException {
    refuseAtStandby();
    try (ClusterLink cluster = new ClusterLink(node.cluster())) {
      RedisServer master = withLogin.apply(shards.getFirst().master());
      Ancestry names = Ancestry.namesOf(cluster);
      Ancestry ancestry = Lineage.through(master, false);
      ancestry.refuseLoop(names, master.toString());
      FollowRecord admitted = FollowGuard.admit(cluster, node.store(), force);
      Ancestry.order(cluster, master.toString(), ancestry, () -> Lineage.through(master, true), () -> {
        // After the last check for a loop: a master that has just begun to copy this cluster would only answer LOADING.
        String omitted = refusesOmissions ? omissions.check() : "";
        if (!omitted.isEmpty()) throw new Refusal(ErrorKind.INCOMPLETE, "nothing was changed, because " + omitted);
        // The node may have stopped while the master was asked.
        if (Thread.currentThread().isInterrupted()) throw ClusterLink.interrupted();
        Following next = new Following(node, shards, withLogin,
            following == null ? admitted : following.makeWay(cluster, force), omissions, ancestry);
        next.announce(cluster);
        following = next;
        next.start();
      });
    }
  }

  @Override
  public void stopFollowing(boolean force, Consumer<RespReply> done) {
    order(() -> {
      if (following == null) {
        refuseAtStandby();
        try (ClusterLink cluster = new ClusterLink(node.cluster())) {
          RespReply outcome = FollowGuard.stopIdle(cluster, node.store(), force);
          if (force) node.fullSync().clear(ReplicationService::hasNoFollower);
          return outcome;
        }
      }
      String missing = following.finish();
      following = null;
      if (missing.isEmpty() || force) node.fullSync().clear(ReplicationService::hasNoFollower);
      LOG.info("following has stopped{}", missing.isEmpty() ? "" : ", but " + missing);
      return FollowGuard.outcome(missing);
    }, done);
  }

  /** After this node has stopped: false if another node has begun to follow, and may be in a full copy. */
  private static boolean hasNoFollower(ClusterLink cluster) throws IOException {
    return FollowRecord.read(cluster).phase() != FollowRecord.Phase.FOLLOWING;
  }

  /** Runs blocking work after the earlier orders. @param done hears its reply or its failure, on any thread */
  public void order(Callable<RespReply> work, Consumer<RespReply> done) {
    orders.add(work, done);
  }

  // ---- as a master

  @Override
  public List<Replica> replicas() { return feeds.stream().flatMap(feed -> feed.status().stream()).toList(); }

  @Override
  public synchronized void serve(ReplicaConnection connection, String replicationId, long offset) {
    // A replica whose feed has been stopped connects again at once.
    if (feedsNoMore) throw STOPPING;
    RdbDialect reads = connection.dialect(dialect);
    if (replicationId != null
        && feeds.stream().anyMatch(feed -> feed.takesBack(connection, reads, replicationId, offset)))
      return;
    if (feeds.size() >= REPLICAS_MAX) {
      ReplicaFeed waiting = feeds.stream().filter(feed -> feed.status().isEmpty()).findFirst()
          .orElseThrow(() -> TOO_MANY_REPLICAS);
      feeds.remove(waiting);
      waiting.stop();
    }
    ReplicaFeed feed = new ReplicaFeed(node, offsets, connection, reads, replicationId, feeds::remove);
    feeds.add(feed);
    feed.start();
  }

  private synchronized void stopFeeds() {
    feedsNoMore = true;
    feeds.forEach(ReplicaFeed::stop);
  }

  @Override
  public boolean feedsReplicas() { return !feeds.isEmpty(); }

  @Override
  public ReplicationMarker mark(boolean wantsAcknowledgements, Runnable changed) {
    return offsets.mark(wantsAcknowledgements, changed);
  }

  @Override
  public long fullSyncs() { return offsets.streams(); }

  @Override
  public RdbDialect dialect() { return dialect; }

  @Override
  public void dialect(RdbDialect next) { dialect = next; }

  @Override
  public Saves saves() { return saver.saves(); }

  @Override
  public void save(Consumer<RespReply> done) { saver.save(dialect, done); }
}
