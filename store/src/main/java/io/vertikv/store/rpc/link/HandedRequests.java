package io.vertikv.store.rpc.link;

import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Notices a loop that takes none of the requests that a link has handed to it. The link's heartbeats go on meanwhile, so the other store would wait
 * for those requests until their deadlines, though their regions have new leaders. Used on the link's loop, except {@link #taken}.
 */
final class HandedRequests {
  private final long[] handed;
  /** The number of the last delivery that had a request. */
  private final long[] lastWithRequest;
  private final AtomicLongArray taken;
  private final long[] takenAtLastBeat;
  private final SilenceTimer[] silences;

  HandedRequests(int loops, int beatsMax) {
    handed = new long[loops];
    lastWithRequest = new long[loops];
    taken = new AtomicLongArray(loops);
    takenAtLastBeat = new long[loops];
    silences = new SilenceTimer[loops];
    for (int i = 0; i < loops; i++) silences[i] = new SilenceTimer(beatsMax);
  }

  void handed(int loop, boolean withRequest) {
    handed[loop]++;
    if (withRequest) lastWithRequest[loop] = handed[loop];
  }

  /** On that loop. */
  void taken(int loop) {
    taken.incrementAndGet(loop);
  }

  /**
   * One more beat has passed. Returns a loop that has had requests for too many, and has taken nothing.
   *
   * @param paused the link does not read, so requests may wait in the socket behind any delivery
   */
  OptionalInt beat(boolean paused) {
    for (int i = 0; i < handed.length; i++) {
      long now = taken.get(i);
      long awaited = paused ? handed[i] : lastWithRequest[i];
      if (now >= awaited || now != takenAtLastBeat[i]) silences[i].heard();
      else if (silences[i].beat()) return OptionalInt.of(i);
      takenAtLastBeat[i] = now;
    }
    return OptionalInt.empty();
  }
}
