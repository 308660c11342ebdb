package io.vertikv.transfer.replication;

import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.store.file.AtomicFiles;
import io.vertikv.transfer.copy.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** SAVE and BGSAVE: one at a time, to the file that the operator has named. Any thread. */
final class RdbSaver {
  private static final Logger LOG = LoggerFactory.getLogger(RdbSaver.class);
  private static final CommandError NO_FILE = new CommandError(
      "ERR no RDB file is configured: set replication.rdb-file, or fetch a "
          + "file with redis-cli --rdb. Every write is in the log anyway");
  private static final CommandError RUNNING = new CommandError("ERR Background save already in progress");

  private final ReplicationService.Host node;
  private final String file;
  private volatile RedisReplication.Saves saves = new RedisReplication.Saves(false, true, 0, 0);
  private Thread thread;

  /** @param file empty: none */
  RdbSaver(ReplicationService.Host node, String file) {
    this.node = node;
    this.file = file;
  }

  RedisReplication.Saves saves() { return saves; }

  synchronized void save(RdbDialect dialect, Consumer<RespReply> done) {
    if (file.isEmpty()) throw NO_FILE;
    if (saves.running()) throw RUNNING;
    saves = new RedisReplication.Saves(true, saves.lastSucceeded(), saves.lastUnixMillis(), saves.count());
    thread = Thread.ofPlatform().daemon().name("save").start(() -> done.accept(write(dialect)));
  }

  private RespReply write(RdbDialect dialect) {
    RedisReplication.Saves before = saves;
    RedisReplication.Saves after = new RedisReplication.Saves(false, false, before.lastUnixMillis(),
        before.count() + 1);
    try {
      replace(Path.of(file), Path.of(file + AtomicFiles.DRAFT), dialect);
      after = new RedisReplication.Saves(false, true, System.currentTimeMillis(), after.count());
      return RespReply.OK;
    } catch (IOException failure) {
      LOG.warn("{} was not written: {}", file, failure.toString());
      return RespReply
          .error("ERR " + file + " was not written: " + (failure instanceof Refusal ? failure.getMessage() : failure));
    } catch (RuntimeException defect) {
      LOG.error("{} was not written", file, defect);
      return RespReply.error("ERR " + file + " was not written; see the node's log");
    } finally {
      saves = after;
    }
  }

  private void replace(Path target, Path draft, RdbDialect dialect) throws IOException {
    try {
      RdbExport.write(node, draft, dialect, true, RdbExport.REFUSE_DROPPED_TTLS, RdbExport.REFUSE_DROPPED_KEYS,
          () -> {});
      AtomicFiles.publish(draft, target);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /** Blocks. */
  void stop(Duration atMost) throws InterruptedException {
    Thread running;
    synchronized (this) {
      running = thread;
    }
    if (running == null) return;
    running.interrupt();
    running.join(atMost);
  }
}
