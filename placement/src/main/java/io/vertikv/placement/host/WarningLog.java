package io.vertikv.placement.host;

import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.driver.ReplicaWarning;
import io.vertikv.placement.driver.ReplicaWarning.Kind;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each {@link ReplicaWarning} of one leader's term when it appears, once an hour, and when it is over. */
final class WarningLog {
  private static final Logger LOG = LoggerFactory.getLogger(WarningLog.class);
  /** A look visits every region. */
  private static final long LOOK_MILLIS = 10_000;
  private static final long REPEAT_MILLIS = 3_600_000;

  private final Map<Kind, Long> loggedMillis = new EnumMap<>(Kind.class);
  private long lookedMillis;
  private long holdNumber;

  WarningLog(long nowMillis) { lookedMillis = nowMillis; }

  void everySecond(PlacementQueries cluster) {
    long now = cluster.nowMillis();
    boolean loweredAgain = cluster.record().hold().number() != holdNumber;
    if (!loweredAgain && now - lookedMillis < LOOK_MILLIS) return;
    holdNumber = cluster.record().hold().number();
    lookedMillis = now;
    if (loweredAgain) loggedMillis.remove(Kind.REPLICAS_LOWERED);
    List<ReplicaWarning> warnings = cluster.warnings();
    for (Kind kind : Kind.values()) {
      boolean stands = warnings.stream().anyMatch(warning -> warning.kind() == kind);
      if (!stands && loggedMillis.remove(kind) != null) LOG.info("the warning {} is over", kind.label());
    }
    for (ReplicaWarning warning : warnings) log(warning, now);
  }

  private void log(ReplicaWarning warning, long now) {
    boolean intended = warning.kind() == Kind.SINGLE_STORE;
    Long logged = loggedMillis.get(warning.kind());
    if (logged != null && (intended || now - logged < REPEAT_MILLIS)) return;
    loggedMillis.put(warning.kind(), now);
    String line = warning.kind().label() + ": " + warning.text() + " " + warning.action();
    if (intended) LOG.info("{}", line);
    else LOG.warn("{}", line);
  }
}
