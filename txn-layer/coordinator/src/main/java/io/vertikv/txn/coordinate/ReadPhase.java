package io.vertikv.txn.coordinate;

import io.vertikv.store.version.Feature;
import io.vertikv.txn.Participant.ReadMark;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.QuietRows;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.coordinate.gather.GatheredTx;
import io.vertikv.txn.coordinate.step.ReadMarks;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.quiet.QuietReadResponse;
import io.vertikv.txn.route.quiet.QuietReadServer;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * One reading of units from their leaders into a transaction. Regions are asked together, but for a limited number of bytes at a
 * time: each answer may have {@link ReadUnits#BYTES_MAX}, and those of many regions would exceed the heap.
 */
final class ReadPhase {
  /** What the answers to the questions in flight may have. */
  private static final long ASKED_BYTES_MAX = 2 * ReadUnits.BYTES_MAX;
  /** What the first key of a unit may hold. */
  private static final int FIRST_KEY_BYTES = 64 << 10;

  /** A question that waits for room. */
  private record Question(long bytes, Runnable ask) {}

  enum Kind {
    PLAIN,
    /** The first reading of operations that cannot write, of first keys only; see {@link ReadMarks}. */
    MARKED,
    /** A reading for operations that may write, and that have all arrived. The leaders may request the prewrites' timestamps at once. */
    BEFORE_PREWRITE
  }

  interface Listener {
    /** @param same nothing that was known before has changed */
    void gathered(boolean same);

    void refused(RegionFailure failure);

    /** A question has its answer. */
    default void progressed() {}
  }

  private final Queue<Question> waiting = new ArrayDeque<>(0);
  private final Set<List<ReadUnits.Wanted>> unanswered = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Coordinator home;
  private final long bytesMax;
  private final GatheredTx tx;
  private final Listener told;
  private Collection<List<ReadUnits.Wanted>> parts = List.of();
  private int open;
  private long askedBytes;
  /** Of a marked reading: the moment at which its operations take effect, if all units prove to have had their values by then. */
  private long beganNanos;
  private boolean same = true;
  private RegionFailure refusal;

  ReadPhase(Coordinator home, GatheredTx tx, Listener told) {
    bytesMax = home.work() == null ? Long.MAX_VALUE : Math.max(ReadUnits.BYTES_MAX, home.work().bytesMax());
    this.home = home;
    this.tx = tx;
    this.told = told;
  }

  /** @param reader may have locked them */
  static void of(Coordinator home, GatheredTx tx, TransactionId reader, List<ReadUnits.Wanted> wanted,
      Listener told) {
    new ReadPhase(home, tx, told).ask(reader, wanted, Kind.PLAIN);
  }

  /** The units of the questions that are under way. */
  List<byte[]> unanswered() {
    return parts.stream().filter(unanswered::contains).flatMap(List::stream).map(ReadUnits.Wanted::unit).toList();
  }

  /** Reads units as of now, but only for the clocks and unique ids of their regions. */
  static void clocks(Coordinator home, GatheredTx tx, TransactionId reader, List<ReadUnits.Wanted> wanted,
      Listener told) {
    ReadPhase phase = new ReadPhase(home, tx, told);
    Collection<List<ReadUnits.Wanted>> parts = home.byRegion(wanted, ReadUnits.Wanted::unit);
    phase.open = parts.size();
    if (parts.isEmpty()) told.gathered(true);
    for (List<ReadUnits.Wanted> part : parts) phase.askClock(part, reader);
  }

  /**
   * Starts a phase again while its regions move or their settings change harmlessly, for as long as a client waits for a leader.
   *
   * @param then null: it has succeeded; {@link RegionFailure.Conflict}: something that was known has changed
   */
  static void patiently(Coordinator home, GatheredTx tx, Consumer<Listener> phase, Consumer<RegionFailure> then) {
    long sinceNanos = home.loop().nanoTime();
    // One region may show a change while another has moved. The next attempt would compare with the changed unit.
    long changes = tx.known().changes();
    phase.accept(new Listener() {
      @Override
      public void gathered(boolean same) {
        then.accept(same && tx.known().changes() == changes ? null : home.conflict());
      }

      @Override
      public void refused(RegionFailure failure) {
        boolean patient = home.loop().nanoTime() - sinceNanos < home.patienceNanos();
        boolean again = Coordinator.hasMoved(failure)
            || failure instanceof RegionFailure.OtherSettings(SharedSettings current)
                && tx.known().adoptSameLayout(current);
        if (!again && tx.known().changes() != changes && failure instanceof RegionFailure.OtherSettings)
          then.accept(home.conflict());
        else if (!again) then.accept(failure);
        else if (patient) home.loop().schedule(Coordinator.MOVED_MILLIS, () -> phase.accept(this));
        else then.accept(Coordinator.MOVING);
      }
    });
  }

  private void askClock(List<ReadUnits.Wanted> part, TransactionId reader) {
    ReadUnits reading = new ReadUnits(reader, List.of(ReadUnits.Wanted.first(part.getFirst().unit())));
    home.steps().ask(reading, tx.settingsNumber(), failure -> {
      if (failure == null) tx.clock().learn(reading);
      else refusal = failure;
      end();
    });
  }

  void ask(TransactionId reader, List<ReadUnits.Wanted> wanted, Kind kind) {
    boolean marked = kind == Kind.MARKED;
    boolean announces = kind == Kind.BEFORE_PREWRITE && tx.clock().asOf() == 0
        && home.supports(Feature.ANNOUNCED_PREWRITES);
    parts = home.byRegion(wanted, ReadUnits.Wanted::unit);
    open = parts.size();
    if (open == 0) told.gathered(true);
    if (marked) beganNanos = home.loop().nanoTime();
    Map<Long, StoreReading> byStore = new TreeMap<>();
    // Steps are answered in later turns, so all marks were learned before the first step is sent.
    for (List<ReadUnits.Wanted> part : parts) {
      // A read of the past brings no unique id, which a new collection needs.
      if (tx.writesOnSnapshot() && !part.stream().allMatch(unit -> home.units().ordered().contains(unit.unit()))) {
        open++;
        askClock(part, reader);
      }
      if (marked) askFirst(reader, part, byStore);
      else if (announces) askRegion(part, ReadUnits.beforePrewrite(reader, part), _ -> false);
      else askRegion(part, new ReadUnits(reader, tx.clock().asOf(), part), _ -> false);
    }
    for (StoreReading reading : byStore.values()) askStore(reader, reading);
  }

  /** A region that is probably quiet is read together with the others of its leader's store. */
  private void askFirst(TransactionId reader, List<ReadUnits.Wanted> units, Map<Long, StoreReading> byStore) {
    RegionRoute route = home.routeOf(units.getFirst().unit());
    long region = route == null ? 0 : route.region();
    StoreReading.Part part = StoreReading.Part.of(region, units, home.marks().of(region));
    boolean probablyQuiet = route != null && home.quietReads() != null && part.fitsOneRequest()
        && !home.marks().wasBusyAfter(region, beganNanos - home.busyRegionNanos()) && !home.answers().isSilent(region);
    long store = probablyQuiet ? home.quietReads().leaderOf(route) : 0;
    if (store == 0) {
      askWithMark(reader, units, region, part.mark());
      return;
    }
    StoreReading reading = byStore.get(store);
    if (reading != null && reading.hasRoomFor(part)) {
      // The parts of one store end together.
      open--;
    } else {
      if (reading != null) askStore(reader, reading);
      reading = new StoreReading(store);
      byStore.put(store, reading);
    }
    reading.add(part);
  }

  private void askWithMark(TransactionId reader, List<ReadUnits.Wanted> part, long region, ReadMark mark) {
    ReadUnits reading = home.supports(Feature.QUIET_READS)
        ? ReadUnits.timed(reader, part, mark)
        : ReadUnits.marked(reader, part, mark);
    askRegion(part, reading, answered -> {
      long nowNanos = home.loop().nanoTime();
      boolean quiet = answered.wasQuietSince(nowNanos - beganNanos);
      // Only regions that are being written need a mark, and a large cluster has few of them.
      if (!quiet) home.marks().learn(region, answered.newMark(), nowNanos);
      return quiet;
    });
  }

  /** @param isQuiet is asked once the reading has its outcome */
  private void askRegion(List<ReadUnits.Wanted> part, ReadUnits reading, Predicate<ReadUnits> isQuiet) {
    reading.watch(tx.known().watchedAmong(part));
    long bytes = answerBytesMax(part);
    askInTurn(bytes, () -> {
      unanswered.add(part);
      home.steps().ask(reading, tx.settingsNumber(), failure -> {
        unanswered.remove(part);
        if (failure == null) read(reading, part, isQuiet.test(reading));
        else refusal = failure;
        answered(bytes);
      });
    });
  }

  private void askStore(TransactionId reader, StoreReading reading) {
    long bytes = Math.min((long) reading.keys() * FIRST_KEY_BYTES, QuietReadServer.BYTES_MAX);
    askInTurn(bytes, () -> {
      for (StoreReading.Part part : reading.parts()) unanswered.add(part.units());
      long waitNanos = TimeUnit.MILLISECONDS.toNanos(home.answers().stuckMillis());
      home.quietReads().send(reading.store(), reading.request(tx.settingsNumber()), waitNanos, response -> {
        take(reader, reading.parts(), response);
        answered(bytes);
      });
    });
  }

  /** A part that the store has left out, or that is not quiet, takes a step. */
  private void take(TransactionId reader, List<StoreReading.Part> asked, QuietReadResponse response) {
    long agoNanos = home.loop().nanoTime() - beganNanos;
    QuietRows[] found = new QuietRows[asked.size()];
    for (QuietReadResponse.Part part : response.parts()) found[part.index()] = part.found();
    for (int i = 0; i < found.length; i++) {
      StoreReading.Part part = asked.get(i);
      unanswered.remove(part.units());
      if (found[i] != null && ReadUnits.isQuietSince(found[i].quietNanos(), agoNanos)) {
        read(ReadUnits.ofQuietRows(reader, part.units(), found[i]), part.units(), true);
      } else if (refusal == null) {
        open++;
        askWithMark(reader, part.units(), part.region(), part.mark());
      }
    }
  }

  private static long answerBytesMax(List<ReadUnits.Wanted> part) {
    long bytes = 0;
    for (ReadUnits.Wanted unit : part) bytes += Math.max(FIRST_KEY_BYTES, unit.bytes());
    return Math.min(bytes, ReadUnits.BYTES_MAX);
  }

  private void askInTurn(long bytes, Runnable ask) {
    waiting.add(new Question(bytes, ask));
    askWaiting();
  }

  private void askWaiting() {
    while (!waiting.isEmpty() && askedBytes + waiting.element().bytes <= ASKED_BYTES_MAX) {
      Question next = waiting.remove();
      askedBytes += next.bytes;
      next.ask.run();
    }
  }

  private void read(ReadUnits reading, List<ReadUnits.Wanted> part, boolean quiet) {
    if (reading.tooLarge()) refusal = new RegionFailure.TooLarge(ReadUnits.BYTES_MAX + 1, ReadUnits.BYTES_MAX);
    else same &= tx.known().learn(reading, quiet);
    if (tx.known().largestBytes() > ReadUnits.BYTES_MAX)
      refusal = new RegionFailure.TooLarge(tx.known().largestBytes(), ReadUnits.BYTES_MAX);
    if (tx.known().heldBytes() > bytesMax) refusal = new RegionFailure.TooLarge(tx.known().heldBytes(), bytesMax);
    home.answers().answered(part.getFirst().unit());
  }

  /** A question for so many bytes has its answer, or has failed. */
  private void answered(long bytes) {
    told.progressed();
    askedBytes -= bytes;
    if (refusal != null) {
      open -= waiting.size();
      waiting.clear();
    }
    askWaiting();
    end();
  }

  private void end() {
    if (--open > 0) return;
    if (refusal == null) told.gathered(same);
    else if (refusal instanceof RegionFailure.Unknown)
      told.refused(new RegionFailure.Unavailable("no leader has answered"));
    else told.refused(refusal);
  }
}
