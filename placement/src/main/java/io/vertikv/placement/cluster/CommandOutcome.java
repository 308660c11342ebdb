package io.vertikv.placement.cluster;

/** What became of a command that somebody wanted in the group's log. */
public sealed interface CommandOutcome {
  /** The outcome in words, for the log. */
  default String text() {
    return switch (this) {
      case Decided(CommandResult.Refused(String reason)) -> "refused: " + reason;
      case Decided _ -> "done";
      case NotLeader _ -> "not done: this store does not lead placement";
      case Unavailable(String reason) -> "not done: " + reason;
      case Unknown _ -> "leadership was lost before the outcome was known";
    };
  }

  /** It was applied, or refused, by all replicas alike. */
  record Decided(CommandResult result) implements CommandOutcome {}

  /** Nothing happened; 0: no leader is known. */
  record NotLeader(long leaderStore) implements CommandOutcome {}

  /** Nothing happened, and it may be asked for again. */
  record Unavailable(String reason) implements CommandOutcome {}

  /** Leadership was lost meanwhile: the next leader may have it in its log. */
  record Unknown() implements CommandOutcome {}
}
