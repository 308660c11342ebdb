package io.vertikv.search.cluster;

import io.vertikv.search.store.LocalStore;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Backoff;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.execute.EngineBarrier;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Lets the leaders of one loop pass their {@link EngineBarrier}s for one query. For that loop. */
final class LeaderBarriers {
  /** A leader that takes longer is left out, and asked again. The other leaders' answers do not wait for it. */
  private static final long WAIT_NANOS_MAX = 3_000_000_000L;
  private static final long PAUSE_MILLIS_MAX = 16;

  private final Loop loop;
  private final Consumer<List<EngineBarrier>> then;
  private final long deadlineNanos;
  private final Backoff backoff = new Backoff(1, PAUSE_MILLIS_MAX);
  private final List<EngineBarrier> waiting = new ArrayList<>();
  private final List<EngineBarrier> passed = new ArrayList<>();
  private Loop.Cancellable timer;
  private boolean isDue;
  private boolean isOver;

  private LeaderBarriers(Loop loop, Consumer<List<EngineBarrier>> then) {
    this.loop = loop;
    this.then = then;
    deadlineNanos = loop.nanoTime() + WAIT_NANOS_MAX;
  }

  /** Any thread. @param then gets the barriers that the store's leaders in the ranges have passed, on one of their loops or within this call */
  static void pass(LocalStore store, List<KeyRange> ranges, Consumer<List<EngineBarrier>> then) {
    Map<Loop, Set<RegionHost.Hosted>> byLoop = new LinkedHashMap<>();
    for (KeyRange range : ranges)
      for (RegionHost.Hosted replica : store.replicas().overlapping(range))
        byLoop.computeIfAbsent(replica.loop(), _ -> new LinkedHashSet<>()).add(replica);
    Queue<EngineBarrier> all = new ConcurrentLinkedQueue<>();
    AtomicInteger missing = new AtomicInteger(byLoop.size() + 1);
    Consumer<List<EngineBarrier>> join = some -> {
      all.addAll(some);
      if (missing.decrementAndGet() == 0) then.accept(List.copyOf(all));
    };
    byLoop
        .forEach((loop, ofLoop) -> loop.execute(() -> new LeaderBarriers(loop, join).begin(ofLoop, store.prepared())));
    join.accept(List.of());
  }

  private void begin(Set<RegionHost.Hosted> replicas, EngineBarrier.Prepared prepared) {
    for (RegionHost.Hosted replica : replicas)
      if (replica.executor().newBarrier(prepared, this::progressed) instanceof EngineBarrier barrier)
        waiting.add(barrier);
    look();
  }

  private void progressed() {
    if (isDue) return;
    isDue = true;
    loop.execute(this::look);
  }

  private void look() {
    isDue = false;
    if (isOver) return;
    if (timer != null) timer.cancel();
    waiting.removeIf(barrier -> {
      EngineBarrier.State state = barrier.advance();
      if (state == EngineBarrier.State.PASSED) passed.add(barrier);
      return state != EngineBarrier.State.WAITING;
    });
    isOver = waiting.isEmpty() || loop.nanoTime() - deadlineNanos > 0;
    if (isOver) then.accept(passed);
    else timer = loop.schedule(backoff.nextMillis(), this::look);
  }
}
