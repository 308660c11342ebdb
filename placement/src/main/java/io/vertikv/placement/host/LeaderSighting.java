package io.vertikv.placement.host;

import java.util.function.LongSupplier;

/**
 * The store that last answered this one as the placement leader. {@link PlacementClient} renews it with every heartbeat, and the
 * clients for timestamps and ids begin their searches there. Written on one loop, and read on any.
 */
public final class LeaderSighting {
  private record Seen(long store, long number) {}

  private volatile Seen last = new Seen(0, 0);

  /** 0: none is known. */
  long store() { return last.store; }

  void see(long store) { last = new Seen(store, last.number + 1); }

  void forget() { see(0); }

  /**
   * Gives the stores to ask, to one thread. Each sighting is given only once, because a leader that has hung since would cost the
   * caller a timeout each time.
   *
   * @param others gives the store to ask while there is no new sighting
   */
  public LongSupplier guesses(long self, LongSupplier others) {
    return new LongSupplier() {
      private long usedNumber;

      @Override
      public long getAsLong() {
        Seen seen = last;
        boolean isNew = seen.number != usedNumber;
        usedNumber = seen.number;
        return isNew && seen.store != 0 && seen.store != self ? seen.store : others.getAsLong();
      }
    };
  }
}
