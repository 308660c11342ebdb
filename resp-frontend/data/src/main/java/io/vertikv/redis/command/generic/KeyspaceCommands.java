package io.vertikv.redis.command.generic;

import static io.vertikv.redis.command.CommandSpec.Group.GENERIC;
import static io.vertikv.redis.command.CommandSpec.Group.SERVER;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Category;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.command.ScanArgs;
import io.vertikv.redis.command.Scope;
import io.vertikv.redis.command.Tip;
import io.vertikv.redis.command.ValueReplies;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Glob;
import io.vertikv.redis.type.KeyScan;
import io.vertikv.redis.type.Keyspace;
import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Tx;
import java.util.List;

/** Commands on a database as a whole. */
public final class KeyspaceCommands {
  /** The most keys that one SCAN looks at, whatever COUNT says: it is a hint. */
  static final int SCAN_COUNT_MAX = 10_000;
  /** Bytes of names after which a SCAN ends its reply. */
  private static final int SCAN_BYTES_MAX = 1 << 20;
  private static final CommandError TOO_MANY = new CommandError(
      "ERR the names would fill more than " + ValueReplies.REPLY_BYTES_MAX + " bytes, use SCAN");

  public static final List<CommandSpec> TABLE = List.of(
      CommandSpec.read("SCAN", -2, Keys.NONE, KeyspaceCommands::scan).tips(Tip.NONDETERMINISTIC).over(Scope.KEYSPACE)
          .syntax("cursor [MATCH pattern] [COUNT count] [TYPE type]")
          .doc(GENERIC, "2.8.0", "O(1) for each call, O(N) for a complete iteration with N keys",
              "Iterates over the keys of the database with a cursor."),
      CommandSpec.read("KEYS", 2, Keys.NONE, KeyspaceCommands::keys).in(Category.KEYSPACE, Category.DANGEROUS)
          .tips(Tip.UNORDERED).over(Scope.KEYSPACE).syntax("pattern")
          .doc(GENERIC, "1.0.0", "O(N) with N keys in the database", "Returns all key names that match a pattern."),
      CommandSpec.read("RANDOMKEY", 1, Keys.NONE, KeyspaceCommands::randomKey).tips(Tip.NONDETERMINISTIC)
          .over(Scope.KEYSPACE)
          .doc(GENERIC, "1.0.0", "O(1)", "Returns a random key name."),
      CommandSpec.read("DBSIZE", 1, Keys.NONE, (tx, args) -> RespReply.integer(Keyspace.size(tx, args.db())))
          .in(Category.KEYSPACE).fast()
          .over(Scope.KEYSPACE)
          .doc(SERVER, "1.0.0", "O(1)", "Counts the keys of the database."),
      CommandSpec.write("FLUSHDB", -1, Keys.NONE, KeyspaceCommands::flush)
          .in(Category.KEYSPACE, Category.DANGEROUS).over(Scope.KEYSPACE)
          .syntax("[ASYNC | SYNC]").alone()
          .doc(SERVER, "1.0.0", "O(1)", "Removes all keys of the database."),
      CommandSpec.write("FLUSHALL", -1, Keys.NONE, KeyspaceCommands::flush).in(Category.KEYSPACE, Category.DANGEROUS)
          .with(Trait.ANY_DATABASE).over(Scope.KEYSPACE)
          .syntax("[ASYNC | SYNC]").alone()
          .doc(SERVER, "1.0.0", "O(1)", "Removes all keys of all databases."));

  private KeyspaceCommands() {}

  /** The cursor is the place behind the last key looked at; all keys of one place are looked at together. */
  private static RespReply scan(Tx tx, Args args) {
    long from = ScanArgs.cursor(args, 1);
    ScanArgs wanted = ScanArgs.ofKeys(args, 2);
    long count = Math.min(wanted.count(), SCAN_COUNT_MAX);
    List<RespReply> shown = args.replyItems();
    if (from < 0 || from >= KeyScan.PLACES || Keyspace.isKnownEmpty(tx, args.db())) return ScanArgs.reply(0, shown);
    try (KeyScan keys = KeyScan.page(tx, args.db(), from)) {
      long bytes = 0;
      long last = -1;
      for (long looked = 0; keys.next(); looked++) {
        long place = keys.place();
        if ((looked >= count || bytes > SCAN_BYTES_MAX) && place != last) return ScanArgs.reply(last + 1, shown);
        last = place;
        // The name comes first, since the other conditions may have to read the value.
        Slice name = Slice.of(keys.name());
        if (!wanted.shows(name)) continue;
        if (wanted.type() != null && !DataTypes.of(keys.type()).name().equalsIgnoreCase(wanted.type())) continue;
        if (!keys.alive()) continue;
        shown.add(ValueReplies.bulk(name));
        bytes += name.length();
      }
      return ScanArgs.reply(keys.nextPlace(), shown);
    }
  }

  /**
   * What a SCAN wants.
   *
   * @param cursor where to go on
   * @param count how many keys to look at, at most {@link #SCAN_COUNT_MAX}
   * @param filtered whether some of them may not be shown
   */
  public record Scan(long cursor, long count, boolean filtered) {
    /** @throws CommandError when the command would be answered by that error */
    public static Scan of(Args args) {
      long cursor = ScanArgs.cursor(args, 1);
      ScanArgs wanted = ScanArgs.ofKeys(args, 2);
      return new Scan(cursor, Math.min(wanted.count(), SCAN_COUNT_MAX),
          wanted.type() != null || !wanted.pattern().matchesAll());
    }
  }

  private static RespReply keys(Tx tx, Args args) {
    if (Keyspace.isKnownEmpty(tx, args.db())) return RespReply.EMPTY_ARRAY;
    Glob pattern = Glob.of(args.bytes(1));
    List<RespReply> names = args.replyItems();
    long bytes = 0;
    try (KeyScan keys = KeyScan.from(tx, args.db(), 0)) {
      while (keys.next()) {
        byte[] name = keys.name();
        if (!pattern.matchesAll() && !pattern.matches(name) || !keys.alive()) continue;
        names.add(RespReply.bulk(name));
        bytes += name.length;
        if (bytes > ValueReplies.REPLY_BYTES_MAX) throw TOO_MANY;
      }
    }
    return RespReply.array(names);
  }

  private static RespReply randomKey(Tx tx, Args args) {
    return Keyspace.isKnownEmpty(tx, args.db())
        ? RespReply.NIL
        : RespReply.bulk(KeyScan.any(tx, args.db(), tx.random()));
  }

  private static RespReply flush(Tx tx, Args args) { return flush(tx, args, KeyRange.ALL); }

  /** FLUSHDB or FLUSHALL, confined to a range: see {@link Keyspace#clear}. */
  public static RespReply flush(Tx tx, Args args, KeyRange part) {
    expectFlushMode(args);
    if (args.is(0, "FLUSHALL")) Keyspace.clearAll(tx, args.databaseCount(), part);
    else Keyspace.clear(tx, args.db(), part);
    return RespReply.OK;
  }

  /** ASYNC and SYNC mean the same: a range is deleted in constant time. */
  private static void expectFlushMode(Args args) {
    boolean known = args.count() == 1 || args.count() == 2 && (args.is(1, "ASYNC") || args.is(1, "SYNC"));
    if (!known) throw CommandError.SYNTAX;
  }
}
