package io.vertikv.txn.region.apply;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.group.ApplyTarget;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.mvcc.HistoryCollector;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * One pass over a replica for replaced versions that nobody remembers any more: after a restart, or when more was
 * replaced at once than {@link HistoryGarbage} holds. Reads on a worker, writes on the apply thread, a bounded step at a
 * time, the next one only after the last is in the engine.
 */
public final class GarbageScan implements ApplyTarget {
  private static final int VERSIONS_PER_STEP = 4096;

  /**
   * What is to be dropped, and may be as long as the region has this range.
   *
   * @param safePoint what was replaced up to then
   */
  public record Found(KeyRange range, long safePoint, EngineBatch drops) {}

  /** The replica that is gone through. */
  public interface Scanned {
    /** False: its state is not to be touched now. */
    boolean isOpen();

    /** To the apply thread. */
    void submit(ApplyTarget drops);

    /** On the apply thread: together with what it means for reads of the past. */
    void drop(Found found, EngineBatch batch);

    /** On the loop: nothing of this pass is under way any more. */
    void ended();
  }

  private final HistoryCollector collector;
  private final KeyRange range;
  private final long safePoint;
  private final Executor workers;
  private final Loop loop;
  private final Scanned replica;
  private Found found;

  public GarbageScan(EngineReader engine, KeyRange range, long safePoint, Executor workers, Loop loop,
      Scanned replica) {
    this.collector = new HistoryCollector(engine, range);
    this.range = range;
    this.safePoint = safePoint;
    this.workers = workers;
    this.loop = loop;
    this.replica = replica;
  }

  /** On the loop. */
  public void step() {
    if (collector.done() || !replica.isOpen()) {
      replica.ended();
      return;
    }
    workers.execute(() -> {
      EngineBatch drops = new EngineBatch();
      try {
        collector.step(safePoint, VERSIONS_PER_STEP, drops);
      } catch (RuntimeException damage) {
        // The replica breaks, and cannot be closed and replaced while a pass is under way.
        loop.execute(replica::ended);
        throw damage;
      }
      loop.execute(() -> drop(drops));
    });
  }

  private void drop(EngineBatch drops) {
    if (drops.isEmpty()) {
      step();
      return;
    }
    found = new Found(range, safePoint, drops);
    replica.submit(this);
  }

  @Override
  public void apply(List<LogEntry> none, EngineBatch batch) { replica.drop(found, batch); }

  @Override
  public void applied(List<LogEntry> none) { step(); }
}
