package io.vertikv.txn.region.execute;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.group.ApplyTarget;
import io.vertikv.store.loop.TimeTrust;
import io.vertikv.txn.region.apply.GarbageScan;
import io.vertikv.txn.region.apply.RegionApplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Sends the collection of replaced versions through the apply thread, and knows when none is under way. On the region's loop. */
public final class VersionCollector {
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

  /** Of the versions that the applier remembers; {@link #collected} follows. */
  void collect(ApplyTarget machine) {
    if (suspended || !applier.get().hasGarbage(parts.loop().wallMillis())) return;
    applier.get().clock(nowTs());
    collecting++;
    applyThread.accept(machine);
  }

  void collected() {
    collecting--;
    tellIfQuiet();
  }

  /** Of those that it has forgotten. */
  void scan(KeyRange range, Runnable done) {
    collecting++;
    new GarbageScan(parts.engine(), range, safePointTs(), parts.workers(), parts.loop(), new Scanned(done)).step();
  }

  /** Versions that were replaced up to this timestamp may go. */
  public long safePointTs() { return applier.get().safePoint(nowTs()); }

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
  public long forgotten() { return forgottenBefore + applier.get().garbageForgotten(); }

  private final class Scanned implements GarbageScan.Scanned {
    private final Runnable done;

    Scanned(Runnable done) { this.done = done; }

    @Override
    public boolean isOpen() { return !suspended; }

    @Override
    public void submit(ApplyTarget drops) { applyThread.accept(drops); }

    @Override
    public void drop(GarbageScan.Found found, EngineBatch batch) { applier.get().drop(found, batch); }

    @Override
    public void ended() {
      // Maybe before its end: another one is to go through the rest.
      if (suspended) forgottenBefore = forgottenBefore + 1;
      collected();
      done.run();
    }
  }
}
