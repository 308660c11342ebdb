package io.vertikv.transfer.standby;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.resp.replication.RedisReplication.MasterLogin;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Backoff;
import io.vertikv.store.version.Feature;
import io.vertikv.transfer.backup.BackupHandover;
import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.IncompleteSpans;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.TimelinePosition;
import io.vertikv.transfer.copy.WriterToken;
import io.vertikv.transfer.standby.ClusterRole.Phase;
import io.vertx.core.json.JsonObject;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread of the node that owns the role: it does what the phase asks for, until the role has another writer. */
final class StandbyWorker {
  private static final Logger LOG = LoggerFactory.getLogger(StandbyWorker.class);
  private static final long PAUSE_MILLIS_MIN = 5;
  private static final long PAUSE_MILLIS_MAX = 100;
  private static final long RETRY_MILLIS = 250;
  /** Each attempt logs in at the primary, so a lasting failure would fill its audit log. */
  private static final long FOLLOW_RETRY_MILLIS_MAX = 5_000;
  /** Each attempt reads all data. */
  private static final long COPY_RETRY_MILLIS = 10_000;
  /** The primary is asked to yield when a round of catching up takes less. */
  private static final long NEAR_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long SWITCH_SECONDS_MAX = 60;

  private final StandbyNode node;
  private final long token;
  /** Begins as {@link #token}. If the first copy has spent that, the worker ends with the copy, and the next one draws its own. */
  private final WriterToken ofCopy;
  /** The latest token of the copy and the one before it, either of which the watch may have read. */
  private volatile List<Long> served;
  private final PeerCluster peer;
  private final ClusterLink own;
  private final ClusterLink other;
  private final AppliedFeed applied;
  private final PrimaryLookout lookout;
  private final CopyRuntime runtime;
  /** Null before the start. Only the watch uses it. */
  private CopyRuntime.Task thread;
  private volatile ClusterRole role;
  private volatile String problem = "";
  private volatile long copiedBytes;
  /** Null until there is a copy to follow from. */
  private FeedFollower feed;
  private StandbyReporter reporter;
  private final Backoff backoff = new Backoff(PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX);
  /** The primary's table of users, as it was copied last. */
  private Bytes users = Bytes.of(new byte[0]);
  private long workedNanos;
  private long switchover;
  private long switchDeadlineNanos;

  StandbyWorker(StandbyNode node, ClusterRole claimed) {
    this.node = node;
    runtime = node.runtime();
    workedNanos = runtime.nanoTime();
    role = claimed;
    token = claimed.writer();
    ofCopy = new WriterToken(runtime, token, this::renewToken);
    served = List.of(token);
    peer = PeerCluster.of(node, () -> role);
    own = new ClusterLink(node.writingAs(token), StandbyNode.PATIENCE);
    other = new ClusterLink(peer, Duration.ZERO);
    applied = new AppliedFeed(node, token, this::markPartial);
    lookout = new PrimaryLookout(peer, this::hasAdopted);
  }

  void start() { thread = runtime.start("standby", this::run); }

  /** It needs no waiting for: the fence refuses its writes once another worker has begun. */
  void stop() {
    thread.interrupt();
  }

  boolean serves(ClusterRole stored) { return served.contains(stored.writer()) && thread.isAlive(); }

  /** The latest failure, until a step succeeds; empty: none. */
  String problem() { return problem; }

  long copiedBytes() { return copiedBytes; }

  private void run() {
    try (own; other; applied; lookout; StandbyReporter started = new StandbyReporter(node, peer, () -> role)) {
      reporter = started;
      try {
        while (!Thread.currentThread().isInterrupted() && role.writer() == token && !ofCopy.isSpent(token)) tryStep();
      } finally {
        if (feed != null) feed.close();
      }
    } catch (IOException stopped) {
      LOG.debug("the standby's worker has ended: {}", stopped.toString());
    }
  }

  private void tryStep() throws IOException {
    try {
      // A newer role only waits for the next step: each change is a compare-and-set, and each write carries the token.
      role = node.knownRole();
      if (role.writer() != token) return;
      switch (role.phase()) {
        case COPYING -> copy();
        case FOLLOWING -> follow();
        case SWITCHING -> takeOver();
        case YIELDED -> awaitDecision();
        case PRIMARY -> throw new IllegalStateException("a primary has no writer");
      }
      if (!problem.isEmpty()) LOG.info("the standby goes on");
      problem = "";
      workedNanos = runtime.nanoTime();
    } catch (IOException | RuntimeException failure) {
      if (Thread.currentThread().isInterrupted()) return;
      if (failure instanceof Refusal refusal
          && (refusal.is(ErrorKind.ROLE_CHANGED) || refusal.is(ErrorKind.READ_ONLY))) {
        // The watch brings the new role.
        runtime.pause(RETRY_MILLIS);
        return;
      }
      String why = StandbyPulse.shortened(switch (failure) {
        case EOFException _ -> "the connection was closed";
        case IOException expected -> expected.getMessage();
        default -> failure.toString();
      });
      if (!why.equals(problem))
        LOG.warn("the standby is interrupted: {}", why, failure instanceof IOException ? null : failure);
      problem = why;
      other.close();
      runtime.pause(retryMillis());
    }
  }

