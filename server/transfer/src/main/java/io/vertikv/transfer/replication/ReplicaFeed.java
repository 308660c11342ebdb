package io.vertikv.transfer.replication;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.resp.change.CommitCursor;
import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.resp.replication.ReplicaConnection;
import io.vertikv.store.loop.Backoff;
import io.vertikv.transfer.copy.Applier;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.split.KeyUnits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds one replica, on a thread of its own: an RDB file, then each commit as a transaction. The replication id is this feed's alone; for offsets see {@link ReplicationOffsets}. When the
 * connection breaks it waits a while for the replica to come back to this node.
 */
final class ReplicaFeed {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaFeed.class);
  private static final long PAUSE_MILLIS_MIN = 5;
  private static final long PAUSE_MILLIS_MAX = 100;
  private static final long PING_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long KEEPALIVE_NANOS = TimeUnit.SECONDS.toNanos(1);
  /** A replica takes nothing while it loads the file. */
  private static final long STUCK_NANOS_MAX = TimeUnit.MINUTES.toNanos(30);
  private static final long RETURN_SECONDS = 300;
  private static final long UNSENT_BYTES_MAX = 1 << 20;
  private static final int CHUNK_BYTES = 256 << 10;
  private static final long DRAIN_MILLIS = 2;
  private static final byte[] NOTHING = new byte[0];

  /** @param offset how many bytes it has */
  private record Return(ReplicaConnection connection, long offset) {}

  /** The replica's connection has ended. */
  private static final class Gone extends IOException {
    private static final long serialVersionUID = 1L;

    Gone(String why) { super(why); }
  }

  private final ReplicationService.Host node;
  private final ReplicationOffsets offsets;
  private final RdbDialect dialect;
  private final boolean resumable;
  private final String offeredId;
  private final Thread thread;
  private final BlockingQueue<Return> returns = new ArrayBlockingQueue<>(1);
  private volatile String id;
  private Lineage.FeedId lineage;
  /** Null: it is waited for. */
  private volatile ReplicaConnection replica;
  private volatile boolean online;
  private volatile String problem = "";
  private volatile String omission = "";
  private volatile long sentTs;
  /** Where the commit after {@link #sentTs} continues. */
  private String cursor;
  private ReplicationBacklog backlog;
  private ReplicationOffsets.Position position;
  private FeedEncoder out;
  /** The marker that the stream is to pass next, at {@link #markerTs}; 0: none. */
  private long marker;
  private long markerTs;
  private final Backoff backoff = new Backoff(PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX);
  private long checkedNanos = System.nanoTime();
  private long spokeNanos = System.nanoTime();

  /** @param offeredId of its PSYNC; null: it has said SYNC. @param ended is told on the feed's thread */
  ReplicaFeed(ReplicationService.Host node, ReplicationOffsets offsets, ReplicaConnection replica, RdbDialect dialect,
      String offeredId, Consumer<ReplicaFeed> ended) {
    this.node = node;
    this.offsets = offsets;
    this.dialect = dialect;
    this.replica = replica;
    this.offeredId = offeredId;
    resumable = offeredId != null;
    thread = Thread.ofPlatform().daemon().name("feed of " + replica.host()).unstarted(() -> {
      try {
        run();
      } finally {
        ended.accept(this);
      }
    });
  }

  void start() { thread.start(); }

  /** Empty: its replica is away. */
  Optional<RedisReplication.Replica> status() {
    return Optional.ofNullable(replica).map(connection -> new RedisReplication.Replica(connection, online,
        online ? Math.max(0, System.currentTimeMillis() - Timestamps.millis(sentTs)) : 0,
        problem.isEmpty() || omission.isEmpty() ? problem + omission : problem + "; " + omission));
  }

  /** False: it is not this feed's replica, or needs another dialect by now. Does not block. */
  boolean takesBack(ReplicaConnection connection, RdbDialect reads, String replicationId, long nextOffset) {
    ReplicaConnection old = replica;
    if (!online || reads != dialect || !replicationId.equals(id)
        || !returns.offer(new Return(connection, nextOffset - 1)))
      return false;
    if (old != null) old.close(false);
    return true;
  }

  /** Does not block. */
  void stop() { thread.interrupt(); }

  void awaitEnd(Duration atMost) throws InterruptedException { thread.join(atMost); }

  private void run() {
    String host = replica.host();
    try {
      while (feed()) LOG.info("replica {} is too far behind and needs a full sync", host);
    } catch (IOException failure) {
      LOG.warn("replication to replica {} has stopped: {}", host, failure.getMessage());
    } finally {
      online = false;
      if (replica != null) replica.close(true);
      returns.forEach(late -> late.connection.close(false));
    }
  }

  /** True: its replica is back, and needs all data. */
  private boolean feed() throws IOException {
    id = replica.wantsOnlyFile() ? Lineage.randomId() : admittedId();
    online = false;
    problem = "";
    omission = "";
    marker = 0;
    cursor = CommitCursor.NONE;
    out = new FeedEncoder(dialect, FeedEncoder.Receiver.of(replica), this::noteDroppedTtls, this::noteOmission,
        node.leaveOut());
    try (ReplicationOffsets.Position opened = offsets.open(id, () -> LockSupport.unpark(thread))) {
      position = opened;
      replica.onAcknowledged(position::acknowledge);
      backlog = new ReplicationBacklog(position.offset());
      if (resumable) say("+FULLRESYNC " + id + " " + position.offset() + "\r\n");
      if (!replica.wantsOnlyFile()) return sendFileAndChanges();
      sendFile();
      return false;
    }
  }

  private boolean sendFileAndChanges() throws IOException {
    try (
        LeaseKeeper lease = LeaseKeeper.create(node.cluster(), LeaseKeeper.newName("replica"), LeaseKeeper.SHORT,
            RetentionLease.Kind.CHANGES);
        ClusterLink link = new ClusterLink(node.cluster())) {
      sendFile();
      online = true;
      position.enter(ReplicationOffsets.State.READING);
      while (true) {
        try {
          sendChanges(link);
          checkLineage(link);
          lease.release(sentTs);
        } catch (Gone gone) {
          if (!resume(gone)) return true;
        }
      }
    }
  }

  private String admittedId() throws IOException {
    try (ClusterLink link = new ClusterLink(node.cluster())) {
      lineage = Lineage.feedId(link, offeredId);
      return lineage.text();
    } catch (Refusal refusal) {
      say("-" + refusal.getMessage() + "\r\n");
      throw refusal;
    }
  }

  private void checkLineage(ClusterLink link) throws IOException {
    if (System.nanoTime() - checkedNanos < KEEPALIVE_NANOS) return;
    Lineage.checkFeed(link, lineage);
    checkedNanos = System.nanoTime();
  }

  private void sendFile() throws IOException {
    Path file = node.scratch().resolve(id + ".rdb");
    try {
      writeFile(file);
      LOG.info("replica {} is sent all data: {} bytes", replica.host(), Files.size(file));
      say("$" + Files.size(file) + "\r\n");
      try (InputStream in = Files.newInputStream(file)) {
        for (byte[] chunk = in.readNBytes(CHUNK_BYTES); chunk.length > 0; chunk = in.readNBytes(CHUNK_BYTES))
          send(chunk);
      }
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private void writeFile(Path file) throws IOException {
    boolean isTool = replica.wantsOnlyFile() || replica.port() == 0;
    try {
      RdbExport.Written written = RdbExport.write(node, file, dialect, isTool,
          isTool ? RdbExport.REFUSE_DROPPED_TTLS : this::noteDroppedTtls,
          isTool ? RdbExport.REFUSE_DROPPED_KEYS : this::noteOmission, () -> {
            if (System.nanoTime() - spokeNanos > KEEPALIVE_NANOS) say("\n");
          });
      sentTs = written.ts();
      // They go out with the first changes.
      if (!replica.wantsOnlyFile()) out.commit(written.definitions(), false);
    } catch (Refusal refusal) {
      say((refusal.is(ErrorKind.LOADING) ? "-" : "-ERR ") + refusal.getMessage() + "\r\n");
      throw refusal;
    }
  }

  /** One turn: sends the next commits, or waits a little for some. */
  private void sendChanges(ClusterLink link) throws IOException {
    // Read before the changes: a stream may be padded to this offset only if it lacks nothing that was committed by then.
    long highest = position.highest();
    // A reply without commits may end before the present, because a region has not resolved a later timestamp.
    long paddingTs = highest > backlog.end() ? link.now() : Long.MAX_VALUE;
    if (marker == 0 && (marker = position.nextMarker()) != 0) markerTs = link.now();
    PastReader.Changes changes = PastReader.changes(link, sentTs, cursor);
    // A full copy begins with a flush.
    if (changes.commits().stream().anyMatch(commit -> commit.commands().stream().anyMatch(Applier::runsAlone)))
      Lineage.checkFeed(link, lineage);
    for (PastReader.Commit commit : changes.commits()) out.commit(commit.commands(), changes.endsWithinCommit());
    sentTs = changes.untilTs();
    cursor = changes.cursor();
    if (changes.commits().isEmpty() && sentTs >= paddingTs) out.pad(highest - backlog.end());
    if (out.length() == 0 && System.nanoTime() - spokeNanos > PING_NANOS) out.command("PING");
    send(nextChunk());
    if (!changes.commits().isEmpty()) backoff.reset();
    else if (position.highest() <= backlog.end() && position.nextMarker() == 0) idle();
  }

  /** Takes what was encoded, and accounts for it. */
  private byte[] nextChunk() {
    boolean passes = marker != 0 && sentTs >= markerTs && cursor.equals(CommitCursor.NONE);
    // A replica answers GETACK with the offset before that command.
    long markerOffset = backlog.end() + out.length();
    if (passes && position.isWaitedFor()) out.command("REPLCONF", "GETACK", "*");
    byte[] chunk = out.take();
    if (chunk.length > 0) backlog.add(chunk, replica.acknowledgedOffset());
    position.advance(backlog.end());
    if (passes) {
      position.pass(marker, markerOffset);
      marker = 0;
    }
    return chunk;
  }

  /** A new marker ends the pause. */
  private void idle() throws IOException {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(backoff.nextMillis()));
    if (Thread.currentThread().isInterrupted()) throw ClusterLink.interrupted();
  }

  /** The replica stays correct while it follows, since expiries arrive as deletions; but on its own it would keep these fields for ever. */
  private void noteDroppedTtls(int db, byte[] key) {
    if (!problem.isEmpty()) return;
    problem = "TTLs of hash fields are not sent, first those of " + KeyUnits.printable(key) + " of database " + db
        + ": the fields expire only while the replica follows. If it is Redis 7.4 or later, set replication.rdb-dialect = redis74 and reconnect it";
    LOG.warn("replica {}:{}: {}", replica.host(), replica.port(), problem);
  }

  /** A replica that is a VertiKV finds that out by itself, and its operator may have accepted it there. */
  private void noteOmission(String what) {
    if (!omission.isEmpty() || replica.isVertikv()) return;
    omission = what;
    LOG.warn("replica {}:{}: {}", replica.host(), replica.port(), what);
  }

  /** False: it is back, and what it has missed is not here any more. */
  private boolean resume(Gone gone) throws IOException {
    // Who neither listens nor acknowledges is a tool that only wanted the file.
    boolean expected = resumable && (replica.port() != 0 || replica.acknowledgedOffset() > 0);
    replica.close(false);
    replica = null;
    position.enter(ReplicationOffsets.State.AWAY);
    try {
      Return back = returns.poll(expected ? RETURN_SECONDS : 0, TimeUnit.SECONDS);
      if (back == null) throw gone;
      replica = back.connection;
      Optional<List<byte[]>> missed = backlog.behind(back.offset);
      if (missed.isEmpty()) return false;
      LOG.info("replica {} resumes at offset {}", replica.host(), back.offset);
      replica.onAcknowledged(position::acknowledge);
      say("+CONTINUE " + id + "\r\n");
      for (byte[] chunk : missed.get()) send(chunk);
      return true;
    } catch (InterruptedException stopped) {
      throw ClusterLink.interrupted();
    }
  }

  private void say(String text) throws IOException { send(text.getBytes(StandardCharsets.US_ASCII)); }

  /** Returns when there is room for more. */
  private void send(byte[] bytes) throws IOException {
    long beganNanos = System.nanoTime();
    if (bytes.length > 0) spokeNanos = beganNanos;
    for (long unsent = handOver(bytes); unsent > UNSENT_BYTES_MAX; unsent = handOver(NOTHING)) {
      if (System.nanoTime() - beganNanos > STUCK_NANOS_MAX) throw new Gone("it does not read its connection");
      if (online) position.enter(ReplicationOffsets.State.STALLED);
      ClusterLink.pause(DRAIN_MILLIS);
    }
    if (online) position.enter(ReplicationOffsets.State.READING);
  }

  private long handOver(byte[] bytes) throws IOException {
    BlockingQueue<Long> told = new ArrayBlockingQueue<>(1);
    replica.send(bytes, told::add);
    try {
      long unsent = told.take();
      if (unsent < 0) throw new Gone("its connection has ended");
      return unsent;
    } catch (InterruptedException stopped) {
      throw ClusterLink.interrupted();
    }
  }
}
