package io.vertikv.transfer.copy;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.change.CommitCursor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Reads what a retention lease keeps: the pages of a snapshot, and commits. */
public final class PastReader {
  /** The cursor for all keys. */
  public static final String ALL = "0";

  /** What was committed at one timestamp or a page of it, or a page of the snapshot of that moment. */
  public record Commit(long ts, List<WriteCommand> commands) {}

  /**
   * @param untilTs nothing up to here is missing
   * @param cursor  where the last commit continues
   */
  public record Changes(long untilTs, List<Commit> commits, String cursor) {
    /** The start of a consumer that has everything up to the timestamp. */
    public static Changes upTo(long ts) {
      return new Changes(ts, List.of(), CommitCursor.NONE);
    }

    /** True: the next changes begin with more of the last commit. */
    public boolean endsWithinCommit() {
      return !cursor.equals(CommitCursor.NONE);
    }
  }

  @FunctionalInterface
  public interface Sink {
    void accept(Commit page) throws IOException;
  }

  private PastReader() {}

  public static void snapshot(ClusterLink link, long ts, String firstCursor, Sink each) throws IOException {
    for (String cursor = firstCursor; cursor != null;) {
      List<RespReply> page = ReplyParts.items(link.call("SNAPSHOT", "SCAN", ts, cursor));
      cursor = page.getFirst() instanceof RespReply.Nil ? null : ReplyParts.text(page.getFirst());
      each.accept(new Commit(ts, ReplyParts.commands(page.getLast())));
    }
  }

  /** Reads the commits after one timestamp, at least up to another. Returns the timestamp that it has reached. */
  public static long changes(ClusterLink link, long afterTs, long untilTs, Sink each) throws IOException {
    Changes changes = Changes.upTo(afterTs);
    while (changes.untilTs() < untilTs || changes.endsWithinCommit()) {
      changes = changes(link, changes.untilTs(), changes.cursor());
      for (Commit commit : changes.commits()) each.accept(commit);
    }
    return changes.untilTs();
  }

  /** The next changes, without waiting for any. A large commit comes in pages. @param cursor of the last ones */
  public static Changes changes(ClusterLink link, long afterTs, String cursor) throws IOException {
    List<RespReply> reply;
    try {
      reply = ReplyParts.items(link.call("CHANGES", afterTs, "CURSOR", cursor));
    } catch (Refusal refusal) {
      // A node of an earlier release knows no cursor.
      if (!cursor.equals(CommitCursor.NONE) || !refusal.is(ErrorKind.SYNTAX)) throw refusal;
      reply = ReplyParts.items(link.call("CHANGES", afterTs));
    }
    List<Commit> commits = new ArrayList<>();
    for (RespReply each : ReplyParts.items(reply.get(1))) {
      List<RespReply> commit = ReplyParts.items(each);
      commits.add(new Commit(ReplyParts.integer(commit.getFirst()), ReplyParts.commands(commit.getLast())));
    }
    return new Changes(ReplyParts.integer(reply.getFirst()), commits,
        reply.size() > 2 ? ReplyParts.text(reply.get(2)) : CommitCursor.NONE);
  }
}