  /** A tenth of the interruption so far, which adds little to a failover. During a switchover, clients wait. */
  private long retryMillis() {
    if (role.phase() != Phase.FOLLOWING) return role.phase() == Phase.COPYING ? COPY_RETRY_MILLIS : RETRY_MILLIS;
    long interruptedMillis = TimeUnit.NANOSECONDS.toMillis(runtime.nanoTime() - workedNanos);
    return Math.clamp(interruptedMillis / 10, RETRY_MILLIS, FOLLOW_RETRY_MILLIS_MAX);
  }

  private void become(ClusterRole next) throws IOException { role = role.replaceBy(next, node); }

  private void markPartial(boolean partial) throws IOException {
    if (role.isPartial() != partial && applied.position().ts() >= role.wholeFromTs()) {
      if (!partial) IncompleteSpans.end(own);
      become(role.partial(partial));
    }
    // A span is open only while the role is partial. An earlier try may have failed between the two changes.
    if (partial) beginSpan();
  }

  private void markPartialUntil(long ts) throws IOException {
    if (ts <= applied.position().ts()) return;
    if (ts > role.wholeFromTs()) become(role.partialUntil(ts));
    beginSpan();
  }

  /** A node of release 1.0.0 may take over the work, and would never end the span. */
  private void beginSpan() throws IOException {
    if (node.frontEnd().supports(Feature.RESTORE_MARK)) IncompleteSpans.begin(own);
  }

  private FeedFollower feed() throws IOException {
    if (feed == null) {
      FeedReader reader = new FeedReader(peer, FeedLeases.name(BackupMarks.clusterId(own)), node.scratch());
      feed = new FeedFollower(node, reader, applied, this::markPartialUntil);
    }
    return feed;
  }

  private void copy() throws IOException {
    learnAncestry();
    learnAddresses();
    reporter.reached(0);
    LOG.info("the copy of {} begins", role.addresses());
    new FirstCopy(node, node.cluster().under(ofCopy), peer, bytes -> copiedBytes = bytes).run();
    // With a new token, so that no repeated REPLAY of the copy arrives after a later commit.
    become(role.following().ownedBy(node));
    LOG.info("the copy of {} is complete, {} bytes", role.addresses(), copiedBytes);
  }

  /** On any thread of the copy. A failure makes the copy begin again, so this is as patient as the copy's writes. */
  private long renewToken() throws IOException {
    ClusterRole next = role.ownedBy(node);
    served = List.of(role.writer(), next.writer());
    role = role.replaceBy(next, node, ClusterLink.PATIENCE);
    return next.writer();
  }

  private void learnAddresses() throws IOException {
    String nodes = PeerCluster.nodesOf(other, role.tls());
    if (!knowsAddresses(nodes)) become(role.learned(nodes));
  }

  private boolean knowsAddresses(String nodes) {
    return PeerCluster.split(role.learnedAddresses()).containsAll(PeerCluster.split(nodes));
  }

  /** Users are not in the change feed. */
  private void copyUsers() throws IOException {
    Bytes table = PrimaryLookout.usersOf(other);
    if (!table.equals(users)) own.call("STANDBY", "SETUSERS", table.array());
    users = table;
  }

  private boolean hasAdopted(PrimaryLookout.Facts facts) throws IOException {
    return facts.users().equals(users) && knowsAddresses(facts.addresses())
        && role.withAncestry(facts.ancestry()).ancestry().equals(role.ancestry())
        && !facts.ancestry().overlaps(Ancestry.namesOf(own));
  }

  /** The primary may have begun to follow a server. @throws Refusal LOOP: that server gets its data from here */
  private void learnAncestry() throws IOException {
    Ancestry names = Ancestry.namesOf(own);
    Ancestry found = Ancestry.through(other);
    if (found.overlaps(names)) {
      // A primary that has yielded names this cluster until it learns that the switchover is cancelled, which may be just now.
      ClusterRole primary = ClusterRole.read(other);
      if (primary.phase() == Phase.YIELDED && primary.peer().equals(BackupMarks.clusterId(own))) return;
      found = Ancestry.through(other);
    }
    found.refuseLoop(names, role.addresses());
    ClusterRole next = role.withAncestry(found);
    if (!next.ancestry().equals(role.ancestry())) become(next);
  }

