package io.vertikv.redis.replay;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.keyspace.ReplayedCommands;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.ReplyCodec;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Encoding;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Numbers;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.ValueType;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.txn.Tx;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertikv.txn.fence.WriteFence;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;

/**
 * {@code REPLAY name [from to (db count word...)...]}: repeats what another server has done. The commands run in one transaction, without expiry,
 * and move a named <em>checkpoint</em> from one text to another. So each runs exactly once, however often the whole is sent, and whoever goes on
 * after a crash asks where. The reply lists those that failed, by their index; they leave nothing, and the others stand.
 * At a standby, one failure fails all. Over several regions, the leaders run most of the commands; see {@link ReplayDivision}.
 *
 * <pre>
 * the key "replay:" + name of database 65535, a PLAIN string:  checkpoint sized | the last reply, as {@link ReplyCodec} writes it
 * </pre>
 */
public final class ReplayCommand implements Keys {
  public static final ReplayCommand KEYS = new ReplayCommand();

  /** The checkpoint that says how much of its primary's feed a standby has. */
  public static final String STANDBY_POSITION = "standby";
  /** The checkpoint that says whether a restore is unfinished. */
  public static final String RESTORE_STATE = "restore";
  /** The checkpoints that describe the data, which only the writer of the data may move. */
  private static final Set<String> FENCED = Set.of(STANDBY_POSITION, RESTORE_STATE);
  private static final CommandError MOVED = new CommandError(ErrorKind.CHECKPOINT,
      "it matches neither of the two values: another client replays under this name");
  private static final int FIRST_COMMAND = 4;
  private static final int TEXT_BYTES_MAX = 1024;

  private ReplayCommand() {}

  /** None for the check of permissions, which demands all keys: the checkpoints are shared, and nothing expires. */
  @Override
  public void each(Args args, IntConsumer position) {}

  @Override
  public void places(Args args, Consumer<byte[]> each) {
    each.accept(RedisKeys.checkpoint(args.bytes(1)));
    for (Args command : commands(args).orElse(List.of())) {
      CommandSpec spec = ReplayedCommands.find(command);
      if (spec != null && spec.accepts(command.count())) spec.keys().places(command, each);
    }
  }

  @Override
  public boolean areAll(Args args) { return false; }

  /** Empty: they are not well-formed. */
  private static Optional<List<Args>> commands(Args args) {
    return commands(args, args.databaseCount(), args::stored);
  }

  /** For a check before the run, when the number of databases is not known. A malformed REPLAY runs none. */
  public static List<Args> inAnyDatabase(Args args) {
    return commands(args, Integer.MAX_VALUE, _ -> 0).orElse(List.of());
  }

  private static Optional<List<Args>> commands(Args args, int databases, IntUnaryOperator stored) {
    List<Args> commands = new ArrayList<>();
    for (int at = FIRST_COMMAND; at < args.count();) {
      long db = number(args, at++);
      long count = number(args, at++);
      if (db < 0 || db >= databases || count < 1 || count > args.count() - at) return Optional.empty();
      int[] bounds = new int[2 * (int) count];
      for (int i = 0; i < count; i++, at++) {
        bounds[2 * i] = args.offset(at);
        bounds[2 * i + 1] = args.offset(at) + args.length(at);
      }
      commands.add(args.another(args.buffer(), bounds, (int) count, stored.applyAsInt((int) db)));
    }
    return Optional.of(commands);
  }

  private static long number(Args args, int at) {
    boolean is = at < args.count() && Numbers.isLong(args.buffer(), args.offset(at), args.length(at));
    return is ? args.integer(at) : -1;
  }

  /** Empty: there is none. */
  public static byte[] checkpoint(Tx tx, byte[] name) {
    byte[] stored = tx.get(RedisKeys.checkpoint(name));
    return stored == null ? new byte[0] : Header.decode(stored).body().sized();
  }

  public static RespReply run(Tx tx, Args args) {
    byte[] key = RedisKeys.checkpoint(args.bytes(1));
    byte[] stored = tx.get(key);
    ByteReader record = stored == null ? null : Header.decode(stored).body();
    byte[] checkpoint = record == null ? new byte[0] : record.sized();
    if (args.count() == 2) return RespReply.bulk(checkpoint);
    if (args.count() < FIRST_COMMAND || args.length(1) > TEXT_BYTES_MAX || args.length(3) > TEXT_BYTES_MAX)
      throw CommandError.SYNTAX;
    List<Args> commands = commands(args).orElseThrow(() -> CommandError.SYNTAX);
    // A checkpoint alone is no data: a backup of a standby moves some.
    boolean ofStandby = args.writer() != WriteFence.CLIENTS;
    if ((ofStandby || !commands.isEmpty() || FENCED.contains(args.text(1)))
        && !WriteFence.admits(tx, args.writer()))
      throw Errors.fencedOff(tx);
    if (!commands.isEmpty() && !ofStandby && IncompleteCopy.isRestoring(tx.region().settings())
        && !args.writes(IncompleteCopy.OF_BACKUP))
      throw Errors.loading(IncompleteCopy.OF_BACKUP);
    if (Arrays.equals(checkpoint, args.bytes(3)))
      return record == null ? RespReply.EMPTY_ARRAY : ReplyCodec.read(record);
    if (!Arrays.equals(checkpoint, args.bytes(2))) throw MOVED;
    RespReply failures = runAll(FixedExpiry.none(tx), commands, ofStandby && !args.writes(IncompleteCopy.OF_BACKUP));
    if (args.length(3) == 0) {
      tx.delete(key);
    } else {
      ByteWriter next = new ByteWriter().sized(args.bytes(3));
      ReplyCodec.write(failures, next);
      tx.put(key, Header.of(ValueType.STRING, Encoding.PLAIN, 0, next.toByteArray()).bytes());
    }
    return failures;
  }

  /** One that misses a row does not end the run: each miss would cost a round trip and a new run of all before it. */
  private static RespReply runAll(Tx tx, List<Args> commands, boolean allOrNone) {
    List<RespReply> failures = new ArrayList<>();
    ReplayDivision division = ReplayDivision.of(tx, commands);
    NotInMemory missed = null;
    for (int i = 0; i < commands.size(); i++) {
      if (!division.runsHere(i)) continue;
      int savepoint = tx.execution().savepoint();
      int events = tx.execution().tally().events().happened().size();
      try {
        if (!(ReplayedCommands.run(tx, commands.get(i)) instanceof RespReply.Failure(String text))) continue;
        if (allOrNone && missed == null)
          throw new CommandError(ErrorKind.INCOMPLETE,
              ReplayedCommands.shown(commands.get(i)) + " has failed: " + text);
        failures.add(RespReply.array(RespReply.integer(i), RespReply.bulk(text)));
      } catch (NotInMemory cold) {
        missed = cold;
      }
      tx.execution().rollbackTo(savepoint);
      tx.execution().tally().events().undoAfter(events);
    }
    if (missed != null) throw missed;
    division.delegate(tx);
    return RespReply.array(failures);
  }
}
