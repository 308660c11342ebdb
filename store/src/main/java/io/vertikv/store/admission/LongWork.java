package io.vertikv.store.admission;

import io.vertikv.store.loop.Loop;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Keeps queries and statements in their window while they are load, as when they compute. A window takes an old command for one that waits for a lock. With work that
 * takes seconds it would therefore admit more in each period, until all of it runs into its deadlines. For one loop.
 */
public final class LongWork {
  /** The shortest period of a window. */
  private static final long TICK_MILLIS = 100;
  /** After so many ticks without an end of long work, the oldest work no longer counts, so that endless work cannot close the window. */
  private static final int STALLED_TICKS_MAX = 10;

  private final Loop loop;
  /** The oldest first, each with the test of whether it is load at present. */
  private final Map<AdmissionTicket, BooleanSupplier> running = new LinkedHashMap<>();
  private boolean hasTimer;
  private int stalledTicks;

  public LongWork(Loop loop) { this.loop = loop; }

  public void add(AdmissionTicket ticket, BooleanSupplier isLoad) {
    running.put(ticket, isLoad);
    if (!hasTimer) schedule();
  }

  public void finish(AdmissionTicket ticket) {
    running.remove(ticket);
    // Short work passes by the window's reserve, so its end does not show that the window turns over.
    if (ticket.isOlderThan(TimeUnit.MILLISECONDS.toNanos(TICK_MILLIS), loop.nanoTime())) stalledTicks = 0;
    ticket.finish();
  }

  private void schedule() {
    hasTimer = true;
    loop.schedule(TICK_MILLIS, this::tick);
  }

  private void tick() {
    hasTimer = false;
    if (running.isEmpty()) return;
    if (++stalledTicks >= STALLED_TICKS_MAX) {
      stalledTicks = 0;
      running.keySet().stream().filter(ticket -> running.get(ticket).getAsBoolean()).findFirst().ifPresent(oldest -> {
        running.remove(oldest);
        oldest.withdraw();
      });
    }
    running.forEach((ticket, isLoad) -> {
      if (isLoad.getAsBoolean()) ticket.renew();
    });
    schedule();
  }
}
