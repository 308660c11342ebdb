package io.vertikv.store.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.vertikv.store.group.HandLoop;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.junit5.VertxExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

@ExtendWith(VertxExtension.class)
@Isolated("the loops of other tests use the same logger")
class VertxLoopTest {
  private Loop loop;

  @BeforeEach
  void open(Vertx vertx) { loop = VertxLoop.of(((VertxInternal) vertx).createEventLoopContext()); }

  @Test
  void runsTasksInTheirOrderOnItsOwnThread() throws InterruptedException {
    List<Integer> order = new ArrayList<>();
    CountDownLatch done = new CountDownLatch(1);
    assertFalse(loop.inLoop());
    loop.execute(() -> {
      loop.execute(() -> order.add(2));
      order.add(1);
    });
    loop.execute(() -> loop.execute(() -> loop.execute(() -> {
      order.add(loop.inLoop() ? 3 : -3);
      done.countDown();
    })));
    assertTrue(done.await(10, TimeUnit.SECONDS));
    assertEquals(List.of(1, 2, 3), order);
  }

  @Test
  void timersRunNotBeforeTheirTimeAndNotWhenCancelled() throws InterruptedException {
    List<String> ran = new ArrayList<>();
    CountDownLatch done = new CountDownLatch(1);
    long start = loop.nanoTime();
    loop.execute(() -> {
      Loop.Cancellable cancelled = loop.schedule(5, () -> ran.add("cancelled"));
      loop.schedule(20, () -> {
        ran.add("late");
        done.countDown();
      });
      loop.schedule(0, () -> ran.add("soon"));
      cancelled.cancel();
    });
    assertTrue(done.await(10, TimeUnit.SECONDS));
    assertEquals(List.of("soon", "late"), ran);
    assertTrue(loop.nanoTime() - start >= 20_000_000);
    assertTrue(loop.wallMillis() > 1_700_000_000_000L);
  }

  @Test
  void aDueTimerDoesNotRunIfAnEarlierTaskCancelsIt() throws InterruptedException {
    List<String> ran = new ArrayList<>();
    CountDownLatch done = new CountDownLatch(1);
    loop.execute(() -> {
      Loop.Cancellable[] timeout = new Loop.Cancellable[1];
      // Netty moves all due timers to its queue of tasks before it runs the first one.
      loop.schedule(0, () -> {
        ran.add("answer");
        timeout[0].cancel();
      });
      timeout[0] = loop.schedule(0, () -> ran.add("timeout"));
      loop.schedule(0, done::countDown);
    });
    assertTrue(done.await(10, TimeUnit.SECONDS));
    assertEquals(List.of("answer"), ran);
  }

  @Test
  void whatATimerThrowsIsLoggedAndTheLoopGoesOn() throws InterruptedException {
    assertEquals(List.of("of a timer"), logged(then -> loop.schedule(0, () -> {
      loop.execute(then);
      throw new IllegalStateException("of a timer");
    })));
  }

  @Test
  void whatATaskAfterIoThrowsIsLoggedAndTheLoopGoesOn() throws InterruptedException {
    assertEquals(List.of("after I/O"), logged(then -> loop.executeAfterIo(() -> {
      loop.execute(then);
      throw new AssertionError("after I/O");
    })));
  }

  /** The messages of the exceptions that the loop logs until the scenario runs its argument. */
  private List<String> logged(Consumer<Runnable> scenario) throws InterruptedException {
    Logger logger = (Logger) Loggers.factory().getLogger(VertxLoop.class.getName());
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logger.addAppender(lines);
    try {
      CountDownLatch done = new CountDownLatch(1);
      loop.execute(() -> scenario.accept(done::countDown));
      assertTrue(done.await(10, TimeUnit.SECONDS));
      return lines.list.stream().map(line -> line.getThrowableProxy().getMessage()).toList();
    } finally {
      logger.detachAppender(lines);
    }
  }

  @Test
  void wantsAnEventLoop(Vertx vertx) {
    assertThrows(IllegalArgumentException.class,
        () -> VertxLoop.of(((VertxInternal) vertx).createWorkerContext()));
  }

  @Test
  void timersThatFailInARowAreLoggedOnce() throws InterruptedException {
    assertEquals(List.of("again"), logged(then -> {
      for (int i = 0; i < 2; i++) loop.schedule(0, () -> {
        throw new IllegalStateException("again");
      });
      loop.schedule(0, then);
    }));
  }

  @Test
  void loopsAreEqualIfTheyShareAThread(Vertx vertx) {
    Context context = ((VertxInternal) vertx).createEventLoopContext();
    assertEquals(VertxLoop.of(context), VertxLoop.of(context));
    assertNotEquals(VertxLoop.of(context), loop);
    assertNotEquals(loop, new HandLoop());
  }
}
