package io.vertikv.raft.invariant;

/** The leader has committed entries that this replica has acknowledged and no longer has. */
public final class EntriesLost extends InvariantBroken {
  private static final long serialVersionUID = 1L;

  public EntriesLost(long commit, long last) {
    super("commit " + commit + " lies beyond the log's end " + last + ": this replica has lost entries");
  }
}
