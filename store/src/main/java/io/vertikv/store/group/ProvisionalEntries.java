package io.vertikv.store.group;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.group.WriteBehind.Urgency;

/**
 * A state machine's entries whose effect depends on something outside their group. The leader appends nothing behind such an entry until it knows that
 * the entry holds ({@link LogReservation}). So a next entry of the same term <em>confirms</em> it, and a next entry of a later term leaves it <em>in
 * doubt</em>. A provisional entry is applied once its next entry is committed, and all replicas then find the same verdict.
 */
public interface ProvisionalEntries {
  ProvisionalEntries NONE = new ProvisionalEntries() {
    @Override
    public boolean isProvisional(LogEntry entry) { return false; }

    @Override
    public LogEntry inDoubt(LogEntry entry) { return entry; }

    @Override
    public void nextEntryWanted(Urgency urgency) {}
  };

  /** Decided by the entry alone. Any thread. */
  boolean isProvisional(LogEntry entry);

  /** What the state machine gets in place of an entry that is in doubt, with the same index and term. Any thread. */
  LogEntry inDoubt(LogEntry entry);

  /** At the leader, in the middle of a turn: something waits until the last committed entry, which is provisional, is applied. */
  void nextEntryWanted(Urgency urgency);
}
