package io.vertikv.tikv.resolved;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.fanout.StoreSurvey;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a node's resolved timestamp: no transaction changes a value at or below it any more, and a read at it passes all locks.
 *
 * <p>A survey takes a fresh timestamp and sends it to all stores. Each leader notes it, and then reports its oldest lock. The least of these
 * timestamps is resolved, because a prewrite that the leader has not seen commits after the fresh one:
 *
 * <ul>
 * <li>an async or one-phase commit gets a timestamp above the noted one;
 * <li>a commit in two phases asks the oracle after its prewrite;
 * <li>a later leader begins with a later timestamp, since the reporting one has proven that it still led.
 * </ul>
 *
 * <p>As in TiKV, a pessimistic lock does not count before its prewrite, and a dead client's lock counts until a reader or the collector
 * resolves it.
 *
 * <p>{@link StoreSurvey} proves that the reports cover all keys. If a section stays unproven, the timestamp stays where it is.
 *
 * <p>Only a poll starts a survey. For the home loop, except {@link #poll}.
 */
public final class OldestLockSurvey {
  private static final Logger LOG = LoggerFactory.getLogger(OldestLockSurvey.class);
  /** The value before the first survey has succeeded. Clients take 0 for an error. */
  static final long NOTHING_RESOLVED = 1;
  /** For so long after a survey, polls get its result. Each TiDB polls every two seconds, and there may be many. */
  static final long REUSE_MILLIS = 500;
  /** Polls wait for so long after a survey has begun, and then get the previous result. */
  static final long PATIENCE_MILLIS = 1_000;
  static final long ANSWER_MILLIS = 5_000;
  static final int ROUNDS_MAX = 4;
  static final int WAITING_POLLS_MAX = 4096;
  /** About the time of a split or of a leader's transfer. */
  private static final long ROUND_PAUSE_MILLIS = 50;

  /** @param timestamps gives a fresh timestamp, later and on the loop; it waits while the oracle has no leader */
  public record Environment(Loop home, Transport transport, RouteCache routes, Consumer<LongConsumer> timestamps,
      Supplier<List<Long>> otherStores, OldestLockServer ownStore) {}

  private enum Stage {
    /** The next poll begins a survey. */
    IDLE,
    /** Polls wait for the survey that runs. */
    AWAITED,
    /** Polls get the last result, because the survey takes long or has just ended. */
    ANSWERING
  }

  private final Environment environment;
  private final Loop loop;
  private final StoreSurvey<OldestLockQuery, OldestLockReport> survey;
  private final List<LongConsumer> waiting = new ArrayList<>();
  private Stage stage = Stage.IDLE;
  private long resolvedTs = NOTHING_RESOLVED;

  public OldestLockSurvey(Environment environment) {
    this.environment = environment;
    loop = environment.home();
    survey = new StoreSurvey<>(loop, environment.transport(), environment.ownStore().store(),
        environment.ownStore()::report);
  }

  /** Any thread. @param then gets the resolved timestamp, which never falls, later and on the caller's loop */
  void poll(Loop caller, LongConsumer then) {
    LongConsumer answer = ts -> caller.execute(() -> then.accept(ts));
    loop.execute(() -> {
      if (stage == Stage.IDLE) new Attempt().begin();
      if (stage == Stage.AWAITED && waiting.size() < WAITING_POLLS_MAX) waiting.add(answer);
      else answer.accept(resolvedTs);
    });
  }

  private void answerPolls() {
    stage = Stage.ANSWERING;
    for (LongConsumer each : waiting) each.accept(resolvedTs);
    waiting.clear();
  }

  /** One survey, with one fresh timestamp. */
  private final class Attempt {
    private Loop.Cancellable patience;
    private long freshTs;
    private long passableTs = Long.MAX_VALUE;
    private int rounds;

    void begin() {
      stage = Stage.AWAITED;
      patience = loop.schedule(PATIENCE_MILLIS, OldestLockSurvey.this::answerPolls);
      environment.timestamps().accept(ts -> {
        freshTs = ts;
        Set<Long> stores = new TreeSet<>(environment.otherStores().get());
        stores.add(environment.ownStore().store());
        ask(List.of(OldestLockRead.ROWS), stores);
      });
    }

    private void ask(List<KeyRange> sections, Set<Long> stores) {
      rounds++;
      OldestLockQuery query = new OldestLockQuery(freshTs, resolvedTs, sections);
      survey.ask(stores, _ -> query, ANSWER_MILLIS, (reports, _) -> {
        OldestLockReport sum = new OldestLockReport(query);
        reports.values().forEach(sum::add);
        roundEnded(sum, reports.keySet());
      });
    }

    private void roundEnded(OldestLockReport report, Set<Long> answered) {
      passableTs = Math.min(passableTs, report.passableTs());
      List<KeyRange> unproven = report.unproven();
      if (unproven.isEmpty()) {
        resolvedTs = Math.max(resolvedTs, Math.min(freshTs, passableTs));
        end();
      } else if (rounds == ROUNDS_MAX || answered.isEmpty()) {
        LOG.debug("the resolved timestamp stays, because leaders have not answered for {}", unproven.getFirst());
        end();
      } else {
        loop.schedule(ROUND_PAUSE_MILLIS, () -> ask(divided(unproven), answered));
      }
    }

    private List<KeyRange> divided(List<KeyRange> sections) {
      RouteMap map = environment.routes().map();
      int partsMax = OldestLockQuery.SECTIONS_MAX / sections.size();
      return sections.stream().flatMap(each -> map.divide(each, partsMax, StoreSurvey.CUT_BYTES_MAX).stream()).toList();
    }

    private void end() {
      patience.cancel();
      answerPolls();
      loop.schedule(REUSE_MILLIS, () -> stage = Stage.IDLE);
    }
  }
}
