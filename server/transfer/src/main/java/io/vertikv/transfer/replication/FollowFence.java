package io.vertikv.transfer.replication;

import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.replication.FollowLoad.Notice;
import io.vertikv.transfer.replication.FollowRecord.Phase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Predicate;

/**
 * Shuts out the follower whose {@link FollowRecord} a node has replaced. That follower may only have stalled, and then writes again before it reads
 * the record. Its replayed writes fail once its checkpoints are removed; its other writes have a deadline ({@link FollowLoad}). All methods block.
 *
 * <p>A <i>stream</i> is the name of a master's {@link FollowCheckpoint}. Those of a Redis Cluster depend on its slots, so the cluster keeps a list of
 * them, which only grows.
 */
final class FollowFence {
  /** With an index from 0 on, the name of the checkpoint that holds an entry of the list. */
  private static final String ENTRY = "followed-stream-";

  private FollowFence() {}

  /** Must precede the order's first change of the record. */
  static void list(Collection<String> streams, ClusterLink cluster) throws IOException {
    SequencedSet<String> unlisted = new LinkedHashSet<>(streams);
    unlisted.remove(MasterShard.OF_ALL_KEYS);
    for (int i = 0; !unlisted.isEmpty(); i++) {
      String entry = cluster.checkpoint(ENTRY + i);
      if (!entry.isEmpty()) unlisted.remove(entry);
      else if (cluster.moveCheckpoint(ENTRY + i, "", unlisted.getFirst())) unlisted.removeFirst();
      else unlisted.remove(cluster.checkpoint(ENTRY + i));
    }
  }

  private static List<String> listed(ClusterLink cluster) throws IOException {
    List<String> streams = new ArrayList<>(List.of(MasterShard.OF_ALL_KEYS));
    for (int i = 0;; i++) {
      String entry = cluster.checkpoint(ENTRY + i);
      if (entry.isEmpty()) return streams;
      streams.add(entry);
    }
  }

  /** After the switch is on record: returns when no follower can write any more, unless a new one has begun. */
  static void afterSwitch(ClusterLink cluster) throws IOException {
    shutOut(cluster, List.of(), record -> record.phase() == Phase.SWITCHED);
  }

  /** After the order has taken the record: returns when earlier orders can write only at its own checkpoints, where each write runs once. */
  static void afterClaim(ClusterLink cluster, String order, Collection<String> streams) throws IOException {
    shutOut(cluster, streams, record -> record.phase() == Phase.FOLLOWING && record.token().equals(order));
  }

  /** @param isOurs asked after each reading, because this node may stall too, and must leave alone what a later order has written */
  private static void shutOut(ClusterLink cluster, Collection<String> kept, Predicate<FollowRecord> isOurs)
      throws IOException {
    Map<String, Notice> loads = new LinkedHashMap<>();
    for (String stream : listed(cluster)) {
      if (!kept.contains(stream)) remove(stream, cluster, isOurs);
      String text = cluster.checkpoint(Notice.name(stream));
      if (text.isEmpty()) continue;
      Notice notice = Notice.parse(text);
      FollowRecord record = FollowRecord.read(cluster);
      // The load of the order on record is under way by right.
      if (record.phase() != Phase.FOLLOWING || !record.token().equals(notice.order())) loads.put(stream, notice);
    }
    if (loads.isEmpty()) return;
    cluster.runtime().pause(loads.values().stream().mapToLong(Notice::waitMillis).max().orElseThrow());
    for (Map.Entry<String, Notice> load : loads.entrySet())
      cluster.moveCheckpoint(Notice.name(load.getKey()), load.getValue().text(), "");
  }

  /** Repeats while the former follower moves the checkpoint in between. */
  private static void remove(String stream, ClusterLink cluster, Predicate<FollowRecord> isOurs) throws IOException {
    String stored;
    do {
      stored = cluster.checkpoint(stream);
    } while (!stored.isEmpty() && isOurs.test(FollowRecord.read(cluster))
        && !cluster.moveCheckpoint(stream, stored, ""));
  }
}
