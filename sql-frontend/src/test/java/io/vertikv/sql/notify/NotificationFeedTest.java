package io.vertikv.sql.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.client.KeyValue;
import io.vertikv.sql.error.SqlError;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A feed whose ticks the test gives, on a log that fails. */
class NotificationFeedTest {
  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final Context loop = vertx.getOrCreateContext();
  private final ListenerQueues queues = new ListenerQueues(1 << 20);
  private final NotificationFeed feed = new NotificationFeed(loop, queues);
  private final List<String> ends = new CopyOnWriteArrayList<>();

  /** An empty log, whose outbox cannot be published. */
  private record FailingLog(Future<Long> end, KeyValue first) implements NotificationLog {
    @Override
    public Future<Void> submit(List<KeyValue> entries) { return publish(); }

    @Override
    public Future<Void> publish() { return Future.failedFuture("refused"); }

    @Override
    public Future<KeyValue> firstUnpublished() { return Future.succeededFuture(first); }

    @Override
    public Future<List<NotificationBatch>> read(long from, long to) { return Future.succeededFuture(List.of()); }
  }

  @AfterEach
  void close() { vertx.close().await(); }

  @Test
  void aLogThatDoesNotAnswerEndsTheListener() {
    listen(new FailingLog(Promise.<Long>promise().future(), null));
    tick(NotificationFeed.FAILING_TICKS_MAX);
    assertEquals(List.of(), ends);
    tick(1);
    assertEquals(List.of("the server cannot read them (no answer)"), ends);
  }

  @Test
  void anOutboxThatCannotBePublishedEndsTheListener() {
    listen(new FailingLog(Future.succeededFuture(0L), new KeyValue(Buffer.buffer("k"), Buffer.buffer("v"))));
    tick(NotificationFeed.FAILING_TICKS_MAX + 2 * NotificationFeed.TICKS_PER_OUTBOX_CHECK);
    assertEquals(List.of("the server cannot publish those that a sender has left (refused)"), ends);
  }

  @Test
  void theFailingConnectionOfOneListenerEndsNone() {
    listen(new FailingLog(Future.failedFuture("closed"), null));
    listen(new FailingLog(Future.succeededFuture(0L), null));
    tick(2 * NotificationFeed.FAILING_TICKS_MAX);
    assertEquals(List.of(), ends);
  }

  private void listen(NotificationLog log) {
    onLoop(() -> feed.add(queues.open(new NotificationClient() {
      @Override
      public void wake() { throw new AssertionError("the log is empty"); }

      @Override
      public void dismiss(SqlError why) { ends.add(why.getMessage().replaceFirst(".*? lost: ", "")); }
    }), log));
  }

  private void tick(int times) {
    for (int i = 0; i < times; i++)
      onLoop(() -> {
        if (!feed.isEmpty()) feed.tick();
      });
  }

  private void onLoop(Runnable task) {
    CompletableFuture.runAsync(task, each -> loop.runOnContext(_ -> each.run())).join();
  }
}
