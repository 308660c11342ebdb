package io.vertikv.proof.sim;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.vertikv.store.loop.Loggers;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Marker;

/**
 * Drops what a thread logs while it plays stores that do not exist: a simulated crash is nobody's business. It joins the logging of
 * the process when something is simulated for the first time; a server's is spared it.
 */
final class SilentLog extends TurboFilter {
  /** Null outside a run. The threads of simulated scripts inherit it. */
  private static final ThreadLocal<Consumer<Throwable>> DEFECTS = new InheritableThreadLocal<>();

  static {
    ((LoggerContext) Loggers.factory()).addTurboFilter(new SilentLog());
  }

  /** @param defects gets each exception that is logged as an error */
  static <T> T during(Consumer<Throwable> defects, Supplier<T> work) {
    DEFECTS.set(defects);
    try {
      return work.get();
    } finally {
      DEFECTS.remove();
    }
  }

  @Override
  public FilterReply decide(Marker marker, Logger logger, Level level, String format, Object[] arguments,
      Throwable failure) {
    if (DEFECTS.get() == null) return FilterReply.NEUTRAL;
    Object last = failure != null || arguments == null || arguments.length == 0
        ? failure
        : arguments[arguments.length - 1];
    if (level.isGreaterOrEqual(Level.ERROR) && last instanceof Throwable defect) DEFECTS.get().accept(defect);
    return FilterReply.DENY;
  }
}
