package io.vertikv.resp.session;

import io.vertikv.txn.Tx;

/** Hears of keys that had expired and were removed in the background: they are counted, and told of. */
public final class ExpiredKeys {
  private final FrontEnd frontEnd;

  ExpiredKeys(FrontEnd frontEnd) { this.frontEnd = frontEnd; }

  /** Before some are removed. */
  public void begin(Tx tx) { frontEnd.events().listen(tx.execution().tally(), false); }

  /** They are, if the transaction is committed. */
  public void end(Tx tx) {
    if (!tx.execution().tally().events().happened().isEmpty()) frontEnd.events().leave(tx, frontEnd.databasesFor(tx));
  }

  /** So many were. Any thread. */
  public void removed(int keys) { frontEnd.swept(keys); }
}
