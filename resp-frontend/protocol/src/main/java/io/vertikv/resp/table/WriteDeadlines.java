package io.vertikv.resp.table;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.store.health.MonotonicClocks;
import io.vertikv.txn.Tx;

/** Enforces WRITE-DEADLINE: no write of the connection is ordered after that moment, however long it was under way. */
public final class WriteDeadlines {
  public static final CommandError PASSED = new CommandError(ErrorKind.PAST_DEADLINE.text());

  private WriteDeadlines() {}

  /** Where the write runs. @throws CommandError the deadline may have passed */
  public static void require(MonotonicClocks clocks, long deadline, Tx tx) {
    if (!clocks.isBefore(deadline)) throw PASSED;
    tx.execution().orderBefore(deadline);
  }
}
