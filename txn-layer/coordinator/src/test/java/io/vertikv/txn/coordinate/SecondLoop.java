package io.vertikv.txn.coordinate;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.TimeTrust;
import io.vertikv.txn.region.VirtualRegionLoop;
import java.util.ArrayList;
import java.util.List;

/** Runs on the virtual loop, and keeps its tasks while it is busy. */
public final class SecondLoop implements Loop {
  final List<Runnable> waiting = new ArrayList<>();
  public boolean busy;
  private final VirtualRegionLoop loop;

  public SecondLoop(VirtualRegionLoop loop) { this.loop = loop; }

  public void goOn() {
    busy = false;
    waiting.forEach(loop::execute);
    waiting.clear();
  }

  @Override
  public void execute(Runnable task) {
    if (busy) waiting.add(task);
    else loop.execute(task);
  }

  @Override
  public void executeAfterIo(Runnable task) { execute(task); }

  @Override
  public Cancellable schedule(long delayMillis, Runnable task) { return loop.schedule(delayMillis, task); }

  @Override
  public long nanoTime() { return loop.nanoTime(); }

  @Override
  public long wallMillis() { return loop.wallMillis(); }

  @Override
  public TimeTrust timeTrust() { return loop.timeTrust(); }

  @Override
  public boolean inLoop() { return true; }
}
