package io.vertikv.store.group;

import io.vertikv.raft.ElectionTurn;

/**
 * What this store has last heard about gathered leaders: which store leads all groups, and which store should take them over. Groups
 * elect separately, so without an agreed successor a failover would scatter the leaders. Any thread.
 */
public final class Succession {
  /**
   * @param leading     0: the leaders are spread
   * @param successor   0: no store could take over
   * @param lastLeading the leading store. While the leaders are spread, the store that has led them all and has served since; 0: none
   */
  public record Plan(long leading, long successor, long lastLeading) {
    public static final Plan SPREAD = new Plan(0, 0);

    public Plan(long leading, long successor) { this(leading, successor, leading); }

    /** The plan after the leaders have spread. */
    public Plan spread() { return new Plan(0, 0, lastLeading); }

    public boolean isGathered() { return leading != 0; }

    /** The store that should get the leaders which that store gives up; 0: the other stores share them. */
    public long heirOf(long store) {
      return store == leading ? successor : leading;
    }
  }

  private final long self;
  private volatile Plan plan = Plan.SPREAD;

  public Succession(long self) { this.self = self; }

  public Plan plan() { return plan; }

  public void heard(Plan next) { plan = next; }

  /** The place of this store's replica in an election after the loss of a leader on that store. */
  public ElectionTurn turnAfter(long leaderStore) {
    Plan now = plan;
    if (now.successor == 0 || now.leading != leaderStore) return ElectionTurn.ANY;
    return now.successor == self ? ElectionTurn.FIRST : ElectionTurn.LATER;
  }

  /** See {@link Plan#heirOf}. */
  public long heir() { return plan.heirOf(self); }
}
