package io.vertikv.proof.sim.ledger;

import static io.vertikv.proof.sim.kernel.SimViolation.check;

import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.placement.tso.TimestampWire;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.txn.region.batch.Batch;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Every timestamp that the placement group gives out, on whatever store, in the order of true time: each must be greater than
 * all before it. And every one that a region gets: nobody else has it, and it is greater than all that had been given out
 * when the need for it arose.
 */
public final class TimestampLedger {
  private static final long NO_TASK = -1;

  private final SimTrace trace;
  private final Set<Long> taken = new HashSet<>();
  private final Set<Long> relayed = new HashSet<>();
  /** The batches that {@link #expectAtMostNext} has not judged yet. */
  private final Set<Batch> unjudged = new LinkedHashSet<>();
  private long highest;

  public TimestampLedger(SimTrace trace) { this.trace = trace; }

  public void forget() {
    taken.clear();
    relayed.clear();
    unjudged.clear();
    highest = 0;
  }

  /** The greatest timestamp that was given out; 0 in a run without a placement group. */
  long highest() {
    return highest;
  }

  /**
   * Checks that the batch gets at most the least timestamp that the oracle could give out next. The oracle usually skips many, but none while its clock
   * stands still, and a snapshot at its next timestamp would then miss the batch.
   */
  void expectAtMostNext(Batch batch) {
    if (highest != 0) unjudged.add(batch);
  }

  private void judgeStampedBatches() {
    for (Batch batch : unjudged)
      check(batch.commitTs <= highest + 1, "a batch has timestamp %s, but the oracle has only reached %s",
          batch.commitTs, highest);
    unjudged.removeIf(batch -> batch.commitTs != 0);
  }

  private void given(long store, long first, long last) {
    judgeStampedBatches();
    check(first > highest, "store %s gives out timestamp %s, but %s was given out before", store, first, highest);
    highest = last;
  }

  private static void taken(long store, long ts, long floor, Set<Long> taken) {
    check(taken.add(ts), "store %s takes timestamp %s, which somebody has", store, ts);
    check(ts > floor, "store %s takes timestamp %s for a need that arose when %s had been given out", store, ts, floor);
  }

  /** What a store answers others who ask it for timestamps. */
  public RequestDispatcher.RequestHandler watch(long store, RequestDispatcher.RequestHandler server) {
    return (from, payload, answer) -> server.asked(from, payload, said -> {
      if (TimestampWire.answer(said) instanceof TimestampWire.Answer.Given(var run, _)) {
        given(store, run.first(), run.last());
        trace.note(store, "gives timestamps to others", run.count(), 0);
      }
      answer.accept(said);
    });
  }

  /**
   * Where the regions of a store get theirs.
   *
   * @param here true while the store's own replica of the group is to give them out
   */
  public TimestampSource watch(long store, TimestampSource source, BooleanSupplier here) {
    return new Watched(store, source, here, taken);
  }

  /** Where a loop gets the timestamps that were taken for it, by a plain call or on the loop of the client. */
  public TimestampSource watchRelay(long store, TimestampSource source) {
    return new Watched(store, source, () -> false, relayed);
  }

  private final class Watched implements TimestampSource {
    private final long store;
    private final TimestampSource source;
    private final BooleanSupplier here;
    private final Set<Long> seen;
    /** What had been given out when the need arose whose task runs; outside a task, a need arises with the call. */
    private long floor = NO_TASK;

    Watched(long store, TimestampSource source, BooleanSupplier here, Set<Long> seen) {
      this.seen = seen;
      this.store = store;
      this.source = source;
      this.here = here;
    }

    @Override
    public long next() {
      boolean local = here.getAsBoolean();
      long before = floor == NO_TASK ? highest : floor;
      long ts = source.next();
      if (ts == 0) return 0;
      if (local) given(store, ts, ts);
      taken(store, ts, before, seen);
      return ts;
    }

    @Override
    public void whenAvailable(Runnable task) { source.whenAvailable(new Need(task, highest)); }

    @Override
    public void hurry() { source.hurry(); }

    /** Equal when it is the same task: one that waits already keeps the moment of its first need. */
    private final class Need implements Runnable {
      private final Runnable task;
      private final long before;

      Need(Runnable task, long before) {
        this.task = task;
        this.before = before;
      }

      @Override
      public void run() {
        floor = before;
        task.run();
        floor = NO_TASK;
      }

      @Override
      public boolean equals(Object other) { return other instanceof Need need && need.task == task; }

      @Override
      public int hashCode() { return System.identityHashCode(task); }
    }
  }
}
