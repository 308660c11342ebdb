package io.vertikv.transfer.replication;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.replication.FollowRecord.Phase;
import io.vertikv.transfer.standby.Ancestry;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides by the {@link FollowRecord} whether a node may follow, and answers REPLICAOF NO ONE at one that does not. All methods block. */
final class FollowGuard {
  /** A node that follows renews the record so often. */
  static final long HEARTBEAT_MILLIS = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(FollowGuard.class);
  private static final long SILENCE_MILLIS_MAX = 10 * HEARTBEAT_MILLIS;
  private static final long LOOK_MILLIS = 100;

  private FollowGuard() {}

  static boolean isFresh(FollowRecord record, ClusterLink cluster) throws IOException {
    return Timestamps.millis(cluster.now()) - record.heartbeatMillis() < SILENCE_MILLIS_MAX;
  }

  /**
   * Returns the record that the new follower may replace.
   *
   * @param force the operator has said that the data of a cluster that has switched may be erased
   * @throws Refusal it may not follow
   */
  static FollowRecord admit(ClusterLink cluster, long store, boolean force) throws IOException {
    FollowRecord record = withoutOtherFollower(cluster, store);
    // Without the lease, following was given up or has lain idle for long: clients may be using the cluster.
    boolean ended = record.phase() == Phase.SWITCHED || record.phase() == Phase.FOLLOWING && !hasLease(cluster);
    if (ended && !force)
      throw new Refusal(ErrorKind.SWITCHED,
          "this cluster has stopped following and may hold newer writes than any master. "
              + "To erase them and follow again: REPLICAOF host port FORCE, or ctl follow --force");
    return record;
  }

  private static boolean hasLease(ClusterLink cluster) throws IOException {
    return LeaseKeeper.find(cluster, Following.LEASE).isPresent();
  }

  /** Watches another node's record until that node renews it or has been silent for too long. */
  private static FollowRecord withoutOtherFollower(ClusterLink cluster, long store) throws IOException {
    FollowRecord record = FollowRecord.read(cluster);
    // The looks are counted, because timestamps that are ahead of the clock stand still.
    for (long looks = SILENCE_MILLIS_MAX / LOOK_MILLIS; looks > 0; looks--) {
      if (record.store() == store || !isFresh(record, cluster)) break;
      cluster.runtime().pause(LOOK_MILLIS);
      FollowRecord later = FollowRecord.read(cluster);
      if (later.heartbeatMillis() > record.heartbeatMillis())
        throw new Refusal(
            "ERR the node of store " + later.store() + " is following a master: send the command to that node");
      record = later;
    }
    return record;
  }

  /**
   * Repeats the outcome of the switch, since its reply may have been lost.
   *
   * @param force accept what is missing, and give up for a node that has ended
   */
  static RespReply stopIdle(ClusterLink cluster, long store, boolean force) throws IOException {
    if (force) {
      giveUp(cluster, store);
      return RespReply.OK;
    }
    FollowRecord record = FollowRecord.read(cluster);
    // The node that has recorded the switch may still be waiting, or may have ended.
    if (record.phase() == Phase.SWITCHED) FollowFence.afterSwitch(cluster);
    if (record.phase() != Phase.SWITCHED && hasLease(cluster))
      return RespReply
          .error("ERR this node follows no master, but another node does or did: send the command to that node. "
              + "If it has stopped, let this node follow first, or give up with REPLICAOF NO ONE FORCE"
              + (record.missing().isEmpty() ? "" : ". So far " + record.missing()));
    return outcome(record.phase() != Phase.FOLLOWING
        ? record.missing()
        : "following has ended without a switch, so the master's last writes may be missing"
            + (record.missing().isEmpty() ? "" : "; " + record.missing()));
  }

  private static void giveUp(ClusterLink cluster, long store) throws IOException {
    FollowRecord record = withoutOtherFollower(cluster, store);
    if (record.phase() == Phase.NEVER && !hasLease(cluster)) return;
    if (!record.replaceBy(record.switched(""), cluster))
      throw new Refusal("ERR another node has begun to follow a master meanwhile");
    if (!record.missing().isEmpty()) LOG.warn("the operator accepts that {}", record.missing());
    Ancestry.Announcement.OF_FOLLOWER.write(cluster, Ancestry.NONE);
    cluster.call("RETENTION", "DROP", Following.LEASE);
    FollowFence.afterSwitch(cluster);
  }

  static RespReply outcome(String missing) {
    return missing.isEmpty()
        ? RespReply.OK
        : RespReply.error(ErrorKind.INCOMPLETE.text("following has stopped, but " + missing));
  }
}