  private void follow() throws IOException {
    // An earlier worker may have ended between its mark and a commit's first part, or after the last one.
    if (applied.position().commands() == 0) markPartial(false);
    boolean isDue = lookout.mustWorkerRead(!problem.isEmpty(), role.tls());
    if (isDue) learnAncestry();
    boolean busy = feed().advance(FeedFollower.NO_GOAL);
    reporter.reached(applied.position().ts());
    if (isDue) {
      copyUsers();
      learnAddresses();
      lookout.workerHasRead();
    }
    if (busy) backoff.reset();
    else runtime.pause(backoff.nextMillis());
  }

  /** The standby's side of a switchover. After a failure it begins again, until its time is up. */
  private void takeOver() throws IOException {
    if (switchover != role.switchover()) {
      switchover = role.switchover();
      switchDeadlineNanos = runtime.nanoTime() + TimeUnit.SECONDS.toNanos(SWITCH_SECONDS_MAX);
    }
    if (isLate()) {
      cancel(problem.isEmpty() ? "the standby has not caught up within " + SWITCH_SECONDS_MAX + " s" : problem);
      return;
    }
    applied.position().inFeed().check(other);
    FeedLeases.ensure(own, role.peer());
    prepareBackups();
    long beganNanos = runtime.nanoTime();
    if (!reach(other.now()) || runtime.nanoTime() - beganNanos > NEAR_NANOS || !askToYield()) return;
    long lastTs = other.now();
    if (!reach(lastTs)) return;
    if (applied.position().commands() == 0) markPartial(false);
    copyUsers();
    StandbyOrders.awaitClock(own, lastTs);
    // An operator may have promoted it again.
    if (ClusterRole.read(other).switchover() != switchover) {
      cancel("the primary has resumed its writes");
      return;
    }
    become(role.handedOver(TimelinePosition.now(own)));
    LOG.info("this cluster is the primary, with all commits of {}", role.addresses());
  }

  /** A schedule's incremental backups go on from the moment of the switchover. */
  private void prepareBackups() throws IOException {
    if (!node.frontEnd().supports(Feature.JOBS)) return;
    JsonObject schedule = new JsonObject(ReplyParts.text(own.call("JOB", "STATUS"))).getJsonObject("schedule");
    if (schedule != null && schedule.getLong("incrementalSeconds") > 0)
      BackupHandover.prepare(own, switchover, Duration.ofHours(schedule.getLong("keepHours")));
  }

  private boolean isLate() { return runtime.nanoTime() - switchDeadlineNanos > 0; }

  private boolean reach(long ts) throws IOException {
    while (applied.position().ts() < ts && !isLate()) feed().advance(ts);
    return applied.position().ts() >= ts;
  }

  private boolean askToYield() throws IOException {
    MasterLogin login = node.frontEnd().replication().login();
    String addresses = PeerCluster.ownAddresses(own, role);
    try {
      other.call("STANDBY", "YIELD", addresses, login.user(), login.password(),
          role.tls() ? List.of("TLS") : List.of());
      return true;
    } catch (Refusal refusal) {
      if (refusal.isPassing()) throw refusal;
      cancel("the primary says: " + refusal.getMessage());
      return false;
    }
  }

  private void cancel(String why) throws IOException {
    become(role.cancelling(StandbyPulse.shortened(why)));
    LOG.warn("the switchover is cancelled: {}", why);
    FeedLeases.drop(own, role.peer());
    BackupHandover.abandon(own, switchover);
  }

  /** The old primary's side. */
  private void awaitDecision() throws IOException {
    ClusterRole standby = ClusterRole.read(other);
    boolean same = standby.switchover() == role.switchover();
    if (same && standby.handover().ts() != 0) {
      FeedPosition.at(standby.handover()).store(own, node);
      FeedLeases.drop(own, role.peer());
      become(role.following());
      LOG.info("this cluster is the standby of {}", role.addresses());
    } else if (same && standby.phase() == Phase.SWITCHING) {
      runtime.pause(PAUSE_MILLIS_MAX);
    } else if (standby.phase() != Phase.PRIMARY && standby.peer().equals(BackupMarks.clusterId(own))) {
      become(role.primary());
      LOG.warn("the switchover is cancelled, and this cluster takes writes again");
    } else {
      throw new IOException("the other cluster has left the switchover by an operator's command. "
          + "Use ctl standby promote here, or ctl standby follow --force");
    }
  }
}
