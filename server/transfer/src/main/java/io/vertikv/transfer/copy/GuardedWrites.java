package io.vertikv.transfer.copy;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Sends writes whose first try must not run late, on a link without a {@link WriterToken}. They stand in a block that runs only while a
 * checkpoint of a random name is empty. After a try of unknown outcome that checkpoint is set for good, and the next try takes another
 * name. The block is a transaction over several regions, so it is too slow for the bulk of a load. For one thread; blocks.
 */
public final class GuardedWrites {
  private enum Support { UNTRIED, PRESENT, ABSENT }

  private final ClusterLink link;
  private Support support = Support.UNTRIED;
  /** Of the checkpoint; null before the first try. */
  private String name;
  /** A block with this name may still run. */
  private boolean spent;

  public GuardedWrites(ClusterLink link) { this.link = link; }

  /**
   * As {@link ClusterLink#pipeline}, for commands on keys of one database. They are sent without the block if the user may not run one,
   * and so is a command that is too large for it.
   */
  public List<RespReply> send(List<WriteCommand> commands) throws IOException {
    if (support == Support.UNTRIED)
      support = runBlock(WriteCommand.NO_DATABASE, List.of()) == null ? Support.ABSENT : Support.PRESENT;
    if (support == Support.ABSENT) return link.pipeline(commands);
    List<RespReply> replies = runBlock(commands.getFirst().db(), commands);
    if (replies != null) return replies;
    if (commands.size() == 1) return link.pipeline(commands);
    List<RespReply> single = new ArrayList<>();
    for (WriteCommand command : commands) single.addAll(send(List.of(command)));
    return single;
  }

  /** Returns the replies of the commands; null: the block is refused for good. */
  private List<RespReply> runBlock(int db, List<WriteCommand> commands) throws IOException {
    return link.patiently(() -> {
      if (spent) link.call("REPLAY", name, "", "spent");
      if (spent || name == null) name = "load-" + HexFormat.of().toHexDigits(link.runtime().random().nextLong());
      List<WriteCommand> block = new ArrayList<>(
          List.of(WriteCommand.of(db, "MULTI"), WriteCommand.of(db, "REPLAY", name, "", "")));
      block.addAll(commands);
      block.add(WriteCommand.of(db, "EXEC"));
      spent = !commands.isEmpty();
      List<RespReply> replies = link.once(block);
      spent &= ClusterLink.hasUnknown(replies);
      return inBlock(replies);
    });
  }

  private List<RespReply> inBlock(List<RespReply> replies) throws IOException {
    if (replies.getLast() instanceof RespReply.Array(List<RespReply> items)) {
      requireNonePassing(items);
      Refusal.unless(items.getFirst());
      return items.subList(1, items.size());
    }
    // The connection may still be in the block.
    link.close();
    requireNonePassing(replies);
    return null;
  }

  private static void requireNonePassing(List<RespReply> replies) throws Refusal {
    for (RespReply reply : replies) if (Refusal.isPassing(reply)) Refusal.unless(reply);
  }
}
