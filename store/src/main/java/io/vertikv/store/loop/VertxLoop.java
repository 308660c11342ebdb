package io.vertikv.store.loop;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.AbstractEventExecutor;
import io.vertx.core.Context;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The event loop of a Vert.x context, with the clocks of the machine. A shell: the only place where they are read. */
public final class VertxLoop implements Loop {
  public static final WallClock MACHINE = new WallClock() {
    @Override
    public long millis() { return System.currentTimeMillis(); }

    @Override
    public TimeTrust trust() { return TimeTrust.CONFIRMED; }
  };

  private static final Logger LOG = LoggerFactory.getLogger(VertxLoop.class);
  private static final long LOG_INTERVAL_NANOS = 1_000_000_000;

  private final EventLoop loop;
  private final WallClock wall;
  private final LogThrottle failures = new LogThrottle(LOG_INTERVAL_NANOS);
  private final SystemClock clock = new SystemClock();
  private volatile boolean closed;

  private VertxLoop(EventLoop loop, WallClock wall) {
    this.loop = loop;
    this.wall = wall;
  }

  /** With the machine's wall clock. */
  public static VertxLoop of(Context context) { return of(context, MACHINE); }

  /**
   * Timers do not run once the context is closed, as those of Vert.x: the event loop may outlive the node.
   *
   * @throws IllegalArgumentException when the context is not one of an event loop
   */
  public static VertxLoop of(Context context, WallClock wall) {
    if (!context.isEventLoopContext()) throw new IllegalArgumentException("not an event loop's context: " + context);
    ContextInternal internal = (ContextInternal) context;
    VertxLoop loop = new VertxLoop(internal.nettyEventLoop(), wall);
    internal.closeFuture().future().onComplete(done -> loop.closed = true);
    return loop;
  }

  /** Netty logs what such a task throws. */
  @Override
  public void execute(Runnable task) { loop.execute(task); }

  @Override
  public void executeWhenAwake(Runnable task) {
    if (loop instanceof AbstractEventExecutor executor) executor.lazyExecute(task);
    else loop.execute(task);
  }

  /** Netty takes up timers once after each look at its sockets. */
  @Override
  public void executeAfterIo(Runnable task) { loop.schedule(() -> runTimer(task), 0, TimeUnit.NANOSECONDS); }

  @Override
  public Cancellable schedule(long delayMillis, Runnable task) {
    Future<?> timer = loop.schedule(() -> runTimer(task), delayMillis, TimeUnit.MILLISECONDS);
    return () -> timer.cancel(false);
  }

  /** Netty would keep a timer's exception in its future, which is never read. */
  private void runTimer(Runnable task) {
    if (closed) return;
    try {
      task.run();
    } catch (RuntimeException | Error defect) {
      if (failures.admits(nanoTime())) LOG.error("a task of an event loop has failed{}", failures.takeSuffix(), defect);
    }
  }

  @Override
  public long nanoTime() { return loop.inEventLoop() ? clock.nanoTime() : SystemClock.nanos(); }

  @Override
  public long wallMillis() { return wall.millis(); }

  @Override
  public TimeTrust timeTrust() { return wall.trust(); }

  @Override
  public boolean inLoop() { return loop.inEventLoop(); }

  /** Two contexts may share a loop. */
  @Override
  public boolean equals(Object other) { return other instanceof VertxLoop v && v.loop == loop; }

  @Override
  public int hashCode() { return loop.hashCode(); }
}
