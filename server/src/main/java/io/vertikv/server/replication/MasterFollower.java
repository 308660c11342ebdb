package io.vertikv.server.replication;

import io.vertikv.resp.rdb.ByteSource;
import io.vertikv.resp.rdb.RdbReader;
import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.resp.replication.RedisReplication.LinkState;
import io.vertikv.resp.type.ValueType;
import io.vertikv.resp.type.WriteCommand;
import io.vertikv.server.copy.BulkLoader;
import io.vertikv.server.copy.ClusterLink;
import io.vertikv.server.copy.CommandStream;
import io.vertikv.server.copy.LeaseKeeper;
import io.vertikv.server.copy.Refusal;
import io.vertikv.server.copy.Replayer;
import io.vertikv.server.copy.ReplyParts;
import io.vertikv.server.copy.RespInput;
import io.vertikv.server.copy.RespLink;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows one master, on a thread of its own: a full copy, then its writes, and after a broken connection from where it was. How far it has come is
 * committed with the writes, so another node can go on from there.
 *
 * <pre>
 * checkpoint: timestamp of the lease | replication id | offset | database, with spaces between; anything else while the copy is not whole
 * </pre>
 */
final class MasterFollower {
  private static final Logger LOG = LoggerFactory.getLogger(MasterFollower.class);
  private static final Pattern CHECKPOINT = Pattern.compile("(\\d+) (\\S+) (\\d+) (\\d+)");
  private static final Pattern MASTER_OFFSET = Pattern.compile("master_repl_offset:(\\d{1,18})");
  private static final String END_MARK = "$EOF:";
  private static final long RETRY_MILLIS = 1_000;
  private static final int LOADERS = 2;
  private static final int LOSSES_LOGGED = 1_000;
  private static final int QUESTION_MILLIS = 3_000;
  private static final long STUCK_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
  private static final long LOOK_MILLIS = 2;

  /** What it needs of the {@link Following} that it is part of. */
  interface Source {
    /** That keeps expired keys. Blocks. */
    LeaseKeeper lease() throws IOException;

    /** Who is the shard's master now. Blocks. */
    MasterShard locate(MasterShard shard) throws IOException;
  }

  private final ReplicationService.Host node;
  private final Source source;
  private final Thread thread;
  private final AtomicLong losses = new AtomicLong();
  private volatile MasterShard shard;
  private volatile LinkState state = LinkState.CONNECTING;
  private volatile MasterConnection connection;
  /** Our data is neither what it was nor a state of the master. */
  private volatile boolean partial;
  /** Our data has been a state of the master. */
  private volatile boolean followed;
  private volatile long offset;
  /** The master's offset of the connection's first byte. */
  private volatile long origin;
  private volatile String problem = "";
  private volatile String lastLoss = "";
  private String lastCheckpoint;

  MasterFollower(ReplicationService.Host node, Source source, MasterShard shard) {
    this.node = node;
    this.source = source;
    this.shard = shard;
    thread = Thread.ofPlatform().daemon().name("follower of " + shard.master()).unstarted(this::run);
  }

  void start() { thread.start(); }

  RedisReplication.MasterLink status() {
    MasterConnection open = connection;
    String said = problem.isEmpty() && losses.get() > 0
        ? losses + " things were left out, the last: " + lastLoss
        : problem;
    return new RedisReplication.MasterLink(shard.master().host(), shard.master().port(), state, offset, readOffset(),
        open == null ? 0 : open.silentMillis(), said);
  }

  private long readOffset() {
    MasterConnection open = connection;
    return open == null || state != LinkState.CONNECTED ? offset : origin + open.bytesReceived();
  }

