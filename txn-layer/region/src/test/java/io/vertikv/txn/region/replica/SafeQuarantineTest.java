package io.vertikv.txn.region.replica;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.rpc.RequestKind;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SafeQuarantineTest {
  private static final long REGION = PeerStores.REGION;

  @Test
  void aLeaderWithBadDataLeavesButNoReplicaThatTheMajorityNeeds(@TempDir Path folder) throws IOException {
    PeerStores stores = new PeerStores(folder);
    stores.lead(REGION, 1);
    SafeQuarantine connected = new SafeQuarantine((_, _) -> true);
    assertFalse(new SafeQuarantine((_, store) -> store != 3).tryFor(stores.store(1).replica(REGION), "bad"));

    assertTrue(connected.tryFor(stores.store(1).replica(REGION), "bad"));
    RegionHost.Hosted second = stores.store(2).replica(REGION);
    stores.loop.until(() -> stores.store(1).quarantine().holds(REGION) && !second.group().brokenPeers().isEmpty());
    assertFalse(connected.tryFor(second, "bad too"));
    stores.loop.until(() -> second.executor().serving() || stores.store(3).replica(REGION).executor().serving());
  }

  @Test
  void aReplicaIsQuarantinedOnlyOnce(@TempDir Path folder) throws IOException {
    PeerStores stores = new PeerStores(folder);
    stores.lead(REGION, 1);
    SafeQuarantine connected = new SafeQuarantine((_, _) -> true);
    RegionHost.Hosted replica = stores.store(2).replica(REGION);
    assertTrue(connected.tryFor(replica, "bad"));
    assertFalse(connected.tryFor(replica, "it is broken"));
    stores.loop.until(replica.group()::isRetired);
    assertFalse(connected.tryFor(replica, "it is closed"));
  }

  @Test
  void noReplicaLeavesWhileItsRegionHasTwoMajorities(@TempDir Path folder) throws IOException {
    PeerStores stores = new PeerStores(folder);
    stores.lead(REGION, 1);
    stores.join(REGION, 50, 4);
    stores.exchange(REGION, 50, 3);
    RegionHost.Hosted leader = stores.store(1).replica(REGION);
    stores.loop.until(() -> leader.group().membership().isJoint());
    assertFalse(new SafeQuarantine((_, _) -> true).tryFor(leader, "bad"));
  }

  @Test
  void anEmptyReplicaIsNeededForNoMajority(@TempDir Path folder) throws IOException {
    PeerStores stores = new PeerStores(folder);
    stores.holdsRequests = kind -> kind == RequestKind.SNAPSHOT;
    stores.join(REGION, 50, 4);
    stores.loop.until(() -> stores.store(4).replica(REGION) != null);
    assertTrue(new SafeQuarantine((_, _) -> false).tryFor(stores.store(4).replica(REGION), "bad"));
  }
}
