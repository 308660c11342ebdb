package io.vertikv.resp.evict;

import io.vertikv.store.loop.LogThrottle;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.StoreRequests;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the {@link EvictionPlanner}'s requests to all stores, one round at a time, while this store leads the first region. On the home loop. */
final class EvictionRounds {
  private static final Logger LOG = LoggerFactory.getLogger(EvictionRounds.class);
  private static final long ANSWER_NANOS = TimeUnit.MILLISECONDS.toNanos(2 * StoreEviction.ANSWER_MILLIS);
  /** CONFIG SET reaches the nodes within fewer rounds. */
  private static final int DISAGREEMENTS_UNLOGGED = 20;

  private final StoreEviction own;
  private final StoreEviction.Ports ports;
  private final Loop loop;
  private final StoreRequests requests;
  private final LogThrottle warnings = new LogThrottle(TimeUnit.MINUTES.toNanos(1));
  private final Map<Long, RoundAnswer> answers = new TreeMap<>();
  /** Null: no rounds are running. */
  private EvictionPlanner planner;
  private int awaited;
  private long disagreements;

  EvictionRounds(StoreEviction own, StoreEviction.Ports ports) {
    this.own = own;
    this.ports = ports;
    loop = ports.home();
    requests = StoreRequests.within(ANSWER_NANOS, loop, ports.transport());
  }

  /** Starts the rounds if it is this store's turn. */
  void start() {
    if (planner == null) ask();
  }

  private void ask() {
    SizeLimit limit = own.limit();
    if (limit.bytes() == 0 || !own.leadsFirstRegion()) {
      planner = null;
      return;
    }
    if (planner == null || !planner.request().limit().equals(limit))
      planner = new EvictionPlanner(limit, UsageTable.mix(UsageTable.mix(ports.store()) + loop.nanoTime()),
          own.nowMillis());
    List<Long> others = ports.others().get();
    answers.clear();
    awaited = 1 + others.size();
    byte[] payload = planner.request().encode();
    for (long store : others)
      requests.ask(store, payload, RoundAnswer::decode).start(answer -> take(store, answer), _ -> take(store, null));
    own.answer(planner.request(), answer -> take(ports.store(), answer));
  }

  /** @param answer null: there is none */
  private void take(long store, RoundAnswer answer) {
    if (answer != null) answers.put(store, answer);
    if (--awaited > 0) return;
    String obstacle = disagreement();
    if (obstacle == null) {
      disagreements = 0;
      planner.plan(answers, ports.eviction().samples(), own.nowMillis());
    } else {
      if (++disagreements > DISAGREEMENTS_UNLOGGED && warnings.admits(loop.nanoTime()))
        LOG.warn("nothing is evicted for {}: {}", planner.request().limit(), obstacle);
      planner.skip();
    }
    loop.schedule(planner.pauseMillis(), this::ask);
  }

  /** One node with a wrong file must not delete the cluster's data. Null: all agree. */
  private String disagreement() {
    for (Map.Entry<Long, RoundAnswer> answer : answers.entrySet()) {
      SizeLimit theirs = answer.getValue().limit();
      if (!theirs.equals(planner.request().limit())) return "store " + answer.getKey() + " has " + theirs;
    }
    return answers.size() == 1 && !ports.others().get().isEmpty() ? "no other store confirms it" : null;
  }
}
