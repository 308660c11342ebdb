package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.action.RegionScan;
import io.vertikv.txn.coordinate.gather.GatheredTx;
import io.vertikv.txn.coordinate.gather.ScannedKeyspace;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionRoute;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Brings what an {@link ScannedKeyspace} misses, from several regions at the same time, and from each of them several pages, one after the other: twice as
 * many with each miss. So an operation that wants little closes few regions, and one that goes through thousands runs a dozen times.
 */
final class ScanPhase {
  /** Somebody else goes through the key space, or has written while a region was not closed any more. */
  static final RegionFailure INTERFERENCE = new RegionFailure.Conflict();
  private static final int REACH_MAX = 1_024;

  private final Coordinator home;
  private final GatheredTx tx;
  private final TransactionId id;
  private final RegionLocks closures;
  private final boolean mayGiveWay;
  private int reach = 1;
  /** Scans under way that are to close their regions. */
  private int closing;
  /** Runs {@link #giveWay}; null: none is set. */
  private Loop.Cancellable timer;
  private int open;
  private RegionFailure refusal;
  private Consumer<RegionFailure> told;

  /** @param mayGiveWay the transaction can afford to lose this attempt */
  ScanPhase(Coordinator home, GatheredTx tx, TransactionId id, RegionLocks closures, boolean mayGiveWay) {
    this.mayGiveWay = mayGiveWay;
    this.home = home;
    this.tx = tx;
    this.id = id;
    this.closures = closures;
  }

  /** @param then null: it is there, or some of it; one at a time */
  void bring(ScannedKeyspace.Missing missing, Consumer<RegionFailure> then) {
    begin(then);
    List<byte[]> starts = starts(missing);
    // Whoever closes nothing else may wait its turn: nobody waits for it.
    boolean patient = closures.isEmpty() && starts.size() == 1;
    for (byte[] from : starts) {
      RegionScan.Query wish = new RegionScan.Query(new KeyRange(from, missing.range().end()),
          missing.counter() == RegionScan.NO_COUNTER, closedSince(from), patient, missing.counter());
      ask(wish, reach);
    }
    reach = Math.min(REACH_MAX, 2 * reach);
    if (mayGiveWay && !patient && closing > 0 && !closures.areMany())
      timer = home.loop().schedule(home.answers().lateMillis(), this::giveWay);
  }

  /**
   * A region that is slow to close may be waiting for the turn of a client in BLMOVE, whose destination lies in a region that is closed already. So all
   * regions are opened. The attempt is lost, but ends only when the slow region answers, or the next one would close the destination again.
   */
  private void giveWay() {
    timer = null;
    refusal = INTERFERENCE;
    closures.open();
  }

  /** @param then null: all that was seen of these is still so */
  void confirm(List<ScannedKeyspace.Region> regions, Consumer<RegionFailure> then) {
    begin(then);
    for (ScannedKeyspace.Region region : regions) {
      ask(new RegionScan.Query(region.range, false, region.closedSince, false, RegionScan.NO_COUNTER), 1);
    }
  }

  /**
   * Directly before a prewrite: closes its region again, if the closure is lost and the transaction has read nothing there, as in a flush.
   * Some of 10,000 regions change their leaders during every attempt. If this fails, the prewrite finds out.
   */
  void closeAgain(Prewrite part, Runnable then) {
    ScannedKeyspace.Region region = tx.overview().unread(part.key(), part.closedSince());
    if (region == null || !part.held().isEmpty()) {
      then.run();
      return;
    }
    RegionScan scan = scanOf(new RegionScan.Query(region.range, false, 0, false, RegionScan.NO_COUNTER));
    home.steps().ask(scan, tx.settingsNumber(), failure -> {
      if (failure == null && scan.closedSince() != 0 && scan.region().equals(region.range))
        part.closedAgain(scan.closedSince());
      then.run();
    });
  }

  private void begin(Consumer<RegionFailure> then) {
    told = then;
    refusal = null;
  }

  /** Where regions begin that are asked at once, as far as they are known; what they say of themselves counts. */
  private List<byte[]> starts(ScannedKeyspace.Missing missing) {
    List<byte[]> starts = new ArrayList<>(List.of(missing.range().start()));
    for (RegionRoute route : home.within(missing.range(), reach)) {
      byte[] start = route.range().start();
      boolean behind = !route.range().contains(missing.range().start());
      if (behind && !tx.overview().knows(start, missing.counter())) starts.add(start);
    }
    return starts;
  }

  private long closedSince(byte[] key) {
    ScannedKeyspace.Region region = tx.overview().regionOf(key);
    return region == null ? 0 : region.closedSince;
  }

  private void ask(RegionScan.Query wish, int pages) {
    open++;
    if (wish.closedSince() == 0) closing++;
    RegionScan regionScan = scanOf(wish);
    home.steps().ask(regionScan, tx.settingsNumber(), failure -> heard(regionScan, pages, failure));
  }

  private RegionScan scanOf(RegionScan.Query wish) {
    RegionScan scan = new RegionScan(home.units(), id, wish);
    boolean lasts = wish.closedSince() == 0
        && closures.add(wish.range().start(), tx.supports(Feature.LASTING_CLOSURES));
    return lasts ? scan.lasting() : scan;
  }

  private void heard(RegionScan regionScan, int pages, RegionFailure failure) {
    if (regionScan.wish().closedSince() == 0 && --closing == 0 && timer != null) {
      timer.cancel();
      timer = null;
    }
    if (failure != null) refusal = failure;
    else if (regionScan.closedSince() != 0) take(regionScan, pages);
    else interfered();
    if (--open > 0) return;
    boolean unanswered = refusal instanceof RegionFailure.Unknown;
    told.accept(unanswered ? new RegionFailure.Unavailable("no leader has answered") : refusal);
  }

  private void interfered() {
    refusal = INTERFERENCE;
    home.counters().conflicts.increment();
  }

  private void take(RegionScan regionScan, int pages) {
    tx.overview().learn(regionScan);
    tx.clock().advance(regionScan.clockMillis());
    tx.clock().noteFirstRead();
    if (tx.overview().bytes() > ReadUnits.BYTES_MAX) {
      refusal = new RegionFailure.TooLarge(tx.overview().bytes(), ReadUnits.BYTES_MAX);
      return;
    }
    byte[] next = regionScan.page().end();
    boolean more = regionScan.wish().units() && regionScan.region().contains(next)
        && regionScan.wish().range().contains(next);
    if (!more || pages == 1 || refusal != null) return;
    KeyRange rest = new KeyRange(next, regionScan.wish().range().end());
    ask(new RegionScan.Query(rest, true, regionScan.closedSince(), false, RegionScan.NO_COUNTER), pages - 1);
  }
}
