package io.vertikv.store.raftlog;

/**
 * Joins one append of each of several groups: after a crash the log has all of them or none. Objects are told apart by identity. Where two joint appends
 * share groups, all of those must append them in the same order.
 */
public final class JointAppend {
  private final int parts;

  public JointAppend(int parts) { this.parts = parts; }

  /** How many appends it joins. */
  public int parts() { return parts; }
}
