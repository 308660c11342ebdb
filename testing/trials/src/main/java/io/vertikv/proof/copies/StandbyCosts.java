package io.vertikv.proof.copies;

import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.Median;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.story.TwoSiteBank;
import io.vertikv.proof.volume.KeyClients;
import io.vertikv.proof.volume.KeyPipeline;
import io.vertikv.proof.volume.SeededKeys;
import io.vertikv.redis.reply.RespReply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** The part {@code standby}: its costs and lag at the primary's peak, its lag behind a long link, and its promotion under load. */
final class StandbyCosts {
  private static final int ROUND_TRIP_MILLIS = 80;
  private static final int CONNECTIONS_PER_NODE = 4;
  private static final int BATCH = 200;
  /** Six new nodes on a small machine compile their code for minutes. */
  private static final int WARM_UPS = 3;
  private static final int LOOK_MILLIS = 100;
  private static final int COPY_SECONDS_MAX = 3_000;

  /** Clients at all nodes that set new keys, so that the standby cannot skip a write that a later one replaces. */
  private record SetLoad(List<KeyClients> clients, long beganNanos) implements AutoCloseable {
    /** Returns the SETs a second. */
    double finish() throws InterruptedException {
      close();
      for (KeyClients each : clients) each.finish();
      return answered() / CopiesReport.secondsSince(beganNanos);
    }

    long answered() { return clients.stream().mapToLong(KeyClients::answered).sum(); }

    @Override
    public void close() { clients.forEach(KeyClients::close); }
  }

  private final CopyFixtures fixtures;
  private final CopiesReport report;
  private final int seconds;
  private CopiedCluster primary;
  private CopiedCluster standby;
  private int keySets;

  StandbyCosts(CopyFixtures fixtures) {
    this.fixtures = fixtures;
    report = fixtures.report();
    seconds = fixtures.plan().seconds();
  }

  void run() throws IOException, InterruptedException {
    primary = fixtures.takeLoaded();
    try (DistantPorts link = new DistantPorts()) {
      link.putBefore(primary);
      standby = fixtures.start("standby", fixtures.plan().regions());
      standby.ctl("standby", "follow", String.join(",", link.addresses()), "--wait", "--force", "--seconds",
          COPY_SECONDS_MAX);
      report.say("the standby has its first copy");
      standby.awaitIdleDisks();
      double peak;
      try (LagProbe probe = new LagProbe(primary, standby)) {
        for (int round = 0; round < WARM_UPS; round++) warmUp(probe);
        peak = measurePeak(probe);
        link.delay(ROUND_TRIP_MILLIS);
        measureDistant(probe, peak / 2);
      }
      promoteUnderLoad(peak / 2);
    }
    primary.discard();
    fixtures.data().requireIn(standby);
    report.say("the new primary has every key of the first copy");
    standby.discard();
  }

  private SetLoad startLoad(double perSecond) {
    List<KeyClients> clients = new ArrayList<>();
    for (int port : primary.redisPorts()) {
      SeededKeys keys = new SeededKeys(1, "set" + ++keySets + ":", false);
      clients.add(KeyClients.start(port, primary.login(),
          KeyClients.KeyJob.range(KeyPipeline.Verb.SET, keys, 0, Long.MAX_VALUE),
          new KeyClients.Pipelining(CONNECTIONS_PER_NODE, BATCH, perSecond / CopiedCluster.NODES)));
    }
    return new SetLoad(clients, System.nanoTime());
  }

  private void warmUp(LagProbe probe) throws IOException, InterruptedException {
    try (SetLoad load = startLoad(Double.POSITIVE_INFINITY)) {
      TimeUnit.SECONDS.sleep(seconds);
      report.say("warm-up: %,.0f SETs a second", load.finish());
    }
    probe.awaitCaughtUp();
  }

  /** Returns the SETs a second. Both clusters' CPU time counts until the standby has applied all of them. */
  private double measurePeak(LagProbe probe) throws IOException, InterruptedException {
    double primaryBefore = primary.cpuSeconds();
    double standbyBefore = standby.cpuSeconds();
    try (SetLoad load = startLoad(Double.POSITIVE_INFINITY)) {
      TimeUnit.SECONDS.sleep(seconds);
      double lagSeconds = probe.lagSeconds();
      double peak = load.finish();
      probe.awaitCaughtUp();
      double primaryMicros = 1e6 * (primary.cpuSeconds() - primaryBefore) / load.answered();
      double standbyMicros = 1e6 * (standby.cpuSeconds() - standbyBefore) / load.answered();
      report.say(
          "peak: %,.0f SETs a second for %d s; each took %.1f µs of CPU in the primary and %.1f µs in the standby",
          peak, seconds, primaryMicros, standbyMicros);
      report.judge(CopyFigure.STANDBY_CPU, standbyMicros / primaryMicros);
      report.judge(CopyFigure.PEAK_LAG, lagSeconds);
      requireSameKeyCount();
      return peak;
    }
  }

  private void measureDistant(LagProbe probe, double perSecond) throws IOException, InterruptedException {
    List<Double> lags = new ArrayList<>();
    try (SetLoad load = startLoad(perSecond)) {
      do {
        Thread.sleep(LOOK_MILLIS);
        lags.add(probe.lagSeconds());
      } while (CopiesReport.secondsSince(load.beganNanos) < seconds);
      report.say("round trips of %d ms: %,.0f of %,.0f SETs a second; the median lag is %.2f s", ROUND_TRIP_MILLIS,
          load.finish(), perSecond, Median.of(lags.stream().mapToDouble(Double::doubleValue)));
    }
    report.judge(CopyFigure.DISTANT_LAG, Collections.max(lags));
    probe.awaitCaughtUp();
    requireSameKeyCount();
  }

  private void requireSameKeyCount() throws IOException {
    long written = primary.keyCount();
    long applied = standby.keyCount();
    if (applied != written) throw new TrialFailed("the standby has " + applied + " keys, and its primary " + written);
  }

  private void promoteUnderLoad(double perSecond) throws IOException, InterruptedException {
    List<Integer> ports = new CopyOnWriteArrayList<>(primary.redisPorts());
    int standbyPort = standby.anyNode().redisPort();
    try (TwoSiteBank bank = new TwoSiteBank(ports); SetLoad load = startLoad(perSecond)) {
      bank.open();
      if (!Poll.until(Duration.ofMinutes(10), LOOK_MILLIS,
          () -> standby.call("GET", "account:0") instanceof RespReply.Bulk))
        throw new TrialFailed("the bank does not reach the standby");
      ports.addAll(standby.redisPorts());
      bank.awaitProgressAt(standbyPort);
      long seen = bank.auditAt(standbyPort).transfers();
      primary.requireNoCrash();
      for (ChaosNode node : primary.nodes()) node.kill();
      long acknowledged = bank.acknowledged();
      report.say("the primary is killed under load, after %,d further SETs and %s", load.answered(), bank);
      report.say("%s", standby.ctl("standby", "promote", "--yes").printed());
      long kept = bank.auditAt(standbyPort).transfers();
      if (kept < seen)
        throw new TrialFailed("the standby has shown " + seen + " transfers, but has only " + kept + " now");
      bank.awaitProgressAt(standbyPort);
      report.say("the promoted standby takes transfers, and its bank is exact: at least %d of %d were kept; %s", seen,
          acknowledged, bank);
    }
  }
}
