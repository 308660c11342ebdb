package io.vertikv.resp.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.resp.node.RespConfig.Limits;
import io.vertikv.store.admission.AdmissionLimits;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Connections at a window that one command fills. The target is so long that no command leaves the window by its age. */
@Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AdmissionTest {
  private static final long HOUR_MILLIS = 3_600_000;
  private static final int COMMANDS = 100;
  private static final String LARGE_VALUE = "v".repeat(1 << 20);

  private static RespConfig config(long queueMillis) {
    return TestServer.config().withLimits(Limits.defaults().withAdmission(new AdmissionLimits(queueMillis, 1, 1)));
  }

  private static TestServer start(long queueMillis) { return TestServer.start(config(queueMillis), 0, 1); }

  /** The query is answered when the test runs the task that it has left. */
  private static TestServer startWithQueries(BlockingQueue<Runnable> running) {
    return TestServer.with(config(HOUR_MILLIS),
        CommandSpec.session("QUERY", 1).with(CommandSpec.Flag.READONLY).with(CommandSpec.Trait.FOLLOWS_BLOCK),
        (session, _) -> session
            .workLater(promise -> running.add(() -> session.loop().execute(() -> promise.reply(RespReply.OK)))));
  }

  private static void awaitOutstanding(Wire operator, int commands) {
    while (!operator.ask("CLIENT", "LIST").contains(" oll=" + commands + " ")) Thread.onSpinWait();
  }

  private static void awaitWaiting(TestServer server, int connections) {
    while (server.frontEnd().statistics().admission().waiting() != connections) Thread.onSpinWait();
  }

  private static void sendIncrements(Wire wire) {
    for (int i = 0; i < COMMANDS; i++) wire.command("INCR", "n");
  }

  private static List<String> counts() {
    return IntStream.rangeClosed(1, COMMANDS).mapToObj(count -> "(integer) " + count).toList();
  }

  @Test
  void aPipelineWaitsAtItsConnectionAndKeepsItsOrder() {
    try (TestServer server = start(HOUR_MILLIS); Wire writer = server.connect(); Wire operator = server.connect()) {
      server.region().hold(true);
      sendIncrements(writer);
      writer.command("GET", "n");
      awaitWaiting(server, 1);

      assertEquals("PONG", operator.ask("PING"));
      assertTrue(operator.ask("CLIENT", "LIST").contains(" oll=1 "));
      server.region().hold(false);

      assertEquals(counts(), writer.replies(COMMANDS));
      assertEquals("\"" + COMMANDS + "\"", writer.reply());
      awaitWaiting(server, 0);
      assertTrue(server.frontEnd().statistics().admission().waits() > 0);
    }
  }

  @Test
  void aBlockWaitsAtItsExecAndAReadForNoWrite() {
    try (TestServer server = start(HOUR_MILLIS);
        Wire writer = server.connect();
        Wire block = server.connect();
        Wire reader = server.connect();
        Wire operator = server.connect()) {
      server.region().hold(true);
      sendIncrements(writer);
      awaitWaiting(server, 1);

      assertEquals("OK", block.ask("MULTI"));
      assertEquals("QUEUED", block.ask("SET", "k", "v"));
      block.command("EXEC");
      awaitWaiting(server, 2);
      reader.command("LRANGE", "list", "0", "-1").command("LRANGE", "list", "0", "-1");
      awaitWaiting(server, 3);
      assertTrue(operator.ask("CLIENT", "LIST").matches(".* oll=1 [^\\\\]* cmd=lrange .*"),
          "the first read has entered");
      server.region().hold(false);

      assertEquals("1) OK", block.reply());
    }
  }

  @Test
  void aBlockedClientTakesNoRoom() {
    try (TestServer server = start(HOUR_MILLIS); Wire consumer = server.connect(); Wire producer = server.connect()) {
      consumer.command("BLPOP", "queue", "0");
      while (server.frontEnd().clients().blocked() == 0) Thread.onSpinWait();

      assertEquals("(integer) 1", producer.ask("RPUSH", "queue", "job"));
      assertEquals(List.of("1) \"queue\"", "2) \"job\""), consumer.replyLines());
    }
  }

  @Test
  void withoutOverloadTheCommandsOfAClientThatHasGoneAreRun() {
    try (TestServer server = start(HOUR_MILLIS); Wire reader = server.connect()) {
      server.region().hold(true);
      try (Wire writer = server.connect()) {
        sendIncrements(writer);
        awaitWaiting(server, 1);
      }
      server.region().hold(false);

      while (server.frontEnd().clients().connected() > 1) Thread.onSpinWait();
      assertEquals("\"" + COMMANDS + "\"", reader.ask("GET", "n"));
    }
  }

  @Test
  void largeCommandsThatWaitAreNoUnfinishedInput() {
    try (TestServer server = start(HOUR_MILLIS); Wire first = server.connect(); Wire second = server.connect()) {
      server.region().hold(true);
      first.command("SET", "k", "v").command("SET", "k", LARGE_VALUE);
      awaitWaiting(server, 1);
      second.command("SET", "k", LARGE_VALUE);
      awaitWaiting(server, 2);
      while (server.usedBytes("pipelines") < 2L * LARGE_VALUE.length() || server.usedBytes("input") > 0)
        Thread.onSpinWait();
      server.region().hold(false);

      assertEquals(List.of("OK", "OK"), first.replies(2));
      assertEquals("OK", second.reply());
      assertEquals(0, server.usedBytes("pipelines"));
    }
  }

  @Test
  void aKilledConnectionLeavesTheQueue() {
    try (TestServer server = start(HOUR_MILLIS); Wire writer = server.connect(); Wire operator = server.connect()) {
      server.region().hold(true);
      sendIncrements(writer);
      awaitWaiting(server, 1);

      assertEquals("(integer) 1", operator.ask("CLIENT", "KILL", "TYPE", "normal"));
      awaitWaiting(server, 0);
      server.region().hold(false);

      assertEquals("(integer) 2", operator.ask("INCR", "n"));
      assertEquals(0, server.usedBytes("pipelines"));
    }
  }

  @Test
  void aTransactionWaitsAtItsFirstCommandOnDataAndPassesOnceItHasLocks() {
    try (TestServer server = start(HOUR_MILLIS);
        Wire holder = server.connect();
        Wire newcomer = server.connect();
        Wire operator = server.connect()) {
      assertEquals("OK", holder.ask("BEGIN", "PESSIMISTIC"));
      assertEquals("OK", holder.ask("SET", "n", "0"));
      assertEquals("OK", newcomer.ask("SET", "k", "v"), "an idle transaction takes no room");
      server.region().hold(true);
      holder.command("GET", "other");
      sendIncrements(holder);
      awaitOutstanding(operator, 1 + COMMANDS);

      assertEquals("OK", newcomer.ask("BEGIN", "PESSIMISTIC"));
      newcomer.command("GET", "k");
      awaitWaiting(server, 1);
      server.region().hold(false);

      assertEquals("(nil)", holder.reply());
      assertEquals(counts(), holder.replies(COMMANDS));
      assertEquals("OK", holder.ask("COMMIT"));
      assertEquals("\"v\"", newcomer.reply());
      assertEquals(1, server.frontEnd().statistics().admission().waits());
    }
  }

  @Test
  void aLongTransactionWithoutLocksWaitsAgain() {
    try (TestServer server = start(HOUR_MILLIS); Wire writer = server.connect(); Wire operator = server.connect()) {
      assertEquals("OK", writer.ask("BEGIN"));
      server.region().hold(true);
      sendIncrements(writer);
      awaitWaiting(server, 1);
      awaitOutstanding(operator, 17);
      server.region().hold(false);

      assertEquals(counts(), writer.replies(COMMANDS));
      assertEquals("OK", writer.ask("COMMIT"));
    }
  }

  @Test
  void queriesWaitForEachOtherAndKeepNoOtherCommandWaiting() throws InterruptedException {
    BlockingQueue<Runnable> running = new LinkedBlockingQueue<>();
    try (TestServer server = startWithQueries(running);
        Wire first = server.connect();
        Wire second = server.connect();
        Wire other = server.connect()) {
      first.command("QUERY");
      Runnable endOfFirst = running.take();
      second.command("QUERY");
      awaitWaiting(server, 1);

      assertEquals("(integer) 1", other.ask("RPUSH", "list", "a"));
      assertEquals("1) \"a\"", other.ask("LRANGE", "list", "0", "-1"));
      endOfFirst.run();
      running.take().run();

      assertEquals("OK", first.reply());
      assertEquals("OK", second.reply());
      assertEquals(1, server.frontEnd().statistics().admission().waits());
    }
  }

  @Test
  void aDefectInATurnClosesItsConnectionAndTheOthersGetTheirTurns() {
    try (TestServer server = TestServer.with(config(HOUR_MILLIS), CommandSpec.session("DEFECT", 1), (_, _) -> {
      throw new IllegalStateException("a defect that the test has asked for");
    }); Wire broken = server.connect(); Wire other = server.connect()) {
      server.region().hold(true);
      broken.command("SET", "k", "v").command("SET", "k", "v").command("DEFECT");
      awaitWaiting(server, 1);
      sendIncrements(other);
      awaitWaiting(server, 2);
      server.region().hold(false);

      assertEquals(counts(), other.replies(COMMANDS));
      while (server.frontEnd().clients().connected() > 1) Thread.onSpinWait();
    }
  }

  @Test
  void aQueueTimeOfZeroAdmitsAllCommands() {
    try (TestServer server = start(0); Wire writer = server.connect(); Wire operator = server.connect()) {
      server.region().hold(true);
      sendIncrements(writer);
      awaitOutstanding(operator, COMMANDS);
      server.region().hold(false);

      assertEquals(counts(), writer.replies(COMMANDS));
    }
  }
}
