package io.vertikv.resp.admin.cluster;

import io.vertikv.redis.reply.ReplyFields;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.cluster.ClusterMap;
import io.vertikv.resp.cluster.ClusterMap.Node;
import io.vertikv.resp.cluster.ClusterMap.Range;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** CLUSTER SLOTS and CLUSTER SHARDS. */
final class ShardReplies {
  private ShardReplies() {}

  /**
   * Replicas that this node does not hear of are left out, as in Redis; the leader never is. redis-py keeps the role in which it
   * meets a node first, and scans only masters: with ports for cluster clients, a node is a replica only after it was a master.
   */
  static RespReply slots(ClusterMap map, boolean overTls, ClientView reader) {
    Set<Long> leaders = reader == ClientView.NODE_REDIS ? map.leaders() : Set.of();
    Set<Long> listedAsMaster = new HashSet<>();
    boolean mastersFirst = map.hasClusterClientPorts();
    Map<Long, RespReply> endpoints = new HashMap<>();
    for (Node node : map.nodes()) endpoints.put(node.store(), endpoint(node, overTls));
    List<RespReply> ranges = new ArrayList<>();
    for (Range range : map.ranges()) {
      Node entry = map.entry(range);
      listedAsMaster.add(entry.store());
      List<RespReply> items = new ArrayList<>(List.of(RespReply.integer(range.first()), RespReply.integer(range.last()),
          endpoints.get(entry.store())));
      for (long store : range.replicas())
        if (store != entry.store() && map.node(store).filter(Node::reached).isPresent() && !leaders.contains(store)
            && (!mastersFirst || listedAsMaster.contains(store)))
          items.add(endpoints.get(store));
      ranges.add(RespReply.array(items));
    }
    return RespReply.array(ranges);
  }

  /** The last item is for what else is known of a node's address: nothing. */
  private static RespReply endpoint(Node node, boolean overTls) {
    return RespReply.array(RespReply.bulk(node.host()), RespReply.integer(node.forClusterClients(node.port(overTls))),
        RespReply.bulk(node.id()),
        RespReply.map(List.of()));
  }

  static RespReply shards(ClusterMap map) {
    return RespReply.array(Shard.of(map).stream().map(ShardReplies::shard).toList());
  }

  private static RespReply shard(Shard shard) {
    List<RespReply> slots = new ArrayList<>();
    for (Range range : shard.ranges()) {
      slots.add(RespReply.integer(range.first()));
      slots.add(RespReply.integer(range.last()));
    }
    List<RespReply> nodes = new ArrayList<>(List.of(node(shard.master(), "master")));
    for (Node replica : shard.replicas()) nodes.add(node(replica, "replica"));
    return new ReplyFields().put("slots", RespReply.array(slots)).put("nodes", RespReply.array(nodes)).map();
  }

  private static RespReply node(Node node, String role) {
    ReplyFields fields = new ReplyFields();
    fields.put("id", node.id());
    if (node.port() != 0) fields.put("port", node.forClusterClients(node.port()));
    if (node.tlsPort() != 0) fields.put("tls-port", node.forClusterClients(node.tlsPort()));
    fields.put("ip", node.host());
    fields.put("endpoint", node.host());
    if (node.named()) fields.put("hostname", node.host());
    fields.put("role", role);
    fields.put("replication-offset", node.offset());
    fields.put("health", node.reached() ? "online" : "fail");
    return fields.map();
  }
}
