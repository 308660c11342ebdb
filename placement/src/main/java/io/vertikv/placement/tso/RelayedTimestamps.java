package io.vertikv.placement.tso;

import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Timestamps for a loop other than that of the store's {@link TimestampClient}. While the oracle is led on this store, they come by a plain call.
 * Otherwise the needs of one turn cross to the client's loop in one task, and their timestamps return in one. As in the client, nothing is fetched
 * in advance, a fetched timestamp can be taken only while its task runs, and a plain call voids what is under way.
 */
public final class RelayedTimestamps implements TimestampSource {
  private final Loop loop;
  private final Loop clientLoop;
  private final TimestampSource client;
  private final LongSupplier direct;
  /** The tasks that have not run yet, sent or not. */
  private final Set<Runnable> waiting = new LinkedHashSet<>();
  private List<Runnable> unsent = new ArrayList<>();
  /** Rises when the fetches that are under way become void. */
  private long era;
  private long inHand;
  /** Whether the client is to {@link #hurry} for the tasks in {@link #unsent}. */
  private boolean hurried;

  /** @param direct takes a timestamp from this store's replica of the oracle, on any thread; 0: it has none */
  public RelayedTimestamps(Loop loop, Loop clientLoop, TimestampSource client, LongSupplier direct) {
    this.loop = loop;
    this.clientLoop = clientLoop;
    this.client = client;
    this.direct = direct;
  }

  @Override
  public long next() {
    long ts = inHand;
    inHand = 0;
    if (ts != 0) return ts;
    ts = direct.getAsLong();
    if (ts != 0 && !waiting.isEmpty()) voidFetches();
    return ts;
  }

  /** The need that was just served may have a task in a fetch, which would serve a later need of the same task. So all tasks ask again. */
  private void voidFetches() {
    List<Runnable> all = List.copyOf(waiting);
    era++;
    waiting.clear();
    unsent.clear();
    loop.execute(() -> all.forEach(Runnable::run));
  }

  @Override
  public void whenAvailable(Runnable task) {
    if (!waiting.add(task)) return;
    if (unsent.isEmpty()) loop.execute(this::send);
    unsent.add(task);
  }

  @Override
  public void hurry() { hurried = true; }

  private void send() {
    boolean hurries = hurried;
    hurried = false;
    if (unsent.isEmpty()) return;
    List<Runnable> tasks = unsent;
    long sentIn = era;
    unsent = new ArrayList<>();
    clientLoop.execute(() -> {
      fetch(tasks, sentIn);
      if (hurries) client.hurry();
    });
  }

  /** On the client's loop. */
  private void fetch(List<Runnable> tasks, long sentIn) {
    List<Long> fetched = new ArrayList<>(tasks.size());
    for (int i = 0; i < tasks.size(); i++) {
      TimestampRequest.of(client, ts -> {
        fetched.add(ts);
        if (fetched.size() == tasks.size()) loop.execute(() -> deliver(tasks, fetched, sentIn));
      });
    }
  }

  private void deliver(List<Runnable> tasks, List<Long> fetched, long sentIn) {
    try {
      for (int i = 0; i < tasks.size() && era == sentIn; i++) {
        waiting.remove(tasks.get(i));
        inHand = fetched.get(i);
        tasks.get(i).run();
      }
    } finally {
      inHand = 0;
    }
  }
}
