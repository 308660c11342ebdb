package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Times the rounds of one batch, one at a time, and tells when one is late. On the coordinator's loop.
 *
 * <p>A round is late when it has made no progress for some time. A round that is only slow must go on: its members would otherwise start again in
 * smaller batches, which cost an overloaded cluster more, and so are slower still.
 */
final class RoundTimer {
  private final Coordinator home;
  private Loop.Cancellable timer;
  private LongSupplier lateMillis;
  private long sinceNanos;
  private long progressNanos;
  /** Counts beginnings and ends. */
  private long changes;
  private Set<Bytes> awaited = Set.of();
  private boolean abandoned;

  RoundTimer(Coordinator home) { this.home = home; }

  /**
   * @param unanswered the units for which the round waits. It is also progress if other batches of this node commit all of them
   * @param late runs at most once, and not after {@link #end}
   */
  void begin(Supplier<List<byte[]>> unanswered, Runnable late) {
    begin(home.answers()::lateMillis, unanswered, late);
  }

  /** As {@link #begin}, for a round that waits for its turn at locks. */
  void beginLocking(Supplier<List<byte[]>> unanswered, Runnable late) {
    begin(home.answers()::lockLateMillis, unanswered, late);
  }

  private void begin(LongSupplier allowedMillis, Supplier<List<byte[]>> unanswered, Runnable late) {
    changes++;
    lateMillis = allowedMillis;
    sinceNanos = home.loop().nanoTime();
    progressNanos = sinceNanos;
    checkAfter(lateMillis.getAsLong(), unanswered, late);
  }

  /** A region has answered. */
  void progressed() {
    progressNanos = home.loop().nanoTime();
  }

  private void checkAfter(long millis, Supplier<List<byte[]>> unanswered, Runnable late) {
    after(millis, () -> {
      long lastNanos = progressNanos;
      progressNanos += unanswered.get().stream()
          .mapToLong(unit -> home.claims().nanosUntilLastCommit(Bytes.of(unit), lastNanos)).min().orElse(0);
      long leftMillis = lateMillis.getAsLong()
          - TimeUnit.NANOSECONDS.toMillis(home.loop().nanoTime() - progressNanos);
      if (leftMillis > 0) checkAfter(leftMillis, unanswered, late);
      else late.run();
    });
  }

  /** Of a round that is late. @param stuck runs at most once, and not after {@link #end} */
  void whenStuck(Runnable stuck) {
    after(home.answers().stuckMillis(), stuck);
  }

  private void after(long millis, Runnable task) {
    long round = changes;
    // After a pause of this process the answers may be waiting in the sockets.
    timer = home.loop().schedule(millis, () -> home.loop().executeAfterIo(() -> {
      if (changes == round) task.run();
    }));
  }

  /** False: the batch has been given up meanwhile. */
  boolean end() {
    changes++;
    if (timer != null) timer.cancel();
    timer = null;
    home.answers().available(awaited);
    awaited = Set.of();
    return !abandoned;
  }

  /** Ends a prewrite that has succeeded. Only these count for the usual time: reads and locks often wait for other transactions. */
  void endAndMeasure() {
    end();
    home.answers().roundTook(home.loop().nanoTime() - sinceNanos);
  }

  /** Until the end of this round, other transactions on these units have batches of their own. */
  void awaits(Set<Bytes> units) {
    awaited = units;
    home.answers().awaited(units);
  }

  void abandon() { abandoned = true; }
}
