package io.vertikv.resp.server;

import io.vertikv.redis.type.GarbageCollection;
import io.vertikv.redis.type.Reminder;
import io.vertikv.redis.type.SweepBatch;
import io.vertikv.redis.type.generic.ExpirySweep;
import io.vertikv.redis.type.generic.RemovalSweep;
import io.vertikv.resp.events.ExpiredKeys;
import io.vertikv.resp.events.RemovalPause;
import io.vertikv.store.loop.Backoff;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.role.OperationTrait;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What is done behind the commands: expired keys are removed and the parts of deleted collections are collected. Ordinary
 * operations of bounded size, submitted at the region's gateway like any client's; each round is a read that finds work and
 * a write that does it, so that a cold disk delays nobody. One round of each kind at a time; the next one follows at once
 * while there is more to do, as far as the loop's {@link SweepTurns} allow.
 *
 * <p>A round goes on behind the last one: from the start it would step over all that those before it have deleted, until the engine compacts. What turns
 * up before that place is found by a look from the start: when nothing is left behind it, and after every {@value #PAUSES_PER_PASS} pauses.
 *
 * <p>Where nothing was found, there is nothing to be found before a reminder is written or the next key's time has come: so long
 * a look costs no operation, and comes less often. After about a second the looks end, because there may be thousands of regions.
 * They begin again at the next key's time, or with {@link #wake}.
 *
 * <p>One node's work is enough: give it a gateway that refuses where the region is not led
 * ({@link io.vertikv.txn.route.RegionRouter#whereLed}). A refused round is over and the next one tries again.
 */
public final class Housekeeping {
  private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);
  private static final int PARTS_PER_ROUND = 2000;
  private static final int PAUSES_PER_PASS = 10;
  private static final long COLLECTION_MILLIS = 500;
  /** A job rests instead of making so long a pause between two looks that find nothing new. */
  private static final long REST_MILLIS = 1_000;
  /** A key may expire later than a timer can count. */
  private static final long ALARM_MILLIS_MAX = 3_600_000;

  /**
   * How often it looks, and for how much.
   *
   * @param expiryMillis    between two looks for expired keys
   * @param expiredPerRound most keys removed in one round
   */
  public record Pace(long expiryMillis, int expiredPerRound) {}

  private final Loop loop;
  private final SweepTurns turns;
  private final RegionGateway gateway;
  private final LongSupplier writes;
  private final ExpiredKeys expired;
  private final Job<Reminder> expiry;
  private final Job<byte[]> collection;
  /** Runs only from when the collection has seen one of its tasks until none is left, so it costs other regions no operation. */
  private final Job<RemovalSweep.Found> removals;
  private boolean removalsDue;
  private boolean removalsRun;
  private boolean stopped;

  /**
   * @param writes       rises when reminders are written in the region; negative while they cannot all be found yet; on the loop
   */
  public Housekeeping(Loop loop, SweepTurns turns, RegionGateway gateway, LongSupplier writes, Pace pace,
      ExpiredKeys expired) {
    this.turns = turns;
    this.loop = loop;
    this.gateway = gateway;
    this.writes = writes;
    this.expired = expired;
    this.expiry = new Job<>("expiry", pace.expiryMillis, pace.expiredPerRound,
        new Kind<>(ExpirySweep::find, ExpirySweep::nextMillis, ExpirySweep::settle,
            Reminder::keys));
    this.collection = new Job<>("collection", COLLECTION_MILLIS, PARTS_PER_ROUND,
        new Kind<>(this::findGarbage, tx -> Long.MAX_VALUE, GarbageCollection::delete, (part, each) -> {}));
    this.removals = new Job<>("sweep of removals", COLLECTION_MILLIS, 1,
        new Kind<>(RemovalSweep::find, tx -> 0, RemovalSweep::settle, RemovalSweep.Found::keys));
  }

  private void findGarbage(Tx tx, SweepBatch<byte[]> found) {
    GarbageCollection.find(tx, found);
    removalsDue = RemovalSweep.isDue(tx);
  }

  /** On the loop. */
  public void start() {
    expiry.later();
    collection.later();
  }

  /** On the loop. What is under way ends; nothing new begins. */
  public void stop() {
    stopped = true;
    expiry.cancelAlarm();
    List.of(expiry, collection, removals).forEach(Job::endTurn);
  }

  /** Ends a rest if there may be work. Call it on the loop after writes, and now and then in case the wall clock has jumped. */
  public void wake() {
    expiry.wake();
    collection.wake();
  }

  /**
   * @param find things to be done, until there are enough for a round
   * @param next when nothing was found: before that time nothing will be, unless somebody writes
   * @param settle does them; true: there may be more that can be done at once
   * @param reads names the keys that are read to settle a thing: those on disk are loaded together
   */
  private record Kind<W>(BiConsumer<Tx, SweepBatch<W>> find, ToLongFunction<Tx> next,
      BiPredicate<Tx, SweepBatch<W>> settle,
      BiConsumer<W, Consumer<byte[]>> reads) {}

  /** Something to find and something to do about it, again and again. */
  private final class Job<W> {
    private final String name;
    private final long pauseMillis;
    private final int perRound;
    private final Kind<W> kind;
    private SweepBatch<W> work = new SweepBatch<>(0);
    /** Null: the next round looks from the start. */
    private W behind;
    private int pauses;
    private int removed;
    private boolean more;
    private long pause;
    /** Looks in a row that were skipped because nothing was written or due. */
    private long idleLooks;
    private boolean nothing;
    private long nothingBeforeMillis;
    private long writesSeen;
    private boolean resting;
    /** Ends a rest when the next key is due; null: none is set. */
    private Loop.Cancellable alarm;
    /** Null: no round is under way. */
    private SweepTurns.Turn turn;

    Job(String name, long pauseMillis, int perRound, Kind<W> kind) {
      this.name = name;
      this.pauseMillis = pauseMillis;
      this.perRound = perRound;
      this.kind = kind;
      this.pause = pauseMillis;
    }

    void endTurn() {
      if (turn != null) turn.end();
      turn = null;
    }

    void later() {
      endTurn();
      if (++pauses % PAUSES_PER_PASS == 0) behind = null;
      if (!stopped) loop.schedule(pause, this::look);
    }

    private boolean isIdle(long written) {
      return nothing && written >= 0 && written == writesSeen && loop.wallMillis() < nothingBeforeMillis;
    }

    private void rest() {
      resting = true;
      if (nothingBeforeMillis == Long.MAX_VALUE) return;
      alarm = loop.schedule(Math.clamp(nothingBeforeMillis - loop.wallMillis(), 0, ALARM_MILLIS_MAX) + 1,
          this::endRest);
    }

    void wake() {
      if (resting && !isIdle(writes.getAsLong())) endRest();
    }

    private void endRest() {
      cancelAlarm();
      resting = false;
      look();
    }

    void cancelAlarm() {
      if (alarm != null) alarm.cancel();
      alarm = null;
    }

    private void look() {
      if (stopped) return;
      long written = writes.getAsLong();
      if (isIdle(written)) {
        pause = Backoff.millisAfter(++idleLooks, pauseMillis, REST_MILLIS);
        if (pause < REST_MILLIS) later();
        else rest();
        return;
      }
      if (this == expiry && expired.pause().isPaused()) {
        later();
        return;
      }
      pause = pauseMillis;
      idleLooks = 0;
      nothing = false;
      writesSeen = written;
      turns.take(this::begin);
    }

    private void begin(SweepTurns.Turn given) {
      turn = given;
      if (stopped) endTurn();
      else submit(RegionOperation.Mode.READ, each -> {}, this::find, this::found, this::later);
    }

    private void find(Tx tx) {
      work = new SweepBatch<>(perRound, behind);
      kind.find.accept(tx, work);
      nothingBeforeMillis = work.isEmpty() ? kind.next.applyAsLong(tx) : 0;
    }

    private void found() {
      if (turn != null) turn.found(work.isFull() ? perRound : work.items().size(), perRound);
      if (this == collection && removalsDue && !removalsRun) {
        removalsRun = true;
        removals.look();
      }
      if (this == removals && work.isEmpty()) {
        endTurn();
        removalsRun = false;
        // The collection may have seen a new task while this look was under way.
        collection.nothing = false;
        collection.wake();
        return;
      }
      if (!work.isEmpty()) {
        submitWrite();
        return;
      }
      nothing = behind == null;
      behind = null;
      later();
    }

    /** Only expiry changes what clients or replicas can see, so only expiry heeds a pause. */
    private void submitWrite() {
      RemovalPause removalPause = expired.pause();
      if (this != expiry) {
        submit(RegionOperation.Mode.WRITE, this::keys, this::settle, this::settled, this::later);
      } else if (removalPause.tryBegin()) {
        submit(RegionOperation.Mode.WRITE, this::keys, this::settle, () -> {
          removalPause.end();
          settled();
        }, () -> {
          removalPause.end();
          later();
        });
      } else {
        later();
      }
    }

    private void keys(Consumer<byte[]> each) {
      for (W item : work.items()) kind.reads.accept(item, each);
    }

    private void settle(Tx tx) {
      tx.execution().tally().clear();
      expired.begin(tx);
      more = kind.settle.test(tx, work);
      removed = tx.execution().tally().expiredKeys();
      expired.end(tx);
    }

    private void settled() {
      expired.removed(removed);
      behind = work.reached();
      endTurn();
      if (more) look();
      else later();
    }

    private void submit(RegionOperation.Mode mode, Consumer<Consumer<byte[]>> reads, Consumer<Tx> body, Runnable then,
        Runnable otherwise) {
      gateway.submit(new Round(name, mode, reads, body, then, otherwise));
      gateway.flush();
    }
  }

  /** One half of a round. */
  private record Round(String name, Mode mode, Consumer<Consumer<byte[]>> reads, Consumer<Tx> body, Runnable then,
      Runnable otherwise)
      implements
        RegionOperation {
    @Override
    public void keys(Consumer<byte[]> each) { reads.accept(each); }

    @Override
    public void run(Tx tx) { body.accept(tx); }

    @Override
    public boolean is(OperationTrait trait) { return trait == OperationTrait.NEEDS_NO_PROOF && mode == Mode.READ; }

    @Override
    public void completed() { then.run(); }

    @Override
    public void failed(RegionFailure failure) {
      LOG.debug("{} has to wait: {}", name, failure);
      otherwise.run();
    }
  }
}
