package io.vertikv.server.store;

import io.vertikv.server.core.StoreReplicas;
import io.vertikv.server.node.Readiness;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether a node of a cluster can serve clients, and what it waits for. One that holds no region can as soon as it knows whom
 * to pass commands on to. Asked on any thread.
 *
 * @param removed        whether the store was taken out of the cluster
 * @param leadersReached whether some store that leads regions elsewhere can be reached
 * @param troubles       why stores refuse this one, or are refused
 */
record DataCheck(long store, RouteCache routes, StoreReplicas replicas, BooleanSupplier removed,
    BooleanSupplier leadersReached, Supplier<List<String>> troubles) implements Supplier<Readiness.Check> {
  @Override
  public Readiness.Check get() {
    Readiness.Check data = data();
    return new Readiness.Check(data.passes(),
        Stream.concat(Stream.of(data.detail()), troubles.get().stream()).collect(Collectors.joining("; ")));
  }

  private Readiness.Check data() {
    if (removed.getAsBoolean())
      return Readiness.Check.fail("store " + store + " was removed from the cluster: stop it; to use the machine "
          + "again run `vertikv store reset`");
    List<RegionRoute> known = routes.routes();
    if (known.isEmpty())
      return Readiness.Check.fail("waiting for another store to report the locations of the regions");
    long leaderless = replicas.leaderless();
    if (leaderless != 0)
      return Readiness.Check
          .fail(known.size() == 1 ? "no leader is known" : "no leader is known of region " + leaderless);
    boolean holdsNone = replicas.isBare();
    if (holdsNone && !leadersReached.getAsBoolean())
      return Readiness.Check.fail("no region is here, and no store that leads one can be reached");
    if (!routes.several()) return Readiness.Check.pass("led by store " + leader(known.getFirst()));
    return Readiness.Check.pass(holdsNone
        ? "no region is here: commands are forwarded"
        : "all regions here have leaders, " + replicas.led() + " of them this store");
  }

  /** A replica here knows it first. */
  private long leader(RegionRoute route) {
    long here = replicas.leaderOf(route.region());
    return here == 0 ? route.leaderStore() : here;
  }
}
