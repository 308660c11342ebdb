package io.vertikv.resp.admin.cluster;

import static io.vertikv.resp.session.SessionCommand.ofNode;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.resp.cluster.ClusterMap;
import io.vertikv.resp.cluster.ClusterMap.Node;
import io.vertikv.resp.session.SessionCommand;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** ASKING, CLUSTER and those of its subcommands that are not about data. */
public final class ClusterHandlers {
  private static final CommandError DISABLED = new CommandError("ERR This instance has cluster support disabled");

  private final Supplier<ClusterMap> map;
  private final CachedReplies replies = new CachedReplies();

  private ClusterHandlers(Supplier<ClusterMap> map) { this.map = map; }

  /** The same commands as {@link #all}, with the reply of a standalone Redis. */
  public static Map<String, SessionCommand> disabled(Supplier<ClusterMap> current) {
    Map<String, SessionCommand> all = new HashMap<>(all(current, false));
    all.replaceAll((_, _) -> ofNode((_, _) -> {
      throw DISABLED;
    }));
    return all;
  }

  /**
   * By the names of the table.
   *
   * @param map as of now; asked for with each command, on any thread
   * @param clustered whether the node reports that it is one of a cluster
   */
  public static Map<String, SessionCommand> all(Supplier<ClusterMap> map, boolean clustered) {
    ClusterHandlers handlers = new ClusterHandlers(map);
    return Map.ofEntries(
        Map.entry("ASKING", ofNode((frontEnd, args) -> RespReply.OK)),
        Map.entry("CLUSTER|COUNT-FAILURE-REPORTS", ofNode((frontEnd, args) -> {
          node(map.get(), args);
          return RespReply.integer(0);
        })),
        Map.entry("CLUSTER|HELP", HELP),
        Map.entry("CLUSTER|INFO", ofNode((frontEnd, args) -> handlers.replies.info(map.get()))),
        Map.entry("CLUSTER|KEYSLOT", ofNode((frontEnd, args) -> RespReply.integer(KeyHash.slot(args.bytes(2))))),
        Map.entry("CLUSTER|LINKS", ofNode((frontEnd, args) -> RespReply.EMPTY_ARRAY)),
        Map.entry("CLUSTER|MYID", ofNode((frontEnd, args) -> RespReply.bulk(map.get().own().id()))),
        Map.entry("CLUSTER|MYSHARDID", ofNode((frontEnd, args) -> RespReply.bulk(ownShard(map.get().shown()).id()))),
        Map.entry("CLUSTER|NODES", handlers.nodesCommand(clustered)),
        Map.entry("CLUSTER|REPLICAS", handlers.forReader(ClusterHandlers::replicas)),
        Map.entry("CLUSTER|SHARDS", ofNode((frontEnd, args) -> handlers.replies.shards(map.get()))),
        Map.entry("CLUSTER|SLAVES", handlers.forReader(ClusterHandlers::replicas)),
        Map.entry("CLUSTER|SLOTS",
            handlers.forReader((now, overTls, view, _) -> handlers.replies.slots(now, overTls, view))));
  }

  /** A reply that depends on its reader. */
  private interface Description {
    RespReply of(ClusterMap map, boolean overTls, ClientView view, Args args);
  }

  private SessionCommand forReader(Description description) {
    return SessionCommand.of(
        (session, args) -> description.of(map.get(), session.usesTls(), ClientView.of(session), args),
        (frontEnd, tx, args) -> description.of(map.get(), false, ClientView.ANYBODY, args));
  }

  /** StackExchange.Redis takes a server that answers for a cluster, unless its user may ask CONFIG for the databases. */
  private SessionCommand nodesCommand(boolean clustered) {
    SessionCommand nodes = forReader((now, overTls, view, _) -> replies.nodes(now, overTls, view));
    return SessionCommand.of((session, args) -> {
      if (!clustered && !session.frontEnd().config().clusterMode() && session.client().isStackExchange())
        throw DISABLED;
      return nodes.run(session, args);
    }, (_, _, _) -> replies.nodes(map.get(), false, ClientView.ANYBODY));
  }

  private static Node node(ClusterMap map, Args args) {
    String id = args.text(2);
    return map.node(id)
        .orElseThrow(() -> new CommandError("ERR Unknown node " + id.replace('\r', ' ').replace('\n', ' ')));
  }

  private static Shard ownShard(ClusterMap map) {
    return Shard.of(map).stream().filter(shard -> shard.holds(map.own())).findFirst().orElseThrow();
  }

  private static RespReply replicas(ClusterMap map, boolean overTls, ClientView view, Args args) {
    ClusterMap shown = map.shown();
    Node node = node(shown, args);
    return Shard.of(shown).stream().filter(shard -> shard.master().equals(node)).findFirst()
        .map(shard -> RespReply.array(shard.replicas().stream()
            .map(replica -> RespReply.bulk(ClusterText.line(shown, shard, replica, overTls))).toList()))
        .orElseThrow(() -> new CommandError("ERR The specified node is not a master"));
  }

  private static final SessionCommand HELP = SessionCommand.help(
      "CLUSTER <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
      "COUNT-FAILURE-REPORTS <node-id>",
      "    Return number of failure reports for <node-id>.",
      "COUNTKEYSINSLOT <slot>",
      "    Return the number of keys in <slot>.",
      "GETKEYSINSLOT <slot> <count>",
      "    Return key names in a slot.",
      "INFO",
      "    Return information about the cluster.",
      "KEYSLOT <key>",
      "    Return the hash slot for <key>.",
      "MYID",
      "    Return the node id.",
      "MYSHARDID",
      "    Return the node's shard id.",
      "NODES",
      "    Return cluster configuration seen by node. Output format:",
      "    <id> <ip:port@bus-port[,hostname]> <flags> <master> <pings> <pongs> <epoch> <link> <slot> ...",
      "REPLICAS <node-id>",
      "    Return <node-id> replicas.",
      "SLOTS",
      "    Return information about slots range mappings. Each range is made of:",
      "    start, end, master and replicas IP addresses, ports and ids",
      "SHARDS",
      "    Return information about slot range mappings and the nodes associated with them.",
      "LINKS",
      "    Return information about all network links between this node and its peers.",
      "    Output format is an array where each array element is a map containing attributes of a link",
      "HELP",
      "    Print this help.");
}
