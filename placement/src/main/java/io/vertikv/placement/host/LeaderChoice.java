package io.vertikv.placement.host;

import io.vertikv.store.health.ProbedStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Where the placement group should be led, as its leader sees it at one moment. Pure. The first reason that applies decides:
 *
 * <ol>
 * <li>The leader of the only region then gets its timestamps by a plain call.
 * <li>So does the store on which the leaders are gathered, unless a rule wants leaders in a zone without that store.
 * <li>A rule wants the leaders in a zone, and this store is outside of it.
 * <li>Timestamps would cost clearly less at another store, within that zone if this store is in it.
 * </ol>
 *
 * @param self the store of the present leader
 * @param voters the stores of the group's voters
 * @param candidates the other voters' stores that keep up with the group, and are neither drained nor stopping
 * @param onlyRegionLeader the store that leads the cluster's only region; 0: there are more, or it is not known
 * @param gathersOn the store on which the leaders are gathered; 0: there is none
 * @param zone see {@link LeaderZone}
 * @param probed this store and those that answer its probes; empty while the cluster version has no probes
 */
record LeaderChoice(long self, Set<Long> voters, List<Long> candidates, long onlyRegionLeader, long gathersOn,
    Set<Long> zone, Map<Long, ProbedStatus> probed) {
  private static final double GAIN_MILLIS_MIN = 30;
  private static final double GAIN_SHARE_MIN = 1.0 / 3;
  private static final double UNREACHABLE = Double.POSITIVE_INFINITY;

  /** Why the leadership should move, and for how many seconds in a row that must be so. */
  enum Cause {
    ALL_REGIONS(2, "which leads the regions"),
    ZONE(3, "which is in the zone of the leaders"),
    COST(10, "where timestamps cost less");

    final int seconds;
    final String text;

    Cause(int seconds, String text) {
      this.seconds = seconds;
      this.text = text;
    }
  }

  record Move(long store, Cause cause) {}

  /** Empty: it should stay. */
  Optional<Move> move() {
    List<Long> healthy = candidates.stream().filter(this::isHealthy).toList();
    long leading = onlyRegionLeader;
    if (leading == 0 && (zone.isEmpty() || zone.contains(gathersOn))) leading = gathersOn;
    if (leading == self) return Optional.empty();
    if (healthy.contains(leading)) return Optional.of(new Move(leading, Cause.ALL_REGIONS));
    List<Long> inZone = healthy.stream().filter(zone::contains).toList();
    if (!zone.contains(self) && !inZone.isEmpty()) return cheapest(inZone).map(store -> new Move(store, Cause.ZONE));
    return cheapest(zone.contains(self) ? inZone : healthy).filter(this::isClearlyCheaper)
        .map(store -> new Move(store, Cause.COST));
  }

  private boolean isHealthy(long store) {
    return probed.isEmpty() || probed.containsKey(store) && probed.get(store).isHealthy();
  }

  /** Not a store that some leaders, or the group's quorum, could not reach. */
  private Optional<Long> cheapest(List<Long> stores) {
    if (probed.isEmpty()) return stores.stream().findFirst();
    return stores.stream().filter(store -> costMillis(store) < UNREACHABLE)
        .min(Comparator.comparingDouble(this::costMillis));
  }

  private boolean isClearlyCheaper(long store) {
    if (probed.isEmpty()) return false;
    return isClearGain(costMillis(self), costMillis(store));
  }

  /** A store that misses answers knows too little. If it has lost its quorum, Raft replaces its leaders. */
  private static boolean isClearGain(double presentMillis, double otherMillis) {
    return presentMillis < UNREACHABLE
        && presentMillis - otherMillis >= Math.max(GAIN_MILLIS_MIN, presentMillis * GAIN_SHARE_MIN);
  }

  /** The voters whose round trip to a quorum is clearly longer than that of another voter. */
  static Set<Long> distant(Set<Long> voters, Map<Long, ProbedStatus> probed) {
    double least = voters.stream().mapToDouble(store -> quorumMillis(store, voters, probed)).min().orElse(UNREACHABLE);
    return voters.stream().filter(store -> isClearGain(quorumMillis(store, voters, probed), least))
        .collect(Collectors.toSet());
  }

  /**
   * The mean round trip from the regions' leaders, plus the one to the group's quorum, on which the lease and the window of timestamps
   * depend. So one distant store loses the group even if it leads most regions.
   */
  private double costMillis(long store) {
    double sum = 0;
    long leaders = 0;
    for (Map.Entry<Long, ProbedStatus> each : probed.entrySet()) {
      int led = each.getValue().leaders();
      if (led > 0) sum += led * roundTripMillis(probed, each.getKey(), store);
      leaders += led;
    }
    return sum / Math.max(1, leaders) + quorumMillis(store, voters, probed);
  }

  private static double quorumMillis(long store, Set<Long> voters, Map<Long, ProbedStatus> probed) {
    return voters.stream().mapToDouble(voter -> roundTripMillis(probed, store, voter)).sorted()
        .skip(voters.size() / 2).findFirst().orElseThrow();
  }

  /**
   * The network's part of a round trip; infinite if a store has not measured it. Overload must not look like distance, so the shorter of
   * both measurements counts, without the waits at the two event loops, which a probe passes twice each.
   */
  static double roundTripMillis(Map<Long, ProbedStatus> probed, long from, long to) {
    if (from == to) return 0;
    ProbedStatus one = probed.get(from);
    ProbedStatus other = probed.get(to);
    if (one == null || other == null || !one.reaches(to) || !other.reaches(from)) return UNREACHABLE;
    double millis = Math.min(one.roundTrips().microsTo(to), other.roundTrips().microsTo(from)) / 1000.0;
    return Math.max(0, millis - 2.0 * (one.pace().lagMillis() + other.pace().lagMillis()));
  }
}
