package io.vertikv.transfer.replication;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.store.bytes.Digest;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.replication.FollowRecord.Phase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds replication loops, in which a full copy would erase its own source. Addresses cannot show them, but a Redis replica passes its master's
 * replication id on. So the ids of our feeds say where the data comes from, in five parts of eight hexadecimal digits:
 *
 * <pre>
 * this cluster's identity | the first three parts of the id that this cluster follows, or random | random
 * </pre>
 *
 * All methods block.
 */
final class Lineage {
  private static final Logger LOG = LoggerFactory.getLogger(Lineage.class);
  /** The checkpoint that holds the cluster's identity. A single node has no other. */
  private static final String IDENTITY = "identity";
  private static final int PART_DIGITS = 8;
  private static final int ANCESTORS = 3;
  private static final int ID_DIGITS = 40;
  private static final int CONNECT_MILLIS = 1_000;
  private static final int ANSWER_MILLIS = 5_000;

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

  /** Drawn at first use. */
  static String identity(ClusterLink cluster) throws IOException {
    String identity = cluster.checkpoint(IDENTITY);
    if (!identity.isEmpty()) return identity;
    cluster.moveCheckpoint(IDENTITY, "", randomId().substring(0, PART_DIGITS));
    return identity(cluster);
  }

  private static boolean descendsFrom(String replicationId, String ancestor) {
    return IntStream.rangeClosed(0, ANCESTORS)
        .anyMatch(part -> replicationId.regionMatches(part * PART_DIGITS, ancestor, 0, PART_DIGITS));
  }

  // ---- as a replica

  /** @throws Refusal LOOP: data with this replication id has come from this cluster */
  static void refuseLoop(String identity, RedisServer master, String replicationId) throws Refusal {
    if (descendsFrom(replicationId, identity))
      throw new Refusal(ErrorKind.LOOP, master + " belongs to this cluster or follows it; nothing was changed");
  }

  /**
   * Asks the master before PSYNC, so that the order itself is refused. If it does not answer, its reply to PSYNC decides.
   *
   * @throws Refusal LOOP
   */
  static void refuseLoop(String identity, RedisServer master) throws Refusal {
    try (RespLink link = master.open(CONNECT_MILLIS, ANSWER_MILLIS)) {
      MasterInfo info = MasterInfo.of(link.call("INFO", "replication"));
      refuseLoop(identity, master, info.replicationId());
      if (!info.isVertikv()) return;
      // A node that follows says so in INFO and refuses REPLAY. The others answer it, even if they run an older program.
      refuseLoop(identity, master, info.field("vertikv_lineage"));
      refuseLoop(identity, master, ReplyParts.text(link.call("REPLAY", IDENTITY)));
      refuseLoop(identity, master,
          FollowRecord.parse(ReplyParts.text(link.call("REPLAY", FollowRecord.NAME))).upstream());
    } catch (IOException failure) {
      if (failure instanceof Refusal refusal && refusal.is(ErrorKind.LOOP)) throw refusal;
      LOG.debug("{} does not report the origin of its data: {}", master, failure.getMessage());
    }
  }

  // ---- as a master

  /**
   * The replication id for a new feed. A Redis that is told NOMASTERLINK keeps its data and its id, and tries again.
   *
   * @param offered the id in the replica's PSYNC; null: it has sent SYNC
   * @throws Refusal NOMASTERLINK: the replica may be the source of this cluster's data
   */
  static String feedId(ClusterLink cluster, String offered) throws IOException {
    FollowRecord record = FollowRecord.read(cluster);
    String random = randomId();
    if (record.phase() != Phase.FOLLOWING || LeaseKeeper.find(cluster, Following.LEASE).isEmpty())
      return identity(cluster) + random.substring(PART_DIGITS);
    if (offered != null && descendsFrom(record.upstream(), offered))
      throw new Refusal("NOMASTERLINK this cluster follows your data, which would make a loop: "
          + "first end that with REPLICAOF NO ONE at store " + record.store());
    // As in Redis. A source that was restarted as our replica has a new id, but then our link to it is down.
    if (!record.linkUp() || !FollowGuard.isFresh(record, cluster))
      throw new Refusal("NOMASTERLINK Can't SYNC while not connected with my master");
    return identity(cluster) + ancestors(record) + random.substring(ID_DIGITS - PART_DIGITS);
  }

  private static String ancestors(FollowRecord record) {
    return record.upstream().substring(0, ANCESTORS * PART_DIGITS);
  }

  /** @throws IOException the cluster has begun to follow other data than the id says, so the replica must get a new one */
  static void checkFeed(ClusterLink cluster, String feedId) throws IOException {
    FollowRecord record;
    try {
      record = FollowRecord.read(cluster);
    } catch (Refusal refusal) {
      // A cluster with a full disk begins to follow nothing.
      if (refusal.is(ErrorKind.NO_ROOM)) return;
      throw refusal;
    }
    if (record.linkUp() && !feedId.startsWith(ancestors(record), PART_DIGITS) && FollowGuard.isFresh(record, cluster))
      throw new IOException("this cluster follows another master");
  }
}
