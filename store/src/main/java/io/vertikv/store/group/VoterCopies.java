package io.vertikv.store.group;

import java.util.Set;

/**
 * The copies of a log entry among one set of voters. A joint membership has two such sets.
 *
 * @param voters the size of the set
 * @param stores the stores of the voters that have the entry
 */
public record VoterCopies(long voters, Set<Long> stores) {
  /** Whether the copies on the given stores are those of a majority of the voters. */
  public boolean hasMajorityOn(Set<Long> given) {
    return stores.stream().filter(given::contains).count() > voters / 2;
  }
}
