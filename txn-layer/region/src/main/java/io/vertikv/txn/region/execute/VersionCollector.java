package io.vertikv.txn.region.execute;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.group.ApplyTarget;
import io.vertikv.store.loop.TimeTrust;
import io.vertikv.txn.mvcc.HistoryCollector;
import io.vertikv.txn.region.apply.RegionApplier;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Sends the collection of replaced versions through the apply thread, and knows when none is under way. On the region's loop. */
public final class VersionCollector {
  private static final int VERSIONS_PER_STEP = 4096;

  private final RegionExecutor.Parts parts;
  private final Supplier<RegionApplier> applier;
  private final Consumer<ApplyTarget> applyThread;
  private volatile long forgottenBefore;
  /** Collections on their way through the apply thread: they write the applied state. */
  private int collecting;
  private boolean suspended;
  private Runnable whenQuiet;

  /** @param applier another one after each snapshot */
  VersionCollector(RegionExecutor.Parts parts, Supplier<RegionApplier> applier, Consumer<ApplyTarget> applyThread) {
    this.parts = parts;
    this.applier = applier;
    this.applyThread = applyThread;
  }

  /** Of the versions that the applier remembers; {@link #collected} follows. Versions that must stay cost the apply thread nothing. */
  void collect(ApplyTarget machine) {
    if (suspended || !applier.get().hasCollectable(nowTs(), parts.loop().wallMillis())) return;
    applier.get().setCollectionTime(nowTs());
    collecting++;
    applyThread.accept(machine);
  }

  void collected() {
    collecting--;
    tellIfQuiet();
  }

  /** Of those that it has forgotten. @param range the region's, which a split may change meanwhile */
  void scan(Supplier<KeyRange> range, Runnable done) {
    collecting++;
    new Scan(range, done).step();
  }

  /** Versions that were replaced up to this timestamp may go. */
  public long safePointTs() {
    return applier.get().safePoint(nowTs());
  }

  private long nowTs() {
    return parts.loop().timeTrust() == TimeTrust.UNKNOWN ? 0 : Timestamps.of(parts.loop().wallMillis(), 0);
  }

  /** @param quiet runs on the loop once nothing from before is under way */
  void suspend(Runnable quiet) {
    suspended = true;
    whenQuiet = quiet;
    tellIfQuiet();
  }

  void resume() { suspended = false; }

  private void tellIfQuiet() {
    if (whenQuiet == null || collecting > 0) return;
    Runnable told = whenQuiet;
    whenQuiet = null;
    parts.loop().execute(told);
  }

  /** Before the applier is replaced: what a snapshot brings of replaced versions is in nobody's memory, and work for a scan. */
  void replacing() {
    forgottenBefore = forgotten() + 1;
  }

  /** The replaced versions of a region that was taken over are work for a scan too. */
  void inherited() {
    forgottenBefore = forgottenBefore + 1;
  }

  /** How many replaced versions were forgotten so far, and so are left to a scan. Any thread, a moment's view. */
  public long forgotten() {
    return forgottenBefore + applier.get().garbageForgotten();
  }

  /**
   * One pass over the replica for replaced versions that the applier does not remember: after a restart, or when too many were replaced at once.
   * Reads on a worker and writes on the apply thread, a bounded step at a time, the next one only after the last is in the engine.
   */
  private final class Scan implements ApplyTarget {
    private final long safePoint = safePointTs();
    private final HistoryCollector collector;
    private final Supplier<KeyRange> present;
    private final KeyRange range;
    private final Runnable done;
    private EngineBatch found;

    Scan(Supplier<KeyRange> present, Runnable done) {
      this.present = present;
      this.range = present.get();
      this.collector = new HistoryCollector(parts.engine(), range);
      this.done = done;
    }

    void step() {
      if (collector.done() || isInterrupted()) {
        end();
        return;
      }
      parts.workers().execute(() -> {
        EngineBatch drops = new EngineBatch();
        try {
          collector.step(safePoint, VERSIONS_PER_STEP, drops);
        } catch (RuntimeException damage) {
          // The replica breaks, and cannot be closed and replaced while a pass is under way.
          parts.loop().execute(this::end);
          throw damage;
        }
        parts.loop().execute(() -> drop(drops));
      });
    }

    private void drop(EngineBatch drops) {
      found = drops;
      if (drops.isEmpty()) step();
      else applyThread.accept(this);
    }

    @Override
    public void apply(List<LogEntry> none, EngineBatch batch) {
      applier.get().deleteScanned(range, safePoint, found, batch);
    }

    @Override
    public void applied(List<LogEntry> none) { step(); }

    /** After a change of the range, the applier deletes nothing of what this pass finds. */
    private boolean isInterrupted() {
      return suspended || !range.equals(present.get());
    }

    private void end() {
      // Maybe before its end: another one is to go through the rest.
      if (isInterrupted()) forgottenBefore = forgottenBefore + 1;
      collected();
      done.run();
    }
  }
}
