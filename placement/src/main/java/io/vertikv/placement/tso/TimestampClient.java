package io.vertikv.placement.tso;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Timestamps for the users of one loop, wherever the oracle's leader is: by a plain call while this store's replica leads, and otherwise over the wire.
 *
 * <p>A timestamp serves a need only if it was asked for after the need arose. Otherwise another store may meanwhile have got a greater one,
 * committed and replied, and what is done here later in real time would come earlier in the order of timestamps. So nothing is fetched in
 * advance, and nothing is kept:
 *
 * <ul>
 * <li>A need registers its task. A request asks for one timestamp for each task that was registered before it left. Later tasks wait for the next
 * request, which leaves when this one is answered, has failed or is overdue, or at a call of {@link #hurry}.
 * <li>An answer, also a late one, serves the tasks that were registered before its request left and still wait. A task can take its timestamp
 * only while it runs, and only one.
 * <li>Once this store's replica leads, no earlier request serves a task. Otherwise a need that the replica has served would leave its task in the
 * request, and a later need with the same task would be served from it.
 * </ul>
 *
 * Timestamps that are dropped or lost do no harm.
 */
public final class TimestampClient implements TimestampSource {
  /** A request is overdue after this time, or after twice the last round trip if that is longer. The leader may be paused, cut off or dead. */
  public static final long PATIENCE_MILLIS = 300;
  /** A late answer is used for this long. */
  static final long TIMEOUT_MILLIS = 5_000;
  /** After a failure, while a task waits. */
  public static final long PAUSE_MILLIS = 10;
  /** With so many requests unanswered, {@link #hurry} sends no further one. */
  static final int UNANSWERED_MAX = 4;
  private static final long PATIENCE_MILLIS_MAX = 2_000;
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final Logger LOG = LoggerFactory.getLogger(TimestampClient.class);

  private final Loop loop;
  private final Transport transport;
  private final PlacementGroup oracle;
  private final LongSupplier others;
  /** In the order of their registration, each with the number of the first request that may serve it. */
  private final SequencedMap<Runnable, Long> waiting = new LinkedHashMap<>();
  private long nextNumber;
  /** The newest request, while it is under way and not overdue; null: none. */
  private Round round;
  private int unanswered;
  /** What the task that runs may take; 0: nothing. */
  private long inHand;
  private boolean delivering;
  private boolean pausing;
  private boolean askScheduled;
  private boolean complained;
  private long patienceMillis = PATIENCE_MILLIS;
  private final LongAdder answers = new LongAdder();
  /** Whether {@link #waiting} has tasks, for the loop of the oracle. */
  private volatile boolean waits;
  /** The store that gave timestamps last, or is asked instead; only used while the replica here knows no leader. */
  private long lastGiver;

  /**
   * @param oracle this store's replica, on any loop
   * @param others gives the store to ask if that replica knows no leader: another one each time, 0: none
   */
  public TimestampClient(Loop loop, Transport transport, PlacementGroup oracle, LongSupplier others) {
    this.others = others;
    this.loop = loop;
    this.transport = transport;
    this.oracle = oracle;
  }

  @Override
  public long next() {
    if (oracle.leads()) {
      if (!waiting.isEmpty()) giveUpRemote();
      return oracle.next();
    }
    return takeInHand();
  }

  private long takeInHand() {
    long ts = inHand;
    inHand = 0;
    return ts;
  }

  @Override
  public void whenAvailable(Runnable task) {
    if (oracle.leads()) {
      oracle.whenAvailable(loop, task);
      return;
    }
    waiting.putIfAbsent(task, nextNumber);
    waits = true;
    askAtEndOfTurn();
  }

  @Override
  public void hurry() {
    if (round == null || unanswered >= UNANSWERED_MAX) return;
    if (waiting.isEmpty() || waiting.lastEntry().getValue() <= round.number) return;
    // The answer still serves the earlier tasks, as a late one does.
    endRound();
    askAtEndOfTurn();
  }

  /**
   * Gives the first of so many consecutive timestamps of one millisecond, perhaps within this call.
   *
   * @param count at most {@link TimestampWire#RUN_MAX}
   */
  public void fetchRun(int count, LongConsumer first) {
    RunNeed need = new RunNeed(count, first);
    if (oracle.leads()) need.run();
    else whenAvailable(need);
  }

  /** Whether a task waits for a timestamp. On the loop of the oracle. */
  public boolean isWaiting() {
    return waits || oracle.hasWaiting();
  }

  /** Rises whenever this store gets timestamps, or gives them out. Any thread. */
  public long received() {
    return answers.sum() + oracle.given();
  }

  /** One request serves all regions that run in this turn of the loop. */
  private void askAtEndOfTurn() {
    if (askScheduled || round != null) return;
    askScheduled = true;
    loop.execute(() -> {
      askScheduled = false;
      ask(0);
    });
  }

  /** All tasks ask again, and find the replica here. */
  private void giveUpRemote() {
    List<Runnable> all = List.copyOf(waiting.keySet());
    endRound();
    waiting.clear();
    waits = false;
    loop.execute(() -> all.forEach(Runnable::run));
  }

  /** @param hint the store that is said to lead; 0: as the replica here knows */
  private void ask(long hint) {
    if (round != null || delivering || pausing || waiting.isEmpty()) return;
    if (oracle.leads()) {
      giveUpRemote();
      return;
    }
    long store = hint != 0 ? hint : leaderStore();
    if (store == 0) {
      pause();
      return;
    }
    round = new Round(store, hint != 0);
    unanswered++;
    transport.request(store, TimestampWire.request(wanted()),
        round.sentNanos + TIMEOUT_MILLIS * NANOS_PER_MILLI, round);
    transport.flush();
  }

  private int wanted() {
    int most = Math.max(TimestampWire.TIMESTAMPS_MAX, countOf(waiting.firstEntry().getKey()));
    long count = 0;
    for (Runnable task : waiting.keySet()) count += countOf(task);
    return (int) Math.min(count, most);
  }

  private static int countOf(Runnable task) { return task instanceof RunNeed need ? need.count : 1; }

  private long leaderStore() {
    long known = oracle.leaderStore();
    if (known != 0) return known;
    if (lastGiver == 0) lastGiver = others.getAsLong();
    return lastGiver;
  }

  private void endRound() {
    if (round != null) round.overdue.cancel();
    round = null;
  }

  private void pause() {
    pausing = true;
    loop.schedule(PAUSE_MILLIS, () -> {
      pausing = false;
      ask(0);
    });
  }

  /** A task for which {@link #inHand} is the first of several. */
  private final class RunNeed implements Runnable {
    private final int count;
    private final LongConsumer told;

    RunNeed(int count, LongConsumer told) {
      this.count = count;
      this.told = told;
    }

    @Override
    public void run() {
      TimestampRun run = oracle.leads() ? oracle.next(count) : new TimestampRun(takeInHand(), count);
      if (run.first() == 0) whenAvailable(this);
      else if (run.count() < count || Timestamps.millis(run.first()) != Timestamps.millis(run.last())) run();
      else told.accept(run.first());
    }
  }

  /** One request. */
  private final class Round implements Transport.ReplyTarget {
    private final long store;
    private final boolean redirected;
    private final long number = nextNumber++;
    private final long sentNanos = loop.nanoTime();
    private final Loop.Cancellable overdue = loop.schedule(patienceMillis, this::again);

    Round(long store, boolean redirected) {
      this.store = store;
      this.redirected = redirected;
    }

    @Override
    public void answered(byte[] payload) {
      unanswered--;
      try {
        heard(TimestampWire.answer(payload));
      } catch (MalformedBytes e) {
        complain(e.getMessage());
        again();
      }
    }

    private void heard(TimestampWire.Answer answer) {
      patienceMillis = Math.clamp(2 * (loop.nanoTime() - sentNanos) / NANOS_PER_MILLI, PATIENCE_MILLIS,
          PATIENCE_MILLIS_MAX);
      switch (answer) {
        case TimestampWire.Answer.Given(TimestampRun run, LeaseNotice leases) -> {
          oracle.leases().announce(leases);
          deliver(run);
        }
        case TimestampWire.Answer.Elsewhere elsewhere -> goTo(elsewhere.leaderStore());
        case TimestampWire.Answer.NotNow() -> again();
        case TimestampWire.Answer.Refused refused -> {
          complain(refused.reason());
          again();
        }
      }
    }

    @Override
    public void failed(Transport.RequestFailure failure) {
      unanswered--;
      again();
    }

    private void deliver(TimestampRun run) {
      if (round == this) endRound();
      answers.increment();
      lastGiver = store;
      complained = false;
      delivering = true;
      try {
        for (int used = 0; !waiting.isEmpty() && waiting.firstEntry().getValue() <= number;) {
          inHand = run.first() + used;
          used += countOf(waiting.firstEntry().getKey());
          if (used > run.count()) break;
          waiting.pollFirstEntry().getKey().run();
        }
      } finally {
        inHand = 0;
        delivering = false;
        waits = !waiting.isEmpty();
      }
      if (!waiting.isEmpty()) askAtEndOfTurn();
    }

    /** Follows a hint at once, but not the next one: two stores may each believe that the other leads. */
    private void goTo(long leaderStore) {
      if (round != this) return;
      if (leaderStore == 0 || leaderStore == store || redirected) {
        again();
        return;
      }
      endRound();
      ask(leaderStore);
    }

    private void again() {
      if (round != this) return;
      endRound();
      lastGiver = 0;
      pause();
    }

    /** Once, until it goes well again. */
    private void complain(String reason) {
      if (!complained) LOG.warn("store {} did not return timestamps: {}", store, reason);
      complained = true;
    }
  }
}
