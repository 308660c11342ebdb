package io.vertikv.store.group;

import io.vertikv.store.loop.Loop;
import java.util.LinkedHashSet;

/**
 * Ticks the groups of one loop that want it. An idle group costs nothing, and while all are idle there is no timer:
 * whoever has something for a group wakes it first ({@link RaftGroup#onStir}). When thousands are awake they take turns: a turn is short,
 * and what else the loop has to do, such as to show other stores that this one lives, is never far. Belongs to the loop.
 */
public final class GroupClock {
  /** A group with what belongs to it. */
  public interface Ticked {
    void tick();

    /** False: nothing happens with time here, until {@link GroupClock#wake} says otherwise. */
    boolean wantsTicks();
  }

  /**
   * More groups than these take turns. A leader sends heartbeats only in its ticks, so this also bounds the heartbeats that a loop sends
   * when thousands are active.
   */
  private static final int TICKS_PER_TURN = 256;
  /** A group still has a tick after so many turns, which is less than half an election timeout. */
  private static final int TURNS_PER_TICK_MAX = 20;

  private final Loop loop;
  private final int tickMillis;
  private final LinkedHashSet<Ticked> awake = new LinkedHashSet<>();
  private Loop.Cancellable timer;
  private boolean stopped;

  /** @param tickMillis a few of them make a heartbeat interval of the groups */
  public GroupClock(Loop loop, int tickMillis) {
    this.loop = loop;
    this.tickMillis = tickMillis;
  }

  /** It is ticked from now on, for as long as it wants that. */
  public void wake(Ticked ticked) {
    if (stopped || !awake.add(ticked) || timer != null) return;
    timer = loop.schedule(tickMillis, this::turn);
  }

  /** How many want ticks. */
  public int awake() {
    return awake.size();
  }

  public void stop() {
    stopped = true;
    awake.clear();
    if (timer != null) timer.cancel();
    timer = null;
  }

  /** What is woken meanwhile has its first tick with the next turn. */
  private void turn() {
    int most = Math.max(TICKS_PER_TURN, Math.ceilDiv(awake.size(), TURNS_PER_TICK_MAX));
    for (int due = Math.min(awake.size(), most); due > 0 && !awake.isEmpty(); due--) {
      Ticked next = awake.removeFirst();
      next.tick();
      if (next.wantsTicks() && !stopped) awake.add(next);
      else awake.remove(next);
    }
    timer = awake.isEmpty() ? null : loop.schedule(tickMillis, this::turn);
  }
}
