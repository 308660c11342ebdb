package io.vertikv.server.core;

import java.util.List;
import java.util.function.LongPredicate;

/**
 * A region whose replica on this store knows no leader.
 *
 * @param voterSets the stores of its voters, as that replica knows them; two sets during a joint change
 */
public record LeaderlessRegion(long id, List<List<Long>> voterSets) {
  /** Whether the voters on the working stores could elect a leader. */
  public boolean hasMajority(LongPredicate works) {
    return voterSets.stream().allMatch(stores -> 2 * stores.stream().filter(works::test).count() > stores.size());
  }
}
