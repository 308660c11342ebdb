package io.vertikv.proof.run;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Lets a thread close its nodes and disks when SIGINT or SIGTERM ends the process. The thread is interrupted, and all child processes are
 * killed until it has closed this object, because it may wait for one of them on a socket, or be about to start another.
 */
public final class SignalCleanup implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(15);
  private static final int LOOK_MILLIS = 50;

  private final Thread owner = Thread.currentThread();
  private final Thread hook = Thread.ofPlatform().name("signal cleanup").unstarted(this::stopOwner);
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile boolean signalled;

  private SignalCleanup() {}

  public static SignalCleanup ofThisThread() {
    SignalCleanup cleanup = new SignalCleanup();
    Runtime.getRuntime().addShutdownHook(cleanup.hook);
    return cleanup;
  }

  /** From then on, the thread's failures say nothing about the nodes. */
  public boolean isSignalled() {
    return signalled;
  }

  private void stopOwner() {
    signalled = true;
    owner.interrupt();
    long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
    try {
      do
        killChildren();
      while (!closed.await(LOOK_MILLIS, TimeUnit.MILLISECONDS) && System.nanoTime() - deadlineNanos < 0);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } finally {
      killChildren();
    }
  }

  private static void killChildren() { ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly); }

  @Override
  public void close() {
    closed.countDown();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException exiting) {
      signalled = true;
    }
  }
}
