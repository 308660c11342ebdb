package io.vertikv.redis.command.generic;

import static io.vertikv.redis.command.CommandSpec.Group.GENERIC;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Category;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.KeyUse;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.command.Tip;
import io.vertikv.redis.datatype.DataType;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.EventKind;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.string.RedisString;
import io.vertikv.txn.Tx;
import java.util.List;
import java.util.function.Supplier;

/** DUMP and RESTORE: values on their way from and to a real Redis. */
public final class DumpCommands {
  private static final CommandError BUSY_KEY = new CommandError(ErrorKind.BUSY_KEY, "Target key name already exists.");
  private static final CommandError BAD_TTL = new CommandError("ERR Invalid TTL value, must be >= 0");
  private static final CommandError BAD_IDLE_TIME = new CommandError("ERR Invalid IDLETIME value, must be >= 0");
  private static final CommandError BAD_FREQUENCY = new CommandError(
      "ERR Invalid FREQ value, must be >= 0 and <= 255");
  public static final CommandError TOO_LARGE = new CommandError(ErrorKind.DUMP_TOO_LONG,
      Long.toString(RedisString.WHOLE_BYTES_MAX));
  private static final int FREQUENCY_MAX = 255;
  /** To copy more and work out its checksum takes milliseconds. */
  private static final int QUICK_BYTES_MAX = 256 << 10;

  public static final List<CommandSpec> TABLE = List.of(
      CommandSpec.read("DUMP", 2, Keys.at(1), DumpCommands::dump).tips(Tip.NONDETERMINISTIC).syntax("key")
          .paged(new DumpPages()).with(CommandSpec.Trait.SEES_LINKED_WRITES)
          .doc(GENERIC, "2.6.0", "O(N) with N elements", "Returns a value in the format of Redis' RDB files."),
      restoring("RESTORE").uses(KeyUse.OVERWRITE).in(Category.KEYSPACE, Category.DANGEROUS)
          .doc(GENERIC, "2.6.0", "O(N) with N elements", "Creates a key from a DUMP payload of VertiKV or Redis."),
      restoring("RESTORE-ASKING").uses(KeyUse.OVERWRITE).in(Category.KEYSPACE, Category.DANGEROUS)
          .with(CommandSpec.Flag.ASKING)
          .doc(CommandSpec.Group.SERVER, "3.0.0", "O(N) with N elements",
              "RESTORE, as the MIGRATE of a Redis Cluster sends it."));

  private DumpCommands() {}

  private static CommandSpec restoring(String name) {
    return CommandSpec.write(name, -4, Keys.at(1), DumpCommands::restore)
        .syntax("key ttl serialized-value [REPLACE] [ABSTTL] [IDLETIME seconds] [FREQ frequency]").denyOom();
  }

  private static RespReply dump(Tx tx, Args args) {
    KeyEntry entry = KeyEntry.of(tx, args.key(1));
    if (!entry.exists()) return RespReply.NIL;
    if (entry.header().bytes().length > QUICK_BYTES_MAX) tx.execution().takeTime();
    long[] bytes = {0};
    DataType type = DataTypes.of(entry.header());
    RdbValue value = type.read(tx, entry.key(), type.unlinked(entry.header()), more -> {
      if ((bytes[0] += more) > RedisString.WHOLE_BYTES_MAX) throw TOO_LARGE;
    });
    return value == null ? RespReply.NIL : RespReply.bulk(RdbPayload.encode(value));
  }

  /** DUMP in the node's dialect. */
  public static CommandSpec.Handler inDialect(CommandSpec.Handler dump, Supplier<RdbDialect> dialect) {
    return (tx, args) -> {
      RespReply reply = dump.run(tx, args);
      return reply instanceof RespReply.Bulk payload
          ? RespReply.bulk(RdbPayload.inDialect(payload.array(), dialect.get()))
          : reply;
    };
  }

  private record Options(boolean replace, boolean absolute, long idleSeconds, int frequency) {
    static Options of(Args args) {
      boolean replace = false;
      boolean absolute = false;
      long idle = -1;
      int frequency = -1;
      for (int i = 4; i < args.count(); i++) {
        boolean more = i + 1 < args.count();
        if (args.is(i, "REPLACE")) replace = true;
        else if (args.is(i, "ABSTTL")) absolute = true;
        else if (args.is(i, "IDLETIME") && more && frequency < 0)
          idle = Parse.within(args.integer(++i), 0, Long.MAX_VALUE, BAD_IDLE_TIME);
        else if (args.is(i, "FREQ") && more && idle < 0)
          frequency = (int) Parse.within(args.integer(++i), 0, FREQUENCY_MAX, BAD_FREQUENCY);
        else throw CommandError.SYNTAX;
      }
      return new Options(replace, absolute, idle, frequency);
    }
  }

  private static RespReply restore(Tx tx, Args args) {
    Options options = Options.of(args);
    KeyEntry entry = KeyEntry.of(tx, args.key(1));
    if (entry.exists() && !options.replace()) throw BUSY_KEY;
    long ttl = args.integer(2);
    if (ttl < 0) throw BAD_TTL;
    RdbValue value = RestoredValue.decode(tx, args.bytes(3));
    if (value instanceof RdbValue.ModulePiece) throw RestoredValue.BAD_FORMAT;
    long expireAtMillis = ttl == 0 || options.absolute() ? ttl : ttl + tx.nowMillis();
    if (expireAtMillis < 0) throw BAD_TTL;
    if (expireAtMillis != 0 && expireAtMillis <= tx.expiryMillis()) {
      entry.delete();
      return RespReply.OK;
    }
    entry.remove();
    RestoredValue.create(tx, entry.key(), value);
    KeyEntry restored = KeyEntry.of(tx, entry.key());
    if (expireAtMillis != 0 && restored.exists()) restored.write(restored.header().expiringAt(expireAtMillis));
    tx.execution().tally().usage().restored(entry.key().header(), options.idleSeconds(), options.frequency());
    EventKind.GENERIC.tell(tx, "restore", entry.key());
    return RespReply.OK;
  }
}
