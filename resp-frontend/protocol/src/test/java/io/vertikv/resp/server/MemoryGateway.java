package io.vertikv.resp.server;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.coordinate.Coordinator;
import io.vertikv.txn.coordinate.ReadTimestamps;
import io.vertikv.txn.coordinate.TransactionCounters;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.ReplicationWaitHandle;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.WaitHandle;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * A region in memory. Operations run in the order of their submission; from the seed come what a real one also does: runs
 * that are thrown away and repeated, outcomes that come late and out of order.
 */
public final class MemoryGateway {
  private static final long PATIENCE_NANOS = 5_000_000_000L;

  private final MemoryTx tx = new MemoryTx();
  private final CommittedChanges changes = new CommittedChanges();
  private final List<Door> doors = new CopyOnWriteArrayList<>();
  private volatile boolean held;
  private final ReentrantLock oneAtATime = new ReentrantLock();
  /** In the order of their arrival. */
  private final List<Stay> stays = new ArrayList<>();
  /** 0: everything completes at once. */
  private final long seed;
  private final AtomicInteger largestBatch = new AtomicInteger();
  /** A failure for an operation instead of a run, or null. */
  private volatile Function<RegionOperation, RegionFailure> failing = operation -> null;

  public MemoryGateway(long seed) { this.seed = seed; }

  public MemoryTx tx() { return tx; }

  /** The most operations that one loop has handed over at once. */
  public int largestBatch() {
    return largestBatch.get();
  }

  public void failing(Function<RegionOperation, RegionFailure> failing) { this.failing = failing; }

  public RegionGateway on(Loop loop) {
    Door door = new Door(loop, seed);
    doors.add(door);
    return door;
  }

  /** True: nothing is run any more; false: everything that has come meanwhile is. */
  public void hold(boolean held) {
    this.held = held;
    for (Door door : doors) door.loop.execute(door::flush);
  }

  /** An operation that waits until somebody writes what it wants. */
  private final class Stay implements WaitHandle {
    private final WaitingOperation operation;
    private final Loop loop;

    Stay(WaitingOperation operation, Loop loop) {
      this.operation = operation;
      this.loop = loop;
    }

    /** True: it does not wait any longer. */
    boolean served() {
      operation.run(tx);
      List<Runnable> following = following(operation);
      if (tx.awaits()) return false;
      tx.commit();
      loop.execute(() -> following.forEach(Runnable::run));
      return true;
    }

    @Override
    public void withdraw() {
      oneAtATime.lock();
      try {
        if (stays.remove(this)) loop.execute(operation::completed);
      } finally {
        oneAtATime.unlock();
      }
    }

    @Override
    public RequestId name() { return null; }
  }

  /** The steps after the commit of an operation that has run: its tasks, its completion, and the report of its changes. */
  private List<Runnable> following(RegionOperation operation) {
    List<Runnable> all = new ArrayList<>(tx.following());
    all.add(operation::completed);
    Runnable told = tx.changes(operation.context().origin(), changes.listener());
    if (told != null) all.add(told);
    return all;
  }

  public CommittedChanges changes() { return changes; }

  /** After a write: whoever is served may feed others. */
  private void serve() {
    for (int i = 0; i < stays.size();) {
      Stay next = stays.get(i);
      if (!next.served()) {
        i++;
      } else {
        stays.remove(next);
        i = 0;
      }
    }
  }

  private final class Door implements RegionGateway {
    private final Loop loop;
    private final long seed;
    private final Random random;
    private List<RegionOperation> waiting = new ArrayList<>();

    Door(Loop loop, long seed) {
      this.loop = loop;
      this.seed = seed;
      this.random = new Random(seed);
    }

    /** The real one. Nothing is held here while it commits, so it gets a door that does everything at once. */
    @Override
    public OpenTransaction begin() {
      Coordinator coordinator = new Coordinator(
          new Coordinator.Environment(loop, new Door(loop, 0), new RouteCache(), KeySpaces.UNITS,
              told -> told.accept(Timestamps.of(loop.wallMillis(), 0)), new ReadTimestamps(), ClusterVersion.newest()),
          random, PATIENCE_NANOS, new TransactionCounters());
      coordinator.reportChangesTo(changes);
      return coordinator.begin();
    }

    @Override
    public void submit(RegionOperation operation) { waiting.add(operation); }

    @Override
    public WaitHandle await(WaitingOperation operation) {
      Stay stay = new Stay(operation, loop);
      oneAtATime.lock();
      try {
        if (!stay.served()) stays.add(stay);
        else serve();
      } finally {
        oneAtATime.unlock();
      }
      return stay;
    }

    /** There is no other store. */
    @Override
    public ReplicationWaitHandle awaitCopies(Lane lane, int wanted, IntConsumer told) {
      return new ReplicationWaitHandle() {
        @Override
        public void withdraw() { loop.execute(() -> told.accept(1)); }

        @Override
        public void leave() {}
      };
    }

    @Override
    public void flush() {
      // The door of a transaction is listed only here, and before the check, so that the end of a hold cannot miss it.
      if (held && !doors.contains(this)) doors.add(this);
      if (held) return;
      List<RegionOperation> batch = waiting;
      waiting = new ArrayList<>();
      largestBatch.accumulateAndGet(batch.size(), Math::max);
      for (RegionOperation operation : batch) {
        Runnable end = outcome(operation);
        int fate = seed == 0 ? 0 : random.nextInt(4);
        if (fate == 0) end.run();
        else if (fate == 1) loop.execute(end);
        else loop.schedule(random.nextInt(3), end);
      }
    }

    private Runnable outcome(RegionOperation operation) {
      RegionFailure failure = failing.apply(operation);
      if (failure != null) return () -> operation.failed(failure);
      try {
        List<Runnable> following = run(operation);
        return () -> following.forEach(Runnable::run);
      } catch (SharedSettings.Differ differ) {
        return () -> operation.failed(new RegionFailure.OtherSettings(differ.there()));
      }
    }

    /** Returns the steps after its commit. */
    private List<Runnable> run(RegionOperation operation) {
      oneAtATime.lock();
      try {
        if (seed != 0 && random.nextInt(3) == 0) {
          operation.keys(key -> { if (key.length == 0) throw new AssertionError("an empty key"); });
          int savepoint = tx.savepoint();
          operation.run(tx);
          tx.rollbackTo(savepoint);
          tx.following();
        }
        operation.run(tx);
        List<Runnable> following = following(operation);
        tx.commit();
        serve();
        return following;
      } finally {
        oneAtATime.unlock();
      }
    }
  }
}
