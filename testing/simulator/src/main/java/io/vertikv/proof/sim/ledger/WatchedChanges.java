package io.vertikv.proof.sim.ledger;

import io.vertikv.proof.check.online.LeaseLosses;
import io.vertikv.redis.type.DatabaseNumbers;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.change.CommittedWrite;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The change format of the {@link ReferenceStore}. It notes the commits that take data from the consumers of leases. */
public final class WatchedChanges implements ChangeFormat, LeaseLosses {
  private static final String OVER_THE_LIMIT = "the changes of one key need more than memory.work";

  private final ChangeFormat format;
  private final FilterJournals journals = new FilterJournals();
  private long deletionTs;
  private long unrecordedTs;
  /** Of the entry that is being applied. */
  private boolean unrecorded;

  WatchedChanges(ChangeFormat format) { this.format = format; }

  FilterJournals journals() { return journals; }

  /** The only exception for which a store may leave a commit unrecorded. */
  public static boolean isOverTheLimit(Throwable defect) {
    return String.valueOf(defect.getMessage()).startsWith(OVER_THE_LIMIT);
  }

  @Override
  public void describe(CommittedWrite write, Consumer<byte[]> records) {
    if (!write.deletedRanges().isEmpty() || swaps(write)) deletionTs = Math.max(deletionTs, write.ts());
    journals.logged(write);
    try {
      format.describe(write, records);
    } catch (IllegalStateException defect) {
      unrecorded |= isOverTheLimit(defect);
      throw defect;
    }
  }

  private static boolean swaps(CommittedWrite write) {
    if (write.settings().equals(write.settingsBefore())) return false;
    DatabaseNumbers now = DatabaseNumbers.of(write.settings());
    return IntStream.range(0, now.toArray().length).anyMatch(i -> now.since(i) > write.settingsBefore().number());
  }

  @Override
  public boolean haveSameLayout(SharedSettings before, SharedSettings after) {
    return format.haveSameLayout(before, after);
  }

  /** After each entry. A region loses its changes up to the entry's timestamp, which may be later than the commit's. */
  void applied(long entryTs) {
    if (unrecorded) unrecordedTs = Math.max(unrecordedTs, entryTs);
    unrecorded = false;
    journals.check();
  }

  /** An unrecorded entry may hide a deletion. */
  @Override
  public boolean endSnapshotAt(long ts) {
    return deletionTs > ts || endChangesAfter(ts);
  }

  @Override
  public boolean endChangesAfter(long ts) { return unrecordedTs > ts; }
}
