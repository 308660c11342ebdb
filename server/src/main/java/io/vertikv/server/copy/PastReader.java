package io.vertikv.server.copy;

import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.type.WriteCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Reads what a retention lease keeps: the pages of a snapshot, and commits. */
public final class PastReader {
  /** The cursor for all keys. */
  public static final String ALL = "0";

  /** What was committed at one timestamp, or a page of the snapshot of that moment. */
  public record Commit(long ts, List<WriteCommand> commands) {}

  /** @param untilTs nothing up to here is missing */
  public record Changes(long untilTs, List<Commit> commits) {}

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

  /** @param blockMillis so long it waits for any; 0: not at all */
  public static Changes changes(ClusterLink link, long afterTs, long blockMillis) throws IOException {
    List<RespReply> reply = ReplyParts
        .items(link.call("CHANGES", afterTs, blockMillis == 0 ? List.of() : List.of("BLOCK", blockMillis)));
    List<Commit> commits = new ArrayList<>();
    for (RespReply each : ReplyParts.items(reply.getLast())) {
      List<RespReply> commit = ReplyParts.items(each);
      commits.add(new Commit(ReplyParts.integer(commit.getFirst()), ReplyParts.commands(commit.getLast())));
    }
    return new Changes(ReplyParts.integer(reply.getFirst()), commits);
  }
}
