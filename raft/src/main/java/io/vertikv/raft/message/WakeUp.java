package io.vertikv.raft.message;

/** The sender does not lead this term, and wants to hear from a leader. A leader that steps down releases its followers with it. */
public record WakeUp(long from, long term) implements RaftMessage {}
