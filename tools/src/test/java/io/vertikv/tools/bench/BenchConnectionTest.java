package io.vertikv.tools.bench;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class BenchConnectionTest {
  private final RunEvents events = new RunEvents(2);

  private EmbeddedChannel connected() {
    return new EmbeddedChannel(BenchConnection.idle(events, new byte[]{1}, 1));
  }

  private static void say(EmbeddedChannel channel, String bytes) {
    channel.writeInbound(Unpooled.copiedBuffer(bytes, StandardCharsets.US_ASCII));
  }

  @Test
  void aServerThatGoesOnAfterItsGreetingDoesNotStandForOneThatHasNotGreeted() throws Exception {
    EmbeddedChannel talkative = connected();
    EmbeddedChannel slow = connected();
    say(talkative, "+PONG\r\n");
    say(talkative, "+more\r\n");
    say(talkative, "+more\r\n");
    assertFalse(events.awaitReady(0));
    say(slow, "+PONG\r\n");
    assertTrue(events.awaitReady(0));
  }
}
