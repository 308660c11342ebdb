package io.vertikv.tools.backup;

import io.vertikv.client.VertikvException;
import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.sql.ddl.QualifiedName;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.schema.SchemaDefinition;
import io.vertikv.sql.session.TableTransfer;
import io.vertikv.sql.storage.ClientStorage;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.tools.folder.Folders;
import io.vertikv.tools.load.ClusterOptions;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.RestoreCheck;
import io.vertikv.transfer.backup.RisingVersion;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.load.KeySelection;
import io.vertikv.transfer.load.Report;
import io.vertikv.transfer.partial.KeyMerge;
import io.vertikv.transfer.partial.MergeTally;
import io.vertikv.transfer.partial.ScratchReplay;
import io.vertikv.txn.ordered.SqlRange;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** Restores what {@link PartOptions} choose. Nothing is written to the cluster before the scratch node has all of it. */
record PartialRestore(PartOptions part, BackupMoment moment, ClusterOptions options, Report report) {
  /** The catalog and the counters, which sort before all rows. */
  private static final KeyRange SQL_SCHEMA = new KeyRange(SqlRange.KEYS.start(),
      SqlRange.beginningWith("sql", Long.MIN_VALUE).start());

  void run() throws IOException {
    RespLink.Opener cluster = options.connect();
    try (ClusterLink link = new ClusterLink(cluster)) {
      RestoreCheck.requireNotFollowing(link);
      RisingVersion.await(link);
      for (int db : part.toDatabase == null ? part.databases : List.of(part.toDatabase))
        if (!link.hasDatabase(db))
          throw new IOException("the cluster has no database " + db + ". Nothing was done; see --to-db");
    }
    try (ScratchNode scratch = new ScratchNode(
        Objects.requireNonNullElseGet(part.scratchFolder, Folders::temporaryOnDisk), report)) {
      ScratchReplay replay = new ScratchReplay(moment, scratch.server(), report);
      String restored = part.table == null ? keys(replay, cluster) : table(replay, scratch);
      report.say("restored as of " + moment + ": " + restored + ", after " + report.seconds() + " s");
    }
  }

  private IOException absent(String what) {
    return new IOException("as of " + moment + ", the backup has no " + what
        + ". Nothing was done; --at chooses a time before a deletion");
  }

  private String keys(ScratchReplay replay, RespLink.Opener cluster) throws IOException {
    if (part.rawPrefix == null) replay.redisKeys(part.databases, part.patterns);
    else {
      for (KeyRange range : KeyRange.prefix(PartOptions.bytes(part.rawPrefix)).without(List.of(SqlRange.KEYS)))
        replay.rawKeys(range);
    }
    report.ifStopped("Only some of the keys are restored. Each is whole, and the command can be repeated.");
    MergeTally tally = new MergeTally(part.ifExists(), report);
    try (KeyMerge merge = new KeyMerge(cluster.needing(report.writes()), tally)) {
      copy(replay, merge);
    } catch (IOException failure) {
      throw new IOException(failure.getMessage() + ". Restored so far: at least " + tally
          + ". Each is whole, and the command can be repeated", failure);
    }
    if (tally.isEmpty()) throw absent("such keys, or they have expired since");
    return tally.toString();
  }

  private void copy(ScratchReplay replay, KeyMerge merge) throws IOException {
    KeySelection wanted = new KeySelection(part.databases, part.patterns, List.of());
    byte[] prefix = PartOptions.bytes(Objects.requireNonNullElse(part.addedPrefix, ""));
    UnaryOperator<byte[]> named = key -> ByteBuffer.allocate(prefix.length + key.length).put(prefix).put(key).array();
    replay.read(page -> {
      for (WriteCommand command : page.commands()) {
        KeyPart value = KeyPart.of(command);
        if (command.name().equals("RAW.SET")) merge.addRaw(named.apply(command.words().get(1)), command);
        else if (value != null && wanted.takes(value.db(), value.key(), null))
          merge.add(new KeyPart(Objects.requireNonNullElse(part.toDatabase, value.db()), named.apply(value.key()),
              value.offset(), value.expireAtMillis(), value.payload()));
      }
    });
    merge.finish();
  }

  private String table(ScratchReplay replay, ScratchNode scratch) throws IOException {
    QualifiedName from = QualifiedName.parse(part.table, SchemaDefinition.PUBLIC.name());
    QualifiedName to = part.toTable == null ? from : QualifiedName.parse(part.toTable, from.schema());
    Vertx vertx = Vertx.vertx();
    try (TableTransfer transfer = new TableTransfer(vertx, new ClientStorage(scratch.client(vertx).await().raw()),
        new ClientStorage(options.client(vertx).await().raw()), InstantSource.system(), System::nanoTime,
        new SecureRandom(),
        report::warn)) {
      if (!part.overwrites && transfer.targetHas(to))
        throw new IOException(to + " exists. Nothing was done; see --to-table and --overwrite");
      replay.rawKeys(SQL_SCHEMA);
      replay.rawKeys(SqlRange.beginningWith("sql", transfer.rowsId(from).orElseThrow(() -> absent("table " + from))));
      report.ifStopped("The table " + to + " is either restored or as it was, and the command can be repeated.");
      return "the table " + to + " with " + Report.count(transfer.copy(from, to, part.overwrites, report::lost,
          rows -> report.progress(() -> Report.count(rows) + " rows"))) + " rows";
    } catch (SqlError | VertikvException failure) {
      boolean unknown = failure instanceof SqlError error && error.state() == SqlState.STATEMENT_COMPLETION_UNKNOWN;
      throw new IOException(
          to + (unknown ? " may or may not be restored: " : " was not restored: ") + failure.getMessage(), failure);
    } finally {
      vertx.close().await();
    }
  }
}
