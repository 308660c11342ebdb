package io.vertikv.txn.region.replica;

import io.vertikv.store.region.Region;
import io.vertikv.txn.region.execute.SplitHandler;

/** Opens replicas that the engine does not hold yet, for tests in other packages. */
public final class TestHosts {
  private TestHosts() {}

  /** The regions that split off it are not opened. */
  public static RegionHost.Hosted open(RegionHost host, Region founded, ReplicaFactory.Assignment at) {
    return added(host, host.build(founded, at, SplitHandler.NONE));
  }

  public static RegionHost.Hosted open(RegionHost host, Region founded, ReplicaFactory.Assignment at,
      ReplicaFactory children) {
    return added(host, host.build(founded, at, children));
  }

  private static RegionHost.Hosted added(RegionHost host, RegionHost.Hosted replica) {
    host.add(replica);
    return replica;
  }
}
