package io.vertikv.txn.fanout;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.region.RangeDigest;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sums up the regions' counters with one request to each store. For one loop.
 *
 * <p>A store adds up the counters and the {@link RangeDigest}s of the regions that it leads. If the digests of all stores add up to that of
 * the range, every key was reported once. Otherwise a leader is missing, or a region was split, merged or moved between two answers. The
 * next round then cuts the range into sections with a digest each, so that the fault costs only its own section. What is unproven after the
 * last round is a gap, and so are the regions that a store has listed as skipped.
 */
public final class CounterSurvey implements StoreCounters {
  private static final Logger LOG = LoggerFactory.getLogger(CounterSurvey.class);
  /** The third round has sections of a few regions, among 500,000. */
  static final int ROUNDS_MAX = 3;
  /** A store that takes longer is not asked in later rounds. */
  static final long ANSWER_MILLIS = 400;
  /** Fewer regions are cheaper to visit than to ask all stores for. */
  private static final int REGIONS_MIN = 3;
  /** A longer key is not used to cut sections, which bounds a query. */
  private static final int CUT_BYTES_MAX = 256;
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** @param transport of the loop */
  public record Environment(Loop loop, Transport transport, RouteCache routes, ClusterVersion version,
      Supplier<List<Long>> otherStores, CounterServer ownStore) {}

  private final Environment environment;
  private final Loop loop;

  public CounterSurvey(Environment environment) {
    this.environment = environment;
    loop = environment.loop();
  }

  @Override
  public void sum(KeyRange range, long settingsNumber, Consumer<Sums> then) {
    if (environment.version().supports(Feature.STORE_COUNTERS)) new ExactSum(settingsNumber, then).start(range);
    else NONE.sum(range, settingsNumber, then);
  }

  /** A region without a live leader is reported by one of the live stores, so a second round follows if some were not live after all. */
  @Override
  public void estimate(Consumer<Sums> then) {
    Set<Long> stores = stores();
    Consumer<CounterReport> end = report -> then
        .accept(new Sums(report.sections().getFirst().counters, environment.routes().settings(), List.of()));
    new Round(CounterQuery.estimate(stores), (report, live) -> {
      if (live.isEmpty() || live.equals(stores)) end.accept(report);
      else new Round(CounterQuery.estimate(live), (again, _) -> end.accept(again)).ask(live);
    }).ask(stores);
  }

  private Set<Long> stores() {
    Set<Long> stores = new TreeSet<>(List.of(environment.ownStore().store()));
    if (environment.version().supports(Feature.STORE_COUNTERS)) stores.addAll(environment.otherStores().get());
    return stores;
  }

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

  private final class ExactSum {
    private final long settingsNumber;
    private final Consumer<Sums> then;
    private final CounterReport.Section proven = new CounterReport.Section();
    private final List<KeyRange> gaps = new ArrayList<>();
    private SharedSettings settings = SharedSettings.NONE;
    private int rounds;

    ExactSum(long settingsNumber, Consumer<Sums> then) {
      this.settingsNumber = settingsNumber;
      this.then = then;
    }

    void start(KeyRange range) { ask(List.of(range), stores()); }

    private void ask(List<KeyRange> unproven, Set<Long> stores) {
      RouteMap map = environment.routes().map();
      int share = rounds == 0 ? 1 : CounterQuery.SECTIONS_MAX / Math.max(1, unproven.size());
      List<KeyRange> sections = new ArrayList<>();
      for (KeyRange range : unproven) {
        if (rounds == ROUNDS_MAX || stores.isEmpty() || map.countWithin(range) < REGIONS_MIN) gaps.add(range);
        else sections.addAll(map.divide(range, share, CUT_BYTES_MAX));
      }
      rounds++;
      if (sections.isEmpty()) then.accept(new Sums(proven.counters, settings, joined(gaps)));
      else
        new Round(CounterQuery.exact(settingsNumber, sections), (report, live) -> take(sections, report, live))
            .ask(stores);
    }

    private void take(List<KeyRange> sections, CounterReport report, Set<Long> live) {
      if (report.settings.number() > settings.number()) settings = report.settings;
      List<KeyRange> unproven = new ArrayList<>();
      for (int i = 0; i < sections.size(); i++) {
        CounterReport.Section section = report.sections().get(i);
        if (section.digest == RangeDigest.of(sections.get(i))) {
          proven.count(section.counters);
          gaps.addAll(section.skipped);
        } else {
          unproven.add(sections.get(i));
        }
      }
      ask(joined(unproven), live);
    }
  }

  /** One query to each store. It ends as soon as all sections are proven, so a dead store that leads nothing delays nothing. */
  private final class Round {
    private final CounterQuery query;
    /** Gets the sum of the answers, and the stores that gave them. */
    private final BiConsumer<CounterReport, Set<Long>> then;
    private final CounterReport sum;
    private final long[] wantedDigests;
    private final Set<Long> answered = new TreeSet<>();
    private Loop.Cancellable timer;
    private int missing;
    private boolean over;

    Round(CounterQuery query, BiConsumer<CounterReport, Set<Long>> then) {
      this.query = query;
      this.then = then;
      sum = new CounterReport(query.sections().size());
      wantedDigests = query.sections().stream().mapToLong(RangeDigest::of).toArray();
    }

    void ask(Collection<Long> stores) {
      missing = stores.size();
      timer = loop.schedule(ANSWER_MILLIS, this::end);
      byte[] payload = query.encode();
      long deadlineNanos = loop.nanoTime() + ANSWER_MILLIS * NANOS_PER_MILLI;
      for (long store : stores) {
        if (store == environment.ownStore().store())
          environment.ownStore().report(query, loop, report -> take(store, report));
        else environment.transport().request(store, payload, deadlineNanos, replyOf(store));
      }
      environment.transport().flush();
    }

    private Transport.ReplyTarget replyOf(long store) {
      return new Transport.ReplyTarget() {
        @Override
        public void answered(byte[] payload) { take(store, decode(store, payload)); }

        @Override
        public void failed(Transport.RequestFailure failure) { take(store, null); }
      };
    }

    private CounterReport decode(long store, byte[] payload) {
      try {
        CounterReport report = CounterReport.decode(payload);
        if (report.sections().size() != wantedDigests.length)
          throw new MalformedBytes("other sections than were asked for");
        return report;
      } catch (MalformedBytes malformed) {
        LOG.warn("store {} sent a report of counters that cannot be decoded: {}", store, malformed.getMessage());
        return null;
      }
    }

    /** @param report null: the store has not answered */
    private void take(long store, CounterReport report) {
      if (over) return;
      if (report != null) {
        answered.add(store);
        sum.add(report);
      }
      if (--missing == 0 || query.isExact() && isProven()) end();
    }

    private boolean isProven() {
      return IntStream.range(0, wantedDigests.length).allMatch(i -> sum.sections().get(i).digest == wantedDigests[i]);
    }

    private void end() {
      if (over) return;
      over = true;
      timer.cancel();
      then.accept(sum, answered);
    }
  }
}
