package io.vertikv.server.copy;

import io.vertikv.resp.command.Errors;
import io.vertikv.resp.rdb.KeyPart;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.type.Key;
import io.vertikv.resp.type.WriteCommand;
import io.vertikv.txn.split.KeyUnits;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Stores the commands of a snapshot or an RDB file, over several connections at once. Those on one key keep their order; all may be done twice. A key
 * of which a part is refused is named and removed, never left in half. For one thread.
 */
public final class BulkLoader implements Closeable {
  private static final int BATCH_COMMANDS = 500;
  private static final long BATCH_BYTES = 1 << 20;
  private static final int BATCHES_WAITING = 2;
  /** More are no exceptions any more. */
  private static final int REFUSED_KEYS_MAX = 10_000;
  private static final long LOOK_MILLIS = 100;
  private static final List<WriteCommand> END = List.of();

  private final ClusterLink link;
  private final Consumer<String> lost;
  private final long wordBytesMax;
  private final List<Loader> loaders = new ArrayList<>();
  private final Set<Key> refused = ConcurrentHashMap.newKeySet();
  private volatile IOException failure;

  /** @param lost hears what is not stored; any thread */
  public BulkLoader(RespLink.Opener cluster, int connections, Consumer<String> lost) throws IOException {
    this.link = new ClusterLink(cluster);
    this.lost = lost;
    wordBytesMax = wordBytesMax(link);
    for (int i = 0; i < connections; i++) loaders.add(new Loader(new ClusterLink(cluster)));
    loaders.forEach(loader -> loader.thread.start());
  }

  /** A longer one would end the connection. */
  static long wordBytesMax(ClusterLink link) throws IOException {
    return Long
        .parseLong(ReplyParts.text(ReplyParts.items(link.call("CONFIG", "GET", "proto-max-bulk-len")).getLast()));
  }

  /** Why it cannot be sent; null: it can. */
  static String objection(WriteCommand command, ClusterLink link, long wordBytesMax) throws IOException {
    if (!link.hasDatabase(command.db())) return "there is no such database (server.databases)";
    for (byte[] word : command.words())
      if (word.length > wordBytesMax)
        return "an element of " + word.length + " bytes is too large (limits.bulk-length)";
    return null;
  }

  public void add(WriteCommand command) throws IOException {
    String objection = objection(command, link, wordBytesMax);
    if (objection != null) refuse(command, objection);
    else loaders.get(Math.floorMod(Arrays.hashCode(command.words().get(1)), loaders.size())).add(command);
  }

  private void refuse(WriteCommand command, String why) throws IOException {
    KeyPart part = KeyPart.of(command);
    if (part == null) lost.accept(shown(command) + ": " + why);
    else if (refused.add(new Key(part.db(), part.key())))
      lost.accept(KeyUnits.printable(part.key()) + " of database " + part.db() + ": " + why);
    if (refused.size() > REFUSED_KEYS_MAX)
      throw new IOException("more than " + REFUSED_KEYS_MAX + " keys were refused, the last one because " + why);
  }

  /** For people. */
  public static String shown(WriteCommand command) {
    return KeyUnits.printable(command.words().getFirst())
        + (command.words().size() > 1 ? " " + KeyUnits.printable(command.words().get(1)) : "");
  }

  /** Returns when all is committed. Nothing can be added after it. */
  public void finish() throws IOException {
    for (Loader loader : loaders) {
      loader.handOver();
      loader.offer(END);
    }
    try {
      for (Loader loader : loaders) loader.thread.join();
    } catch (InterruptedException interrupted) {
      throw ClusterLink.interrupted();
    }
    if (failure != null) throw failure;
    for (Key key : refused)
      if (link.hasDatabase(key.db()) && key.name().length <= wordBytesMax)
        link.pipeline(List.of(WriteCommand.of(key.db(), "DEL", key.name())));
  }

  @Override
  public void close() throws IOException {
    loaders.forEach(loader -> loader.thread.interrupt());
    link.close();
  }

  private final class Loader {
    private final BlockingQueue<List<WriteCommand>> waiting = new ArrayBlockingQueue<>(BATCHES_WAITING);
    private final Thread thread;
    private List<WriteCommand> batch = new ArrayList<>();
    private long bytes;

    /** If the thread died unnoticed, say for lack of memory, its queue would block for ever or its last batches would count as stored. */
    Loader(ClusterLink own) {
      thread = Thread.ofPlatform().daemon().name("loader")
          .uncaughtExceptionHandler((_, thrown) -> failure = new IOException("loading has failed: " + thrown, thrown))
          .unstarted(() -> run(own));
    }

    void add(WriteCommand command) throws IOException {
      batch.add(command);
      bytes += command.bytes();
      if (batch.size() >= BATCH_COMMANDS || bytes >= BATCH_BYTES) handOver();
    }

    void handOver() throws IOException {
      if (!batch.isEmpty()) offer(batch);
      batch = new ArrayList<>();
      bytes = 0;
    }

    void offer(List<WriteCommand> next) throws IOException {
      try {
        do {
          if (failure != null) throw failure;
        } while (!waiting.offer(next, LOOK_MILLIS, TimeUnit.MILLISECONDS));
      } catch (InterruptedException interrupted) {
        throw ClusterLink.interrupted();
      }
    }

    private void run(ClusterLink own) {
      try (own) {
        for (List<WriteCommand> next = waiting.take(); !next.isEmpty(); next = waiting.take()) store(own, next);
      } catch (IOException failed) {
        failure = failed;
      } catch (InterruptedException closed) {
        failure = ClusterLink.interrupted();
      }
    }

    /** An error without a code of its own is about the value; any other would meet all that follow, too. */
    private void store(ClusterLink own, List<WriteCommand> commands) throws IOException {
      List<RespReply> replies = own.pipeline(commands);
      for (int i = 0; i < replies.size(); i++) {
        if (!(replies.get(i) instanceof RespReply.Failure(String text))) continue;
        boolean ofValue = text.startsWith("ERR ") && !text.equals(Errors.UNKNOWN_TO_SOME.text())
            || text.startsWith("WRONGTYPE ");
        if (!ofValue) throw new Refusal(text);
        refuse(commands.get(i), text);
      }
    }
  }
}
