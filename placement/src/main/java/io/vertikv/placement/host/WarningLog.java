package io.vertikv.placement.host;

import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.driver.ReplicaWarning;
import io.vertikv.placement.driver.ReplicaWarning.Kind;
import io.vertikv.placement.scheduler.Obstacle;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each {@link ReplicaWarning} and {@link Obstacle} of one leader's term when it appears, once an hour, and when it is over. */
final class WarningLog {
  private static final Logger LOG = LoggerFactory.getLogger(WarningLog.class);
  private static final long LOOK_MILLIS = 10_000;
  private static final long REPEAT_MILLIS = 3_600_000;

  /** By label. */
  private final Map<String, Long> loggedMillis = new TreeMap<>();
  private long lookedMillis;
  private long holdNumber;

  WarningLog(long nowMillis) { lookedMillis = nowMillis; }

  void everySecond(PlacementQueries cluster) {
    long now = cluster.nowMillis();
    boolean loweredAgain = cluster.record().hold().number() != holdNumber;
    if (!loweredAgain && now - lookedMillis < LOOK_MILLIS) return;
    holdNumber = cluster.record().hold().number();
    lookedMillis = now;
    if (loweredAgain) loggedMillis.remove(Kind.REPLICAS_LOWERED.label());
    Set<String> over = new TreeSet<>(loggedMillis.keySet());
    for (ReplicaWarning warning : cluster.warnings()) {
      String label = warning.kind().label();
      over.remove(label);
      log(label, warning.text() + " " + warning.action(), warning.kind() == Kind.SINGLE_STORE, now);
    }
    for (Obstacle obstacle : cluster.obstacles()) {
      String label = Obstacle.WARNING_ID + " (" + obstacle.task().label() + ", " + obstacle.cause().label() + ")";
      over.remove(label);
      log(label, obstacle.text() + " " + obstacle.action(), false, now);
    }
    for (String label : over) {
      loggedMillis.remove(label);
      LOG.info("the warning {} is over", label);
    }
  }

  private void log(String label, String text, boolean intended, long now) {
    Long logged = loggedMillis.get(label);
    if (logged != null && (intended || now - logged < REPEAT_MILLIS)) return;
    loggedMillis.put(label, now);
    if (intended) LOG.info("{}: {}", label, text);
    else LOG.warn("{}: {}", label, text);
  }
}
