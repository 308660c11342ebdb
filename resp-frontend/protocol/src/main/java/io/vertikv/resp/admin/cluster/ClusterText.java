package io.vertikv.resp.admin.cluster;

import io.vertikv.redis.type.KeyHash;
import io.vertikv.resp.cluster.ClusterMap;
import io.vertikv.resp.cluster.ClusterMap.Node;
import io.vertikv.resp.cluster.ClusterMap.Range;
import java.util.List;

/** The replies that Redis gives as text. */
final class ClusterText {
  private ClusterText() {}

  /** Slots fail when their leader is not known, and may fail when this node does not hear of him. */
  static String info(ClusterMap map) {
    int assigned = 0;
    int failed = 0;
    int doubted = 0;
    for (Range range : map.ranges()) {
      assigned += range.slots();
      if (range.leader() == ClusterMap.NOBODY) failed += range.slots();
      else if (!map.node(range.leader()).map(Node::reached).orElse(true)) doubted += range.slots();
    }
    // As Redis without cluster-require-full-coverage: clients that get "fail", such as ioredis, would refuse all keys.
    boolean ok = assigned == KeyHash.SLOTS && (failed == 0 || failed < assigned && map.reachesMajority());
    long size = Shard.of(map.shown()).stream().filter(shard -> !shard.ranges().isEmpty()).count();
    StringBuilder text = new StringBuilder();
    line(text, "cluster_state", ok ? "ok" : "fail");
    line(text, "cluster_slots_assigned", assigned);
    line(text, "cluster_slots_ok", assigned - failed - doubted);
    line(text, "cluster_slots_pfail", doubted);
    line(text, "cluster_slots_fail", failed);
    line(text, "cluster_known_nodes", map.nodes().size());
    line(text, "cluster_size", size);
    line(text, "cluster_current_epoch", map.epoch());
    line(text, "cluster_my_epoch", map.epoch());
    line(text, "cluster_stats_messages_sent", 0);
    line(text, "cluster_stats_messages_received", 0);
    line(text, "total_cluster_links_buffer_limit_exceeded", 0);
    return text.toString();
  }

  private static void line(StringBuilder text, String name, Object value) {
    text.append(name).append(':').append(value).append("\r\n");
  }

  static String nodes(ClusterMap map, boolean overTls, ClientView reader) {
    List<Shard> shards = Shard.of(map);
    StringBuilder text = new StringBuilder();
    for (Node node : map.nodes()) {
      Shard shard = shards.stream().filter(each -> each.holds(node)).findFirst().orElseThrow();
      text.append(line(map, shard, node, overTls)).append('\n');
    }
    if (reader == ClientView.LETTUCE) for (Shard shard : shards) leadersAsReplicas(map, shard, overTls, text);
    return text.toString();
  }

  /**
   * Under ids of their own: one for each master whose slots they have. With the port for plain clients, since Lettuce may send its
   * SCAN to these instead of the masters, and so never reach the senior.
   */
  private static void leadersAsReplicas(ClusterMap map, Shard shard, boolean overTls, StringBuilder text) {
    for (Node node : shard.leadersWithCopies(map))
      text.append(shard.idAsReplica(node)).append(' ').append(address(node, node.port(overTls))).append(" slave ")
          .append(shard.master().id()).append(" 0 0 ").append(map.epoch()).append(" connected\n");
  }

  /** {@code id host:port@bus-port[,hostname] flags master ping pong epoch link slot-slot …} */
  static String line(ClusterMap map, Shard shard, Node node, boolean overTls) {
    boolean leads = node.equals(shard.master());
    StringBuilder text = new StringBuilder(node.id()).append(' ')
        .append(address(node, node.forClusterClients(node.port(overTls))));
    text.append(node.store() == map.self() ? " myself," : " ").append(leads ? "master" : "slave")
        .append(node.reached() ? " " : ",fail? ").append(leads ? "-" : shard.master().id()).append(" 0 0 ")
        .append(map.epoch()).append(node.reached() ? " connected" : " disconnected");
    if (!leads) return text.toString();
    int first = firstLedSlot(map, shard);
    for (Range range : shard.ranges()) slots(Math.max(range.first(), first), range.last(), text);
    for (Range range : shard.ranges()) slots(range.first(), Math.min(range.last(), first - 1), text);
    return text.toString();
  }

  /**
   * The slot with which a master's list begins: the first whose keys it leads without exception, or 0 if there is none. Up to version 7.2,
   * {@code redis-benchmark --cluster} sends a master only keys of the first slot in its list. A lent slot there would make all masters
   * forward to one region.
   */
  private static int firstLedSlot(ClusterMap map, Shard shard) {
    for (Range range : shard.ranges()) {
      if (range.leader() != shard.master().store()) continue;
      for (int slot = range.first(); slot <= range.last(); slot++) if (map.slots().at(slot).leadsAll()) return slot;
    }
    return 0;
  }

  private static void slots(int first, int last, StringBuilder text) {
    if (first <= last) text.append(' ').append(first);
    if (first < last) text.append('-').append(last);
  }

  private static String address(Node node, int port) {
    String address = node.host() + ":" + port + "@" + node.busPort();
    return node.named() ? address + "," + node.host() : address;
  }
}
