package io.vertikv.placement.scheduler;

import static io.vertikv.placement.SmallCluster.MIB;
import static io.vertikv.placement.SmallCluster.peers;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.SmallCluster;
import io.vertikv.placement.report.PeerHealth;
import io.vertikv.placement.topology.RegionEntry;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Store 3 of three has started, and the others lead six regions. */
class StartedStoresTest {
  private static final int REGIONS = 6;

  private final SmallCluster cluster = new SmallCluster(3);
  private final StartedStores started = new StartedStores(cluster.now);

  @BeforeEach
  void restart() {
    for (int id = 1; id <= REGIONS; id++) cluster.region(id, 1 + id % 2, 2 - id % 2, 3);
    started.registered(3, 0, cluster.now);
  }

  private void load() {
    for (int id = 1; id <= REGIONS; id++) cluster.load(cluster.regions.get(id), MIB, 0);
  }

  private double shareAfter(int seconds) {
    for (int i = 0; i < seconds; i++) {
      cluster.pass(1000);
      started.advance(cluster.view());
    }
    return started.leaderShare(3);
  }

  private void setHealth(PeerHealth health) {
    RegionEntry region = cluster.regions.get(1);
    cluster.report(1, region.epoch(), region.leader().id(), health, peers(region));
  }

  @Test
  void underLoadTheShareRisesEvenlyForAMinute() {
    load();
    assertEquals(0.25, shareAfter(15), 0.01);
    assertEquals(1, started.leaderShare(1));
    assertEquals(0.75, shareAfter(30), 0.01);
    assertEquals(1, shareAfter(15));
  }

  @Test
  void anIdleClusterIsBalancedAtOnce() {
    assertEquals(1, shareAfter(1));
  }

  @Test
  void storesThatStartedTogetherAreNeverLimited() {
    started.registered(1, 10_000, cluster.now);
    started.registered(2, 5_000, cluster.now);
    load();
    for (int second = 0; second < 70; second++) assertEquals(1, shareAfter(1));
  }

  @Test
  void anOlderStoreThatWantsNoLeadersLimitsNoOther() {
    started.registered(2, 0, cluster.now);
    load();
    assertTrue(shareAfter(1) < 0.1);
    cluster.stores.get(1).stopping(true);
    assertEquals(1, shareAfter(1));
  }

  @Test
  void theMinuteBeginsWhenTheStoreHasCaughtUp() {
    load();
    setHealth(new PeerHealth(List.of(), List.of(103L)));
    double waiting = shareAfter(300);
    assertTrue(waiting > 0 && waiting < 0.01, "a share of 0 would mark the store as slow");
    setHealth(PeerHealth.GOOD);
    assertEquals(0.5, shareAfter(30), 0.01);
  }

  @Test
  void aStoreThatRegistersAgainAfterALongRunIsNotLimited() {
    load();
    started.registered(3, 3_600_000, cluster.now);
    assertEquals(1, shareAfter(1));
  }
}
