package io.vertikv.proof.benchmark;

import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.server.admin.NodeQuestions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Asks a cluster's placement where the leaders are, and waits until they have stopped moving. All methods block. */
final class LeaderWatch implements AutoCloseable {
  /** Explains the text of {@link LeaderCounts}. */
  static final String LEGEND = "regions led by each store; * issues timestamps";
  /** By its name, because another build may lack the setting. */
  private static final String GATHER = "gather-leaders";
  private static final Duration SETTLE_MAX = Duration.ofMinutes(5);
  /** Several rounds of placement's schedulers. */
  private static final double STILL_SECONDS = 3;
  private static final int LOOK_MILLIS = 250;

  private final AdminPort admin;
  /** Null until placement has answered. */
  private LeaderCounts last;
  private long movedNanos = System.nanoTime();

  /** Closes the port when it is closed. */
  LeaderWatch(AdminPort admin) {
    this.admin = admin;
  }

  /** False for a build that always spreads its leaders, and after {@link #forceSpread}. */
  boolean gathers() throws IOException, InterruptedException {
    return NodeQuestions.objects(page("config", "settings"), "settings").stream()
        .anyMatch(each -> each.getString("setting").equals(GATHER) && each.getLong("value") != 0);
  }

  void forceSpread() throws IOException, InterruptedException {
    if (gathers()) configure(GATHER, 0);
  }

  /** Changes a setting of placement. */
  void configure(String setting, long value) throws IOException, InterruptedException {
    admin.change("config?" + setting + "=" + value);
  }

  /**
   * Waits until placement finds the leading store overloaded, and returns the name of the resource.
   *
   * @throws TrialFailed after the timeout
   */
  String awaitOverload(Duration timeout) throws IOException, InterruptedException {
    JsonObject layout = new JsonObject();
    if (Poll.until(timeout, LOOK_MILLIS,
        () -> layout.clear().mergeIn(page("stores", "layout").getJsonObject("layout")).containsKey("cause")))
      return layout.getString("cause");
    throw new TrialFailed("the load has not overloaded the leading store in " + timeout.toSeconds() + " s: " + layout);
  }

  /** Waits until the leaders are where the settings put those of an idle cluster, and have stopped moving. */
  LeaderCounts awaitSettled() throws IOException, InterruptedException {
    return gathers()
        ? awaitStill("gathered with the oracle", LeaderCounts::isGatheredWithOracle, SETTLE_MAX)
        : awaitStill("spread", LeaderCounts::isSpread, SETTLE_MAX);
  }

  /**
   * Waits until the leaders meet the goal and have stopped moving.
   *
   * @throws TrialFailed after the timeout
   */
  LeaderCounts awaitStill(String goal, Predicate<LeaderCounts> isReached, Duration timeout)
      throws IOException, InterruptedException {
    movedNanos = System.nanoTime();
    if (Poll.until(timeout, LOOK_MILLIS,
        () -> isReached.test(counts()) && stillSeconds() >= STILL_SECONDS
            && page("operators?limit=1", "running").getJsonArray("running").isEmpty()))
      return last;
    throw new TrialFailed("the leaders are not " + goal + " and still after " + timeout.toSeconds() + " s: " + last);
  }

  /** The time since this watch saw a move, or began to wait. */
  double stillSeconds() {
    return SustainedTurns.secondsSince(movedNanos);
  }

  /** Returns after this time. */
  LeaderMoves follow(Duration time) throws IOException, InterruptedException {
    List<LeaderCounts> readings = new ArrayList<>(List.of(counts()));
    for (long startNanos = System.nanoTime(); System.nanoTime() - startNanos < time.toNanos();) {
      Thread.sleep(LOOK_MILLIS);
      if (!counts().equals(readings.getLast())) readings.add(last);
    }
    return new LeaderMoves(readings);
  }

  /** Where the leaders are at this moment. */
  LeaderCounts counts() throws IOException, InterruptedException {
    Contenders.await("the reports of all leaders", () -> {
      Optional<LeaderCounts> reported = LeaderCounts.of(page("stores", "stores"));
      if (reported.isEmpty()) return false;
      if (!reported.get().equals(last)) movedNanos = System.nanoTime();
      last = reported.get();
      return true;
    });
    return last;
  }

  /** Repeats the request until the page has this field. Placement refuses during an election, and a busy node answers late. */
  private JsonObject page(String path, String field) throws IOException, InterruptedException {
    JsonObject page = new JsonObject();
    Contenders.await("/placement/" + path, () -> {
      try {
        return page.clear().mergeIn(new JsonObject(admin.page("/placement/" + path))).containsKey(field);
      } catch (HttpTimeoutException busy) {
        return false;
      }
    });
    return page;
  }

  @Override
  public void close() { admin.close(); }
}
