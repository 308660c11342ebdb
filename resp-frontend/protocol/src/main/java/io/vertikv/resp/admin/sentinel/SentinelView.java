package io.vertikv.resp.admin.sentinel;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.cluster.ClusterMap;
import io.vertikv.resp.cluster.ClusterMap.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The cluster as a Sentinel describes it. The master is the node that leads the gathered regions, or else the senior.
 * A node that reaches no majority calls the master down, so that clients ask another node.
 *
 * @param overTls the client is told ports for TLS
 */
record SentinelView(ClusterMap map, boolean overTls) {
  /** Among the names and values of {@link #describe}. */
  private static final int FLAGS_AT = 8;

  RespReply address() {
    if (!map.reachesMajority()) return RespReply.NIL_ARRAY;
    return RespReply.array(RespReply.bulk(map.master().host()), RespReply.bulk(port(map.master())));
  }

  RespReply master(String name) {
    int others = map.nodes().size() - 1;
    return describe(map.master(), port(map.master()), name, map.reachesMajority() ? "master" : "s_down,master",
        "role-reported", "master",
        "config-epoch", map.epoch(), "num-slaves", others, "num-other-sentinels", others, "quorum",
        map.nodes().size() / 2 + 1);
  }

  RespReply replicas() { return allBut(map.master(), this::replica); }

  /** Only the replicas that ROLE calls so. */
  RespReply replicaPorts() {
    long master = map.master().store();
    return RespReply.array(map.nodes().stream().filter(node -> node.store() != master && hasReplicaPort(node))
        .map(this::replica).toList());
  }

  /**
   * As {@link #replicas} for a client that reads fields by name. Predis 1 and 2 take the fifth field for the flags, so they
   * skip the nodes without a replica port.
   */
  RespReply replicasHiddenByPosition() {
    return allBut(map.master(), node -> {
      List<RespReply> fields = new ArrayList<>(((RespReply.MapOf) replica(node)).flat());
      if (!hasReplicaPort(node))
        fields.addAll(FLAGS_AT, List.of(RespReply.bulk("replica-port"), RespReply.bulk("disconnected")));
      return RespReply.map(fields);
    });
  }

  private RespReply replica(Node node) {
    Node master = map.master();
    return describe(node, replicaPort(node), node.host() + ":" + replicaPort(node), flags(node, "slave"),
        "role-reported", "slave", "master-link-status", node.reached() ? "ok" : "err", "master-host", master.host(),
        "master-port", port(master), "slave-repl-offset", node.offset());
  }

  RespReply sentinels() {
    return allBut(map.own(), node -> describe(node, port(node), node.id(), flags(node, "sentinel")));
  }

  /** For a client of the Sentinel port, which may be unable to log in at a Redis port. */
  RespReply sentinelPorts() {
    return RespReply.array(map.nodes().stream()
        .filter(node -> node.store() != map.self() && node.sentinel().port() != 0 && node.sentinel().tls() == overTls)
        .map(node -> describe(node, Integer.toString(node.sentinel().port()), node.id(), flags(node, "sentinel")))
        .toList());
  }

  /** The reply to ROLE on the replica port. */
  RespReply replicaRole() {
    return RespReply.array(RespReply.bulk("slave"), RespReply.bulk(map.master().host()),
        RespReply.integer(map.master().port(overTls)), RespReply.bulk(map.reachesMajority() ? "connected" : "connect"),
        RespReply.integer(map.own().offset()));
  }

  /** The master as INFO describes it. */
  String summary(String name) {
    return "name=" + name + ",status=" + (map.reachesMajority() ? "ok" : "sdown") + ",address=" + map.master().host()
        + ":" + port(map.master()) + ",slaves=" + (map.nodes().size() - 1) + ",sentinels=" + map.nodes().size();
  }

  RespReply quorum() {
    String usable = map.nodes().stream().filter(Node::reached).count() + " usable Sentinels. ";
    return map.reachesMajority()
        ? RespReply.simple("OK " + usable + "Quorum and failover authorization can be reached")
        : RespReply.error("NOQUORUM " + usable + "This node does not reach a majority of the nodes");
  }

  private RespReply allBut(Node left, Function<Node, RespReply> description) {
    return RespReply.array(map.nodes().stream().filter(node -> node.store() != left.store()).map(description).toList());
  }

  private static String flags(Node node, String role) {
    return node.reached() ? role : "s_down," + role + ",disconnected";
  }

  private String port(Node node) { return Integer.toString(node.port(overTls)); }

  private String replicaPort(Node node) {
    return hasReplicaPort(node) ? Integer.toString(node.sentinel().replicaPort()) : port(node);
  }

  private boolean hasReplicaPort(Node node) {
    return node.sentinel().replicaPort() != 0 && node.sentinel().tls() == overTls;
  }

  /** @param more names and values by turns */
  private RespReply describe(Node node, String port, String name, String flags, Object... more) {
    Stream<String> common = Stream.of("name", name, "ip", node.host(), "port", port, "runid", node.id(), "flags",
        flags);
    return RespReply.map(Stream.concat(common, Stream.of(more).map(Object::toString)).map(RespReply::bulk).toList());
  }
}
