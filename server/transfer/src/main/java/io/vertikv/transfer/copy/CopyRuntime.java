package io.vertikv.transfer.copy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.random.RandomGenerator;

/**
 * The clock, threads, random numbers and sockets of the blocking code that copies data. The simulator implements this port to run a
 * standby, a backup and a restore in virtual time, so that code may wait only here and in the reads of a {@link RespLink}.
 * The port comes with the connections: see {@link RespLink.Opener#runtime}. Any thread.
 */
public interface CopyRuntime {
  CopyRuntime SYSTEM = new SystemCopyRuntime();

  /** A thread that the runtime has started. */
  interface Task {
    /** Sets the thread's interrupt flag, and ends its pause or join. */
    void interrupt();

    boolean isAlive();

    /** @throws InterruptedIOException the calling thread is interrupted; its flag stays set */
    void join() throws InterruptedIOException;
  }

  /** Lets one thread wait for news from others, such as an event loop. */
  interface Signal {
    /** Ends the present wait, or else the next one. Does not block. */
    void raise();

    /** Returns when the signal is raised or the time is over. @throws InterruptedIOException as {@link CopyRuntime#pause} */
    void await(long millis) throws InterruptedIOException;
  }

  Signal newSignal();

  /** As {@link System#nanoTime}. */
  long nanoTime();

  /** @throws InterruptedIOException the calling thread is interrupted; its flag stays set */
  void pause(long millis) throws InterruptedIOException;

  /** Runs the work on a new thread, which does not keep the process alive. */
  Task start(String name, Runnable work);

  /** For names and tokens that no other process may draw. */
  RandomGenerator random();

  /** Connects and logs in. @param silenceMillis how long a read waits */
  RespLink connect(RedisServer server, int connectMillis, int silenceMillis) throws IOException;
}
