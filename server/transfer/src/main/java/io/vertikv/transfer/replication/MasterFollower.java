package io.vertikv.transfer.replication;

import io.vertikv.redis.rdb.ByteSource;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.resp.replication.RedisReplication.LinkState;
import io.vertikv.transfer.copy.Applier;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CommandStream;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.standby.Ancestry;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows one master, on a thread of its own: a full copy, then its writes, and after a broken connection from where it was. How far it has come and
 * what it has left out are committed with the writes ({@link FollowCheckpoint}), so another node can go on from there.
 */
final class MasterFollower {
  private static final Logger LOG = LoggerFactory.getLogger(MasterFollower.class);
  private static final long RETRY_MILLIS = 1_000;
  private static final long STUCK_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
  /** A larger block is applied while it arrives, because it may not fit into memory. */
  private static final long BLOCK_BYTES_MAX = 32 << 20;
  /** While the stream leaves no gap, stale keys are copied so often. */
  private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long LOOK_MILLIS = 2;
  private static final int KEYS_NAMED_MAX = 10;

  /** @param certain the master had no more than that at the switch */
  record Goal(long offset, boolean certain) {}

  private final ReplicationService.Host node;
  private final Following source;
  private final Thread thread;
  private final Losses losses = new Losses();
  private final StaleKeys stale = new StaleKeys(losses, this::keysOf);
  private volatile MasterShard shard;
  private volatile LinkState state = LinkState.CONNECTING;
  private volatile MasterConnection connection;
  /** As {@link #state}, but it changes before the other nodes are told, and the state after. */
  private volatile boolean linked;
  /** Our data is neither what it was nor a state of the master. */
  private volatile boolean partial;
  /** Our data has been a state of the master. */
  private volatile boolean followed;
  /** Why it was ended from outside; null if it was not. */
  private volatile String abandoned;
  private volatile String identity = "";
  /** As of the last connection; empty until the master has answered. */
  private volatile Ancestry ancestry;
  private volatile String replicationId;
  private volatile long offset;
  /** The master's offset of the connection's first byte. */
  private volatile long origin;
  private volatile String problem = "";
  /** The offset at which this cluster last refused the stream; -1 if it has not. */
  private long stalledAt = -1;
  /** The last checkpoint whose outcome is reflected in {@link #stale} and {@link #losses}. */
  private String ownCheckpoint;
  private String reportedCheckpoint;
  private long settledNanos;
  /** To the master, for questions between its writes. */
  private ClusterLink questions;

  /** @param ancestry as the order has found it */
  MasterFollower(ReplicationService.Host node, Following source, MasterShard shard, Ancestry ancestry) {
    this.ancestry = ancestry;
    this.node = node;
    this.source = source;
    this.shard = shard;
    thread = Thread.ofPlatform().daemon().name("follower of " + shard.master()).unstarted(this::run);
  }

  void start() { thread.start(); }

  RedisReplication.MasterLink status() {
    MasterConnection open = connection;
    String said = Stream.of(abandoned == null ? problem : abandoned, losses()).filter(text -> !text.isEmpty())
        .collect(Collectors.joining("; "));
    return new RedisReplication.MasterLink(shard.master().host(), shard.master().port(),
        abandoned == null ? state : LinkState.FAILED, offset, readOffset(), open == null ? 0 : open.silentMillis(),
        losses.count(), identity + ancestry.text(), said);
  }

  boolean isLinked() { return linked; }

  /** Our data is a state of the master. */
  boolean hasWholeCopy() { return followed && !partial; }

  Ancestry ancestry() { return status().state() == LinkState.FAILED ? Ancestry.NONE : ancestry; }

  String upstream() { return replicationId == null ? FollowRecord.UNKNOWN : Lineage.upstream(replicationId); }

  String losses() { return losses.summary(); }

  private long readOffset() {
    MasterConnection open = connection;
    return open == null || state != LinkState.CONNECTED ? offset : Math.max(offset, origin + open.bytesReceived());
  }

