package io.vertikv.txn.coordinate;

import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.region.RegionFailure;
import java.util.Collection;
import java.util.List;

/** One reading of units from their leaders, all at once, into a transaction. */
final class ReadPhase {
  interface Listener {
    /** @param same nothing that was known before has changed */
    void gathered(boolean same);

    void refused(RegionFailure failure);
  }

  private final GatheredTx tx;
  private final Listener told;
  private int open;
  private boolean same = true;
  private RegionFailure refusal;

  private ReadPhase(GatheredTx tx, Listener told) {
    this.tx = tx;
    this.told = told;
  }

  /** @param reader may have locked them */
  static void of(Coordinator home, GatheredTx tx, TransactionId reader, List<ReadUnits.Wanted> wanted,
      Listener told) {
    new ReadPhase(tx, told).ask(home, home.byRegion(wanted, ReadUnits.Wanted::unit), reader);
  }

  private void ask(Coordinator home, Collection<List<ReadUnits.Wanted>> parts, TransactionId reader) {
    open = parts.size();
    if (open == 0) told.gathered(true);
    for (List<ReadUnits.Wanted> part : parts) {
      ReadUnits reading = new ReadUnits(reader, tx.asOf(), part);
      home.steps().ask(reading, tx.settingsNumber(), failure -> read(reading, failure));
    }
  }

  private void read(ReadUnits reading, RegionFailure failure) {
    if (failure != null) refusal = failure;
    else if (reading.tooLarge()) refusal = new RegionFailure.TooLarge(ReadUnits.BYTES_MAX + 1, ReadUnits.BYTES_MAX);
    else same &= tx.learn(reading);
    if (tx.largestBytes() > ReadUnits.BYTES_MAX)
      refusal = new RegionFailure.TooLarge(tx.largestBytes(), ReadUnits.BYTES_MAX);
    if (--open > 0) return;
    if (refusal == null) told.gathered(same);
    else if (refusal instanceof RegionFailure.Unknown)
      told.refused(new RegionFailure.Unavailable("no leader has answered"));
    else told.refused(refusal);
  }
}
