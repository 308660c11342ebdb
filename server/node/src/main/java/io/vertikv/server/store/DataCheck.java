package io.vertikv.server.store;

import io.vertikv.server.core.LeaderlessRegion;
import io.vertikv.server.core.ReplicaLeaders;
import io.vertikv.server.node.Readiness;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether this node can serve the keys that the cluster can serve. A region without a leader fails the check only if the cause may lie with
 * this node: its links are down, or it has started and has not heard from a region that could have a leader. A node that holds no region
 * passes as soon as it knows where to forward commands. The check visits only replicas without a leader. Asked on any thread.
 */
final class DataCheck implements Supplier<Readiness.Check> {
  /** A check that has passed once bears a fault for so long, or it would fail at each election. */
  static final int FAULT_SECONDS_MAX = 4;

  private final RouteCache routes;
  private final ReplicaLeaders replicas;
  private final ClusterReach reach;
  private final BooleanSupplier leadersReached;
  private final Supplier<List<String>> troubles;
  private volatile boolean passed;
  private volatile int faultSeconds;

  /**
   * @param leadersReached whether some store that leads regions elsewhere can be reached
   * @param troubles       why stores refuse this one, or are refused
   */
  DataCheck(RouteCache routes, ReplicaLeaders replicas, ClusterReach reach, BooleanSupplier leadersReached,
      Supplier<List<String>> troubles) {
    this.routes = routes;
    this.replicas = replicas;
    this.reach = reach;
    this.leadersReached = leadersReached;
    this.troubles = troubles;
  }

  @Override
  public Readiness.Check get() {
    Readiness.Check data = data();
    return new Readiness.Check(data.passes(),
        Stream.concat(Stream.of(data.detail()), troubles.get().stream()).collect(Collectors.joining("; ")));
  }

  /** On the home loop. */
  void everySecond() {
    int before = faultSeconds;
    faultSeconds = fault().isPresent() ? before + 1 : 0;
  }

  private Readiness.Check data() {
    return fault().filter(_ -> !passed || faultSeconds > FAULT_SECONDS_MAX).map(Readiness.Check::fail)
        .orElseGet(() -> Readiness.Check.pass(summary()));
  }

  private Optional<String> fault() {
    Optional<String> fault = routes.routes().isEmpty()
        ? Optional.of("waiting for another store to report the locations of the regions")
        : missingLeader();
    if (fault.isEmpty()) passed = true;
    return fault;
  }

  private Optional<String> missingLeader() {
    if (replicas.isBare())
      return leadersReached.getAsBoolean()
          ? Optional.empty()
          : Optional.of("no region is here, and no store that leads one can be reached");
    Optional<String> ofLinks = reach.fault();
    if (ofLinks.isPresent())
      return replicas.leaderless().findFirst().map(region -> noLeader(region) + ": " + ofLinks.get());
    if (passed) return Optional.empty();
    return replicas.leaderless().filter(region -> region.hasMajority(reach::works)).findFirst().map(this::noLeader);
  }

  private String noLeader(LeaderlessRegion region) {
    return routes.several() ? "no leader is known of region " + region.id() : "no leader is known";
  }

  private String summary() {
    Optional<LeaderlessRegion> leaderless = replicas.leaderless().findFirst();
    if (leaderless.isPresent()) return noLeader(leaderless.get()) + ", whose keys are not served";
    RegionRoute only = routes.map().only();
    if (only != null) {
      long leader = leader(only);
      return leader == 0 ? "a leader is being elected" : "led by store " + leader;
    }
    return replicas.isBare()
        ? "no region is here: commands are forwarded"
        : "all regions here have leaders, " + replicas.led() + " of them this store";
  }

  /** A replica here knows the leader first. */
  private long leader(RegionRoute route) {
    long here = replicas.leaderOf(route.region());
    return here == 0 ? route.leaderStore() : here;
  }
}
