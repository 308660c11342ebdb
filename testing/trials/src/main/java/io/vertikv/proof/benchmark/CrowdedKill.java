package io.vertikv.proof.benchmark;

import io.vertikv.proof.benchmark.CrowdClients.Size;
import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.run.Poll;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;

/** Kills the most important node under a crowd of SETs, and starts that node again while the crowd goes on at the other two. All methods block. */
final class CrowdedKill {
  private static final Duration SERVICE_MAX = Duration.ofSeconds(15);
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int LOOK_MILLIS = 100;
  private static final int READY_LOOK_MILLIS = 1_000;

  private final Contenders servers;
  private final OverloadTrial.Settings settings;
  private final PrintWriter out;
  private Contender cluster;

  CrowdedKill(Contenders servers, Contender cluster, OverloadTrial.Settings settings, PrintWriter out) {
    this.servers = servers;
    this.cluster = cluster;
    this.settings = settings;
    this.out = out;
  }

  /** Returns false if the service is not back in time, or the node does not catch up. */
  boolean measure(LeaderCounts leaders) throws IOException, InterruptedException {
    int victim = cluster.nodeOfStore(leaders.centralStore());
    List<Integer> ports = new ArrayList<>(cluster.allPorts());
    ports.remove(/* index */ victim);
    Contender survivors = new Contender(cluster.name(), false, ports.getFirst(), ports.getLast(), cluster.pids(), ports,
        cluster.login());
    out.println();
    out.println("A node is killed under a crowd of SETs, " + leaders.regions() + " regions, leaders " + leaders);
    Size size = new Size(settings.connections(), OverloadTrial.PIPELINE, CrowdClients.UNLIMITED);
    try (CrowdClients crowd = new CrowdClients(survivors, size,
        CrowdRequest.SET.requestsTo(survivors, settings.keys()))) {
      TimeUnit.NANOSECONDS.sleep(SustainedTurns.nanos(settings.warmUpSeconds()));
      double perSecond = crowd.perSecondFor(settings.stepSeconds());
      out.println(String.format(Locale.ROOT, "Before the kill: %,.0f SETs a second.", perSecond));
      printErrors(crowd.takeErrors());
      boolean served = kill(victim, crowd, perSecond);
      printErrors(crowd.takeErrors());
      boolean caughtUp = restart(victim, crowd, perSecond);
      printErrors(crowd.takeErrors());
      return served && caughtUp;
    }
  }

  /** The service is back when it has half of its rate, and no further request fails. */
  private boolean kill(int victim, CrowdClients crowd, double perSecondBefore) throws InterruptedException {
    ServedTimeline timeline = new ServedTimeline(perSecondBefore);
    long startNanos = System.nanoTime();
    long servedBefore = crowd.served();
    servers.process(cluster, victim).kill();
    double lastErrorSeconds = 0;
    double seconds = 0;
    for (long errors = 0; seconds < PATIENCE.toSeconds();) {
      Thread.sleep(LOOK_MILLIS);
      seconds = SustainedTurns.secondsSince(startNanos);
      timeline.add(seconds, crowd.served() - servedBefore);
      if (crowd.errorCount() > errors) lastErrorSeconds = seconds;
      errors = crowd.errorCount();
      if (seconds > SERVICE_MAX.toSeconds() && seconds > lastErrorSeconds + settings.stepSeconds()
          && timeline.secondsUntilHalf().isPresent())
        break;
    }
    OptionalDouble untilHalf = timeline.secondsUntilHalf();
    double backSeconds = Math.max(untilHalf.orElse(seconds), lastErrorSeconds);
    out.println(
        String.format(Locale.ROOT, "The service is back after %.1f s. Share of the rate in each second: ", backSeconds)
            + timeline);
    return backSeconds <= SERVICE_MAX.toSeconds();
  }

  private boolean restart(int victim, CrowdClients crowd, double perSecondBefore)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    long servedBefore = crowd.served();
    cluster = servers.startAgain(cluster, victim);
    try (AdminPort admin = servers.admin(cluster, victim)) {
      boolean ready = Poll.until(PATIENCE, READY_LOOK_MILLIS, admin::isReady);
      double seconds = SustainedTurns.secondsSince(startNanos);
      out.println(String.format(Locale.ROOT, "The node is %s %.0f s after its start, beside %.2f of the earlier rate.",
          ready ? "ready" : "NOT READY", seconds, (crowd.served() - servedBefore) / seconds / perSecondBefore));
      if (!ready) out.println(admin.page("/readyz").strip());
      return ready;
    }
  }

  private void printErrors(Map<String, Long> errors) {
    errors.forEach((text, count) -> out.println(count + " times: " + text));
  }
}
