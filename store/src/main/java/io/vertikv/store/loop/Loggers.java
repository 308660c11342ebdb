package io.vertikv.store.loop;

import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;

/** The real loggers of the process, for code that configures them or reads what they get. */
public final class Loggers {
  private Loggers() {}

  /** Waits for a thread that is initializing SLF4J. That thread holds the lock, and other threads get substitute loggers meanwhile. */
  @SuppressWarnings("LockOnNonEnclosingClassLiteral")
  public static ILoggerFactory factory() {
    synchronized (LoggerFactory.class) {
      return LoggerFactory.getILoggerFactory();
    }
  }
}
