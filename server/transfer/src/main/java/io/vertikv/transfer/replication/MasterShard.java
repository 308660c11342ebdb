package io.vertikv.transfer.replication;

import io.vertikv.redis.index.CatalogDiff;
import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.change.SnapshotCursor;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.transfer.copy.ClusterIndexes;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.copy.SearchWrites;
import io.vertikv.txn.lease.RetentionLease;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * The part of the keys that one master has.
 *
 * @param slots null: all, it is no part of a cluster
 */
record MasterShard(RedisServer master, BitSet slots) {
  /** The {@link #name} of a master that is no part of a cluster. */
  static final String OF_ALL_KEYS = "follow";

  /** All masters of the Redis Cluster that the server belongs to. */
  static List<MasterShard> ofCluster(RedisServer any) throws IOException {
    try (RespLink link = any.open()) {
      Map<RedisServer, BitSet> masters = any.masters(link);
      if (masters.isEmpty()) throw new IOException(any + " reports no slots");
      return masters.entrySet().stream().map(each -> new MasterShard(each.getKey(), each.getValue())).toList();
    }
  }

  /** Of its checkpoint; it outlasts a failover at the source. */
  String name() {
    return slots == null ? OF_ALL_KEYS : "follow-" + slots.nextSetBit(0) + "-" + Integer.toHexString(slots.hashCode());
  }

  /** All masters of a cluster have the same libraries and search indexes, so those of one master are taken. */
  boolean bringsDefinitions() {
    return slots == null || slots.get(0);
  }

  /** False for a command on definitions that another master brings. */
  boolean brings(WriteCommand command) {
    return bringsDefinitions() || !command.name().equals("FUNCTION") && !SearchWrites.isKeyless(command.name());
  }

  /** Removes its keys, functions and indexes from our cluster. */
  void clear(RespLink.Opener cluster) throws IOException {
    try (ClusterLink link = ClusterLink.forLoad(cluster)) {
      if (bringsDefinitions()) link.call("FUNCTION", "FLUSH");
      if (slots == null) link.call("FLUSHALL");
      else clearSlots(cluster, _ -> true);
    }
  }

  /**
   * Of a master of a cluster; that of Valkey has several databases. The keys are read from a snapshot, because SCAN hides expired ones, on which the
   * master's later writes would build.
   */
  void clearSlots(RespLink.Opener cluster, IntPredicate databases) throws IOException {
    try (ClusterLink link = ClusterLink.forLoad(cluster);
        LeaseKeeper lease = LeaseKeeper.create(cluster, LeaseKeeper.newName("flush"), LeaseKeeper.SHORT,
            RetentionLease.Kind.SNAPSHOT)) {
      // After a SWAPDB, a database may be stored under any number.
      for (int stored = 0; link.hasDatabase(stored); stored++) {
        KeyRange range = new KeyRange(RedisKeys.slot(stored, slots.nextSetBit(0)).start(),
            RedisKeys.slot(stored, slots.length() - 1).end());
        PastReader.snapshot(link, lease.ts(), ReplyParts.text(SnapshotCursor.at(range).toReply()),
            page -> remove(page.commands(), databases, link));
      }
      if (bringsDefinitions()) dropIndexes(databases, link);
    }
  }

  private static void dropIndexes(IntPredicate databases, ClusterLink link) throws IOException {
    for (Map.Entry<Integer, IndexCatalog> each : ClusterIndexes.read(link).orElseThrow().entrySet())
      if (databases.test(each.getKey()))
        for (WriteCommand drop : CatalogDiff.between(each.getKey(), each.getValue(), IndexCatalog.EMPTY))
          link.call(drop);
  }

  private void remove(List<WriteCommand> page, IntPredicate databases, ClusterLink link) throws IOException {
    List<WriteCommand> removals = page.stream().map(KeyPart::of)
        .filter(
            part -> part != null && part.isFirst() && databases.test(part.db()) && slots.get(KeyHash.slot(part.key())))
        .map(part -> WriteCommand.of(part.db(), "DEL", part.key())).toList();
    for (RespReply reply : link.pipeline(removals)) Refusal.unless(reply);
  }
}
