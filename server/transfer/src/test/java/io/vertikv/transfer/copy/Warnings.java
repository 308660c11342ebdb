package io.vertikv.transfer.copy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.vertikv.store.loop.Loggers;
import java.util.List;

/** The warnings that one class logs until this is closed. */
public final class Warnings implements AutoCloseable {
  private final Logger logger;
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

  public Warnings(Class<?> source) {
    logger = (Logger) Loggers.factory().getLogger(source.getName());
    lines.start();
    logger.addAppender(lines);
  }

  public List<String> with(String part) {
    // Other tests log meanwhile, and the appender adds under its own lock.
    synchronized (lines) {
      return lines.list.stream().filter(line -> line.getLevel().equals(Level.WARN))
          .map(ILoggingEvent::getFormattedMessage).filter(text -> text.contains(part)).toList();
    }
  }

  @Override
  public void close() { logger.detachAppender(lines); }
}
