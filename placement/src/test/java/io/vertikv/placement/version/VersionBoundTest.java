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

  private final UpgradingCluster cluster = new UpgradingCluster(5, NEW);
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

  private void forget(long store) {
    cluster.command(new ClusterCommand.ChangeLife(store, StoreLife.REMOVING));
    cluster.command(new ClusterCommand.ChangeLife(store, StoreLife.REMOVED));
    cluster.command(new ClusterCommand.ForgetStore(store));
  }

  private void forgetRelay() {
    forget(4);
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

  /** The stores 4 and 5 join after the rise, and placement has not told them the version. */
  private void joinAfterTheRise() {
    forgetRelay();
    forget(5);
    raiseVersion();
    for (int store = 4; store <= 5; store++) {
      cluster.register(store);
      assertEquals(Feature.FLOOR, cluster.node(store).format);
    }
  }

  @Test
  void aLeaderThatHasNotSavedTheVersionAnswersFromTheRecord() {
    joinAfterTheRise();
    cluster.lead(5);
    askAsMember(5);
    assertFalse(relay.admits(OLD));
    assertTrue(relay.admits(NEW));
  }

  @Test
  void aRelayThatLeadsBeforeItHasSavedTheVersionReadsTheRecord() {
    joinAfterTheRise();
    cluster.lead(4);
    askAsMember(4);
    assertFalse(relay.admits(OLD));
    assertTrue(relay.admits(NEW));
  }

  /** An elected store is taken for the leader before it has applied the record. */
  @Test
  void aPresumedLeaderThatDoesNotLeadCannotTell() {
    joinAfterTheRise();
    for (long presumed = 4; presumed <= 5; presumed++) {
      askAsMember(presumed);
      assertFalse(relay.admits(OLD));
    }
    askAsMember(1);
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
    cluster.lead(3);
    askAsMember(3);
    assertTrue(relay.admits(OLD));
  }

  @Test
  void theLeaderAsksNobody() {
    cluster.lead(4);
    relay.everySecond(true, 4);
    assertTrue(relay.admits(OLD));
  }
}
