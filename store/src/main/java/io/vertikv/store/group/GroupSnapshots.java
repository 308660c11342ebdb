package io.vertikv.store.group;

import io.vertikv.raft.RaftStatus;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipCodec;
import io.vertikv.raft.message.InstallSnapshot;
import io.vertikv.raft.message.SnapshotMark;
import io.vertikv.raft.ready.SnapshotNeed;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.snapshot.RegionPoint;
import io.vertikv.store.snapshot.RegionSource;
import io.vertikv.store.snapshot.RestoreOutcome;
import io.vertikv.store.snapshot.SendOutcome;
import io.vertikv.store.snapshot.SnapshotArrival;
import io.vertikv.store.snapshot.SnapshotBudget;
import io.vertikv.store.snapshot.SnapshotHost;
import io.vertikv.store.snapshot.SnapshotId;
import io.vertikv.store.snapshot.SnapshotReceiver;
import io.vertikv.store.snapshot.SnapshotSender;
import io.vertikv.store.snapshot.SnapshotStore;
import io.vertikv.store.snapshot.SnapshotTask;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ties the groups of one loop to the transfer of snapshots: what a leader's node needs is sent, what arrives is offered to
 * the node that it is for, and what that node wants is put in place. Only for its loop.
 */
public final class GroupSnapshots implements SnapshotHost, RequestDispatcher.RequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(GroupSnapshots.class);

  /** Where it lives; workers may block. */
  public record Environment(Loop loop, Executor workers, Transport transport, Engine engine, SnapshotStore store) {}

  /** What a state machine does while its state in the engine is replaced; on the loop but where it says otherwise. */
  public interface Replica {
    /**
     * First: frees the part of the snapshot's range that other replicas of this store have.
     *
     * @param made told once; false: it cannot be done now, and nothing else follows
     */
    default void makeRoom(RegionRecord wanted, Consumer<Boolean> made) { made.accept(true); }

    /** Stops using the state in the engine; {@code quiet} runs once nothing is under way there either. */
    void suspend(Runnable quiet);

    /**
     * On a worker, when the new state is in place: reads what is kept in memory of it. What comes back runs on the loop,
     * before the state machine is told of its new state. It is called again if it fails on a full disk.
     */
    Runnable reread();

    /** Nothing was replaced. */
    void resume();
  }

  /** The regions of this store. */
  public interface Bounds {
    /** Null: the group is no region's, or is not here. */
    Region of(long group);
  }

  /**
   * What became of a group's snapshots since the start.
   *
   * @param sent      arrived whole at another store
   * @param failed    were not made, not sent to the end, or not put in place
   * @param installed replaced the state of the replica here
   */
  public record Tally(long sent, long failed, long installed) {
    public static final Tally NONE = new Tally(0, 0, 0);

    public Tally plus(Tally more) {
      return new Tally(sent + more.sent, failed + more.failed, installed + more.installed);
    }
  }

  /**
   * A snapshot that has arrived and is being installed. Until its peer says that it goes on from there, the log must not be
   * cut beyond it: or else the peer would need the next one at once, and so on for ever under load.
   */
  private static final class PendingInstall {
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(2);
    /** A peer that answers may take so many times as long to install a snapshot as it took to make and send it. */
    private static final int SEND_TIMES = 10;

    final RaftGroup group;
    final long index;
    private final long peer;
    private final long deadlineNanos;
    private long heardNanos;

    PendingInstall(RaftGroup group, long peer, long index, long beganNanos, long nowNanos) {
      this.group = group;
      this.peer = peer;
      this.index = index;
      heardNanos = nowNanos;
      deadlineNanos = nowNanos + PATIENCE_NANOS + SEND_TIMES * (nowNanos - beganNanos);
    }

    boolean isOver(long nowNanos) {
      if (!group.leads() || nowNanos - deadlineNanos > 0) return true;
      for (RaftStatus.PeerStatus each : group.status().peers()) {
        if (each.peer() != peer) continue;
        if (each.active()) heardNanos = nowNanos;
        return each.matched() >= index || nowNanos - heardNanos > PATIENCE_NANOS;
      }
      return true;
    }
  }

  private static final Tally SENT = new Tally(1, 0, 0);
  private static final Tally FAILED = new Tally(0, 1, 0);
  private static final Tally INSTALLED = new Tally(0, 0, 1);

  private final Environment place;
  private final LoopGroups groups;
  private final SnapshotSender sender;
  private final SnapshotReceiver receiver;
  private final Consumer<RuntimeException> fatal;
  private final Map<Long, Tally> tallies = new HashMap<>();
  private final List<PendingInstall> landings = new ArrayList<>();
  private Bounds bounds = group -> null;

  /**
   * After {@link io.vertikv.store.snapshot.SnapshotRecovery}.
   *
   * @param fatal told when the engine failed halfway through a restore: only the next start can mend that
   */
  public GroupSnapshots(Environment place, SnapshotBudget budget, LoopGroups groups, Consumer<RuntimeException> fatal) {
    this.place = place;
    this.groups = groups;
    this.fatal = fatal;
    sender = new SnapshotSender(
        new SnapshotSender.Environment(place.loop(), place.workers(), place.transport(), place.engine(), place.store()),
        budget);
    receiver = new SnapshotReceiver(
        new SnapshotReceiver.Environment(place.loop(), place.workers(), place.engine(), place.store(), this), budget);
  }

  /**
   * A group's way to send and restore its state.
   *
   * @param source what belongs to it
   */
  public SnapshotPort port(RegionSource source, Replica replica) {
    return new Port(source, replica);
  }

  /** Before anything starts: what would reach beyond is refused. */
  public void confine(Bounds to) {
    bounds = to;
  }

  /** The group's replica here is being destroyed: nothing is sent of it, and nothing kept that came for it. */
  public void forget(long group) {
    sender.cancelRegion(group);
    landings.removeIf(landing -> landing.group.id() == group);
    for (SnapshotId each : receiver.snapshots()) if (each.region() == group) receiver.discard(each);
  }

  /** Entries up to this index may go as far as snapshots under way are concerned. */
  public long cutLimit(long group) {
    long limit = sender.pinnedIndex(group).orElse(Long.MAX_VALUE);
    for (PendingInstall landing : landings) {
      if (landing.group.id() == group) limit = Math.min(limit, landing.index);
    }
    return limit;
  }

  /** Now and then: ends the transfers whose senders no longer lead, or have cut the log that follows them. */
  public void tick() {
    if (!landings.isEmpty()) landings.removeIf(landing -> landing.isOver(place.loop().nanoTime()));
    if (sender.underWay() > 0) {
      sender.cancelRegions(id -> groups.group(id) != null && !groups.group(id).leads());
      sender.cancelOutdated(id -> groups.group(id) == null ? 0 : groups.group(id).retention().compacted());
    }
    if (receiver.underWay() > 0) receiver.dropOutdated(id -> groups.group(id) == null ? 0 : groups.group(id).term());
  }

  /** Before the store stops. */
  public void stop() {
    sender.cancelAll();
    receiver.stop();
  }

  /** Snapshots that are being sent or received, or wait for that. */
  public int underWay() {
    return sender.underWay() + receiver.underWay();
  }

  /** What became of the group's snapshots so far. */
  public Tally tally(long group) {
    return tallies.getOrDefault(group, Tally.NONE);
  }

  private void count(long group, Tally one) { tallies.merge(group, one, Tally::plus); }

  @Override
  public long groupOf(byte[] payload) { return SnapshotReceiver.regionOf(payload); }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    receiver.asked(fromStore, payload, bytes -> {
      answer.accept(bytes);
      place.transport().flush();
    });
  }

  @Override
  public Optional<String> refusal(SnapshotArrival offered) {
    long id = offered.manifest().point().region();
    RaftGroup group = groups.group(id);
    if (group == null) return Optional.of("no replica of group " + id + " lives here");
    if (group.peer() != offered.toPeer())
      return Optional.of("the replica here is peer " + group.peer() + ", not " + offered.toPeer());
    if (group.leads()) return Optional.of("the replica here leads");
    if (offered.manifest().point().last().index() <= group.commitIndex())
      return Optional.of("the replica here knows what is committed up to " + group.commitIndex());
    Region own = bounds.of(id);
    RegionPoint point = offered.manifest().point();
    return own == null
        ? Optional.empty()
        : misfit(group, own, new RegionRecord(point.range(), point.epoch()), mark(point).membership());
  }

  /** Why a region's replica must not take a snapshot of this range and membership; empty: it may. */
  public static Optional<String> misfit(RaftGroup group, Region own, RegionRecord offered, Membership members) {
    // Only a merge makes a range larger. What a split has taken away may belong to another replica by now.
    if (!own.range().contains(offered.range()) && offered.epoch().version() <= own.epoch().version())
      return Optional.of("the replica here has " + own.range() + " and not " + offered.range());
    // The log between such a snapshot and the peer's arrival may hold a merge with a region that was never here.
    if (group.isEmpty() && !members.contains(group.peer()))
      return Optional.of("the snapshot is from before peer " + group.peer() + " joined");
    return Optional.empty();
  }

  @Override
  public void arrived(SnapshotArrival arrival) {
    SnapshotId id = arrival.manifest().id();
    RaftGroup group = groups.group(id.region());
    if (group == null || group.peer() != arrival.toPeer()) {
      receiver.discard(id);
      return;
    }
    SnapshotMark mark = mark(arrival.manifest().point());
    group.step(arrival.fromStore(), new InstallSnapshot(arrival.fromPeer(), arrival.raftTerm(), mark));
    group.pump();
    if (!group.restores(mark)) receiver.discard(id);
  }

  /** The point as Raft knows it, for an {@code InstallSnapshot}. */
  public static SnapshotMark mark(RegionPoint point) {
    return new SnapshotMark(point.last(), MembershipCodec.decode(point.membership().array()).membership());
  }

  private final class Port implements SnapshotPort {
    private final RegionSource source;
    private final Replica replica;

    Port(RegionSource source, Replica replica) {
      this.source = source;
      this.replica = replica;
    }

    @Override
    public void send(RaftGroup group, SnapshotNeed need, long store) {
      LOG.info("group {}: peer {} on store {} needs a snapshot at {} or later", group.id(), need.peer(), store,
          need.atLeast());
      SnapshotTask task = new SnapshotTask(group.id(), need.term(), group.peer(), store, need.peer(), need.atLeast(),
          source);
      long beganNanos = place.loop().nanoTime();
      sender.send(task, outcome -> {
        LOG.info("group {}: snapshot for peer {}: {}", group.id(), need.peer(), outcome.text());
        count(group.id(), switch (outcome) {
          case SendOutcome.Sent sent -> SENT;
          case SendOutcome.Failed _, SendOutcome.Damaged _ -> FAILED;
          case SendOutcome.Cancelled cancelled -> Tally.NONE;
        });
        if (outcome instanceof SendOutcome.Damaged(EngineFailure evidence)) groups.broke(group, evidence);
        if (outcome instanceof SendOutcome.Sent(SnapshotId snapshot))
          arrived(group, need.peer(), snapshot.last().index(), beganNanos);
        else group.snapshotSent(need.peer(), false);
      });
    }

    @Override
    public void restore(RaftGroup group, SnapshotMark mark, RestoreListener done) {
      sender.cancelRegion(group.id());
      SnapshotId id = new SnapshotId(group.id(), mark.last());
      Optional<RegionPoint> point = receiver.point(id);
      Region own = bounds.of(group.id());
      boolean isNew = group.isEmpty() && own != null && point.isPresent() && own.range().contains(point.get().range());
      Runnable restore = () -> replica.suspend(() -> receiver.restore(id, isNew, outcome -> {
        ended(id, outcome, done);
        if (outcome instanceof RestoreOutcome.Damaged(EngineFailure evidence)) groups.broke(group, evidence);
      }));
      if (point.isEmpty()) {
        restore.run();
        return;
      }
      replica.makeRoom(new RegionRecord(point.get().range(), point.get().epoch()), made -> {
        if (made) restore.run();
        else place.loop().execute(() -> lacksRoom(id, done));
      });
    }

    private void lacksRoom(SnapshotId id, RestoreListener done) {
      receiver.discard(id);
      ended(id, new RestoreOutcome.Unchanged("other replicas of this store have some of its range"), done);
    }

    private void arrived(RaftGroup group, long peer, long index, long beganNanos) {
      landings.add(new PendingInstall(group, peer, index, beganNanos, place.loop().nanoTime()));
      group.snapshotArrived(peer, index);
    }

    private void ended(SnapshotId id, RestoreOutcome outcome, RestoreListener done) {
      switch (outcome) {
        case RestoreOutcome.Restored restored -> FullDiskRetry.run(place.workers(), place.loop(), () -> {
          Runnable install = replica.reread();
          return () -> {
            install.run();
            LOG.info("{} is installed", id);
            count(id.region(), INSTALLED);
            done.restored(true);
          };
        });
        case RestoreOutcome.Unchanged(String reason) -> {
          LOG.warn("{} was not installed: {}", id, reason);
          count(id.region(), FAILED);
          replica.resume();
          done.restored(false);
        }
        case RestoreOutcome.Damaged(EngineFailure evidence) ->
          ended(id, new RestoreOutcome.Unchanged(evidence.getMessage()), done);
        case RestoreOutcome.Halfway(String reason) ->
          fatal.accept(new IllegalStateException(id + " was only partly installed: " + reason));
      }
    }
  }
}
