package io.vertikv.tools.bench;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class BenchConnectionTest {
  private final RunEvents events = new RunEvents(2);

  private EmbeddedChannel connected() {
    return new EmbeddedChannel(
        new ClosedLoop(events, new BenchProtocol.Dialogue(new byte[]{1}, 1, null, new Http2Replies()), 1, 10));
  }

  private static void settings(EmbeddedChannel channel, int flags) {
    channel.writeInbound(Unpooled.wrappedBuffer(Http2Frames.head(0, Http2Frames.SETTINGS, flags)));
  }

  @Test
  void aServerThatGoesOnAfterItsGreetingDoesNotStandForOneThatHasNotGreeted() throws Exception {
    EmbeddedChannel talkative = connected();
    EmbeddedChannel slow = connected();
    settings(talkative, 0);
    settings(talkative, Http2Frames.ACK);
    settings(talkative, Http2Frames.ACK);
    assertFalse(events.awaitReady(0));
    settings(slow, 0);
    assertTrue(events.awaitReady(0));
  }
}
