package io.vertikv.resp.signal;

/** A request of a user who has logged in, for the session with a process id. */
public record UserSignal(Verb verb, int process, String user, boolean byAdministrator) {
  /** The ordinals are sent between stores. PROBE only asks whether the session exists. */
  public enum Verb {
    PROBE, CANCEL, TERMINATE
  }

  /** The ordinals are sent between stores. Of several outcomes, the greatest counts. */
  public enum Outcome {
    ABSENT,
    /** No session was found, but a store has not answered. */
    UNANSWERED,
    /** No session was found here, and the cluster version does not let this store ask the others. */
    UNSUPPORTED,
    OF_OTHER_USER,
    OF_ADMINISTRATOR,
    DONE;

    Outcome or(Outcome other) { return compareTo(other) >= 0 ? this : other; }
  }
}
