package io.vertikv.txn.coordinate;

import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.region.RegionFailure;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * One reading of units from their leaders into a transaction. Regions are asked together, but for a limited number of units at a
 * time: each answer may have {@link ReadUnits#BYTES_MAX}, and those of many regions would exceed the heap.
 */
final class ReadPhase {
  /** Of the questions in flight, unless there is only one. */
  private static final int ASKED_UNITS_MAX = 1024;

  /** A question that waits for room. */
  private record Question(int units, Runnable ask) {}

  interface Listener {
    /** @param same nothing that was known before has changed */
    void gathered(boolean same);

    void refused(RegionFailure failure);
  }

  private final Queue<Question> waiting = new ArrayDeque<>(0);
  private final long bytesMax;
  private final GatheredTx tx;
  private final Listener told;
  private int open;
  private int askedUnits;
  private long readBytes;
  private boolean same = true;
  /** All units had their values when this phase began. */
  private boolean stable;
  private RegionFailure refusal;

  private ReadPhase(Coordinator home, GatheredTx tx, Listener told) {
    bytesMax = home.work() == null ? Long.MAX_VALUE : Math.max(ReadUnits.BYTES_MAX, home.work().bytesMax());
    this.tx = tx;
    this.told = told;
  }

  /** @param reader may have locked them */
  static void of(Coordinator home, GatheredTx tx, TransactionId reader, List<ReadUnits.Wanted> wanted,
      Listener told) {
    new ReadPhase(home, tx, told).ask(home, home.byRegion(wanted, ReadUnits.Wanted::unit), reader);
  }

  /** The first reading of an operation that cannot write, of first keys only; see {@link GatheredTx#isSnapshot}. */
  static void first(Coordinator home, GatheredTx tx, TransactionId reader, List<ReadUnits.Wanted> wanted,
      Listener told) {
    ReadPhase phase = new ReadPhase(home, tx, told);
    Collection<List<ReadUnits.Wanted>> parts = home.byRegion(wanted, ReadUnits.Wanted::unit);
    phase.stable = true;
    phase.open = parts.size();
    if (parts.isEmpty()) told.gathered(true);
    // Steps are answered in later turns, so all marks were learned before the first step is sent.
    for (List<ReadUnits.Wanted> part : parts) {
      long region = home.regionOf(part.getFirst().unit());
      ReadUnits reading = ReadUnits.marked(reader, part, home.marks().of(region));
      phase.askInTurn(part.size(), () -> home.steps().ask(reading, tx.settingsNumber(), failure -> {
        if (failure == null) home.marks().learn(region, reading.newMark());
        phase.read(reading, part.size(), failure);
      }));
    }
  }

  /** Reads units as of now, but only for the clocks and unique ids of their regions. */
  static void clocks(Coordinator home, GatheredTx tx, TransactionId reader, List<ReadUnits.Wanted> wanted,
      Listener told) {
    ReadPhase phase = new ReadPhase(home, tx, told);
    Collection<List<ReadUnits.Wanted>> parts = home.byRegion(wanted, ReadUnits.Wanted::unit);
    phase.open = parts.size();
    if (parts.isEmpty()) told.gathered(true);
    for (List<ReadUnits.Wanted> part : parts) phase.askClock(home, part, reader);
  }

  /**
   * Starts a phase again while its regions move or their settings change harmlessly, for as long as a client waits for a leader.
   *
   * @param then null: it has succeeded; {@link RegionFailure.Conflict}: something that was known has changed
   */
  static void patiently(Coordinator home, GatheredTx tx, Consumer<Listener> phase, Consumer<RegionFailure> then) {
    long sinceNanos = home.loop().nanoTime();
    // One region may show a change while another has moved. The next attempt would compare with the changed unit.
    long changes = tx.changes();
    phase.accept(new Listener() {
      @Override
      public void gathered(boolean same) { then.accept(same && tx.changes() == changes ? null : home.conflict()); }

      @Override
      public void refused(RegionFailure failure) {
        boolean patient = home.loop().nanoTime() - sinceNanos < home.patienceNanos();
        boolean again = Coordinator.hasMoved(failure)
            || failure instanceof RegionFailure.OtherSettings(SharedSettings current) && tx.adoptSameLayout(current);
        if (!again && tx.changes() != changes && failure instanceof RegionFailure.OtherSettings)
          then.accept(home.conflict());
        else if (!again) then.accept(failure);
        else if (patient) home.loop().schedule(Coordinator.MOVED_MILLIS, () -> phase.accept(this));
        else then.accept(Coordinator.MOVING);
      }
    });
  }

  private void askClock(Coordinator home, List<ReadUnits.Wanted> part, TransactionId reader) {
    ReadUnits reading = new ReadUnits(reader, List.of(ReadUnits.Wanted.first(part.getFirst().unit())));
    home.steps().ask(reading, tx.settingsNumber(), failure -> {
      if (failure == null) tx.learnClock(reading);
      else refusal = failure;
      end();
    });
  }

  private void ask(Coordinator home, Collection<List<ReadUnits.Wanted>> parts, TransactionId reader) {
    open = parts.size();
    if (open == 0) told.gathered(true);
    for (List<ReadUnits.Wanted> part : parts) {
      // A read of the past brings no unique id, which a new collection needs.
      if (tx.writesOnSnapshot() && !part.stream().allMatch(unit -> home.units().ordered().contains(unit.unit()))) {
        open++;
        askClock(home, part, reader);
      }
      ReadUnits reading = new ReadUnits(reader, tx.asOf(), part);
      askInTurn(part.size(),
          () -> home.steps().ask(reading, tx.settingsNumber(), failure -> read(reading, part.size(), failure)));
    }
  }

  private void askInTurn(int units, Runnable ask) {
    waiting.add(new Question(units, ask));
    askWaiting();
  }

  private void askWaiting() {
    while (!waiting.isEmpty() && (askedUnits == 0 || askedUnits + waiting.element().units <= ASKED_UNITS_MAX)) {
      Question next = waiting.remove();
      askedUnits += next.units;
      next.ask.run();
    }
  }

  private void read(ReadUnits reading, int units, RegionFailure failure) {
    long bytesBefore = tx.bytes();
    if (failure != null) refusal = failure;
    else if (reading.tooLarge()) refusal = new RegionFailure.TooLarge(ReadUnits.BYTES_MAX + 1, ReadUnits.BYTES_MAX);
    else same &= tx.learn(reading);
    if (tx.largestBytes() > ReadUnits.BYTES_MAX)
      refusal = new RegionFailure.TooLarge(tx.largestBytes(), ReadUnits.BYTES_MAX);
    readBytes += tx.bytes() - bytesBefore;
    if (readBytes > bytesMax) refusal = new RegionFailure.TooLarge(readBytes, bytesMax);
    stable &= failure == null && reading.stable();
    askedUnits -= units;
    if (refusal != null) {
      open -= waiting.size();
      waiting.clear();
    }
    askWaiting();
    end();
  }

  private void end() {
    if (--open > 0) return;
    tx.readStable(stable);
    if (refusal == null) told.gathered(same);
    else if (refusal instanceof RegionFailure.Unknown)
      told.refused(new RegionFailure.Unavailable("no leader has answered"));
    else told.refused(refusal);
  }
}
