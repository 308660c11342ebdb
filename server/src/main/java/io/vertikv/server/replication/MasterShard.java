package io.vertikv.server.replication;

import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.type.KeyHash;
import io.vertikv.resp.type.WriteCommand;
import io.vertikv.server.copy.ClusterLink;
import io.vertikv.server.copy.RedisServer;
import io.vertikv.server.copy.Refusal;
import io.vertikv.server.copy.ReplyParts;
import io.vertikv.server.copy.RespLink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The part of the keys that one master has.
 *
 * @param slots null: all, it is no part of a cluster
 */
record MasterShard(RedisServer master, BitSet slots) {
  private static final int SCAN_COUNT = 1_000;

  /** All masters of the Redis Cluster that the server belongs to. */
  static List<MasterShard> ofCluster(RedisServer any) throws IOException {
    Map<RedisServer, BitSet> masters = new LinkedHashMap<>();
    try (RespLink link = any.open()) {
      for (RespReply range : ReplyParts.items(link.call("CLUSTER", "SLOTS"))) {
        List<RespReply> items = ReplyParts.items(range);
        List<RespReply> node = ReplyParts.items(items.get(2));
        String host = node.getFirst() instanceof RespReply.Nil ? "" : ReplyParts.text(node.getFirst());
        masters
            .computeIfAbsent(any.at((host.isEmpty() ? any.host() : host) + ":" + ReplyParts.integer(node.get(1))),
                _ -> new BitSet())
            .set((int) ReplyParts.integer(items.get(0)), (int) ReplyParts.integer(items.get(1)) + 1);
      }
    }
    if (masters.isEmpty()) throw new IOException(any + " knows of no slots");
    return masters.entrySet().stream().map(each -> new MasterShard(each.getKey(), each.getValue())).toList();
  }

  /** Of its checkpoint; it outlasts a failover at the source. */
  String name() {
    return slots == null ? "follow" : "follow-" + slots.nextSetBit(0) + "-" + Integer.toHexString(slots.hashCode());
  }

  /** All masters of a cluster have the same libraries. */
  boolean bringsFunctions() {
    return slots == null || slots.get(0);
  }

  /** Removes its keys from our cluster. */
  void clear(ClusterLink link) throws IOException {
    if (bringsFunctions()) link.call("FUNCTION", "FLUSH");
    clearKeys(link);
  }

  /** A Valkey cluster has several databases. */
  void clearKeys(ClusterLink link) throws IOException {
    if (slots == null) link.call("FLUSHALL");
    else for (int db = 0; link.hasDatabase(db); db++) clearKeys(link, db);
  }

  /** Of a master of a cluster. */
  void clearKeys(ClusterLink link, int db) throws IOException {
    if (!link.hasDatabase(db)) return;
    String cursor = "0";
    do {
      List<RespReply> page = ReplyParts.items(link.call(WriteCommand.of(db, "SCAN", cursor, "COUNT", SCAN_COUNT)));
      List<WriteCommand> removals = new ArrayList<>();
      for (RespReply name : ReplyParts.items(page.getLast()))
        if (slots.get(KeyHash.slot(ReplyParts.bytes(name))))
          removals.add(WriteCommand.of(db, "DEL", ReplyParts.bytes(name)));
      for (RespReply reply : link.pipeline(removals)) Refusal.unless(reply);
      cursor = ReplyParts.text(page.getFirst());
    } while (!cursor.equals("0"));
  }
}
