package io.vertikv.transfer.copy;

import java.io.InterruptedIOException;

/** For the waits of a load that is being stopped: if an interrupt ended them, its last write could run after its end. */
final class Uninterruptible {
  /** A wait that may be begun again. */
  @FunctionalInterface
  interface Wait {
    void run() throws InterruptedIOException;
  }

  private Uninterruptible() {}

  /** Begins the wait again after each interrupt, and sets the thread's flag at the end if there was one. */
  static void await(Wait wait) {
    boolean interrupted = false;
    try {
      while (true) {
        interrupted |= Thread.interrupted();
        try {
          wait.run();
          return;
        } catch (InterruptedIOException _) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) Thread.currentThread().interrupt();
    }
  }
}
