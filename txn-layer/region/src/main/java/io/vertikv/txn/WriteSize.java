package io.vertikv.txn;

/**
 * How much an operation writes.
 *
 * @param bytes of the rows' keys and values, and of the reminders' keys
 */
public record WriteSize(long rows, long reminders, long bytes) {
  public WriteSize withRow(long rowBytes) { return new WriteSize(rows + 1, reminders, bytes + rowBytes); }
}
