package io.vertikv.txn.action;

import io.vertikv.txn.Cursor;
import io.vertikv.txn.Tx;
import io.vertikv.txn.action.TransactionRecord.State;
import java.util.ArrayList;
import java.util.List;

/**
 * What a region remembers of transactions that have ended, so that whoever asks late is told the truth.
 *
 * @param old the records of transactions that are too old to be asked for
 */
public record EndedRecords(List<byte[]> old) {
  /** Twice as long as a prewrite may take, so that it is refused by its age before its rollback is forgotten. */
  public static final long KEPT_MILLIS = 2 * TransactionRecord.PREWRITE_MILLIS_MAX;

  /** At most so many. Reads only. */
  public static EndedRecords find(Tx tx, int recordsMax) {
    List<byte[]> old = new ArrayList<>();
    try (Cursor records = tx.region().due(State.ROLLED_BACK.dueMillis(), new byte[0], State.ROLLED_BACK.dueMillis())) {
      while (old.size() < recordsMax && records.next())
        if (areForgotten(tx, records.key())) old.add(records.key());
    }
    return new EndedRecords(old);
  }

  /** The transaction is so old that nobody knows any more how it has ended, once nothing is remembered of it. */
  static boolean areForgotten(Tx tx, byte[] record) {
    return tx.nowMillis() - TransactionRecord.idOf(record).millis() > KEPT_MILLIS;
  }

  /** Looks at the clock once more: another leader's may be behind the one by which they were found. */
  public void forget(Tx tx) {
    for (byte[] key : old) if (areForgotten(tx, key)) TransactionRecord.rolledBack().drop(tx, key);
  }
}
