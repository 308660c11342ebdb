package io.vertikv.placement.tso;

import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Timestamps for a loop other than the placement group's. The needs of one turn cross to that loop in one task, and their timestamps return
 * in one. As in {@link TimestampClient}, nothing is fetched in advance, and a timestamp can be taken only while its task runs.
 */
public final class RelayedTimestamps implements TimestampSource {
  private final Loop loop;
  private final Loop home;
  private final TimestampSource source;
  private final LongSupplier direct;
  /** The tasks that have not run yet, sent or not. */
  private final Set<Runnable> waiting = new HashSet<>();
  private List<Runnable> unsent = new ArrayList<>();
  private long inHand;

  private RelayedTimestamps(Loop loop, Loop home, TimestampSource source, LongSupplier direct) {
    this.loop = loop;
    this.home = home;
    this.source = source;
    this.direct = direct;
  }

  /** @param source used on the home loop */
  public static TimestampSource inCluster(Loop loop, Loop home, TimestampSource source) {
    return new RelayedTimestamps(loop, home, source, null);
  }

  /** Takes timestamps by a plain call, and uses the home loop only to wait until the oracle has some again. */
  public static TimestampSource onSingleNode(Loop loop, Loop home, TimestampSource source, PlacementGroup oracle) {
    return new RelayedTimestamps(loop, home, source, oracle::nextOnSingleNode);
  }

  @Override
  public long next() {
    if (direct != null) return direct.getAsLong();
    long ts = inHand;
    inHand = 0;
    return ts;
  }

  @Override
  public void whenAvailable(Runnable task) {
    if (!waiting.add(task)) return;
    if (unsent.isEmpty()) loop.execute(this::send);
    unsent.add(task);
  }

  private void send() {
    List<Runnable> tasks = unsent;
    unsent = new ArrayList<>();
    home.execute(() -> fetch(tasks));
  }

  /** On the home loop. */
  private void fetch(List<Runnable> tasks) {
    List<Long> fetched = new ArrayList<>(tasks.size());
    for (int i = 0; i < tasks.size(); i++) {
      TimestampRequest.of(source, ts -> {
        fetched.add(ts);
        if (fetched.size() == tasks.size()) loop.execute(() -> deliver(tasks, fetched));
      });
    }
  }

  private void deliver(List<Runnable> tasks, List<Long> fetched) {
    try {
      for (int i = 0; i < tasks.size(); i++) {
        waiting.remove(tasks.get(i));
        inHand = fetched.get(i);
        tasks.get(i).run();
      }
    } finally {
      inHand = 0;
    }
  }
}
