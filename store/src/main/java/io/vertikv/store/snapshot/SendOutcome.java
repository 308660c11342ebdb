package io.vertikv.store.snapshot;

import io.vertikv.store.engine.EngineFailure;

/** How a task ended. */
public sealed interface SendOutcome {
  /** The outcome in words, for the log. */
  default String text() {
    return switch (this) {
      case Sent(SnapshotId snapshot) -> "sent the " + snapshot;
      case Failed(String reason) -> "failed: " + reason;
      case Damaged(EngineFailure evidence) -> "the data is damaged: " + evidence.getMessage();
      case Cancelled _ -> "cancelled";
    };
  }

  /** The other store has it, verified and durable; its replica decides what to do with it. */
  record Sent(SnapshotId snapshot) implements SendOutcome {}

  /** It may be tried again with a new task. */
  record Failed(String reason) implements SendOutcome {}

  /** What was to be sent cannot be read here: its checksum is wrong, and it will be the next time. */
  record Damaged(EngineFailure evidence) implements SendOutcome {}

  record Cancelled() implements SendOutcome {}
}
