package io.vertikv.transfer.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.Refusal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a cluster learns of a source that refuses questions, and how announcements end. */
class AncestryTest {
  private static final Ancestry ONE = Ancestry.parse("0000000a");

  private static ClusterLink announcing(String text, RespReply now) {
    return CannedServer.linkTo(request -> request.name().equals("STANDBY") ? RespReply.bulk(text) : now);
  }

  private static RespReply at(long millis) { return RespReply.integer(Timestamps.of(millis, 0)); }

  @Test
  void anAnnouncementHoldsUntilItsTimeAndWhileTheClusterHidesItsClock() throws IOException {
    Ancestry.Announcement order = Ancestry.Announcement.OF_ORDER;
    assertEquals(ONE, order.read(announcing("5 0000000a", at(5))));
    assertEquals(Ancestry.NONE, order.read(announcing("5 0000000a", at(6))));
    assertEquals(Ancestry.NONE, order.read(announcing("soon 0000000a", at(5))));
    assertEquals(ONE, order.read(announcing("5 0000000a", RespReply.error("NOPERM no"))));
    assertThrows(Refusal.class, () -> order.read(announcing("5 0000000a", RespReply.error("TRYAGAIN no leader"))));
  }

  @Test
  void anAnnouncementIsRepeatedIfAnotherNodeHasChangedItsCheckpoint() throws IOException {
    List<String> stored = new ArrayList<>(List.of("first"));
    Ancestry.Announcement.OF_FOLLOWER.write(CannedServer.linkTo(request -> {
      if (request.words().size() == 2) return RespReply.bulk(stored.getLast());
      if (stored.size() == 1) stored.add("rival");
      if (!request.text(2).equals(stored.getLast())) return RespReply.error("CHECKPOINT it has moved");
      stored.add(request.text(3));
      return RespReply.OK;
    }), Ancestry.NONE);
    assertEquals(List.of("first", "rival", ""), stored);
  }

  @Test
  void aSourceThatRefusesForGoodHasNoAncestryButAnOutageIsNoAnswer() throws IOException {
    assertEquals(Ancestry.NONE, Ancestry.through(CannedServer.linkTo(_ -> RespReply.error("NOPERM no"))));
    RespReply outage = RespReply.error("TRYAGAIN no leader");
    assertThrows(Refusal.class, () -> Ancestry.ofStandby(CannedServer.linkTo(_ -> outage)));
    assertThrows(Refusal.class, () -> Ancestry
        .through(CannedServer.linkTo(request -> request.name().equals("STANDBY") ? RespReply.bulk("") : outage)));
  }

  @Test
  void anAncestryMustFitIntoACheckpoint() throws IOException {
    Ancestry tooLong = new Ancestry(IntStream.range(0, 121).mapToObj(HexFormat.of()::toHexDigits).toList());
    assertThrows(IOException.class, tooLong::bounded);
    assertEquals(960, tooLong.without(ONE).bounded().text().length());
  }
}
