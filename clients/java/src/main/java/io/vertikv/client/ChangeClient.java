package io.vertikv.client;

import io.vertikv.client.tcp.FailureKind;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The feed of changes. A named lease makes the cluster keep them; any program can read them from any moment that is kept. Holds nothing. */
public final class ChangeClient {
  private static final String BLOCK_MILLIS = "1000";
  private static final String NO_CURSOR = "0";
  private static final int SHARES_MAX = 16_384;

  private final Line line;
  private final List<String> shareWords;

  ChangeClient(Line line) { this(line, List.of()); }

  private ChangeClient(Line line, List<String> shareWords) {
    this.line = line;
    this.shareWords = shareWords;
  }

  /**
   * Returns a client whose {@link #read} gets only one share of the keys, and all commands without a key. Keys with one hash tag are in one
   * share. Give each share a lease of its own, because {@link #acknowledge} releases the changes of all keys.
   *
   * @param index from 0 to {@code count - 1}
   * @param count of all shares, at most 16,384
   */
  public ChangeClient share(int index, int count) {
    if (index < 0 || index >= count || count > SHARES_MAX)
      throw new IllegalArgumentException("There is no share " + index + " of " + count + ".");
    return new ChangeClient(line, List.of("SHARE", Integer.toString(index), Integer.toString(count)));
  }

  /**
   * Keeps all changes from now on.
   *
   * @param lasts so long after each {@link #acknowledge}, in whole seconds
   * @return the timestamp to {@link #read} behind
   */
  public Future<Long> create(String lease, Duration lasts) {
    return ask("RETENTION", "CREATE", lease, Long.toString(lasts.toSeconds()), "CHANGES").map(Reply::integer);
  }

  /**
   * Waits up to a second if there are no changes. While a region has no leader, it waits a few seconds and returns an empty page with the
   * same timestamp. Fails with {@link FailureCode#TOO_OLD} if some changes are not kept any more.
   */
  public Future<ChangePage> read(long afterTimestamp) {
    return changes(afterTimestamp, "BLOCK", BLOCK_MILLIS).map(ChangePage::of)
        .recover(failure -> failure instanceof VertikvException known && known.kind() == FailureKind.LARGE_COMMIT
            ? readInPages(afterTimestamp, NO_CURSOR, new ArrayList<>())
            : Future.failedFuture(failure));
  }

  /** The event bus cannot stream a large commit. @param changes of its earlier pages */
  private Future<ChangePage> readInPages(long afterTimestamp, String cursor, List<ChangePage.Change> changes) {
    return changes(afterTimestamp, "COUNT", "1", "CURSOR", cursor).compose(reply -> {
      ChangePage page = ChangePage.of(reply);
      if (page.commits().isEmpty()) return Future.succeededFuture(page);
      ChangePage.Commit commit = page.commits().get(0);
      changes.addAll(commit.changes());
      String next = reply.items().get(2).bytes().toString();
      if (!next.equals(NO_CURSOR)) return readInPages(page.untilTimestamp(), next, changes);
      return Future.succeededFuture(
          new ChangePage(page.untilTimestamp(), List.of(new ChangePage.Commit(commit.timestamp(), changes))));
    });
  }

  /** Renews the lease, and lets go of the changes up to the timestamp. It writes in every region: every few seconds is enough. */
  public Future<Void> acknowledge(String lease, long timestamp) {
    return ask("RETENTION", "RENEW", lease, Long.toString(timestamp)).mapEmpty();
  }

  public Future<Void> drop(String lease) { return ask("RETENTION", "DROP", lease).mapEmpty(); }

  private Future<Reply> changes(long afterTimestamp, String... options) {
    List<String> words = new ArrayList<>(List.of("CHANGES", Long.toString(afterTimestamp)));
    words.addAll(List.of(options));
    words.addAll(shareWords);
    return ask(words.toArray(new String[0]));
  }

  private Future<Reply> ask(String... words) { return line.ask(Command.words(words), RawLine.Effect.ANY); }
}
