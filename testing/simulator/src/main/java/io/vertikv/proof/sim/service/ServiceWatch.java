package io.vertikv.proof.sim.service;

import static io.vertikv.proof.sim.kernel.SimScheduler.MICRO;
import static io.vertikv.proof.sim.kernel.SimScheduler.MILLI;
import static io.vertikv.proof.sim.kernel.SimViolation.check;
import static io.vertikv.proof.sim.profile.FaultProfile.ROUND_NANOS;

import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.workload.SteadyClient;
import io.vertikv.txn.coordinate.TransactionCleaner;
import io.vertikv.txn.route.RouteConfig;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Lets time pass, and fails the run when a {@link SteadyClient} waits for too long: for any reply, or to be served while the present
 * {@link Promise} covers it.
 */
final class ServiceWatch {
  /** A server's ten seconds. */
  static final int ROUNDS_TO_SERVE = 10;
  /** An election timeout is up to four rounds here, and one on a server. The placement group and a region may each need two elections. */
  private static final int ELECTIONS_TO_SERVE = 8;
  /** Of a transaction over two regions, with its timestamps and a second attempt. */
  private static final int STEPS_PER_REQUEST = 16;
  /** So many of its waits for a leader may a region wait for a commit; docs/operate/failures.md promises it. */
  private static final int COMMIT_WAITS = 6;
  private static final long LOOK_NANOS = 5 * MILLI;

  /**
   * Which clients must be served in a situation.
   *
   * @param delayNanos what the situation may add to each step of a request
   */
  record Promise(String situation, long delayNanos, Predicate<SteadyClient> covers) {}

  private final SimCluster cluster;
  private final Runnable step;
  private final RouteConfig route;
  /** Each with the last time at which no promise covered it. */
  private final Map<SteadyClient, Long> clients = new LinkedHashMap<>();
  private Promise promise = new Promise("the preparation", 0, _ -> false);

  ServiceWatch(SimCluster cluster, Runnable step) {
    this.cluster = cluster;
    this.step = step;
    route = cluster.profile().route();
    cluster.trace().remark(route + ", election timeout " + cluster.profile().electionMillis + " ms");
  }

  void add(SteadyClient client) {
    clients.put(client, now());
    client.onServed(() -> {
      String request = client.request().name().toLowerCase(Locale.ROOT);
      if (promise.covers().test(client))
        cluster.trace().note(client.node().id(), "serves a " + request + " in time", waitedNanos(client) / MILLI, 0);
    });
  }

  /** The bounds of waiting clients start anew. */
  void promise(Promise next) {
    promise = next;
    clients.replaceAll((_, _) -> now());
  }

  /**
   * Until each covered client has been served for each of its counters, and all others have a reply. The clients then rest.
   *
   * @return whether the promise has covered any of them to the end
   */
  boolean serveAll() {
    clients.keySet().forEach(SteadyClient::finish);
    until(() -> {
      clients.keySet().stream().filter(promise.covers().negate()).forEach(SteadyClient::stop);
      return clients.keySet().stream().allMatch(SteadyClient::idle);
    });
    return clients.keySet().stream().anyMatch(promise.covers());
  }

  /** After {@link #serveAll}: all clients start again. */
  void resume() {
    clients.keySet().forEach(SteadyClient::resume);
  }

  /** Stops these clients, and waits for their last replies. */
  void rest(Predicate<SteadyClient> which) {
    clients.keySet().stream().filter(which).forEach(SteadyClient::stop);
    until(() -> clients.keySet().stream().filter(which).allMatch(SteadyClient::idle));
  }

  void pass(int rounds) {
    long endNanos = now() + rounds * ROUND_NANOS;
    until(() -> now() >= endNanos);
  }

  void until(BooleanSupplier done) {
    while (!done.getAsBoolean()) {
      for (long nextNanos = now() + LOOK_NANOS; now() < nextNanos;) step.run();
      clients.keySet().forEach(this::look);
    }
  }

  private void look(SteadyClient client) {
    if (!promise.covers().test(client)) clients.put(client, now());
    check(waitedNanos(client) <= servedNanosMax(client), "%s has not been served for %s ms, during %s", client,
        servedNanosMax(client) / MILLI, promise.situation());
    check(now() - client.askedNanos() <= repliedNanosMax(client), "%s has had no reply for %s ms, during %s", client,
        repliedNanosMax(client) / MILLI, promise.situation());
  }

  private long waitedNanos(SteadyClient client) {
    return now() - Math.max(client.unservedNanos(), clients.get(client));
  }

  /** A transaction may meet the locks of its predecessor, whose last step was lost. Their time limit does not run faster here. */
  private long servedNanosMax(SteadyClient client) {
    boolean locks = client.request() == SteadyClient.Request.TRANSACTION
        || client.request() == SteadyClient.Request.SNAPSHOT;
    return ROUNDS_TO_SERVE * ROUND_NANOS + ELECTIONS_TO_SERVE * cluster.profile().electionMillis * MILLI
        + STEPS_PER_REQUEST * (cluster.profile().healedDelayMicros() * MICRO + promise.delayNanos())
        + (locks ? TransactionCleaner.SILENCE_NANOS_MAX : 0);
  }

  /** A transaction may use up each limit in one step, and again when it rolls back. */
  private long repliedNanosMax(SteadyClient client) {
    long atLeaderNanos = Math.max(route.answerWaitNanos(), COMMIT_WAITS * cluster.profile().region().leaderWaitNanos());
    return servedNanosMax(client) + 2 * (route.leaderWaitNanos() + atLeaderNanos);
  }

  long now() { return cluster.time().nowNanos(); }
}
