package io.vertikv.txn.coordinate;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.action.RegionScan;
import io.vertikv.txn.action.TransactionHeartbeat;
import io.vertikv.txn.coordinate.gather.RunPlace;
import io.vertikv.txn.coordinate.step.StepWindow;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * The regions that one transaction has closed, or may have: keeps them closed by heartbeats, and opens all of them at once. That one is open again
 * is not noticed here, but by whoever rests on it. On the coordinator's loop.
 */
final class RegionLocks {
  /** Regions forget after three seconds of silence. */
  private static final int BEAT_MILLIS = 1_000;
  /** Further closures are {@linkplain RegionScan#lasting lasting}: a heartbeat a second for each of 10,000 regions would fill the coordinator's loop. */
  private static final int BRIEF_PLACES_MAX = 1_024;
  private static final int BEATS_PER_LASTING_BEAT = 10;

  private final Coordinator home;
  private final TransactionId owner;
  private final Supplier<String> busy;
  private final IntConsumer counted;
  /** A key of each. */
  private final NavigableSet<byte[]> places = new TreeSet<>(Arrays::compareUnsigned);
  /** The places whose closure is not lasting. */
  private final Set<byte[]> brief = new TreeSet<>(Arrays::compareUnsigned);
  /**
   * The places whose heartbeat is under way, or whose region has prepared the transaction. More heartbeats for thousands of regions would
   * delay the transaction's own steps without bound.
   */
  private final Set<byte[]> skipped = new TreeSet<>(Arrays::compareUnsigned);
  private boolean allClosed;
  private int beats;
  private Loop.Cancellable timer;

  /**
   * @param busy    see {@link RunPlace#busy}
   * @param counted gets the {@link #count} whenever a place is added
   */
  RegionLocks(Coordinator home, TransactionId owner, Supplier<String> busy, IntConsumer counted) {
    this.busy = busy;
    this.counted = counted;
    this.home = home;
    this.owner = owner;
  }

  boolean isEmpty() { return places.isEmpty(); }

  int count() { return places.size(); }

  /** True if an attempt takes seconds, and so probably loses a closure. */
  boolean areMany() {
    return places.size() > BRIEF_PLACES_MAX;
  }

  /** Returns true if the scan at this place must ask for a lasting closure. */
  boolean add(byte[] place, boolean mayLast) {
    if (places.add(place) && !(mayLast && areMany())) brief.add(place);
    counted.accept(count());
    if (timer == null) timer = home.loop().schedule(BEAT_MILLIS, this::beat);
    return !brief.contains(place);
  }

  /** No region is closed after this, so one that does not know the closure needs no further heartbeat. */
  void prewritesBegin() {
    allClosed = true;
  }

  private void beat() {
    timer = home.loop().schedule(BEAT_MILLIS, this::beat);
    Set<byte[]> due = ++beats % BEATS_PER_LASTING_BEAT == 0 ? places : brief;
    StepWindow.send(List.copyOf(home.byRegion(due, Function.identity())), StepWindow.STEPS_MAX, this::beat);
  }

  private void beat(List<byte[]> region, Runnable ended) {
    byte[] place = region.getFirst();
    if (timer == null || !skipped.add(place)) {
      ended.run();
      return;
    }
    boolean wasClosed = allClosed;
    TransactionHeartbeat heartbeat = new TransactionHeartbeat(owner, place, List.of(), List.of(), busy.get());
    home.steps().ask(heartbeat, failure -> {
      if (failure != null || heartbeat.known() || !wasClosed) skipped.remove(place);
      ended.run();
    });
  }

  void open() {
    if (timer != null) timer.cancel();
    timer = null;
    if (places.isEmpty()) return;
    StepWindow.send(List.copyOf(home.byRegion(places, Function.identity())), StepWindow.STEPS_MAX,
        (region, ended) -> home.steps().ask(new Lock(Lock.Intent.FREE, owner, List.of(region.getFirst())),
            _ -> ended.run()));
    places.clear();
    brief.clear();
  }
}
