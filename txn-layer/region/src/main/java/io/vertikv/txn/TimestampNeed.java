package io.vertikv.txn;

/** What an operation needs of the timestamp of its batch. A leader uses this to spare a transaction's prewrite the wait for the oracle. */
public sealed interface TimestampNeed {
  TimestampNeed FRESH = new Fresh();
  TimestampNeed NONE = new Above(0);

  /** All that the operation reads or writes precedes only timestamps that were requested after its run. True of nearly all operations. */
  record Fresh() implements TimestampNeed {}

  /** The operation reads for a transaction that will probably prewrite next. All commands of that transaction have arrived. */
  record BeforePrewrite(TransactionId transaction) implements TimestampNeed {}

  /** The operation is a prewrite, which may take a timestamp that was requested after the transaction's read. */
  record AfterRead(TransactionId transaction) implements TimestampNeed {}

  /** The operation shows no data to a client, and at most ends a transaction. Any greater timestamp serves its batch. */
  record Above(long ts) implements TimestampNeed {}
}
