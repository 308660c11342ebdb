package io.vertikv.server.copy;

import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.type.WriteCommand;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Repeats another server's transactions in their order, each exactly once, by REPLAY. Each comes with a text, its <em>checkpoint</em>, which is
 * committed with it. For one thread.
 */
public final class Replayer implements Closeable {
  private static final int BATCH_COMMANDS_MAX = 1_000;
  private static final int BATCH_COMMANDS_MIN = 16;
  /** Over several regions a batch runs anew for each page that it misses, so one that takes long is better cut. */
  private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(150);
  private static final long QUICK_NANOS = SLOW_NANOS / 4;
  private static final long BATCH_BYTES = 1 << 20;
  /** A larger transaction is cut: it would not fit into one of ours. */
  private static final long TRANSACTION_BYTES_MAX = 16 << 20;
  /** They need more than their keys, or a machine of their own. */
  private static final Set<String> ALONE = Set.of("FLUSHALL", "FLUSHDB", "SWAPDB", "FUNCTION", "EVAL", "RAW.DELRANGE");
  /** Follows a checkpoint while only a part of its transaction is done. */
  private static final String PARTLY = " #";

  /** @param commands of the batch, up to there */
  private record Mark(int commands, String checkpoint) {}

  private final ClusterLink link;
  private final String name;
  private final Consumer<String> lost;
  private final long wordBytesMax;
  private final List<WriteCommand> batch = new ArrayList<>();
  /** Where the batch may be cut. */
  private final List<Mark> marks = new ArrayList<>();
  private int batchCommands = BATCH_COMMANDS_MAX;
  private long bytes;
  private String committed;
  private String next;

  /** @param lost hears of commands that fail; the others go on */
  public Replayer(RespLink.Opener cluster, String name, Consumer<String> lost) throws IOException {
    this.link = new ClusterLink(cluster);
    this.name = name;
    this.lost = lost;
    wordBytesMax = BulkLoader.wordBytesMax(link);
    committed = stored();
    next = committed;
  }

  private String stored() throws IOException { return ReplyParts.text(link.call("REPLAY", name)); }

  /** The last one that is committed; empty: there is none. */
  public String checkpoint() { return committed; }

  /** @param checkpoint another one than any before */
  public void add(List<WriteCommand> transaction, String checkpoint) throws IOException {
    if (batch.size() >= batchCommands || bytes >= BATCH_BYTES) flush();
    else if (batch.size() > (marks.isEmpty() ? 0 : marks.getLast().commands)) marks.add(new Mark(batch.size(), next));
    for (int i = 0; i < transaction.size(); i++) {
      WriteCommand command = transaction.get(i);
      String objection = BulkLoader.objection(command, link, wordBytesMax);
      boolean alone = ALONE.contains(command.name());
      if (alone || bytes > TRANSACTION_BYTES_MAX) flush();
      next = i == transaction.size() - 1 ? checkpoint : checkpoint + PARTLY + i;
      if (objection != null) {
        lost.accept(BulkLoader.shown(command) + ": " + objection);
      } else if (alone) {
        runAlone(command);
      } else {
        batch.add(command);
        bytes += command.bytes();
      }
    }
    next = checkpoint;
  }

  /** Returns when all that was added is committed. */
  public void flush() throws IOException {
    if (next.equals(committed)) return;
    long beganNanos = System.nanoTime();
    if (!marks.isEmpty() && marks.getLast().checkpoint.equals(next)) marks.removeLast();
    marks.add(new Mark(batch.size(), next));
    commit(0, marks);
    long tookNanos = System.nanoTime() - beganNanos;
    if (tookNanos > SLOW_NANOS) batchCommands = Math.max(BATCH_COMMANDS_MIN, batchCommands / 2);
    else if (tookNanos < QUICK_NANOS) batchCommands = Math.min(BATCH_COMMANDS_MAX, batchCommands + batchCommands / 4);
    batch.clear();
    marks.clear();
    bytes = 0;
  }

  /** The batch from that command to the last of the marks; in halves, if it is refused for now: it may never get through as a whole. */
  private void commit(int from, List<Mark> ends) throws IOException {
    List<WriteCommand> commands = batch.subList(from, ends.getLast().commands);
    List<Object> words = new ArrayList<>();
    for (WriteCommand command : commands)
      Collections.addAll(words, Math.max(0, command.db()), command.words().size(), command.words());
    WriteCommand replay = WriteCommand.of(WriteCommand.NO_DATABASE, "REPLAY", name, committed,
        ends.getLast().checkpoint, words);
    boolean[] mayCut = {ends.size() > 1};
    RespReply reply = link.patiently(() -> {
      // Only a first try is known to have left nothing.
      boolean first = mayCut[0];
      mayCut[0] = false;
      RespReply said = link.once(List.of(replay)).getFirst();
      return first && said instanceof RespReply.Failure(String text) && text.startsWith("TRYAGAIN ")
          ? said
          : Refusal.unless(said);
    });
    if (reply instanceof RespReply.Failure) {
      int half = ends.size() / 2;
      commit(from, ends.subList(0, half));
      commit(ends.get(half - 1).commands, ends.subList(half, ends.size()));
      return;
    }
    for (RespReply failure : ReplyParts.items(reply)) {
      List<RespReply> said = ReplyParts.items(failure);
      lost.accept(BulkLoader.shown(commands.get((int) ReplyParts.integer(said.getFirst()))) + ": "
          + ReplyParts.text(said.getLast()));
    }
    committed = ends.getLast().checkpoint;
  }

  /** In a block with the checkpoint, which tells after a failure whether it was done. */
  private void runAlone(WriteCommand command) throws IOException {
    if (command.name().equals("RAW.DELRANGE")) {
      link.deleteRawKeys(command.words().get(1), command.words().get(2));
      return;
    }
    List<WriteCommand> block = List.of(WriteCommand.of(command.db(), "MULTI"), command,
        WriteCommand.of(command.db(), "REPLAY", name, committed, next), WriteCommand.of(command.db(), "EXEC"));
    RespReply own = link.patiently(() -> {
      String now = stored();
      if (now.equals(next)) return RespReply.OK;
      if (!now.equals(committed)) throw new Refusal("CHECKPOINT somebody else replays under the name " + name);
      return ReplyParts.items(Refusal.unless(link.once(block).getLast())).getFirst();
    });
    if (own instanceof RespReply.Failure(String text)) lost.accept(BulkLoader.shown(command) + ": " + text);
    committed = next;
  }

  /** Commits what was added, and removes the checkpoint. */
  public void finish() throws IOException {
    flush();
    next = "";
    flush();
  }

  @Override
  public void close() throws IOException { link.close(); }
}
