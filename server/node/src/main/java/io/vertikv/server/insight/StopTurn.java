package io.vertikv.server.insight;

import io.vertikv.server.admin.NodeQuestions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node that was told to stop in service while another store is unready, because two missing stores can be a region's majority.
 * Kubernetes' rolling update of a parallel StatefulSet does not look at the pods that it has yet to replace. Only for the home loop.
 *
 * <p>A store whose voters lag counts as unready. Its own readiness does not show that, because a store stays ready once it has been, and
 * it may have turned ready while the regions in which it lags had no majority.
 *
 * <p>Waiting is of no use if this node is unready itself, or if no other ready store is going to stay, as when a whole cluster stops.
 */
final class StopTurn {
  static final String TOPIC = "stop-turn";
  static final long ROUND_MILLIS = 1_000;
  /** So often in a row waiting must be of no use. An election or a late answer does not end the wait. */
  static final int USELESS_ROUNDS = 10;
  private static final Logger LOG = LoggerFactory.getLogger(StopTurn.class);

  private final long self;
  private final BooleanSupplier ready;
  private final Supplier<List<Long>> lagging;
  private boolean stops;
  private int uselessRounds;
  private Set<Long> logged = Set.of();

  /** @param lagging the stores whose voters lag; none unless this node leads placement */
  StopTurn(long self, BooleanSupplier ready, Supplier<List<Long>> lagging) {
    this.self = self;
    this.ready = ready;
    this.lagging = lagging;
  }

  JsonObject answer() {
    return JsonObject.of("ready", ready.getAsBoolean(), "stops", stops, "lagging", new JsonArray(lagging.get()));
  }

  /**
   * Call it for each round of answers, from the request to stop on.
   *
   * @param withoutData gateways and removed stores
   */
  boolean hasCome(NodeQuestions.Answers round, Set<Long> withoutData) {
    stops = true;
    Set<Long> staying = new TreeSet<>();
    Set<Long> unready = new TreeSet<>();
    round.missing().forEach((store, why) -> (why == NodeQuestions.Absence.OLDER ? staying : unready).add(store));
    round.given().forEach((store, answer) -> {
      answer.getJsonArray("lagging", new JsonArray()).forEach(id -> unready.add(((Number) id).longValue()));
      if (store == self) return;
      if (!answer.getBoolean("ready")) unready.add(store);
      else if (!answer.getBoolean("stops")) staying.add(store);
    });
    unready.remove(self);
    staying.removeAll(withoutData);
    unready.removeAll(withoutData);
    if (unready.isEmpty() || withoutData.contains(self)) return true;
    if (!unready.equals(logged))
      LOG.warn("server.shutdown-wait: this node serves until the stores {} are ready", unready);
    logged = unready;
    uselessRounds = staying.isEmpty() || !ready.getAsBoolean() ? uselessRounds + 1 : 0;
    return uselessRounds >= USELESS_ROUNDS;
  }
}
