package io.vertikv.transfer.replication;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.command.RedisVersion;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.index.rdb.RdbIndexWriter;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.redis.rdb.RdbWriter;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.file.AtomicFiles;
import io.vertikv.transfer.copy.ClusterIndexes;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.ExtraData;
import io.vertikv.transfer.copy.ExtraDataReader;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.TimelinePosition;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.split.KeyUnits;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the keys, functions and search indexes of one moment as an RDB file. Blocks. */
final class RdbExport {
  private static final Logger LOG = LoggerFactory.getLogger(RdbExport.class);
  /** A flush ends a snapshot; the next one has little to read. */
  private static final int ATTEMPTS = 3;

  /** For a file that no deletions follow: its fields would never expire. */
  static final RdbWriter.DroppedTtls REFUSE_DROPPED_TTLS = (db, key) -> {
    throw new Refusal("the hash " + KeyUnits.printable(key) + " of database " + db
        + " has fields with a TTL, which Redis 7.2 cannot hold; see replication.rdb-dialect");
  };

  /** Is told of the keys of other key spaces that a file or a stream leaves out without the operator's consent. */
  @FunctionalInterface
  interface DroppedKeys {
    /** @param omission names the data, and the setting that accepts its loss */
    void of(String omission) throws IOException;

    /** For each command of a snapshot or of the change feed. */
    default void check(WriteCommand command, Set<ExtraData> accepted) throws IOException {
      OrderedKeySpace space = KeySpaces.ofCommand(command, "SET");
      if (space == null) return;
      byte[] key = command.words().get(1);
      ExtraData kind = ExtraData.shownBy(space, key).orElse(null);
      if (kind != null && !accepted.contains(kind))
        of("Redis has no place for the " + ExtraDataReader.describe(space, key) + ". To leave out such data, add "
            + kind
            + " to replication.leave-out; `vertikv backup` keeps it");
    }
  }

  static final DroppedKeys REFUSE_DROPPED_KEYS = omission -> {
    throw new Refusal(omission);
  };

  /** Is told after each page; ends the work by throwing. */
  @FunctionalInterface
  interface Progress {
    void made() throws IOException;
  }

  /** @param definitions the commands on search indexes of all databases */
  record Written(long ts, List<WriteCommand> definitions) {}

  private RdbExport() {}

  /**
   * Returns when the file is on disk.
   *
   * @param withIndexes a Redis without the search module refuses such a file
   */
  static Written write(ReplicationService.Host node, Path file, RdbDialect dialect, boolean withIndexes,
      RdbWriter.DroppedTtls dropped, DroppedKeys droppedKeys, Progress progress) throws IOException {
    for (int attempt = 1;; attempt++) {
      try {
        return writeOnce(node, file, dialect, withIndexes, dropped, droppedKeys, progress);
      } catch (Refusal refusal) {
        if (!refusal.is(ErrorKind.TOO_OLD) || attempt == ATTEMPTS) throw refusal;
      }
    }
  }

  private static Written writeOnce(ReplicationService.Host node, Path file, RdbDialect dialect, boolean withIndexes,
      RdbWriter.DroppedTtls dropped, DroppedKeys droppedKeys, Progress progress) throws IOException {
    String name = LeaseKeeper.newName("rdb");
    try (
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
            StandardOpenOption.TRUNCATE_EXISTING);
        LeaseKeeper lease = LeaseKeeper.create(node.cluster(), name, LeaseKeeper.SHORT, RetentionLease.Kind.SNAPSHOT);
        ClusterLink link = new ClusterLink(node.cluster());
        RdbWriter rdb = new RdbWriter(channel, dialect, DataTypes::module, dropped,
            node.scratch().resolve(name),
            new TreeMap<>(Map.of("redis-ver", RedisVersion.TEXT, "redis-bits", "64", "ctime",
                "" + Timestamps.millis(lease.ts()) / 1000, "repl-stream-db", "0")))) {
      AtomicFiles.keepPrivate(file);
      long ts = CopyState.wholeMoment(link).ts();
      // A replica's feed goes on from this timestamp, which a new placement leader accepts only if it is on record.
      TimelinePosition recorded = TimelinePosition.now(link);
      if (withIndexes) RdbIndexWriter.write(ClusterIndexes.ofFirstDatabase(link, ts), rdb);
      List<WriteCommand> definitions = new ArrayList<>();
      PastReader.snapshot(link, ts, PastReader.ALL, page -> {
        for (WriteCommand command : page.commands()) {
          droppedKeys.check(command, node.leaveOut());
          if (CatalogCommands.isWrite(command)) definitions.add(command);
          else rdb.add(command);
        }
        progress.made();
      });
      // A gateway outlasts a rollback of the stores, after which its pages are of another history.
      recorded.check(link);
      for (WriteCommand definition : definitions)
        if (withIndexes && definition.db() != 0) addForVertikv(definition, rdb);
      rdb.finish();
      channel.force(true);
      return new Written(ts, definitions);
    }
  }

  private static void addForVertikv(WriteCommand definition, RdbWriter rdb) throws IOException {
    RdbIndexWriter.writeOwnField(definition, rdb);
    if (definition.name().equals(CatalogCommands.CREATE))
      LOG.warn("{}. Only `vertikv import` finds it in the RDB file",
          ReplicaIndexes.omission(definition.db(), definition.text(1)));
  }
}
