package io.vertikv.tools.load;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Tells the operator what a command leaves behind when Ctrl-C or SIGTERM ends it. The command's thread is interrupted first, and gets a few seconds
 * to drop its retention leases. A load that has not ended by then keeps the process until its writes can run no more. The exit code stays that of the signal.
 */
public final class StopNotice implements AutoCloseable {
  /** Below the ten seconds after which Docker kills a process. */
  private static final Duration CLEAN_UP = Duration.ofSeconds(5);

  private final Thread command = Thread.currentThread();
  private final CountDownLatch ended = new CountDownLatch(1);
  private final Thread hook = new Thread(this::stopCommand, "stop notice");
  private final PrintWriter err;
  private final Supplier<String> leftBehind;
  private final Supplier<Duration> stopWrites;
  private volatile boolean signalled;

  /** For a command that loads nothing. */
  public StopNotice(PrintWriter err, Supplier<String> leftBehind) {
    this(err, leftBehind, () -> Duration.ZERO);
  }

  /**
   * On the command's thread. Both suppliers are called on another thread.
   *
   * @param leftBehind whole sentences
   * @param stopWrites returns for how long a write of the command may still run
   */
  public StopNotice(PrintWriter err, Supplier<String> leftBehind, Supplier<Duration> stopWrites) {
    this.err = err;
    this.leftBehind = leftBehind;
    this.stopWrites = stopWrites;
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /** True: the command's failure comes from the interrupt, and the notice is printed in its place. */
  public boolean isSignalled() {
    return signalled;
  }

  /** The process ends when this returns. The notice comes before the wait for the writes, during which the process may be killed. */
  void stopCommand() {
    signalled = true;
    command.interrupt();
    // A load that has ended has waited for its writes itself.
    Duration writes = awaitEnd(CLEAN_UP) ? Duration.ZERO : stopWrites.get();
    err.println("vertikv: stopped by a signal. " + leftBehind.get() + (writes.isZero()
        ? ""
        : " A write may still be applied within " + (writes.toSeconds() + 1) + " s; waiting for that."));
    err.flush();
    awaitEnd(writes);
  }

  private boolean awaitEnd(Duration atMost) {
    try {
      return ended.await(atMost.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public void close() {
    ended.countDown();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      // The process is ending, and the hook prints the notice.
    }
  }
}
