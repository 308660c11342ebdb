package io.vertikv.resp.feed.store;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.NoAnswer;
import io.vertikv.store.rpc.StoreRequests;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Wakes the blocked consumers of one loop. They share one request that each store holds ({@link WatchServer}), and a request outlasts the
 * wait for which it was sent. So a commit costs a new request only at its own store.
 */
final class CommitWatch {
  /** After a failed request. The regions of a dead store get other leaders, whose stores answer. */
  private static final long RETRY_MILLIS = 500;
  /** For the answer to arrive, once the store has held the request. */
  private static final long ANSWER_MILLIS = 2_000;

  private final FeedSurvey.Environment environment;
  private final Loop loop;
  private final StoreRequests requests;
  /** Each task, with the timestamp after which a commit concerns it. A session has at most one. */
  private final Map<Runnable, Long> waiting = new LinkedHashMap<>();
  /** By store: the request with the earliest timestamp that is under way. */
  private final Map<Long, Request> held = new HashMap<>();

  CommitWatch(FeedSurvey.Environment environment) {
    this.environment = environment;
    loop = environment.loop();
    requests = StoreRequests.within(TimeUnit.MILLISECONDS.toNanos(WatchServer.HOLD_MILLIS + ANSWER_MILLIS), loop,
        environment.transport());
  }

  Loop.Cancellable await(long afterTs, Runnable woken) {
    waiting.put(woken, afterTs);
    for (long store : environment.stores()) ask(store, afterTs);
    return () -> waiting.remove(woken);
  }

  private void ask(long store, long afterTs) {
    Request earlier = held.get(store);
    if (earlier != null && earlier.afterTs <= afterTs) return;
    Request request = new Request(store, afterTs);
    held.put(store, request);
    if (store == environment.ownStore().store()) {
      environment.ownWatches().watch(afterTs, loop, request::ended);
      return;
    }
    requests.ask(store, WatchServer.request(afterTs), WatchServer::hasCommitted).start(request::ended, failure -> {
      if (failure instanceof NoAnswer.Undecodable) request.ended(true);
      else loop.schedule(RETRY_MILLIS, () -> request.ended(false));
    });
  }

  private final class Request {
    private final long store;
    private final long afterTs;

    Request(long store, long afterTs) {
      this.store = store;
      this.afterTs = afterTs;
    }

    void ended(boolean committed) {
      if (!held.remove(store, this)) return;
      if (committed) {
        List<Runnable> woken = List.copyOf(waiting.keySet());
        waiting.clear();
        woken.forEach(Runnable::run);
      } else if (environment.stores().contains(store)) {
        waiting.values().stream().min(Long::compare).ifPresent(earliestTs -> ask(store, earliestTs));
      }
    }
  }
}
