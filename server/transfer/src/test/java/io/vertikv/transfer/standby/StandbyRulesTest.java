package io.vertikv.transfer.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.Refusal;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The parts of a standby's orders that need no cluster. */
class StandbyRulesTest {
  @Test
  void anOrderIsRepeatedFiveTimesWhileTheRoleKeepsChanging() {
    AtomicInteger tries = new AtomicInteger();
    assertThrows(Refusal.class, () -> StandbyOrders.repeated(() -> {
      tries.incrementAndGet();
      throw new Refusal(ErrorKind.ROLE_CHANGED.text());
    }));
    assertEquals(5, tries.get());
  }

  @Test
  void aFailedOrderKeepsOnlyTheCodesOfOrdersAndIsOneLine() {
    assertEquals(RespReply.error("LOOP a"), StandbyOrders.replyTo(new Refusal("LOOP a")));
    assertEquals(RespReply.error("ERR NOPERM a b"), StandbyOrders.replyTo(new Refusal("NOPERM a\nb")));
  }

  @Test
  void aPrimaryWhoseRefusalPassesDoesNotCountAsAnswering() {
    assertTrue(PeerCluster.hasAnswered(new IOException(new Refusal("WRONGPASS no"))));
    assertFalse(PeerCluster.hasAnswered(new IOException(new Refusal("TRYAGAIN no leader"))));
  }

  @Test
  void atMostSixteenAddressesAreTakenOrLearned() throws IOException {
    List<String> nodes = IntStream.rangeClosed(1, 17).mapToObj(port -> "node:" + port).toList();
    assertThrows(IllegalArgumentException.class, () -> PeerCluster.split(String.join(",", nodes)));
    assertThrows(IllegalArgumentException.class, () -> PeerCluster.split("n".repeat(5_000) + ":1"));
    ClusterLink cluster = CannedServer.linkTo(request -> request.words().size() == 3
        ? RespReply.array(nodes.stream().map(RespReply::bulk).toList())
        : RespReply.EMPTY_ARRAY);
    assertEquals(nodes.subList(0, 16), PeerCluster.split(PeerCluster.nodesOf(cluster, true)));
  }

  @Test
  void aPositionIsZeroBeforeTheCopyAndNeverGuessed() throws IOException {
    assertEquals(0, FeedPosition.parse("").ts());
    assertThrows(ProtocolException.class, () -> FeedPosition.parse("12"));
  }
}
