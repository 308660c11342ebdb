package io.vertikv.redis.keyspace;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.Tx;

/**
 * Runs the single commands of a REPLAY, at its coordinator or at the leader to which they are delegated.
 *
 * <pre>
 * delegated: stored database varint | count varint | word sized*
 * </pre>
 */
public final class ReplayedCommands {
  private static final CommandTable TABLE = new CommandTable(DataCommands.TABLE);
  private static final int SHOWN_BYTES_MAX = 64;

  private ReplayedCommands() {}

  /** Null: the command is unknown, writes nothing, or needs more than a transaction on keys. */
  public static CommandSpec find(Args command) {
    CommandSpec spec = TABLE.find(command);
    if (spec == null) return null;
    CommandSpec own = spec.chosenBy(command);
    return own.is(CommandSpec.Flag.WRITE) && !own.exclusive() ? own : null;
  }

  /** The command's name, for an error. */
  public static String shown(Args command) {
    return Errors.shown(command, 0, SHOWN_BYTES_MAX);
  }

  /**
   * After an error reply, the caller must undo the command's writes.
   *
   * @throws CommandError all of the REPLAY must fail: the command can run after an upgrade, so it must not count as done
   */
  public static RespReply run(Tx tx, Args command) {
    CommandSpec spec = find(command);
    if (spec == null) return RespReply.error(ErrorKind.NOT_REPLAYABLE.text(shown(command)));
    if (spec.accepts(command.count()) && !spec.isUnderstood(tx::supports, command)) throw Errors.UNKNOWN_TO_SOME;
    try {
      if (!spec.accepts(command.count())) throw Parse.wrongArity(command);
      return spec.handler().run(tx, command);
    } catch (CommandError error) {
      return RespReply.error(error.text());
    } finally {
      tx.execution().dropKept();
    }
  }

  /** Runs a command that {@link #encode} has made. False: it has failed, and the coordinator finds the error by running it again. */
  static boolean runDelegated(Tx tx, byte[] command) {
    try {
      return !(run(tx, decode(command)) instanceof RespReply.Failure);
    } catch (CommandError _) {
      return false;
    }
  }

  public static byte[] encode(Args command) {
    int bytes = ByteWriter.varintBytes(command.db()) + ByteWriter.varintBytes(command.count());
    for (int i = 0; i < command.count(); i++) bytes += ByteWriter.varintBytes(command.length(i)) + command.length(i);
    ByteWriter out = new ByteWriter(bytes).varint(command.db()).varint(command.count());
    for (int i = 0; i < command.count(); i++)
      out.varint(command.length(i)).raw(command.buffer(), command.offset(i), command.length(i));
    return out.finish();
  }

  /** The arguments are positions in the given array. */
  static Args decode(byte[] command) {
    ByteReader in = new ByteReader(command);
    int db = (int) in.varint();
    int count = in.count();
    if (count == 0) throw new MalformedBytes("a delegated command without a name");
    int[] bounds = new int[2 * count];
    for (int i = 0; i < count; i++) {
      int length = in.count();
      bounds[2 * i] = in.position();
      in.skip(length);
      bounds[2 * i + 1] = in.position();
    }
    in.expectEnd();
    return new Args(command, bounds, count, db);
  }
}
