package io.vertikv.resp.feed.store;

import io.vertikv.resp.feed.FeedPage;
import io.vertikv.resp.feed.StoreFeeds;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.region.RangeDigest;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the changes up to a timestamp T with one request to each store. For one loop, in a cluster with {@code Feature.STORE_FEEDS}.
 *
 * <p><b>Why no change is missing, and none comes twice.</b> A change lies in one log. A log lies at a key, never moves, and belongs to the
 * region that has that key. A leader answers for its logs only once they can get no further change up to T ({@code ChangeResolver} argues
 * that). Whatever region has such a key later, after a split, a merge or an election, writes only above T. So an answer for a key stays
 * true, and the answers of different stores need not be of one moment. It remains to prove that each key was answered for exactly once.
 * The {@link RangeDigest}s of the answering regions add up to that of a section only if those regions cover it without a gap or an overlap.
 * A region that has moved between two loops or stores during the survey, and so is counted twice or not at all, breaks the sum like one
 * without a leader. Records are taken only from the logs in proven sections. Further rounds cut the other sections smaller, and what stays
 * unproven is a gap, whose regions the caller visits.
 *
 * <p><b>Shares.</b> After a split, earlier changes of a child's keys lie in its parent's log. So a share can ignore a gap only if the gap has
 * none of its keys, stores have answered for all its keys, and each of those regions has had its range since the consumer's position.
 */
public final class FeedSurvey implements StoreFeeds {
  private static final Logger LOG = LoggerFactory.getLogger(FeedSurvey.class);
  /** A store that takes longer is not asked in later rounds. The request to a dead store fails earlier, with its link. */
  private static final long ANSWER_MILLIS = FeedServer.PROGRESS_MILLIS_MAX + 2_000;
  /** Of all rounds together. A standby gives up its connection after 15 seconds without a reply. */
  private static final long SURVEY_MILLIS_MAX = 8_000;
  /** The fourth round has sections of one region, among 500,000. */
  private static final int ROUNDS_MAX = 4;
  /** A longer key is not used to cut sections, which bounds a query. */
  private static final int CUT_BYTES_MAX = 256;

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

  public FeedSurvey(Environment environment) {
    this.environment = environment;
    loop = environment.loop;
    watch = new CommitWatch(environment);
  }

  @Override
  public void survey(Wanted wanted, Set<Long> favoured, Consumer<Outcome> then) {
    new Round(new Survey(wanted, favoured, then), List.of(KeyRange.ALL)).ask(environment.stores());
  }

  @Override
  public Loop.Cancellable awaitCommit(long afterTs, Runnable woken) { return watch.await(afterTs, woken); }

  /** Sorts the ranges, and joins those that are adjacent. */
  private static List<KeyRange> joined(List<KeyRange> ranges) {
    List<KeyRange> joined = new ArrayList<>();
    for (KeyRange range : ranges.stream().sorted(Comparator.comparing(KeyRange::start, Arrays::compareUnsigned))
        .toList()) {
      boolean continues = !joined.isEmpty() && Arrays.equals(joined.getLast().end(), range.start());
      joined.add(continues ? new KeyRange(joined.removeLast().start(), range.end()) : range);
    }
    return joined;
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

    void take(Round round) {
      if (round.answers.values().stream().anyMatch(answer -> answer.dropped)) {
        then.accept(new Dropped());
        return;
      }
      List<KeyRange> unproven = IntStream.range(0, round.sections.size()).filter(i -> !round.isProven(i))
          .mapToObj(round.sections::get).toList();
      if (unproven.size() < round.sections.size()) takeProven(round);
      if (rounds++ == 0 && unproven.isEmpty() && page.untilTs() < wanted.untilTs()) budgets.learn(round.pages(), page);
      List<KeyRange> sections = cut(unproven, round.answers.keySet());
      if (sections.isEmpty()) end();
      else new Round(this, sections).ask(round.answers.keySet());
    }

    private void takeProven(Round round) {
      Predicate<byte[]> isProven = key -> round.isProven(FeedQuery.indexOf(key, round.sections));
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
      List<KeyRange> ranges = joined(needed);
      RouteMap map = environment.routes.map();
      List<KeyRange> sections = new ArrayList<>();
      for (KeyRange range : ranges) {
        if (rounds == ROUNDS_MAX || millisLeft() <= 0 || liveStores.isEmpty() || map.countWithin(range) <= 1)
          gaps.add(range);
        else sections.addAll(map.divide(range, FeedQuery.SECTIONS_MAX / ranges.size(), CUT_BYTES_MAX));
      }
      return sections;
    }

    private void end() {
      boolean ignoresGaps = rangeSinceTs <= wanted.afterTs() && gaps.stream().noneMatch(wanted.share()::needs);
      then.accept(new Found(page, ignoresGaps ? List.of() : joined(gaps), cramped));
    }
  }

