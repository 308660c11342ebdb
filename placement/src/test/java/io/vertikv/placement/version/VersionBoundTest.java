package io.vertikv.placement.version;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Store 1 leads placement, store 2 holds the version back, and store 4 is the relay. */
class VersionBoundTest {
  private static final NodeVersion OLD = new NodeVersion("1.0", Feature.FLOOR);
  private static final NodeVersion NEW = UpgradingCluster.NEW;

  private final UpgradingCluster cluster = new UpgradingCluster(4, NEW);
  private final VersionBound relay = cluster.node(4).bound;

  @BeforeEach
  void holdVersionBack() {
    assertTrue(cluster.node(2).start(OLD));
    cluster.seconds(3);
  }

  private void askAsMember(long leader) {
    relay.everySecond(true, leader);
    cluster.node(4).replica.loop.turn();
    cluster.deliver();
  }

  private void raiseVersion() {
    assertTrue(cluster.node(2).start(NEW));
    cluster.seconds(4);
    assertEquals(Feature.NEWEST, cluster.record().versions().cluster());
  }

  private void forgetRelay() {
    cluster.command(new ClusterCommand.ChangeLife(4, StoreLife.REMOVING));
    cluster.command(new ClusterCommand.ChangeLife(4, StoreLife.REMOVED));
    cluster.command(new ClusterCommand.ForgetStore(4));
    relay.everySecond(false, 1);
  }

  @Test
  void aMemberAdmitsAnOlderProgramFromTheLeadersAnswerUntilTheRise() {
    askAsMember(0);
    assertFalse(relay.admits(OLD));
    askAsMember(1);
    assertTrue(relay.admits(OLD));
    raiseVersion();
    assertFalse(relay.admits(OLD));
    assertTrue(relay.admits(NEW));
  }

  @Test
  void aStoreThatConnectsBeforeTheRiseAndRegistersAfterItNeverAdmitsAnOlderProgram() {
    forgetRelay();
    cluster.node(4).connect(1);
    raiseVersion();
    cluster.register(4);
    relay.everySecond(true, 1);
    assertFalse(relay.admits(OLD));
    askAsMember(1);
    assertEquals(Feature.FLOOR, cluster.node(4).format, "placement has not told it the version yet");
    assertFalse(relay.admits(OLD));
    assertTrue(relay.admits(NEW));
  }

  @Test
  void aStoreThatIsNoMemberAnyMoreCannotTell() {
    askAsMember(1);
    forgetRelay();
    assertFalse(relay.admits(OLD));
  }

  @Test
  void anAnswerThatComesAfterTheEndOfTheMembershipIsIgnored() {
    relay.everySecond(true, 1);
    forgetRelay();
    askAsMember(0);
    assertFalse(relay.admits(OLD));
  }

  @Test
  void aLeaderThatDoesNotAnswerIsReplacedByTheNext() {
    cluster.node(1).stop();
    askAsMember(1);
    assertFalse(relay.admits(OLD));
    askAsMember(3);
    assertTrue(relay.admits(OLD));
  }

  @Test
  void theLeaderAsksNobody() {
    relay.everySecond(true, 4);
    assertTrue(relay.admits(OLD));
  }
}
