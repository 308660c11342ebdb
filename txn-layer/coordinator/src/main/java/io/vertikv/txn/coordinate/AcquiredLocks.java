package io.vertikv.txn.coordinate;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.action.TransactionHeartbeat;
import io.vertikv.txn.coordinate.gather.RunPlace;
import io.vertikv.txn.coordinate.step.WaitChain;
import io.vertikv.txn.region.RegionFailure;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What one transaction has locked, in all regions: it asks one region after the other, in the order of the keys, keeps what it has alive by
 * heartbeats, and lets go of all of it at once. A region that has forgotten its locks, because its leader has changed or it was split, gives them
 * again if nobody was faster. On the coordinator's loop.
 *
 * <p>While it waits it looks who is in its way, and tells that wherever it has locked something ({@link WaitChain}).
 */
final class AcquiredLocks {
  /** A lock that is free comes sooner, also from a region far away. */
  private static final int LOOK_MILLIS = 200;
  /** Of looks; regions forget after three seconds of silence. */
  private static final int HEARTBEAT_EVERY = 5;

  private final Coordinator home;
  private final TransactionId owner;
  private final Supplier<String> busy;
  private final Lock.Intent taking;
  private final Runnable onGrant;
  private final WaitChain chain;
  private final NavigableSet<byte[]> held = new TreeSet<>(Arrays::compareUnsigned);
  private final NavigableSet<byte[]> missing = new TreeSet<>(Arrays::compareUnsigned);
  /** What one region was asked for and has not given yet. */
  private List<byte[]> asked = List.of();
  private List<byte[]> lookedFor = List.of();
  private long sinceNanos;
  /** Who waits for the locks; null: nothing is asked for. */
  private Consumer<RegionFailure> told;
  private Loop.Cancellable timer;
  private int looks;

  /**
   * @param busy see {@link RunPlace#busy}
   * @param onGrant runs whenever a region has granted its locks
   */
  AcquiredLocks(Coordinator home, TransactionId owner, Supplier<String> busy, Lock.Intent taking, Runnable onGrant) {
    this.onGrant = onGrant;
    this.taking = taking;
    this.busy = busy;
    this.home = home;
    this.owner = owner;
    this.chain = new WaitChain(owner, home.units());
  }

  boolean has(byte[] unit) { return held.contains(unit); }

  /** What it is waiting for in one region. */
  List<byte[]> awaited() { return asked; }

  /** Not to be changed. */
  Set<byte[]> held() { return held; }

  boolean isEmpty() { return held.isEmpty(); }

  /**
   * Waits until nobody else has them. One request at a time.
   *
   * @param then null: all are locked; else nothing is locked any more
   */
  void take(Collection<byte[]> units, Consumer<RegionFailure> then) {
    for (byte[] unit : units) if (!held.contains(unit)) missing.add(unit);
    told = then;
    sinceNanos = home.loop().nanoTime();
    if (timer == null && !missing.isEmpty()) timer = home.loop().schedule(LOOK_MILLIS, this::look);
    next();
  }

  private void next() {
    chain.begin();
    if (missing.isEmpty()) {
      Consumer<RegionFailure> waiting = told;
      told = null;
      waiting.accept(null);
      return;
    }
    List<byte[]> part = home.byRegion(missing, Function.identity()).iterator().next();
    asked = part;
    home.steps().ask(new Lock(taking, owner, part), failure -> answered(part, failure));
  }

  private void answered(List<byte[]> part, RegionFailure failure) {
    if (asked != part) {
      // It was given up while it waited.
      if (failure == null) free(part);
      return;
    }
    asked = List.of();
    if (failure == null) {
      home.answers().answered(part.getFirst());
      onGrant.run();
      held.addAll(part);
      part.forEach(missing::remove);
      next();
    } else if (!Coordinator.hasMoved(failure)) {
      if (failure instanceof RegionFailure.LockTimeout) home.counters().lockTimeouts.increment();
      // An answer may have been lost.
      free(part);
      fail(failure);
    } else if (home.loop().nanoTime() - sinceNanos < home.patienceNanos()) {
      home.loop().schedule(Coordinator.MOVED_MILLIS, () -> {
        if (told != null) next();
      });
    } else {
      fail(Coordinator.MOVING);
    }
  }

  private void fail(RegionFailure failure) {
    Consumer<RegionFailure> waiting = told;
    release();
    waiting.accept(failure);
  }

  /** Others may have them; also what is waited for, when it comes. */
  void release() {
    if (timer != null) timer.cancel();
    timer = null;
    releaseAllButAwaited();
    asked = List.of();
    told = null;
  }

  /** Gives up all locks but those that a region was asked for, and asks no further region. */
  void releaseAllButAwaited() {
    for (List<byte[]> part : home.byRegion(held, Function.identity())) free(part);
    held.clear();
    missing.clear();
  }

  private void free(List<byte[]> part) {
    home.steps().ask(new Lock(Lock.Intent.FREE, owner, List.of(part.getFirst())), freed -> {});
  }

  // ---- while it holds and waits

  private void look() {
    timer = home.loop().schedule(LOOK_MILLIS, this::look);
    if (!asked.isEmpty()) lookAhead();
    if (chain.isOutdated() || ++looks % HEARTBEAT_EVERY == 0) beat();
  }

  private void lookAhead() {
    List<byte[]> wanted = asked;
    if (wanted != lookedFor) home.counters().lockWaits.increment();
    lookedFor = wanted;
    TransactionHeartbeat look = new TransactionHeartbeat(owner, wanted.getFirst(), chain.tell(), wanted, busy.get());
    home.steps().ask(look, failure -> {
      if (failure != null || asked != wanted) return;
      if (chain.closes(look.obstacle())) {
        home.counters().deadlocks.increment();
        fail(new RegionFailure.Deadlock(chain.describe()));
      } else {
        beat();
      }
    });
  }

  /** Regions that do not know the transaction any more are asked for its locks once more. */
  void beat() {
    for (List<byte[]> part : home.byRegion(held, Function.identity())) {
      TransactionHeartbeat heartbeat = new TransactionHeartbeat(owner, part.getFirst(), chain.tell(), List.of(),
          busy.get());
      home.steps().ask(heartbeat, failure -> {
        boolean forgotten = failure == null && !heartbeat.known() && !held.isEmpty();
        if (forgotten) home.steps().ask(new Lock(Lock.Intent.RETAKE, owner, part), taken -> {});
      });
    }
  }
}
