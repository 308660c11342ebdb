package io.vertikv.search.cluster;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.read.IndexRead;
import io.vertikv.search.store.RangeSet;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Backoff;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Asks stores until their answers cover the wanted ranges. For one loop.
 *
 * <p>Each answer holds for its ranges by itself, whichever store leads them later. A part cannot be cut, so an answer that overlaps an
 * earlier one is dropped, and the stores are asked again for what is still missing.
 */
final class SearchSurvey {
  /** If the ranges have at most so many regions, only their known leaders are asked at first. */
  private static final int ROUTED_REGIONS_MAX = 64;
  private static final long PAUSE_MILLIS_MIN = 5;
  private static final long PAUSE_MILLIS_MAX = 250;
  /** While a store is still at work, the others are asked again only after this time, in case they have taken over its regions. */
  private static final long BUSY_PAUSE_MILLIS = 500;
  /** The stores' own errors say more than the survey's, so they get the time to arrive. */
  private static final long GRACE_MILLIS = 1500;
  /** The query fails if no store has answered for a range, or was at work, after so long. Elections take a few seconds. */
  private static final long LEADER_WAIT_NANOS = 10_000_000_000L;
  private static final CommandError NO_LEADER = new CommandError(ErrorKind.TRY_AGAIN,
      "no leader serves a region of the index");

  /** Exactly one of the last three methods is called, unless {@link #accepts} says false. */
  interface Listener {
    /** Sees the catalog's state before the outcome. False: the survey ends. */
    boolean accepts(SearchAnswer.Catalog catalog);

    /** @param results of the answers, at least one */
    void covered(List<SearchAnswer.Result> results);

    void outdated();

    void failed(String error);
  }

  private final SearchNode.Environment node;
  private final SearchServer ownStore;
  private final Loop loop;
  private final SearchRequest whole;
  private final IndexRead.Asker asker;
  private final Listener listener;
  private final RangeSet missing;
  private final long beganNanos;
  private final Backoff backoff = new Backoff(PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX);
  private final Set<Long> asked = new TreeSet<>();
  private final List<SearchAnswer.Result> results = new ArrayList<>();
  private long keptBytes;
  private Loop.Cancellable timer;
  /** A store's error. It may rest on an old definition, so it counts only once the catalog is validated. */
  private CommandError refusal;
  private boolean isValidated;
  private boolean isOver;

  SearchSurvey(SearchNode.Environment node, SearchServer ownStore, Loop loop, SearchRequest whole,
      IndexRead.Asker asker, Listener listener) {
    this.node = node;
    this.ownStore = ownStore;
    this.loop = loop;
    this.whole = whole;
    this.asker = asker;
    this.listener = listener;
    missing = new RangeSet(whole.wanted());
    beganNanos = loop.nanoTime();
  }

  void start(RouteMap routes) {
    Set<Long> stores = stores();
    if (stores.size() > 1 && whole.wanted().stream().mapToInt(routes::countWithin).sum() <= ROUTED_REGIONS_MAX)
      stores.retainAll(whole.wanted().stream().flatMap(range -> routes.within(range, ROUTED_REGIONS_MAX).stream())
          .map(RegionRoute::leaderStore).collect(Collectors.toSet()));
    ask(stores.isEmpty() ? stores() : stores);
  }

  private Set<Long> stores() {
    Set<Long> stores = new TreeSet<>(node.others().get());
    stores.add(node.id());
    return stores;
  }

  private long millisLeft() { return whole.millis() - TimeUnit.NANOSECONDS.toMillis(loop.nanoTime() - beganNanos); }

  private void ask(Set<Long> stores) {
    long millis = Math.max(1, millisLeft());
    SearchRequest request = new SearchRequest(whole.db(), refusal == null ? whole.index() : 0, results.isEmpty(),
        millis, missing.ranges(), whole.args(), whole.round());
    stores.removeAll(asked);
    asked.addAll(stores);
    if (stores.remove(node.id()))
      ownStore.answer(request, asker, answer -> loop.execute(() -> take(node.id(), answer)));
    if (!stores.isEmpty()) {
      long deadlineNanos = loop.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis + GRACE_MILLIS);
      StoreRequests.until(deadlineNanos, node.transports().apply(loop)).askAll(stores, request.encode(),
          SearchAnswer::decode, this::take, (store, _) -> take(store, null));
    }
    askAgainAfter(BUSY_PAUSE_MILLIS);
  }

  private void askAgainAfter(long millis) {
    if (timer != null) timer.cancel();
    timer = loop.schedule(millis, () -> {
      if (millisLeft() > 0) ask(stores());
      else if (millisLeft() > -GRACE_MILLIS && !asked.isEmpty()) askAgainAfter(PAUSE_MILLIS_MAX);
      else fail(asked.isEmpty() ? NO_LEADER.text() : QueryBudget.TIMED_OUT.text());
    });
  }

  /** @param answer null: the store has not answered */
  private void take(long store, SearchAnswer answer) {
    asked.remove(store);
    if (!isOver && answer != null) take(answer);
    if (isOver || !asked.isEmpty()) return;
    if (loop.nanoTime() - beganNanos > LEADER_WAIT_NANOS && backoff.millis() >= PAUSE_MILLIS_MAX)
      fail(NO_LEADER.text());
    else askAgainAfter(backoff.nextMillis());
  }

  private void take(SearchAnswer answer) {
    if (answer.catalog() != null && !isValidated) {
      isValidated = listener.accepts(answer.catalog());
      if (!isValidated) {
        end();
        return;
      }
    }
    switch (answer.result()) {
      case SearchAnswer.Outdated _ -> {
        end();
        listener.outdated();
        return;
      }
      case SearchAnswer.Refused(String error) -> refuse(error);
      case SearchAnswer.Part _, SearchAnswer.Counts _, SearchAnswer.Merged _, SearchAnswer.Nothing _ -> keep(answer);
    }
    // A store waits for a build until the time is over, and TRYAGAIN is right for any definition.
    if (refusal != null && (isValidated || refusal.is(ErrorKind.TRY_AGAIN))) {
      fail(refusal.text());
    } else if (missing.isEmpty()) {
      end();
      listener.covered(results);
    }
  }

  /** Only the catalog is wanted from here on. */
  private void refuse(String error) {
    if (refusal == null) refusal = new CommandError(error);
    missing.remove(new KeyRange(RedisKeys.first(), RedisKeys.catalog(whole.db())));
  }

  private void keep(SearchAnswer answer) {
    if (answer.covered().isEmpty() || !answer.covered().stream().allMatch(missing::contains)) return;
    long bytes = answer.result() instanceof SearchAnswer.Part part ? part.bytes().length : 0;
    if (!asker.memory().take(bytes)) {
      refuse(QueryBudget.NO_ROOM.text());
      return;
    }
    keptBytes += bytes;
    answer.covered().forEach(missing::remove);
    results.add(answer.result());
  }

  private void fail(String error) {
    end();
    listener.failed(error);
  }

  private void end() {
    isOver = true;
    timer.cancel();
    asker.memory().giveBack(keptBytes);
  }
}
