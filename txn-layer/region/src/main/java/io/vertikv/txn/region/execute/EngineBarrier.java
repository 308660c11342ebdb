package io.vertikv.txn.region.execute;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Waits until the engine has every write of a region that a client may have been told of when the barrier began. For a reader that looks at
 * the engine instead of running an operation. For the leader's loop, except {@link #holdsRows}.
 *
 * <ol>
 * <li>The replica proves that it still leads (R9), by its lease or by a read.
 * <li>The transactions that were prepared at the start must end, because their clients may have the reply. Later ones are not waited
 * for, or a busy region would never pass.
 * <li>The engine must have all batches that exist then.
 * </ol>
 */
public final class EngineBarrier {
  public enum State {
    WAITING, PASSED,
    /** The region has another leader or range. */
    LOST
  }

  /** The transactions that a barrier waits for. */
  @FunctionalInterface
  public interface Prepared {
    Prepared ALL = leader -> leader.runner().preparedHaveEnded();

    /** Says, when it is asked, whether those that are prepared at this call have ended. */
    BooleanSupplier haveEnded(RegionExecutor leader);
  }

  private static final long NO_BATCH = -1;

  private final RegionExecutor executor;
  private final RaftGroup group;
  private final Loop loop;
  private final Runnable progressed;
  private final KeyRange range;
  private final long term;
  private final BooleanSupplier preparedHaveEnded;
  private final BooleanSupplier holdsRows;
  private boolean leads;
  private boolean refused;
  private boolean awaitsApply;
  private long batch = NO_BATCH;

  /** The replica must serve. @param progressed runs on the loop when {@link #advance} is worth a call; nothing tells of ended transactions */
  EngineBarrier(RegionExecutor executor, RaftGroup group, Loop loop, Prepared prepared, Runnable progressed) {
    this.executor = executor;
    this.group = group;
    this.loop = loop;
    this.progressed = progressed;
    range = executor.region().range();
    term = group.term();
    executor.runner().batches().early().drop();
    preparedHaveEnded = prepared.haveEnded(executor);
    holdsRows = executor.applied().holdsRows(range);
    leads = !executor.reconfiguration().isClosing() && group.leaseHolds(loop.nanoTime());
    if (leads) return;
    executor.submit(new Proof());
    executor.flush();
  }

  public KeyRange range() { return range; }

  /** Any thread: true if no row of the range was erased or replaced by a snapshot since the barrier began. */
  public boolean holdsRows() {
    return holdsRows.getAsBoolean();
  }

  /** Any thread: as the replica has applied them. */
  public SharedSettings settings() {
    return executor.applied().settings();
  }

  public State advance() {
    if (refused || !executor.serving() || group.term() != term || !executor.region().range().equals(range))
      return State.LOST;
    BatchQueue batches = executor.runner().batches();
    if (batch == NO_BATCH) {
      if (!preparedHaveEnded.getAsBoolean()) return State.WAITING;
      batch = batches.awaitEngine();
      // Committed entries wait behind the log until the group notices that the engine is needed.
      if (!batches.isApplied(batch)) loop.execute(group::pump);
    }
    if (batches.isApplied(batch)) return leads ? State.PASSED : State.WAITING;
    if (!awaitsApply) executor.afterNextApply(() -> {
      awaitsApply = false;
      progressed.run();
    });
    awaitsApply = true;
    return State.WAITING;
  }

  /** A read of nothing, which completes only at a proven leader that has no split or merge under way. */
  private final class Proof implements RegionOperation {
    @Override
    public Mode mode() { return Mode.READ; }

    @Override
    public void keys(Consumer<byte[]> each) {}

    @Override
    public void run(Tx tx) {}

    @Override
    public void completed() {
      leads = true;
      progressed.run();
    }

    @Override
    public void failed(RegionFailure failure) {
      refused = true;
      progressed.run();
    }
  }
}
