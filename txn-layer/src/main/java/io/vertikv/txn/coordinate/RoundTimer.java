package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import java.util.Set;

/** Times the rounds of one batch, one at a time, and tells when one is late. On the coordinator's loop. */
final class RoundTimer {
  private final Coordinator home;
  private final boolean measures;
  private Loop.Cancellable timer;
  private long sinceNanos;
  /** Counts beginnings and ends. */
  private long changes;
  private Set<Bytes> awaited = Set.of();
  private boolean abandoned;

  /** @param measures its rounds count for the usual time of a round */
  RoundTimer(Coordinator home, boolean measures) {
    this.home = home;
    this.measures = measures;
  }

  /** @param late runs at most once, and not after {@link #end} */
  void begin(Runnable late) {
    long round = ++changes;
    sinceNanos = home.loop().nanoTime();
    // After a pause of this process the answers may be waiting in the sockets.
    timer = home.loop().schedule(home.answers().lateMillis(), () -> home.loop().executeAfterIo(() -> {
      if (changes != round) return;
      stop();
      late.run();
    }));
  }

  /** False: the batch has been given up meanwhile. */
  boolean end() {
    changes++;
    stop();
    home.answers().available(awaited);
    awaited = Set.of();
    return !abandoned;
  }

  private void stop() {
    if (timer == null) return;
    timer.cancel();
    timer = null;
    if (measures) home.answers().roundTook(home.loop().nanoTime() - sinceNanos);
  }

  /** Until the end of this round, other transactions on these units keep out of batches. */
  void awaits(Set<Bytes> units) {
    awaited = units;
    home.answers().awaited(units);
  }

  void abandon() { abandoned = true; }
}
