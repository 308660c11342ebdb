package io.vertikv.txn.region.lock;

import io.vertikv.store.bytes.Bytes;

/** The joint commits that a region remembers without a row for their records. They count like the committed records of the {@link LockTable}. */
public interface UnwrittenRecords {
  UnwrittenRecords NONE = new UnwrittenRecords() {
    @Override
    public boolean isEmpty() { return true; }

    @Override
    public void hurry() {}

    @Override
    public byte[] find(Bytes key) { return null; }

    @Override
    public void written(Bytes key) {}
  };

  boolean isEmpty();

  /** An operation waits until there are none. */
  void hurry();

  /** The encoded record, which is committed; null: none has this key. */
  byte[] find(Bytes key);

  /** The open batch has the record as a row, and replaces the unwritten one. */
  void written(Bytes key);
}
