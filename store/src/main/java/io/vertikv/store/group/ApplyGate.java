package io.vertikv.store.group;

import io.vertikv.raft.log.LogEntry;

/**
 * Holds back committed entries that need something outside their group before they can be applied. Such an entry is applied by itself, after all
 * earlier ones; later ones wait behind it.
 */
public interface ApplyGate {
  ApplyGate NONE = new ApplyGate() {
    @Override
    public boolean stopsAt(LogEntry entry) { return false; }

    @Override
    public void prepare(LogEntry entry, Runnable ready) { ready.run(); }
  };

  /** Decided by the entry alone. Any thread. */
  boolean stopsAt(LogEntry entry);

  /** On the group's loop. @param ready to be run there, once; it does nothing if the replica has retired */
  void prepare(LogEntry entry, Runnable ready);
}
