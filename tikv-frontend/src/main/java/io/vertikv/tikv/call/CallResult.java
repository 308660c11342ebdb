package io.vertikv.tikv.call;

/** The end of a call. */
public sealed interface CallResult {
  /** The method's response, which may carry a region error or a key error. */
  record Answered(byte[] response) implements CallResult {}

  /** Nothing was done, and a retry is of no use. Clients get it only where the response has no field for an error. */
  record Refused(String reason) implements CallResult {}

  /** The call may have taken effect. Every error in a response says that it has not, so the call or its stream must break. */
  record Undetermined(String reason) implements CallResult {}
}
