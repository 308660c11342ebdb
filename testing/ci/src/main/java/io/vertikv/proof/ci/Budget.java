package io.vertikv.proof.ci;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * Fills a run's CPU time with the checks that have waited longest.
 *
 * <p>Why every check runs within {@link #RUNS_MAX} runs: each run takes the longest waiting checks until they cost that fraction of
 * all checks, whatever else the run has to do. A check that ran goes behind all waiting ones. So the cost of the checks before a
 * waiting one falls by that fraction with each run. This share and the required checks can exceed the budget; nothing else does.
 */
final class Budget {
  /** Tests with real nodes leave two processors partly idle, so a run takes more than half as many seconds. */
  static final int CPU_SECONDS = 1_600;
  static final int RUNS_MAX = 10;

  private final List<CiCheck> rotating;
  private final CheckCosts costs;
  private final PassHistory history;
  private final String commit;

  /** @param commit orders checks of equal age, so that machines without a history do not all take the same ones */
  Budget(List<CiCheck> rotating, CheckCosts costs, PassHistory history, String commit) {
    this.rotating = rotating;
    this.costs = costs;
    this.history = history;
    this.commit = commit;
  }

  /** The longest waiting check comes first. */
  List<CiCheck> byAge(Collection<CiCheck> checks) {
    return checks.stream().sorted(Comparator.comparingLong(history::lastRun)
        .thenComparingLong(check -> new SplittableRandom((commit + check).hashCode()).nextLong())).toList();
  }

  /** The checks to add to the required ones. */
  Set<CiCheck> fill(Collection<CiCheck> required, Collection<CiCheck> related) {
    Set<CiCheck> added = new TreeSet<>();
    List<CiCheck> waiting = byAge(rotating);
    // One run is spare, because the costs change from run to run.
    double share = costs.of(rotating) / (RUNS_MAX - 1);
    for (CiCheck check : waiting) {
      if (share <= 0) break;
      share -= costs.of(check);
      if (!required.contains(check)) added.add(check);
    }
    double left = CPU_SECONDS - costs.of(required) - costs.of(added);
    for (List<CiCheck> candidates : List.of(byAge(related), waiting)) {
      for (CiCheck check : candidates)
        if (costs.of(check) <= left && !required.contains(check) && added.add(check)) left -= costs.of(check);
    }
    return added;
  }
}
