package io.vertikv.txn.change;

/** What the owner of the keys wants to find in the log of changes. Runs on the apply thread of every replica, and may block. */
@FunctionalInterface
public interface ChangeFormat {
  /** For a store whose keys mean nothing. */
  ChangeFormat NOTHING = write -> new byte[0];

  /** Empty: nothing that anybody wants to know. If it throws, the log begins anew behind the write. */
  byte[] describe(CommittedWrite write);
}
