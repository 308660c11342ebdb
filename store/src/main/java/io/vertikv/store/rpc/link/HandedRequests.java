package io.vertikv.store.rpc.link;

import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Notices a loop that owes answers to a link and runs none of the link's tasks. The link's heartbeats go on meanwhile, so the other store would wait
 * for those answers until their deadlines, though their regions have new leaders. Used on the link's loop, except {@link #taken}.
 */
final class HandedRequests {
  /** Tasks, by loop. */
  private final long[] handed;
  /** Requests, by loop, whether or not the loop has taken them. */
  private final long[] unanswered;
  private final AtomicLongArray taken;
  private final long[] takenAtLastBeat;
  private final SilenceTimer[] silences;

  HandedRequests(int loops, int beatsMax) {
    handed = new long[loops];
    unanswered = new long[loops];
    taken = new AtomicLongArray(loops);
    takenAtLastBeat = new long[loops];
    silences = new SilenceTimer[loops];
    for (int i = 0; i < loops; i++) silences[i] = new SilenceTimer(beatsMax);
  }

  /** One task, with so many requests. */
  void handed(int loop, int requests) {
    handed[loop]++;
    unanswered[loop] += requests;
  }

  /** On that loop. */
  void taken(int loop) {
    taken.incrementAndGet(loop);
  }

  void answered(int loop) {
    unanswered[loop]--;
  }

  /** True if the loop owes answers and has no task left, so that only a new task can show whether it still runs. */
  boolean needsProbe(int loop) {
    return unanswered[loop] > 0 && taken.get(loop) == handed[loop];
  }

  /**
   * One more beat has passed. Returns a loop that has owed answers for too many, and has taken none of its tasks.
   *
   * @param paused the link does not read, so requests may wait in the socket behind any delivery
   */
  OptionalInt beat(boolean paused) {
    for (int i = 0; i < handed.length; i++) {
      long now = taken.get(i);
      boolean awaited = now < handed[i] && (paused || unanswered[i] > 0);
      if (!awaited || now != takenAtLastBeat[i]) silences[i].heard();
      else if (silences[i].beat()) return OptionalInt.of(i);
      takenAtLastBeat[i] = now;
    }
    return OptionalInt.empty();
  }
}
