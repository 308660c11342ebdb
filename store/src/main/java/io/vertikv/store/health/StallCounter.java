package io.vertikv.store.health;

/** Counts the seconds in which work has waited and none was done. It counts its calls, so a pause of the whole process is no stall. */
public final class StallCounter {
  private boolean waited;
  private long doneBefore;
  private int seconds;

  /** @param done any number that changes when some work is done */
  public void everySecond(boolean waits, long done) {
    seconds = waits && waited && done == doneBefore ? seconds + 1 : 0;
    waited = waits;
    doneBefore = done;
  }

  public int seconds() { return seconds; }
}
