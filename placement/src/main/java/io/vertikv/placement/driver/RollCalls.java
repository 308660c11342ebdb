package io.vertikv.placement.driver;

import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.StoreEntry;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the regions whose leaders are gone although their stores are alive, and repairs lost reports. Idle regions are not
 * reported, but each heartbeat says how many regions its store leads. If that number differs from placement's for a while, the
 * store is asked to report all its regions again. A region that it then leaves out has lost its leader.
 */
final class RollCalls {
  /** The numbers differ for a moment whenever a leader moves. */
  static final long DIFFERENCE_MILLIS = 30_000;
  /** The time that a store has for its reports. */
  static final long ANSWER_MILLIS = 20_000;

  private record Leaders(int reported, int known) {
    int difference() { return reported - known; }
  }

  private static final class Roll {
    int difference;
    long differenceSinceMillis;
    /** The numbers that caused the last roll call. A region without a leader keeps them apart, which needs no further call. */
    Leaders cause;
    int calls;
    boolean running;
    long startedMillis;
    long answeredCallMillis = Long.MIN_VALUE;
  }

  private final Map<Long, Roll> byStore = new HashMap<>();

  /** The store's heartbeat has arrived. */
  void heard(StoreEntry store, long now) {
    Leaders leaders = new Leaders(store.report().leaders(), store.leaders().size());
    Roll roll = leaders.difference() == 0
        ? byStore.get(store.id())
        : byStore.computeIfAbsent(store.id(), _ -> new Roll());
    if (roll == null) return;
    if (roll.running && now - roll.startedMillis >= ANSWER_MILLIS) {
      roll.running = false;
      roll.answeredCallMillis = roll.startedMillis;
    }
    if (leaders.difference() != roll.difference) roll.differenceSinceMillis = now;
    roll.difference = leaders.difference();
    if (roll.difference == 0) {
      roll.cause = null;
    } else if (!roll.running && now - roll.differenceSinceMillis >= DIFFERENCE_MILLIS && !leaders.equals(roll.cause)) {
      roll.cause = leaders;
      roll.calls++;
      roll.running = true;
      roll.startedMillis = now;
    }
  }

  /** How often the store has been asked to report all its regions again. */
  int calls(long store) {
    Roll roll = byStore.get(store);
    return roll == null ? 0 : roll.calls;
  }

  /** The start of the store's last completed roll call; {@code Long.MIN_VALUE} if it has had none. */
  long answeredCallMillis(long store) {
    Roll roll = byStore.get(store);
    return roll == null ? Long.MIN_VALUE : roll.answeredCallMillis;
  }

  /** Whether the region's leader has left the region out of a roll call, and no store has reported it since. */
  boolean isMissing(RegionEntry region) {
    return region.heardMillis() < answeredCallMillis(region.leader().store());
  }
}
