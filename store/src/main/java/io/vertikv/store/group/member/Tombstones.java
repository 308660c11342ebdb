package io.vertikv.store.group.member;

import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * The peers that this store must never be again. A stone is written, and flushed, before anything of a replica is destroyed
 * and before anybody is told that it will be; so a store that dies in the middle goes on at its next start, and a late request
 * to create that peer finds it dead. Any thread.
 */
public final class Tombstones {
  private static final long FULL_DISK_RETRY_MILLIS = 1000;

  private final Engine engine;
  private final Set<Tombstone> stones = ConcurrentHashMap.newKeySet();
  /** The groups of all stones, because the start asks for each replica, and a store collects thousands of stones. */
  private final Set<Long> groups = ConcurrentHashMap.newKeySet();
  private final List<Waiting> waiting = new ArrayList<>();
  /** A worker takes what is waiting. Guarded by that list. */
  private boolean writing;

  private record Waiting(Tombstone stone, Loop loop, Runnable durable) {}

  private Tombstones(Engine engine, Set<Tombstone> stones) {
    this.engine = engine;
    stones.forEach(this::remember);
  }

  private void remember(Tombstone stone) {
    groups.add(stone.group());
    stones.add(stone);
  }

  /** Blocks. */
  public static Tombstones read(Engine engine) {
    return new Tombstones(engine, Tombstone.all(engine));
  }

  public boolean has(long group, long peer) {
    return stones.contains(new Tombstone(group, peer)) || stones.contains(Tombstone.ofMerged(group));
  }

  /** True when some peer of the group is dead here. */
  public boolean of(long group) {
    return groups.contains(group);
  }

  /**
   * Stones that are put during a flush share the next one. Each flush would otherwise take a worker, and reads from disk would find
   * none while several regions merge.
   *
   * @param durable runs on the loop once the stone is on disk; not within this call
   */
  public void put(Tombstone stone, Executor workers, Loop loop, Runnable durable) {
    synchronized (waiting) {
      waiting.add(new Waiting(stone, loop, durable));
      if (writing) return;
      writing = true;
    }
    workers.execute(() -> writeWaiting(workers));
  }

  private void writeWaiting(Executor workers) {
    for (List<Waiting> some = takeWaiting(); !some.isEmpty(); some = takeWaiting()) {
      boolean flushed = flushed(some);
      for (Waiting each : some) {
        each.loop.execute(() -> {
          if (flushed) {
            remember(each.stone);
            each.durable.run();
          } else {
            each.loop.schedule(FULL_DISK_RETRY_MILLIS, () -> put(each.stone, workers, each.loop, each.durable));
          }
        });
      }
    }
  }

  /** False: the disk has no room. Regions merge after deletes, which is how a full disk is emptied. */
  private boolean flushed(List<Waiting> some) {
    EngineBatch batch = new EngineBatch();
    some.forEach(each -> each.stone.put(batch));
    try {
      engine.write(batch);
      engine.flush();
      return true;
    } catch (EngineFailure failure) {
      if (failure.kind() != EngineFailure.Kind.DISK_FULL) throw failure;
      return false;
    }
  }

  private List<Waiting> takeWaiting() {
    synchronized (waiting) {
      List<Waiting> all = List.copyOf(waiting);
      waiting.clear();
      writing = !all.isEmpty();
      return all;
    }
  }
}
