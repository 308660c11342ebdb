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
  /** The least value of {@code limits.bulk-length}. */
  private static final int ALWAYS_ACCEPTED_BYTES = 1024;

  /** The cursor for all keys. */
  public static final String ALL = "0";

  /** What was committed at one timestamp or a page of it, or a page of the snapshot of that moment. */
  public record Commit(long ts, List<WriteCommand> commands) {}

  /**
   * @param untilTs nothing up to here is missing
   * @param cursor  where the last commit continues
   * @param timeline of {@code untilTs} and the commits
   */
  public record Changes(long untilTs, List<Commit> commits, String cursor, String timeline) {
    /** The start of a consumer that has everything up to the position. */
    public static Changes upTo(TimelinePosition position) {
      return new Changes(position.ts(), List.of(), CommitCursor.NONE, position.timeline());
    }

    public TimelinePosition position() { return new TimelinePosition(untilTs, timeline); }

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
      List<RespReply> page = scan(link, "SCAN", ts, cursor);
      cursor = page.getFirst() instanceof RespReply.Nil ? null : ReplyParts.text(page.getFirst());
      each.accept(new Commit(ts, ReplyParts.commands(page.getLast())));
    }
  }

  /**
   * One reply of SNAPSHOT SCAN or SCAN-KEPT. A cursor has the bounds of regions, and below cluster version 32 whole names, in hexadecimal. So it can
   * exceed {@code limits.bulk-length} although the names do not.
   */
  public static List<RespReply> scan(ClusterLink link, String subcommand, long ts, String cursor, Object... options)
      throws IOException {
    WriteCommand scan = WriteCommand.of(WriteCommand.NO_DATABASE, "SNAPSHOT", subcommand, ts, cursor, List.of(options));
    if (cursor.length() <= ALWAYS_ACCEPTED_BYTES) return ReplyParts.items(link.call(scan));
    return link.patiently(() -> {
      // Not in one pipeline, because a node decodes ahead. A narrow user lacks the permission, and may not need it.
      RespReply allowed = link.once(List.of(WriteCommand.of(WriteCommand.NO_DATABASE, LoadLimits.ALLOW))).getFirst();
      if (Refusal.isPassing(allowed)) Refusal.unless(allowed);
      return ReplyParts.items(Refusal.unless(link.once(List.of(scan)).getFirst()));
    });
  }

  /** Reads the commits after a position, at least up to a timestamp. Returns the position that it has reached. */
  public static TimelinePosition changes(ClusterLink link, TimelinePosition after, long untilTs, Sink each)
      throws IOException {
    Changes changes = Changes.upTo(after);
    while (changes.untilTs() < untilTs || changes.endsWithinCommit()) {
      changes = next(link, changes);
      for (Commit commit : changes.commits()) each.accept(commit);
    }
    return changes.position();
  }

  /** {@link #next} for a consumer that keeps no id of the timeline. @param cursor of the last changes */
  public static Changes changes(ClusterLink link, long afterTs, String cursor) throws IOException {
    return next(link, new Changes(afterTs, List.of(), cursor, TimelinePosition.UNKNOWN));
  }

  /**
   * The changes that follow the last ones, without waiting for any. A large commit comes in pages.
   *
   * @param options of CHANGES, except BLOCK
   */
  public static Changes next(ClusterLink link, Changes last, Object... options) throws IOException {
    return link.patiently(() -> {
      Changes changes = read(link, last, List.of(options));
      // Without BLOCK, a node repeats the position only if a region has not answered in time.
      if (changes.untilTs == last.untilTs && changes.commits.isEmpty())
        throw new Refusal(ErrorKind.TRY_AGAIN,
            "the change feed does not advance: a region or the placement group has no leader, or does not answer");
      return changes;
    });
  }

  private static Changes read(ClusterLink link, Changes last, List<Object> options) throws IOException {
    List<RespReply> reply = ReplyParts.items(ask(link, last, options));
    List<Commit> commits = new ArrayList<>();
    for (RespReply each : ReplyParts.items(reply.get(1))) {
      List<RespReply> commit = ReplyParts.items(each);
      commits.add(new Commit(ReplyParts.integer(commit.getFirst()), ReplyParts.commands(commit.getLast())));
    }
    return new Changes(ReplyParts.integer(reply.getFirst()), commits,
        reply.size() > 2 ? ReplyParts.text(reply.get(2)) : CommitCursor.NONE,
        reply.size() > 3 ? ReplyParts.text(reply.get(3)) : TimelinePosition.UNKNOWN);
  }

  /** A node of an earlier release knows no timeline, and a still earlier one no cursor. */
  private static RespReply ask(ClusterLink link, Changes last, List<Object> options) throws IOException {
    try {
      return link.call("CHANGES", last.untilTs, options, "CURSOR", last.cursor, "TIMELINE", last.timeline);
    } catch (Refusal refusal) {
      if (!refusal.is(ErrorKind.SYNTAX)) throw refusal;
      last.position().requireNoId();
    }
    try {
      return link.call("CHANGES", last.untilTs, options, "CURSOR", last.cursor);
    } catch (Refusal refusal) {
      if (last.endsWithinCommit() || !refusal.is(ErrorKind.SYNTAX)) throw refusal;
      return link.call("CHANGES", last.untilTs, options);
    }
  }
}
