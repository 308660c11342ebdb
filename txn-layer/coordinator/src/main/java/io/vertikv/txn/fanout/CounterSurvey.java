package io.vertikv.txn.fanout;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Sums up the regions' counters with one request to each store. For one loop.
 *
 * <p>A store adds up the counters of the regions that it leads, and {@link StoreSurvey} proves that every key was reported once. What is
 * unproven after the last round is a gap, and so are the regions that a store has listed as skipped.
 */
public final class CounterSurvey implements StoreCounters {
  /** The third round has sections of a few regions, among 500,000. */
  static final int ROUNDS_MAX = 3;
  /** A store that takes longer is not asked in later rounds. */
  static final long ANSWER_MILLIS = 400;
  /** Fewer regions are cheaper to visit than to ask all stores for. */
  private static final int REGIONS_MIN = 3;

  /** @param transport of the loop */
  public record Environment(Loop loop, Transport transport, RouteCache routes, ClusterVersion version,
      Supplier<List<Long>> otherStores, CounterServer ownStore) {}

  private final Environment environment;
  private final StoreSurvey<CounterQuery, CounterReport> survey;

  public CounterSurvey(Environment environment) {
    this.environment = environment;
    survey = new StoreSurvey<>(environment.loop(), environment.transport(), environment.ownStore().store(),
        (query, then) -> environment.ownStore().report(query, environment.loop(), then));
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
    Consumer<Map<Long, CounterReport>> end = reports -> then
        .accept(new Sums(sumOf(reports, 1).sections().getFirst().counters, environment.routes().settings(), List.of()));
    ask(stores, CounterQuery.estimate(stores), (reports, _) -> {
      Set<Long> live = reports.keySet();
      if (live.isEmpty() || live.equals(stores)) end.accept(reports);
      else ask(live, CounterQuery.estimate(live), (again, _) -> end.accept(again));
    });
  }

  private Set<Long> stores() {
    Set<Long> stores = new TreeSet<>(List.of(environment.ownStore().store()));
    if (environment.version().supports(Feature.STORE_COUNTERS)) stores.addAll(environment.otherStores().get());
    return stores;
  }

  private void ask(Set<Long> stores, CounterQuery query,
      BiConsumer<SortedMap<Long, CounterReport>, StoreSurvey.Proof> then) {
    survey.ask(stores, _ -> query, ANSWER_MILLIS, then);
  }

  private static CounterReport sumOf(Map<Long, CounterReport> reports, int sections) {
    CounterReport sum = new CounterReport(sections);
    reports.values().forEach(sum::add);
    return sum;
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

    void start(KeyRange range) { nextRound(List.of(range), stores()); }

    private void nextRound(List<KeyRange> unproven, Set<Long> stores) {
      RouteMap map = environment.routes().map();
      int share = rounds == 0 ? 1 : CounterQuery.SECTIONS_MAX / Math.max(1, unproven.size());
      List<KeyRange> sections = new ArrayList<>();
      for (KeyRange range : unproven) {
        if (rounds == ROUNDS_MAX || stores.isEmpty() || map.countWithin(range) < REGIONS_MIN) gaps.add(range);
        else sections.addAll(map.divide(range, share, StoreSurvey.CUT_BYTES_MAX));
      }
      rounds++;
      if (sections.isEmpty()) then.accept(new Sums(proven.counters, settings, StoreSurvey.joined(gaps)));
      else
        ask(stores, CounterQuery.exact(settingsNumber, sections),
            (reports, proof) -> take(sumOf(reports, sections.size()), proof, reports.keySet()));
    }

    private void take(CounterReport report, StoreSurvey.Proof proof, Set<Long> live) {
      if (report.settings.number() > settings.number()) settings = report.settings;
      for (int i = 0; i < report.sections().size(); i++) {
        if (!proof.isProven(i)) continue;
        proven.count(report.sections().get(i).counters);
        gaps.addAll(report.sections().get(i).skipped);
      }
      nextRound(StoreSurvey.joined(proof.unproven()), live);
    }
  }
}
