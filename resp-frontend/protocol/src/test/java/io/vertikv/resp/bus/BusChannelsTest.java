package io.vertikv.resp.bus;

import static io.vertikv.resp.bus.BusServer.await;
import static io.vertikv.resp.bus.BusServer.failure;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.client.ChannelMessage;
import io.vertikv.client.ClientOptions;
import io.vertikv.client.FailureCode;
import io.vertikv.client.Reply;
import io.vertikv.client.Subscription;
import io.vertikv.client.VertikvClient;
import io.vertikv.client.VertikvException;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.junit5.VertxExtension;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Programs on the event bus listen to channels. */
@ExtendWith(VertxExtension.class)
class BusChannelsTest {
  private static final int MESSAGES = 2_000;

  private BusServer bus;
  private VertikvClient client;
  private final BlockingQueue<ChannelMessage> heard = new LinkedBlockingQueue<>();

  @BeforeEach
  void start(Vertx vertx) {
    bus = BusServer.start(vertx);
    client = bus.client();
  }

  @AfterEach
  void stop() { bus.close(); }

  private ChannelMessage next() throws InterruptedException {
    ChannelMessage message = heard.poll(20, TimeUnit.SECONDS);
    assertNotNull(message, "nothing is heard");
    return message;
  }

  private long publish(String channel, String message) {
    return await(client.command("PUBLISH", channel, message)).integer();
  }

  @Test
  void whatIsPublishedIsHeardInItsOrder() throws InterruptedException {
    await(client.subscribe(heard::add, "news", "weather"));
    assertEquals(1, publish("weather", "rain"));
    assertEquals(new ChannelMessage("weather", Buffer.buffer("rain"), null), next());
    for (int i = 0; i < MESSAGES; i++) client.command("PUBLISH", "unheard", "" + i);
    for (int i = 0; i < MESSAGES; i++) publish("news", "" + i);
    for (int i = 0; i < MESSAGES; i++) assertEquals("" + i, next().body().toString());
  }

  @Test
  void aPatternTellsWhichChannelItWas() throws InterruptedException {
    await(client.subscribePatterns(heard::add, "n?ws", "*.de"));
    publish("news", "a");
    publish("news.de", "b");
    assertEquals(new ChannelMessage("news", Buffer.buffer("a"), "n?ws"), next());
    assertEquals(new ChannelMessage("news.de", Buffer.buffer("b"), "*.de"), next());
  }

  @Test
  void whoHasEndedHearsNothing() throws InterruptedException {
    Subscription subscription = await(client.subscribe(heard::add, "news"));
    await(subscription.end());
    assertEquals(0, publish("news", "late"));
    assertNull(heard.poll(100, TimeUnit.MILLISECONDS));
  }

  @Test
  void whoLosesTheServerIsToldAndGoesOn() throws InterruptedException {
    BlockingQueue<VertikvException> interruptions = new LinkedBlockingQueue<>();
    await(client.subscribe(heard::add, "news")).exceptionHandler(interruptions::add);
    assertEquals(1, await(client.command("CLIENT", "KILL", "TYPE", "pubsub")).integer());
    // The kill ends the subscriber's request for messages, or comes before it.
    FailureCode told = interruptions.poll(20, TimeUnit.SECONDS).code();
    assertTrue(told == FailureCode.UNKNOWN || told == FailureCode.TRY_AGAIN, told.name());
    while (publish("news", "again") == 0) Thread.onSpinWait();
    assertEquals("again", next().body().toString());
  }

  @Test
  void whatIsNotAllowedFailsAtOnce() {
    await(client.command("CONFIG", "SET", "requirepass", "secret"));
    VertikvException refused = failure(client.subscribe(heard::add, "news"));
    assertEquals(FailureCode.NOT_AUTHENTICATED, refused.code());
    Reply nobody = await(bus.client(ClientOptions.defaults().withPassword("secret"))
        .command("PUBSUB", "NUMSUB", "news"));
    assertEquals(0, nobody.items().get(1).integer());
  }
}
