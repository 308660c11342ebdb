package io.vertikv.transfer.load;

import io.vertikv.transfer.copy.CopyJob;
import java.io.IOException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Lets an interrupt end a read of a socket, which it does only on a virtual thread. */
final class InterruptibleReads {
  private InterruptibleReads() {}

  /** Returns when the work has ended. An interrupt is passed on to the work, and this thread keeps its flag. */
  static void run(String name, CopyJob.Body work) throws IOException {
    FutureTask<Void> outcome = new FutureTask<>(() -> {
      work.run();
      return null;
    });
    Thread thread = Thread.ofVirtual().name(name).start(outcome);
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException _) {
        interrupted = true;
        thread.interrupt();
      }
    }
    if (interrupted) Thread.currentThread().interrupt();
    if (outcome.state() != Future.State.FAILED) return;
    switch (outcome.exceptionNow()) {
      case IOException failure -> throw failure;
      case RuntimeException defect -> throw defect;
      case Throwable other -> throw (Error) other;
    }
  }
}
