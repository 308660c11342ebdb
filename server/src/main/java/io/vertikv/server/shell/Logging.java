package io.vertikv.server.shell;

import io.vertikv.server.config.DiagnosticsConfig;
import io.vertikv.server.config.LogFormat;

/** Hands level and format to {@link LogSetup}, which asks when the first logger is made: call it before that. */
final class Logging {
  private Logging() {}

  static void configure(DiagnosticsConfig config) {
    System.setProperty(LogSetup.LEVEL_PROPERTY, config.logLevel().name());
    System.setProperty(LogSetup.JSON_PROPERTY, String.valueOf(config.logFormat() == LogFormat.JSON));
    System.setProperty("vertx.logger-delegate-factory-class-name", "io.vertx.core.logging.SLF4JLogDelegateFactory");
  }
}
