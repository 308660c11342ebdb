package io.vertikv.server.store;

import io.vertikv.store.health.ProbedStatus;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Tells a fault of this node's links from a fault of the cluster, by the answers to probes. Updated on the home loop; any thread may read. */
final class ClusterReach {
  /** A store that has been silent or stalled for longer takes no part in elections. A failover takes under two seconds. */
  static final int ABSENT_SECONDS = 4;

  private final long self;
  private volatile Map<Long, Integer> absentSeconds = Map.of();
  private volatile Optional<String> fault = Optional.of("the other stores have not been probed yet");
  private volatile boolean allLackTimestamps;

  ClusterReach(long self) { this.self = self; }

  /**
   * What the node knows in one second.
   *
   * @param answers by store, of the other stores that answer probes
   * @param led     the regions that this store leads
   * @param regions of the whole cluster
   */
  record Sight(Iterable<Long> others, Map<Long, ProbedStatus> answers, int led, int regions,
      boolean reachesPlacement) {}

  void everySecond(Sight sight) {
    Map<Long, Integer> absent = new HashMap<>();
    for (long store : sight.others) {
      ProbedStatus status = sight.answers.get(store);
      boolean works = status != null && status.pace().stalledSeconds() == 0;
      absent.put(store, works ? 0 : absentSeconds.getOrDefault(store, 0) + 1);
    }
    absentSeconds = absent;
    // Regions are counted instead of stores, because gateways and empty stores make no side of a partition the cluster.
    boolean reachesMost = 2
        * (sight.led + sight.answers.values().stream().mapToLong(ProbedStatus::leaders).sum()) > sight.regions;
    fault = reachesMost || sight.reachesPlacement
        ? sight.answers.entrySet().stream()
            .filter(each -> each.getValue().leaders() > 0 && !each.getValue().reaches(self))
            .findFirst().map(each -> "store " + each.getKey() + " cannot connect to this node")
        : Optional.of("this node reaches neither the placement leader nor the leaders of most regions");
    allLackTimestamps = reachesMost && !sight.answers.isEmpty()
        && sight.answers.values().stream().allMatch(status -> status.pace().timestampWaitSeconds() > 0);
  }

  /** Why other nodes may know leaders that this one does not; empty: they do not. */
  Optional<String> fault() {
    return fault;
  }

  /** False for a store that has been absent for more than a moment. The first seconds of this process count for every store. */
  boolean works(long store) {
    return absentSeconds.getOrDefault(store, 0) <= ABSENT_SECONDS;
  }

  /** Whether the other nodes wait for timestamps too, so that clients would gain nothing by leaving this one. */
  boolean allLackTimestamps() {
    return allLackTimestamps;
  }
}
