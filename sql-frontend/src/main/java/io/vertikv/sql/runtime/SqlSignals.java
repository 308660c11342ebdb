package io.vertikv.sql.runtime;

/** Reaches the other sessions of the cluster by their process ids, for the thread of one connection. */
public interface SqlSignals {
  /** PROBE only asks whether the session exists. */
  enum Verb { PROBE, CANCEL, TERMINATE }

  /** Named as in the replies of a node. */
  enum Outcome {
    DONE,
    ABSENT,
    /** No session was found, but a node has not answered. */
    UNANSWERED,
    /** A node of an older release may have the session. */
    UNSUPPORTED,
    OF_OTHER_USER,
    OF_ADMINISTRATOR
  }

  Outcome send(Verb verb, int processId);
}
