package io.vertikv.server.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import io.vertikv.server.config.choice.LogLevel;
import io.vertikv.store.loop.Loggers;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Changes the levels of a running node's log, until the process ends. Not for an embedded node, which may have no Logback. Any thread. */
public final class LogLevels {
  /** The logger that {@code logging.level} sets. */
  public static final String NODE = "io.vertikv";
  /** In the place of a level: that of the enclosing package. */
  public static final String INHERIT = "inherit";

  private final LoggerContext logging;

  LogLevels(LoggerContext logging) { this.logging = logging; }

  public static LogLevels ofThisProcess() { return new LogLevels((LoggerContext) Loggers.factory()); }

  /** The loggers that have a level of their own. */
  public SortedMap<String, String> all() {
    SortedMap<String, String> all = new TreeMap<>();
    for (Logger logger : logging.getLoggerList()) {
      Level level = logger.getLevel();
      if (level != null) all.put(logger.getName(), level.toString().toLowerCase(Locale.ROOT));
    }
    return all;
  }

  /**
   * @param name  of a package or class; for a class, also without its package
   * @param level a {@link LogLevel} in any letter case, or {@link #INHERIT}
   * @throws IllegalArgumentException if either is unknown; nothing has changed then
   */
  public void set(String name, String level) {
    Level next = parse(level).orElse(null);
    Logger logger = find(name);
    if (next == null && logger.getName().equals(Logger.ROOT_LOGGER_NAME))
      throw new IllegalArgumentException("the root logger cannot inherit a level");
    // The line is written under whichever of the two levels shows it.
    Logger own = logging.getLogger(LogLevels.class);
    boolean shownBefore = own.isInfoEnabled();
    String change = "the log level of " + logger.getName() + " is set to " + level.toLowerCase(Locale.ROOT);
    if (shownBefore) own.info(change);
    logger.setLevel(next);
    if (!shownBefore) own.info(change);
  }

  private static Optional<Level> parse(String word) {
    if (word.equalsIgnoreCase(INHERIT)) return Optional.empty();
    for (LogLevel level : LogLevel.values())
      if (level.name().equalsIgnoreCase(word)) return Optional.of(Level.toLevel(level.name()));
    throw new IllegalArgumentException("the level must be one of trace, debug, info, warn, error, " + INHERIT);
  }

  /** Only loggers that exist: Logback would accept a misspelt name, and keep it for ever. */
  private Logger find(String name) {
    Logger exact = logging.exists(name);
    if (exact != null) return exact;
    List<Logger> found = logging.getLoggerList().stream().filter(each -> each.getName().endsWith("." + name)).toList();
    if (found.size() == 1) return found.getFirst();
    throw new IllegalArgumentException(found.isEmpty()
        ? "there is no logger " + name + "; for a class that this node has not used yet, name its package"
        : name + " is ambiguous: " + String.join(", ", found.stream().map(Logger::getName).toList()));
  }
}