  private void run() {
    try {
      while (state != LinkState.FAILED) {
        try {
          follow();
        } catch (IOException failure) {
          if (thread.isInterrupted()) return;
          if (failure instanceof Refusal && state == LinkState.CONNECTED) stalledAt = offset;
          failed(failure.getMessage(), failure instanceof Refusal refusal
              && Stream.of(ErrorKind.NO_LEASE, ErrorKind.CHECKPOINT, ErrorKind.LOOP).anyMatch(refusal::is));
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

  /** @param forGood a new full copy could replace what clients have written since, or erase its own source */
  private void failed(String why, boolean forGood) {
    if (!problem.equals(why))
      LOG.warn("master {}: {}; {}", shard.master(), why, forGood ? "it is not followed any more" : "trying again");
    problem = String.valueOf(why);
    state = forGood ? LinkState.FAILED : LinkState.CONNECTING;
    if (!linked) return;
    linked = false;
    try (ClusterLink cluster = new ClusterLink(node.cluster())) {
      source.publish(cluster);
    } catch (IOException failure) {
      LOG.debug("the broken link is left to the next heartbeat: {}", failure.toString());
    }
  }

  private void follow() throws IOException {
    shard = source.locate(shard);
    try (MasterConnection master = new MasterConnection(shard.master(), node.scratch());
        Applier applier = new Applier(node.cluster(), shard.name(), stale);
        ClusterLink cluster = new ClusterLink(node.cluster());
        ClusterLink asking = new ClusterLink(shard.master(), Duration.ofMillis(MasterInfo.QUESTION_MILLIS))) {
      connection = master;
      questions = asking;
      FollowCheckpoint known = resumable(applier, source.leaseTs(cluster));
      identity = Ancestry.identity(cluster);
      Ancestry told = Lineage.through(shard.master(), false);
      if (!told.isEmpty()) descend(told, cluster);
      if (thread.isInterrupted()) throw ClusterLink.interrupted();
      MasterConnection.Start start = master.begin(node.port(), known == null ? null : known.replicationId(),
          known == null ? 0 : known.offset());
      descend(Lineage.namedIn(start.replicationId()).then(told), cluster);
      LeaseKeeper lease = source.claim(cluster);
      lease.check();
      // A former follower can move it until it notices the claim, which may have waited a minute for its loads.
      if (!cluster.checkpoint(shard.name()).equals(applier.checkpoint()))
        throw new IOException("the checkpoint has moved while this node took over");
      LOG.info("master {}: {} at offset {}", shard.master(), start.full() ? "a full copy begins" : "going on",
          start.offset());
      if (start.full() || stalledAt != start.offset()) problem = "";
      CommandStream stream = new CommandStream(master.source(), start.full() ? 0 : known.db(),
          () -> MasterInfo.isRedis(asking));
      if (start.full()) copy(master.source(), stream, applier);
      else stale.distrustCopies();
      replicationId = start.replicationId();
      origin = start.offset() - master.source().position();
      try {
        replay(master, stream, applier, cluster, lease);
      } finally {
        ownCheckpoint = applier.checkpoint();
      }
    } finally {
      connection = null;
    }
  }

  /** Announces the ancestry, so that no server in it begins to follow this cluster. @throws Refusal LOOP */
  private void descend(Ancestry found, ClusterLink cluster) throws IOException {
    found.refuseLoop(Ancestry.namesOf(cluster), shard.master().toString());
    ancestry = found;
    source.announce(cluster);
  }

  /** Null if a full copy is needed. */
  private FollowCheckpoint resumable(Applier applier, long leaseTs) throws IOException {
    FollowCheckpoint known = FollowCheckpoint.parse(applier.checkpoint()).orElse(null);
    if (known == null || known.leaseTs() != leaseTs) return null;
    if (applier.checkpoint().equals(ownCheckpoint)) return known;
    // Its writer has ended before it could repair or name what had failed.
    if (known.stale() || applier.lastCommitHadFailures()) return null;
    losses.reset(known.losses(), known.lostNames());
    return known;
  }

  private void copy(ByteSource bytes, CommandStream stream, Applier applier) throws IOException {
    state = LinkState.SYNC;
    int trailingBytes = FullCopy.awaitFile(bytes);
    // As Redis does, the old data stays until there is new.
    partial = true;
    offset = 0;
    stalledAt = -1;
    losses.reset(0, "");
    stale.clear();
    applier.add(List.of(), LeaseKeeper.newName("copy"));
    applier.flush();
    source.beginCopy();
    try (FollowLoad load = source.beginLoad(shard)) {
      shard.clear(load.cluster());
      FullCopy.store(bytes, load.cluster(), node.scratch(), shard, stream, losses);
    }
    bytes.next(trailingBytes);
    LOG.info("master {}: the full copy is complete, {} bytes", shard.master(), bytes.position());
  }

  /** Ends only by an exception, which is also how the {@link Spool} tells the end of the connection. */
  private void replay(MasterConnection master, CommandStream stream, Applier applier, ClusterLink cluster,
      LeaseKeeper lease) throws IOException {
    reportedCheckpoint = null;
    boolean first = true;
    for (List<WriteCommand> transaction = List.of();; transaction = stream.next(BLOCK_BYTES_MAX), first = false) {
      long at = origin + master.source().position();
      String position = FollowCheckpoint.position(lease.ts(), replicationId, at, stream.db());
      if (stream.isInBlock()) position += " in a block";
      stale.reach(at);
      applier.add(ours(transaction, position, applier), position);
      boolean due = stale.isUnverified() || !stale.isEmpty() && System.nanoTime() - settledNanos > SETTLE_NANOS;
      if (first || due || stream.wasAsked() || !master.source().isReady()) settle(master, applier);
      lease.check();
      progress(applier.checkpoint(), master, stream.wasAsked(), cluster);
    }
  }

  /** Commits what was added and copies the keys that wait. If the master does not give them, it tries again until more writes arrive. */
  private void settle(MasterConnection master, Applier applier) throws IOException {
    applier.flush();
    stale.committed();
    // Marks the checkpoint before a copy is written, or notes the losses.
    applier.flush();
    while (stale.waitingCount() > 0) {
      try {
        try (FollowLoad load = source.beginLoad(shard)) {
          KeyCopier.copy(stale, shard, replicationId, load.cluster(), node::wallMillis);
        }
        problem = "";
        stale.committed();
        applier.flush();
        // Keys that were lost or copied may leave the checkpoint as it was.
        reportedCheckpoint = null;
      } catch (IOException failure) {
        if (thread.isInterrupted() || failure instanceof Refusal refusal && refusal.is(ErrorKind.CHECKPOINT))
          throw failure;
        String why = stale.waitingCount() + " keys wait for a copy: " + failure.getMessage();
        if (!problem.equals(why)) LOG.warn("master {}: {}", shard.master(), why);
        problem = why;
        if (master.source().isReady() || master.hasEnded()) break;
        ClusterLink.pause(RETRY_MILLIS);
      }
    }
    settledNanos = System.nanoTime();
  }

  /** The offset stands still while keys wait for a copy: what is acknowledged is here. */
  private void progress(String checkpoint, MasterConnection master, boolean asked, ClusterLink cluster)
      throws IOException {
    if (checkpoint.equals(reportedCheckpoint) || stale.waitingCount() > 0) return;
    reportedCheckpoint = checkpoint;
    FollowCheckpoint committed = FollowCheckpoint.parse(checkpoint).orElse(null);
    if (committed == null) return;
    offset = committed.offset();
    master.committed(offset, asked);
    partial = false;
    followed = true;
    if (state == LinkState.CONNECTED || offset == stalledAt) return;
    source.endCopy();
    linked = true;
    source.publish(cluster);
    problem = "";
    state = LinkState.CONNECTED;
  }

  /** A flush at one master of a cluster holds for its own slots. */
  private List<WriteCommand> ours(List<WriteCommand> transaction, String position, Applier applier)
      throws IOException {
    if (shard.slots() == null) return transaction;
    List<WriteCommand> ours = new ArrayList<>();
    for (int i = 0; i < transaction.size(); i++) {
      WriteCommand command = transaction.get(i);
      if (command.name().equals("FLUSHALL") || command.name().equals("FLUSHDB")) {
        if (!ours.isEmpty()) applier.add(List.copyOf(ours), position + " before " + i);
        ours.clear();
        applier.flush();
        stale.distrustCopies();
        try (FollowLoad load = source.beginLoad(shard)) {
          shard.clearSlots(load.cluster(), db -> db == command.db() || command.name().equals("FLUSHALL"));
        }
      } else if (shard.brings(command)) {
        ours.add(command);
      }
    }
    return ours;
  }

  private List<Key> keysOf(WriteCommand command) throws IOException {
    List<Key> keys = new ArrayList<>();
    for (RespReply name : ReplyParts.items(questions.call("COMMAND", "GETKEYS", command.words())))
      keys.add(new Key(command.db(), ReplyParts.bytes(name)));
    return keys;
  }

  /** Waits until all is committed that the master has now; if that does not say, all that has arrived. Blocks. */
  Goal catchUp() throws InterruptedIOException {
    if (partial || !followed || status().state() == LinkState.FAILED) return new Goal(offset, false);
    Optional<MasterInfo> said = MasterInfo.ask(shard.master(), replicationId);
    MasterConnection open = connection;
    boolean connected = state == LinkState.CONNECTED && open != null && !open.hasEnded();
    boolean certain = said.map(info -> info.speaksOf(replicationId, connected)).orElse(connected);
    long marker = said.map(MasterInfo::marker).orElse(0L);
    while (true) {
      long goal = Math.max(readOffset(), said.map(MasterInfo::offset).orElse(0L));
      // A VertiKV whose feed lags does not know yet at which offset its commits will end.
      boolean early = said.isPresent() && said.get().sentMarker(replicationId).orElse(marker) < marker;
      if (!reach(goal) || !early) return new Goal(goal, certain && !early);
      said = MasterInfo.ask(shard.master(), replicationId).filter(info -> info.sentMarker(replicationId).isPresent());
      certain = said.isPresent();
    }
  }

  /** False: the follower is stuck before this offset. */
  private boolean reach(long goal) throws InterruptedIOException {
    long movedNanos = System.nanoTime();
    for (long seen = offset; offset < goal; ClusterLink.pause(LOOK_MILLIS)) {
      // One command, or the copy of one key, may take long.
      boolean working = problem.isEmpty() && abandoned == null && readOffset() > offset;
      if (seen != offset || working) movedNanos = System.nanoTime();
      else if (System.nanoTime() - movedNanos >= STUCK_NANOS_MAX) return false;
      seen = offset;
    }
    return true;
  }

  /** After {@link #join}; empty if everything is here. */
  List<String> missing(Goal goal) {
    return Stream.of(gap(goal), losses(), stale.waitingCount() == 0
        ? ""
        : stale.waitingCount() + " keys were not copied: " + stale.waiting().stream().limit(KEYS_NAMED_MAX)
            .map(StaleKeys::shown).collect(Collectors.joining(", ")))
        .filter(text -> !text.isEmpty()).toList();
  }

  private String gap(Goal goal) {
    if (partial) return "the full copy of " + shard.master() + " is incomplete";
    if (abandoned != null) return abandoned;
    if (state == LinkState.FAILED) return problem;
    if (!followed) return "nothing was copied from " + shard.master() + (problem.isEmpty() ? "" : ": " + problem);
    if (offset < goal.offset)
      return goal.offset - offset + " bytes of the writes of " + shard.master() + " are missing";
    return goal.certain
        ? ""
        : "the last writes of " + shard.master()
            + " may be missing: the connection has broken, and the master does not report the offset of its stream";
  }

  /** Ends it for good. Does not block. */
  void abandon(String why) {
    LOG.warn("master {}: {}; it is not followed any more", shard.master(), why);
    abandoned = why;
    interrupt();
  }

  /** Does not block. */
  void interrupt() {
    thread.interrupt();
    MasterConnection open = connection;
    try {
      if (open != null) open.close();
    } catch (IOException failure) {
      LOG.warn("the connection with {} was not closed: {}", shard.master(), failure.toString());
    }
  }

  /** After {@link #interrupt}: returns when nothing more is written. */
  void join() throws InterruptedException {
    thread.join();
  }

  /** @param endNanos by {@link System#nanoTime} */
  void joinUntil(long endNanos) throws InterruptedException {
    TimeUnit.NANOSECONDS.timedJoin(thread, endNanos - System.nanoTime());
  }

  /** After {@link #join}: no follower is to go on from here. Blocks. */
  void forget() throws IOException {
    try (Applier applier = new Applier(node.cluster(), shard.name(), losses::add)) {
      applier.finish();
    }
  }
}
