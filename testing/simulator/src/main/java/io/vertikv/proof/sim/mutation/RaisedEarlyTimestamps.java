package io.vertikv.proof.sim.mutation;

import io.vertikv.placement.tso.TimestampSource;
import java.util.HashSet;
import java.util.Set;

/** A source that answers early requests, which are those that are hurried, with more than the oracle has given; see {@link Mutation}. */
final class RaisedEarlyTimestamps implements TimestampSource {
  /** The least with which a prewrite's entry gets more than the oracle's timestamp plus one. */
  private static final int EXCESS = 2;

  private final TimestampSource source;
  private final Set<Runnable> hurried = new HashSet<>();
  private Runnable lastRegistered;
  private boolean answersEarlyRequest;

  RaisedEarlyTimestamps(TimestampSource source) { this.source = source; }

  @Override
  public long next() {
    long ts = source.next();
    return ts != 0 && answersEarlyRequest ? ts + EXCESS : ts;
  }

  @Override
  public void whenAvailable(Runnable task) {
    lastRegistered = task;
    source.whenAvailable(new Answer(this, task));
  }

  @Override
  public void hurry() {
    hurried.add(lastRegistered);
    source.hurry();
  }

  private void answer(Runnable task) {
    answersEarlyRequest = hurried.remove(task);
    task.run();
    answersEarlyRequest = false;
  }

  /** A task in a record, because a source knows by equality whether a task waits already. */
  private record Answer(RaisedEarlyTimestamps owner, Runnable task) implements Runnable {
    @Override
    public void run() { owner.answer(task); }
  }
}