  /** One query to each store. It ends as soon as all sections are proven, so a dead store that leads nothing delays nothing. */
  private final class Round {
    final List<KeyRange> sections;
    final Map<Long, FeedAnswer> answers = new TreeMap<>();
    final Map<Long, FeedPage.Limits> limits = new TreeMap<>();
    private final Survey survey;
    /** By section: its digest, less those of the answers. */
    private final long[] uncovered;
    private Loop.Cancellable timer;
    private int missing;
    private boolean over;

    Round(Survey survey, List<KeyRange> sections) {
      this.survey = survey;
      this.sections = sections;
      uncovered = sections.stream().mapToLong(RangeDigest::of).toArray();
    }

    boolean isProven(int section) { return section >= 0 && uncovered[section] == 0; }

    Map<Long, FeedPage> pages() {
      Map<Long, FeedPage> pages = new TreeMap<>();
      answers.forEach((store, answer) -> pages.put(store, answer.page));
      return pages;
    }

    void ask(Set<Long> stores) {
      missing = stores.size();
      long millis = Math.clamp(survey.millisLeft(), 1, ANSWER_MILLIS);
      timer = loop.schedule(millis, this::end);
      long deadlineNanos = loop.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
      Wanted whole = survey.wanted;
      for (long store : stores) {
        FeedPage.Limits part = budgets.of(store, stores.size(), survey.favoured, whole.limits());
        limits.put(store, part);
        FeedQuery query = new FeedQuery(new Wanted(whole.afterTs(), whole.untilTs(), whole.share(), part), sections);
        if (store == environment.ownStore.store())
          environment.ownStore.answer(query, loop, answer -> take(store, answer));
        else environment.transport.request(store, query.encode(), deadlineNanos, replyOf(store));
      }
      environment.transport.flush();
    }

    private Transport.ReplyTarget replyOf(long store) {
      return new Transport.ReplyTarget() {
        @Override
        public void answered(byte[] payload) { if (!over) take(store, decode(store, payload)); }

        @Override
        public void failed(Transport.RequestFailure failure) { take(store, null); }
      };
    }

    private FeedAnswer decode(long store, byte[] payload) {
      try {
        return FeedAnswer.decode(payload, sections.size());
      } catch (MalformedBytes malformed) {
        LOG.warn("store {} sent changes that cannot be decoded: {}", store, malformed.getMessage());
        return null;
      }
    }

    /** @param answer null: the store has not answered */
    private void take(long store, FeedAnswer answer) {
      if (over) return;
      if (answer != null) {
        answers.put(store, answer);
        for (int i = 0; i < uncovered.length; i++) uncovered[i] -= answer.digests[i];
      }
      if (--missing == 0 || Arrays.stream(uncovered).allMatch(rest -> rest == 0)) end();
    }

    private void end() {
      if (over) return;
      over = true;
      timer.cancel();
      survey.take(this);
    }
  }
}
