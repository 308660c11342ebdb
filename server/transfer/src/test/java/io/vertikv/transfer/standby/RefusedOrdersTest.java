package io.vertikv.transfer.standby;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.resp.replication.RedisReplication.MasterLogin;
import io.vertikv.store.version.Feature;
import io.vertikv.transfer.copy.BareFrontEnds;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Orders that meet an old or busy cluster, or a node that follows a master. */
class RefusedOrdersTest extends CannedPairFixture {
  private static final MasterLogin NO_LOGIN = new MasterLogin("", "");

  private final StandbyOrders orders = new StandbyOrders(node);

  @Test
  void aNodeThatHasNotReachedItsMasterYetMakesNoStandby() {
    own.storeRole("");
    loop = BareFrontEnds.idle(_ -> true, new RedisReplication() {
      @Override
      public boolean isFollowing() { return true; }
    });
    assertFails("follows another server", () -> orders.follow("primary:1", NO_LOGIN, false, true));
    assertEquals(List.of(), own.server.heard("STANDBY SET"));
  }

  @Test
  void aServerWithoutStandbysIsNamedAsSuch() {
    primary.server.on("", "-ERR unknown command");
    assertFails("primary:1 is no VertiKV of cluster version " + Feature.FLOOR + " or later",
        () -> orders.follow("primary:1", NO_LOGIN, false, true));
  }

  @Test
  void ifThePrimaryMakesNoDryRunTheStandbyTriesItsOwnAddress() throws IOException {
    primary.server.on("STANDBY YIELD", "-" + ErrorKind.SYNTAX.text());
    orders.checkSwitchover("standby:1");
    assertFails("fails here (wrong:1 cannot be reached), and the primary is too old",
        () -> orders.checkSwitchover("wrong:1"));
  }

  @Test
  void onlyAPassingRefusalToYieldKeepsItsCode() throws IOException {
    own.server.on("STANDBY GET", "-TRYAGAIN no leader");
    assertEquals(RespReply.error("TRYAGAIN no leader"), orders.replyToYield("primary:1", NO_LOGIN, false, false));
    own.server.on("STANDBY GET", "-NOPERM no");
    assertFails("NOPERM no", () -> orders.replyToYield("primary:1", NO_LOGIN, false, false));
  }
}
