package io.vertikv.redis.replay;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.Span;
import io.vertikv.txn.Tx;

/**
 * A write of one key of an ordered key space, such as RAW.SET, in a batch of {@link RestoreKeysCommand}. A batch with such commands has no
 * {@link BatchedKey}s.
 *
 * <pre>
 * kind u8 = 2 | count varint | word sized*
 * </pre>
 */
public record BatchedCommand(CommandSpec spec, Args args) {
  static final int KIND = 2;
  private static final int WORDS_MAX = 64;
  private static final CommandTable TABLE = new CommandTable(
      KeySpaces.ORDERED.stream().flatMap(space -> space.commands().stream()).filter(BatchedCommand::writesOneKey)
          .toList());

  private static boolean writesOneKey(CommandSpec spec) {
    return spec.is(CommandSpec.Flag.WRITE) && !spec.exclusive() && spec.keys().fixed().equals(Keys.at(1));
  }

  /** Whether a batch may have this command. */
  public static boolean takes(WriteCommand command) {
    return command.words().size() <= WORDS_MAX && TABLE.find(command.text(0)) != null;
  }

  public static void write(WriteCommand command, ByteWriter out) {
    out.u8(KIND).varint(command.words().size());
    for (byte[] word : command.words()) out.sized(word);
  }

  /** Reads what {@link #write} has written, as a command of its own. */
  public static WriteCommand readCommand(ByteReader in) {
    return new WriteCommand(WriteCommand.NO_DATABASE, in.list(wordCount(in), ByteReader::sized));
  }

  /**
   * Reads a command without copying its words.
   *
   * @param in reads the buffer of the {@code carrier}
   * @throws MalformedBytes no command follows that a batch may have
   */
  static BatchedCommand read(ByteReader in, Args carrier) {
    int count = wordCount(in);
    int[] bounds = new int[2 * count];
    Span word = new Span();
    for (int i = 0; i < count; i++) {
      bounds[2 * i] = in.sized(word).at();
      bounds[2 * i + 1] = in.position();
    }
    Args args = carrier.another(carrier.buffer(), bounds, count, carrier.db());
    CommandSpec spec = TABLE.find(args);
    if (spec == null || !spec.accepts(count)) throw new MalformedBytes("a command that a batch cannot have");
    return new BatchedCommand(spec, args);
  }

  private static int wordCount(ByteReader in) {
    if (in.u8() != KIND) throw new MalformedBytes("a key among commands");
    int count = in.count();
    if (count < 1 || count > WORDS_MAX) throw new MalformedBytes("a command of " + count + " words");
    return count;
  }

  /** The key's first row. */
  byte[] place() { return spec.keys().place(args, 1); }

  void run(Tx tx) {
    if (spec.handler().run(tx, args) instanceof RespReply.Failure(String text)) throw new CommandError(text);
  }
}
