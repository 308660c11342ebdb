package io.vertikv.proof.sim.crowd;

import java.util.Locale;
import java.util.SortedMap;

/**
 * What a {@link Crowd} has seen in one period. A request that is unanswered at the end counts among the latencies with its age.
 *
 * @param servedPerSecond the crowd's commands that got no error, for each virtual second
 * @param errors          the error replies of all clients, by their first word
 * @param leaderChanges   the new terms of all regions and of the placement group
 * @param orderedChanges  the transfers of leaders that placement has ordered
 * @param busiestShare    the busy share of the loops of the busiest store, from 0 to 1
 */
record CrowdFigures(double servedPerSecond, SortedMap<String, Long> errors, long leaderChanges, long orderedChanges,
    double busiestShare, ReplyTimes crowd, ReplyTimes modestGets, ReplyTimes modestSets) {
  @Override
  public String toString() {
    return String.format(Locale.ROOT,
        "%6.0f served/s, busy %.2f, p50/max ms: crowd %.0f/%.0f, modest GET %.0f/%.0f, SET %.0f/%.0f; "
            + "%d leader changes (%d ordered), errors %s",
        servedPerSecond, busiestShare, crowd.percentileMillis(50), crowd.maxMillis(), modestGets.percentileMillis(50),
        modestGets.maxMillis(), modestSets.percentileMillis(50), modestSets.maxMillis(), leaderChanges, orderedChanges,
        errors);
  }
}