  private void run() {
    try {
      while (state != LinkState.FAILED) {
        try {
          follow();
        } catch (IOException failure) {
          if (thread.isInterrupted()) return;
          failed(failure.getMessage(),
              failure instanceof Refusal refusal && (refusal.is("NOLEASE") || refusal.is("CHECKPOINT")));
        }
        Thread.sleep(RETRY_MILLIS);
      }
    } catch (InterruptedException stopped) {
      thread.interrupt();
    } catch (RuntimeException defect) {
      LOG.error("following {} has failed", shard.master(), defect);
      failed(defect.toString(), true);
    }
  }

  /** @param forGood somebody else has taken over, or ended it: a new full copy could replace what clients have written since */
  private void failed(String why, boolean forGood) {
    if (!problem.equals(why))
      LOG.warn("master {}: {}; {}", shard.master(), why, forGood ? "it is not followed any more" : "trying again");
    problem = String.valueOf(why);
    state = forGood ? LinkState.FAILED : LinkState.CONNECTING;
  }

  private void lost(String what) {
    lastLoss = what;
    if (losses.incrementAndGet() <= LOSSES_LOGGED) LOG.warn("left out of {}: {}", shard.master(), what);
  }

  private void follow() throws IOException {
    shard = source.locate(shard);
    try (MasterConnection master = new MasterConnection(shard.master(), node.scratch());
        Replayer replayer = new Replayer(node.cluster(), shard.name(), this::lost);
        ClusterLink cluster = new ClusterLink(node.cluster())) {
      connection = master;
      LeaseKeeper lease = source.lease();
      lease.check();
      Matcher known = CHECKPOINT.matcher(replayer.checkpoint());
      boolean resumes = known.matches() && known.group(1).equals("" + lease.ts());
      if (thread.isInterrupted()) throw ClusterLink.interrupted();
      MasterConnection.Start start = master.begin(node.port(), resumes ? known.group(2) : null,
          resumes ? Long.parseLong(known.group(3)) : 0);
      CommandStream stream = new CommandStream(master.source(), start.full() ? 0 : Integer.parseInt(known.group(4)));
      LOG.info("master {}: {} at offset {}", shard.master(), start.full() ? "a full copy begins" : "going on",
          start.offset());
      problem = "";
      if (start.full()) copy(master.source(), stream, replayer, cluster);
      origin = start.offset() - master.source().position();
      String history = lease.ts() + " " + start.replicationId() + " ";
      List<WriteCommand> transaction = List.of();
      do {
        long at = origin + master.source().position();
        replayer.add(ours(transaction, replayer, cluster), history + at + " " + stream.db());
        if (state != LinkState.CONNECTED || stream.wasAsked() || !master.source().isReady()) replayer.flush();
        lease.check();
        progress(replayer.checkpoint(), master, stream.wasAsked());
        transaction = stream.next();
      } while (transaction != null);
    } finally {
      connection = null;
    }
  }

  private void progress(String checkpoint, MasterConnection master, boolean asked) {
    if (checkpoint.equals(lastCheckpoint) && state == LinkState.CONNECTED) return;
    lastCheckpoint = checkpoint;
    Matcher committed = CHECKPOINT.matcher(checkpoint);
    if (!committed.matches()) return;
    offset = Long.parseLong(committed.group(3));
    master.committed(offset, asked);
    partial = false;
    followed = true;
    state = LinkState.CONNECTED;
  }

  /** What one master of a cluster does to all keys holds for its own. */
  private List<WriteCommand> ours(List<WriteCommand> transaction, Replayer replayer, ClusterLink cluster)
      throws IOException {
    if (shard.slots() == null) return transaction;
    List<WriteCommand> ours = new ArrayList<>();
    for (WriteCommand command : transaction) {
      if (command.name().equals("FLUSHALL") || command.name().equals("FLUSHDB")) {
        replayer.flush();
        shard.clearKeys(cluster);
        ours.clear();
      } else if (shard.bringsFunctions() || !command.name().equals("FUNCTION")) {
        ours.add(command);
      }
    }
    return ours;
  }

