package io.vertikv.tikv.resolved;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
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
 * <p>{@link io.vertikv.txn.region.RangeDigest}s prove that the reports cover all keys. A split, a merge or a new leader can spoil that proof,
 * so further rounds ask for ever smaller sections. If one stays unproven, the timestamp stays where it is.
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
  /** A longer key is not used to cut sections, which bounds a query. */
  private static final int CUT_BYTES_MAX = 256;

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
  private final List<LongConsumer> waiting = new ArrayList<>();
  private Stage stage = Stage.IDLE;
  private long resolvedTs = NOTHING_RESOLVED;

  public OldestLockSurvey(Environment environment) {
    this.environment = environment;
    loop = environment.home();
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
      new Round(new OldestLockQuery(freshTs, resolvedTs, sections), this::roundEnded).ask(stores);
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
      return sections.stream().flatMap(each -> map.divide(each, partsMax, CUT_BYTES_MAX).stream()).toList();
    }

    private void end() {
      patience.cancel();
      answerPolls();
      loop.schedule(REUSE_MILLIS, () -> stage = Stage.IDLE);
    }
  }

  /** One query to each store. It ends as soon as all sections are proven, so a dead store that leads nothing delays nothing. */
  private final class Round {
    private final OldestLockQuery query;
    /** Gets the sum of the reports, and the stores that gave them. */
    private final BiConsumer<OldestLockReport, Set<Long>> then;
    private final OldestLockReport sum;
    private final Set<Long> answered = new TreeSet<>();
    private Loop.Cancellable deadline;
    private int missing;
    private boolean over;

    Round(OldestLockQuery query, BiConsumer<OldestLockReport, Set<Long>> then) {
      this.query = query;
      this.then = then;
      sum = new OldestLockReport(query);
    }

    void ask(Set<Long> stores) {
      missing = stores.size();
      deadline = loop.schedule(ANSWER_MILLIS, this::end);
      long deadlineNanos = loop.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ANSWER_MILLIS);
      byte[] payload = query.encode();
      for (long store : stores) {
        if (store == environment.ownStore().store())
          environment.ownStore().report(query, report -> take(store, report));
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

    private OldestLockReport decode(long store, byte[] payload) {
      try {
        return OldestLockReport.decode(query, payload);
      } catch (MalformedBytes malformed) {
        LOG.warn("store {} sent a report of its oldest lock that cannot be decoded: {}", store, malformed.getMessage());
        return null;
      }
    }

    /** @param report null: the store has not answered */
    private void take(long store, OldestLockReport report) {
      if (over) return;
      if (report != null) {
        answered.add(store);
        sum.add(report);
      }
      if (--missing == 0 || sum.unproven().isEmpty()) end();
    }

    private void end() {
      if (over) return;
      over = true;
      deadline.cancel();
      then.accept(sum, answered);
    }
  }
}
