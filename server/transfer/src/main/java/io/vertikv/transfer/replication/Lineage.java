package io.vertikv.transfer.replication;

import io.vertikv.store.bytes.Digest;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.replication.FollowRecord.Phase;
import io.vertikv.transfer.standby.Ancestry;
import io.vertikv.transfer.standby.Ancestry.Announcement;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds loops through the links of Redis' protocol; see {@link Ancestry}. Addresses cannot show them, but a Redis replica passes its
 * master's replication id on. So the ids of our feeds say where the data comes from, in five parts of eight hexadecimal digits:
 *
 * <pre>
 * this cluster's identity | the first three ids of its ancestry, or random | random, ending in "ff" if the ancestry is longer
 * </pre>
 *
 * All methods block.
 */
final class Lineage {
  private static final Logger LOG = LoggerFactory.getLogger(Lineage.class);
  private static final int ANCESTORS = 3;
  private static final int ID_DIGITS = 40;
  private static final String HAS_MORE_ANCESTORS = "ff";
  /** Of a chain of Redis replicas that is searched for the cluster at its start. */
  private static final int REPLICAS_MAX = 16;
  private static final int CONNECT_MILLIS = 1_000;
  private static final int ANSWER_MILLIS = 5_000;

  /** @param ancestry of this cluster when the feed began */
  record FeedId(String text, Ancestry ancestry) {}

  private Lineage() {}

  static String randomId() {
    byte[] random = new byte[ID_DIGITS / 2];
    new SecureRandom().nextBytes(random);
    return HexFormat.of().formatHex(random);
  }

  /** A master's id as it is recorded: 40 hexadecimal digits, whatever the master has sent. */
  static String upstream(String replicationId) {
    return replicationId.matches("[0-9a-f]{40}")
        ? replicationId
        : Digest.SHA_1.hex(replicationId.getBytes(StandardCharsets.UTF_8));
  }

  /** The ancestry that a replica of the stream with this id has, as far as the id names it. */
  static Ancestry namedIn(String replicationId) {
    return new Ancestry(Ancestry.parse(replicationId).ids().stream().limit(1 + ANCESTORS).toList());
  }

  // ---- as a replica

  /**
   * The ancestry that a copy of the master has. If the master does not answer, its reply to PSYNC decides.
   *
   * @param withOrder also what an order would add that the master is checking
   */
  static Ancestry through(RedisServer master, boolean withOrder) {
    Ancestry found = Ancestry.NONE;
    RedisServer server = master;
    String replicaId = null;
    for (int replicas = 0; replicas <= REPLICAS_MAX; replicas++) {
      RedisServer asked = server;
      try (ClusterLink link = new ClusterLink(() -> asked.open(CONNECT_MILLIS, ANSWER_MILLIS), Duration.ZERO)) {
        MasterInfo info = MasterInfo.of(link.call("INFO", "replication"));
        if (info.isVertikv()) {
          Ancestry its = throughCluster(link, info, withOrder);
          // A replica's master_host may name another server when it is seen from here.
          boolean isSource = replicaId == null || !its.isEmpty() && replicaId.startsWith(its.ids().getFirst());
          return isSource ? found.then(its) : found;
        }
        if (replicaId != null && !replicaId.equals(info.replicationId())) return found;
        replicaId = info.replicationId();
        found = namedIn(replicaId);
        if (!replicaId.endsWith(HAS_MORE_ANCESTORS) || info.field("master_host").isEmpty()) return found;
        server = master.at(info.field("master_host") + ":" + info.field("master_port"));
      } catch (IOException | IllegalArgumentException failure) {
        LOG.debug("{} does not report the origin of its data: {}", asked, failure.getMessage());
        return found;
      }
    }
    return found;
  }

  /** INFO needs no further rights, but only a standby and the following node have it. The record is all that older programs keep. */
  private static Ancestry throughCluster(ClusterLink link, MasterInfo info, boolean withOrder) throws IOException {
    // An order is withdrawn only after its outcome is stored, so it is read first.
    Ancestry ordered = withOrder ? Announcement.OF_ORDER.read(link) : Ancestry.NONE;
    return Ancestry.through(link).then(Ancestry.parse(info.field("vertikv_lineage")))
        .then(namedIn(FollowRecord.parse(link.checkpointIfAllowed(FollowRecord.NAME)).upstream()))
        .then(ordered);
  }

  // ---- as a master

  /**
   * The replication id for a new feed. A Redis that is told NOMASTERLINK keeps its data and its id, and tries again.
   *
   * @param offered the id in the replica's PSYNC; null: it has sent SYNC
   * @throws Refusal NOMASTERLINK: the replica may be the source of this cluster's data. LOADING: that data is incomplete
   */
  static FeedId feedId(ClusterLink cluster, String offered) throws IOException {
    boolean isOrdered = !Announcement.OF_ORDER.read(cluster).isEmpty()
        || !Announcement.OF_FOLLOWER.read(cluster).isEmpty();
    FollowRecord record = FollowRecord.read(cluster);
    boolean follows = record.phase() == Phase.FOLLOWING && LeaseKeeper.find(cluster, Following.LEASE).isPresent();
    Ancestry ancestry = (follows ? namedIn(record.upstream()) : Ancestry.NONE).then(Ancestry.of(cluster));
    // A replica of a standby's primary may move to the standby.
    if (offered != null && ancestry.ids().stream().skip(follows ? 0 : 1).anyMatch(offered::startsWith))
      throw new Refusal("NOMASTERLINK this cluster follows your data, which would make a loop: "
          + "first end that with REPLICAOF NO ONE at " + (follows ? "store " + record.store() : "its primary"));
    // As in Redis. A source that was restarted as our replica has a new id, but then our link to it is down.
    if (follows ? !record.linkUp() || !FollowGuard.isFresh(record, cluster) : isOrdered)
      throw new Refusal("NOMASTERLINK Can't SYNC while not connected with my master");
    CopyState.requireComplete(cluster);
    String start = Ancestry.identity(cluster) + new Ancestry(ancestry.ids().stream().limit(ANCESTORS).toList()).text();
    String end = ancestry.ids().size() > ANCESTORS ? HAS_MORE_ANCESTORS : "";
    return new FeedId(start + randomId().substring(start.length() + end.length()) + end, ancestry);
  }

  /**
   * Ends a feed before it passes on a new copy, so that the replica keeps its data until it has a whole one and a new id.
   *
   * @throws IOException the cluster's data is incomplete, or has ancestors that the replica does not know of
   */
  static void checkFeed(ClusterLink cluster, FeedId id) throws IOException {
    CopyState.requireComplete(cluster);
    FollowRecord record = FollowRecord.parse(cluster.checkpointIfAllowed(FollowRecord.NAME));
    boolean isLinked = record.linkUp() && FollowGuard.isFresh(record, cluster);
    Ancestry now = isLinked ? namedIn(record.upstream()).then(Ancestry.of(cluster)) : Ancestry.ofStandby(cluster);
    if (!now.without(id.ancestry).isEmpty()) throw new IOException("this cluster follows another master");
  }
}
