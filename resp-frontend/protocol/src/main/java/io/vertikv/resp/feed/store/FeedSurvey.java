package io.vertikv.resp.feed.store;

import io.vertikv.resp.feed.FeedPage;
import io.vertikv.resp.feed.StoreFeeds;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.fanout.StoreSurvey;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Reads the changes up to a timestamp T with one request to each store. For one loop, in a cluster with {@code Feature.STORE_FEEDS}.
 *
 * <p><b>Why no change is missing, and none comes twice.</b> A change lies in one log. A log lies at a key, never moves, and belongs to the
 * region that has that key. A leader answers for its logs only once they can get no further change up to T ({@code ChangeResolver} argues
 * that). Whatever region has such a key later, after a split, a merge or an election, writes only above T. So an answer for a key stays
 * true, and the answers of different stores need not be of one moment. {@link StoreSurvey} proves that each key was answered for
 * exactly once. Records are taken only from the logs in proven sections. What stays unproven is a gap, whose regions the caller visits.
 *
 * <p><b>Shares.</b> After a split, earlier changes of a child's keys lie in its parent's log. So a share can ignore a gap only if the gap has
 * none of its keys, stores have answered for all its keys, and each of those regions has had its range since the consumer's position.
 */
public final class FeedSurvey implements StoreFeeds {
  /** A store that takes longer is not asked in later rounds. The request to a dead store fails earlier, with its link. */
  private static final long ANSWER_MILLIS = FeedServer.PROGRESS_MILLIS_MAX + 2_000;
  /** Of all rounds together. A standby gives up its connection after 15 seconds without a reply. */
  private static final long SURVEY_MILLIS_MAX = 8_000;
  /** The fourth round has sections of one region, among 500,000. */
  private static final int ROUNDS_MAX = 4;

  /**
   * The node's parts.
   *
   * @param transport of the loop
   */
  public record Environment(Loop loop, Transport transport, RouteCache routes, Supplier<List<Long>> otherStores,
      FeedServer ownStore, WatchServer ownWatches) {
    Set<Long> stores() {
      Set<Long> stores = new TreeSet<>(otherStores.get());
      stores.add(ownStore.store());
      return stores;
    }
  }

  private final Environment environment;
  private final Loop loop;
  private final StoreBudgets budgets = new StoreBudgets();
  private final CommitWatch watch;
  private final StoreSurvey<FeedQuery, FeedAnswer> storeSurvey;

  public FeedSurvey(Environment environment) {
    this.environment = environment;
    loop = environment.loop;
    watch = new CommitWatch(environment);
    storeSurvey = new StoreSurvey<>(loop, environment.transport, environment.ownStore.store(),
        (query, then) -> environment.ownStore.answer(query, loop, then));
  }

  @Override
  public void survey(Wanted wanted, Set<Long> favoured, Consumer<Outcome> then) {
    new Survey(wanted, favoured, then).ask(List.of(KeyRange.ALL), environment.stores());
  }

  @Override
  public Loop.Cancellable awaitCommit(long afterTs, Runnable woken) { return watch.await(afterTs, woken); }

  /** A round that has ended. The answers and the limits of their pages are by store. */
  private record Round(List<KeyRange> sections, Map<Long, FeedPage.Limits> limits, Map<Long, FeedAnswer> answers,
      StoreSurvey.Proof proof) {
    Map<Long, FeedPage> pages() {
      Map<Long, FeedPage> pages = new TreeMap<>();
      answers.forEach((store, answer) -> pages.put(store, answer.page));
      return pages;
    }
  }

  private final class Survey {
    final Wanted wanted;
    final Set<Long> favoured;
    private final Consumer<Outcome> then;
    private final FeedPage page;
    private final List<KeyRange> gaps = new ArrayList<>();
    private final Set<Long> cramped = new TreeSet<>();
    private final long beganNanos = loop.nanoTime();
    private long rangeSinceTs;
    private int rounds;

    Survey(Wanted wanted, Set<Long> favoured, Consumer<Outcome> then) {
      this.wanted = wanted;
      this.favoured = favoured;
      this.then = then;
      page = new FeedPage(wanted.untilTs(), wanted.limits());
    }

    long millisLeft() { return SURVEY_MILLIS_MAX - TimeUnit.NANOSECONDS.toMillis(loop.nanoTime() - beganNanos); }

    void ask(List<KeyRange> sections, Set<Long> stores) {
      Map<Long, FeedPage.Limits> limits = new TreeMap<>();
      for (long store : stores) limits.put(store, budgets.of(store, stores.size(), favoured, wanted.limits()));
      storeSurvey.ask(stores,
          store -> new FeedQuery(new Wanted(wanted.afterTs(), wanted.untilTs(), wanted.share(), limits.get(store)),
              sections),
          Math.clamp(millisLeft(), 1, ANSWER_MILLIS),
          (answers, proof) -> take(new Round(sections, limits, answers, proof)));
    }

    void take(Round round) {
      if (round.answers.values().stream().anyMatch(answer -> answer.dropped)) {
        then.accept(new Dropped());
        return;
      }
      List<KeyRange> unproven = round.proof.unproven();
      if (unproven.size() < round.sections.size()) takeProven(round);
      if (rounds++ == 0 && unproven.isEmpty() && page.untilTs() < wanted.untilTs()) budgets.learn(round.pages(), page);
      List<KeyRange> sections = cut(unproven, round.answers.keySet());
      if (sections.isEmpty()) end();
      else ask(sections, round.answers.keySet());
    }

    private void takeProven(Round round) {
      Predicate<byte[]> isProven = key -> round.proof.isProven(FeedQuery.indexOf(key, round.sections));
      round.answers.values().forEach(answer -> page.endAt(answer.page.untilTs()));
      round.answers.forEach((store, answer) -> {
        page.add(answer.page, isProven);
        answer.skipped.stream().filter(region -> isProven.test(region.start())).forEach(gaps::add);
        rangeSinceTs = Math.max(rangeSinceTs, answer.rangeSinceTs);
        if (answer.page.untilTs() == wanted.afterTs()
            && round.limits.get(store).loneCommitBytes() < wanted.limits().loneCommitBytes())
          cramped.add(store);
      });
    }

    /** Returns the sections of the next round. What is not worth asking for again becomes a gap. */
    private List<KeyRange> cut(List<KeyRange> unproven, Set<Long> liveStores) {
      List<KeyRange> needed = new ArrayList<>();
      for (KeyRange range : unproven) (wanted.share().needs(range) ? needed : gaps).add(range);
      List<KeyRange> ranges = StoreSurvey.joined(needed);
      RouteMap map = environment.routes.map();
      List<KeyRange> sections = new ArrayList<>();
      for (KeyRange range : ranges) {
        if (rounds == ROUNDS_MAX || millisLeft() <= 0 || liveStores.isEmpty() || map.countWithin(range) <= 1)
          gaps.add(range);
        else sections.addAll(map.divide(range, FeedQuery.SECTIONS_MAX / ranges.size(), StoreSurvey.CUT_BYTES_MAX));
      }
      return sections;
    }

    private void end() {
      boolean ignoresGaps = rangeSinceTs <= wanted.afterTs() && gaps.stream().noneMatch(wanted.share()::needs);
      then.accept(new Found(page, ignoresGaps ? List.of() : StoreSurvey.joined(gaps), cramped));
    }
  }
}
