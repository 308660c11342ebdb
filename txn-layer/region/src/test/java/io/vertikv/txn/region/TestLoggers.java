package io.vertikv.txn.region;

import ch.qos.logback.classic.Logger;
import io.vertikv.store.loop.Loggers;

/** Logback's loggers, for tests that read the log while other tests run. */
public final class TestLoggers {
  private TestLoggers() {}

  public static Logger named(String name) { return (Logger) Loggers.factory().getLogger(name); }
}