  private void copy(ByteSource bytes, CommandStream stream, Replayer replayer, ClusterLink cluster) throws IOException {
    state = LinkState.SYNC;
    RespInput in = new RespInput(bytes);
    in.skipEmptyLines();
    String announcement = in.line();
    if (!announcement.startsWith("$")) throw new ProtocolException("the master sends no data, but: " + announcement);
    // As Redis does, the old data stays until there is new.
    partial = true;
    offset = 0;
    losses.set(0);
    replayer.add(List.of(), LeaseKeeper.newName("copy"));
    replayer.flush();
    shard.clear(cluster);
    try (BulkLoader loader = new BulkLoader(node.cluster(), LOADERS, this::lost)) {
      RdbReader.read(bytes, new Copy(loader, stream));
      if (announcement.startsWith(END_MARK)) bytes.next(announcement.length() - END_MARK.length());
      loader.finish();
    }
    LOG.info("master {}: the full copy is whole, {} bytes", shard.master(), bytes.position());
  }

  private final class Copy implements RdbReader.Listener {
    private final BulkLoader loader;
    private final CommandStream stream;

    Copy(BulkLoader loader, CommandStream stream) {
      this.loader = loader;
      this.stream = stream;
    }

    @Override
    public boolean wants(int db, byte[] key, ValueType type, long expireAtMillis) { return true; }

    @Override
    public void command(WriteCommand command) {
      try {
        if (command.db() != WriteCommand.NO_DATABASE || !stream.learn(command) && shard.bringsFunctions())
          loader.add(command);
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }

    @Override
    public void lost(String what) { MasterFollower.this.lost(what); }

    @Override
    public void field(String name, String value) {
      if (name.equals("repl-stream-db") && value.matches("\\d{1,9}")) stream.select(Integer.parseInt(value));
    }
  }

  /**
   * Waits until all is committed that the master has now; if that does not say, all that has arrived. Blocks.
   *
   * @return what is missing; empty: nothing
   */
  Optional<String> catchUp() throws InterruptedIOException {
    if (partial) return Optional.of("the full copy of " + shard.master() + " is not whole");
    if (state == LinkState.FAILED) return Optional.of(problem);
    if (!followed) return Optional.empty();
    long said = masterOffset();
    MasterConnection open = connection;
    boolean known = said != 0 || state == LinkState.CONNECTED && open != null && !open.hasEnded();
    long goal = Math.max(readOffset(), said);
    long movedNanos = System.nanoTime();
    for (long seen = offset; offset < goal && System.nanoTime() - movedNanos < STUCK_NANOS_MAX; ClusterLink
        .pause(LOOK_MILLIS)) {
      if (seen != offset) movedNanos = System.nanoTime();
      seen = offset;
    }
    if (offset < goal) return Optional.of(goal - offset + " bytes of the writes of " + shard.master() + " are missing");
    return known
        ? Optional.empty()
        : Optional.of("the last writes of " + shard.master()
            + " may be missing: the connection has broken, and it does not say how far it is");
  }

  /** 0: it does not say. */
  private long masterOffset() {
    try (RespLink link = shard.master().open(QUESTION_MILLIS)) {
      Matcher said = MASTER_OFFSET.matcher(ReplyParts.text(link.call("INFO", "replication")));
      return said.find() ? Long.parseLong(said.group(1)) : 0;
    } catch (IOException silent) {
      LOG.warn("master {} does not say how far it is: {}", shard.master(), silent.getMessage());
      return 0;
    }
  }

  /** Returns when nothing more is written. Blocks. */
  void stop() throws IOException, InterruptedException {
    thread.interrupt();
    MasterConnection open = connection;
    if (open != null) open.close();
    thread.join();
  }

  /** Behind {@link #stop}: nobody is to go on from here. Blocks. */
  void forget() throws IOException {
    try (Replayer replayer = new Replayer(node.cluster(), shard.name(), this::lost)) {
      replayer.finish();
    }
  }
}
