package io.vertikv.server.support;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.vertikv.store.loop.Loggers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;

/** The newest events of the process's log, redacted. Warnings and errors have their own room, so routine lines cannot replace them. Any thread. */
public final class RecentLog extends AppenderBase<ILoggingEvent> {
  static final int ROOM_CHARS = 256 << 10;
  private static final String NAME = "support";

  private record Line(long number, String text) {}

  private static final class Room {
    final Deque<Line> lines = new ArrayDeque<>();
    int chars;

    void add(Line line) {
      lines.add(line);
      chars += line.text.length();
      while (chars > ROOM_CHARS) chars -= lines.remove().text.length();
    }
  }

  private final Room routine = new Room();
  private final Room warnings = new Room();
  private long count;

  RecentLog() {}

  /** The first call begins to keep events. Not for an embedded node, whose program may have no Logback. */
  public static synchronized RecentLog ofThisProcess() {
    Logger root = (Logger) Loggers.factory().getLogger("ROOT");
    if (root.getAppender(NAME) instanceof RecentLog known) return known;
    RecentLog log = new RecentLog();
    log.setName(NAME);
    log.setContext(root.getLoggerContext());
    log.start();
    root.addAppender(log);
    return log;
  }

  @Override
  protected synchronized void append(ILoggingEvent event) {
    Room room = event.getLevel().isGreaterOrEqual(Level.WARN) ? warnings : routine;
    room.add(new Line(count++, RedactedEvent.text(event)));
  }

  /** Oldest first. */
  String text() {
    List<Line> all = new ArrayList<>();
    synchronized (this) {
      all.addAll(routine.lines);
      all.addAll(warnings.lines);
    }
    return all.stream().sorted(Comparator.comparingLong(Line::number)).map(Line::text).collect(Collectors.joining());
  }
}
