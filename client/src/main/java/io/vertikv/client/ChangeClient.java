package io.vertikv.client;

import io.vertx.core.Future;
import java.time.Duration;

/** The feed of changes. A named lease makes the cluster keep them; any program can read them from any moment that is kept. Holds nothing. */
public final class ChangeClient {
  private static final String BLOCK_MILLIS = "1000";

  private final Line line;

  ChangeClient(Line line) { this.line = line; }

  /**
   * Keeps all changes from now on.
   *
   * @param lasts so long after each {@link #acknowledge}, in whole seconds
   * @return the timestamp to {@link #read} behind
   */
  public Future<Long> create(String lease, Duration lasts) {
    return ask("RETENTION", "CREATE", lease, Long.toString(lasts.toSeconds()), "CHANGES").map(Reply::integer);
  }

  /** Waits up to a second where there is nothing. Fails with {@link FailureCode#TOO_OLD} where some are not kept any more. */
  public Future<ChangePage> read(long afterTimestamp) {
    return ask("CHANGES", Long.toString(afterTimestamp), "BLOCK", BLOCK_MILLIS).map(ChangePage::of);
  }

  /** Renews the lease, and lets go of the changes up to the timestamp. It writes in every region: every few seconds is enough. */
  public Future<Void> acknowledge(String lease, long timestamp) {
    return ask("RETENTION", "RENEW", lease, Long.toString(timestamp)).mapEmpty();
  }

  public Future<Void> drop(String lease) { return ask("RETENTION", "DROP", lease).mapEmpty(); }

  private Future<Reply> ask(String... words) { return line.ask(Command.words(words), Line.Effect.ANY); }
}
