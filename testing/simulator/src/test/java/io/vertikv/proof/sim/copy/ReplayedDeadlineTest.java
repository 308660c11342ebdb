package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.redis.reply.RespReply;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A replayed write has the deadline 2, which is also the due time under which a new leader finds its prepared transactions. */
class ReplayedDeadlineTest extends SitesFixture {
  @Test
  void itsRegionServesAfterARestart() throws IOException {
    Site site = site("primary");
    call(site, "SET {k}other kept");
    assertEquals(RespReply.EMPTY_ARRAY, call(site, "REPLAY name  next 0 5 SET {k} v PXAT 2"));

    site.stop(false);
    site.start();

    assertEquals("kept", text(serving(site), "GET {k}other"));
    assertEquals(RespReply.NIL, call(site, "GET {k}"));
  }
}
