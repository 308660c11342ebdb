package io.vertikv.placement.host;

import io.vertikv.store.health.ProbedStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Where the placement group should be led, as its leader sees it at one moment. Pure. The first reason that applies decides:
 *
 * <ol>
 * <li>A store that leads all regions then gets its timestamps by a plain call.
 * <li>A rule wants the leaders in a zone, and this store is outside of it.
 * <li>Timestamps would cost clearly less at another store, within that zone if this store is in it.
 * </ol>
 *
 * @param self the store of the present leader
 * @param voters the stores of the group's voters
 * @param candidates the other voters' stores that keep up with the group, and are neither drained nor stopping
 * @param leading the store on which the leaders are gathered, or that leads the only region; 0: there is none
 * @param zone see {@link LeaderZone}
 * @param probed this store and those that answer its probes; empty while the cluster version has no probes
 */
record LeaderChoice(long self, Set<Long> voters, List<Long> candidates, long leading, Set<Long> zone,
    Map<Long, ProbedStatus> probed) {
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
    double present = costMillis(self);
    // A leader that misses answers knows too little. If it has lost its quorum, Raft replaces it.
    return present < UNREACHABLE && present - costMillis(store) >= Math.max(GAIN_MILLIS_MIN, present * GAIN_SHARE_MIN);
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
    double quorum = voters.stream().mapToDouble(voter -> roundTripMillis(probed, store, voter)).sorted()
        .skip(voters.size() / 2).findFirst().orElseThrow();
    return sum / Math.max(1, leaders) + quorum;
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
