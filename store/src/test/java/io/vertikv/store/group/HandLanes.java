package io.vertikv.store.group;

import io.vertikv.store.loop.SerialWork;
import io.vertikv.store.loop.SerialWorker;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Lanes whose steps run when the test says so. */
public final class HandLanes implements SerialWorker.Factory {
  private final Map<String, SerialWork> works = new TreeMap<>();
  private int wakes;

  public int wakes() { return wakes; }

  @Override
  public SerialWorker start(String name, SerialWork work, Consumer<Throwable> failed) {
    works.put(name, work);
    return new SerialWorker() {
      @Override
      public void wake() { wakes++; }

      @Override
      public void join() {}
    };
  }

  /** One step; what it says. */
  long step(String name) {
    return works.get(name).step();
  }

  /** What a lane asks before it sleeps. */
  public boolean hasWork(String name) { return works.get(name).hasWork(); }

  /** Steps until there is nothing to do. */
  public void run(String name) {
    while (works.get(name).step() == 0) {}
  }
}
