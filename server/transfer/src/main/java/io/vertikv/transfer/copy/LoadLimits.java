package io.vertikv.transfer.copy;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.node.RespConfig;
import java.io.IOException;
import java.util.List;

/**
 * The longest argument and the longest command that a loader may send; a longer one would end its connection. An argument
 * of a copy can be longer than {@code limits.bulk-length}, although no client sent such an argument: a payload holds an
 * element with its framing and its neighbours, or all fields of a stream entry, and a script can make longer elements.
 */
public record LoadLimits(long wordBytesMax, long commandBytesMax) {
  static final String ALLOW = "ALLOW-LONG-ARGUMENTS";
  /** A part takes a further element until it has 1 MiB. */
  private static final long PART_BYTES = 2 << 20;
  /** A node that follows holds several copies of an argument at once, outside its accounts. */
  private static final int HEAP_PER_WORD = 16;
  /** For the words that REPLAY adds to a command. */
  public static final long REPLAY_BYTES = 4 << 10;

  /** Its connections take the arguments that {@link #of} allows. */
  public static RespLink.Opener lifted(RespLink.Opener cluster) {
    return cluster.beginningWith(Refusal::isPassing, ALLOW);
  }

  public static LoadLimits of(ClusterLink link) throws IOException {
    long bulkBytes = directive(link, "proto-max-bulk-len");
    long commandBytes = directive(link, "client-query-buffer-limit") - REPLAY_BYTES;
    RespReply allowed = link.pipeline(List.of(WriteCommand.of(WriteCommand.NO_DATABASE, ALLOW))).getFirst();
    // An earlier release lacks the command, and a narrow user the permission.
    if (allowed instanceof RespReply.Failure) return new LoadLimits(bulkBytes, commandBytes);
    long wanted = Math.max(bulkBytes + PART_BYTES, Runtime.getRuntime().maxMemory() / HEAP_PER_WORD);
    return new LoadLimits(Math.min(wanted, RespConfig.BULK_BYTES_HARD), commandBytes);
  }

  /** The number that CONFIG GET gives. */
  public static long directive(ClusterLink link, String name) throws IOException {
    return Long.parseLong(ReplyParts.text(ReplyParts.items(link.call("CONFIG", "GET", name)).getLast()));
  }

  /** Why the command cannot be sent; null: it can. */
  public String objection(WriteCommand command) {
    for (byte[] word : command.words())
      if (word.length > wordBytesMax)
        return "an element of " + word.length + " bytes is too large (limits.bulk-length)";
    return command.bytes() > commandBytesMax
        ? "a command of " + command.bytes() + " bytes is too large (limits.pipeline-bytes)"
        : null;
  }
}
