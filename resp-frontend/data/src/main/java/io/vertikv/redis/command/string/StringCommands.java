package io.vertikv.redis.command.string;

import static io.vertikv.redis.command.CommandSpec.Group.STRING;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.redis.command.ExpireTime;
import io.vertikv.redis.command.KeyUse;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.command.Tip;
import io.vertikv.redis.command.ValueReplies;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.EventKind;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.type.string.RedisString;
import io.vertikv.txn.Tx;
import java.util.List;

/** Strings: whole values in and out. */
public final class StringCommands {

  public static final List<CommandSpec> TABLE = List.of(
      CommandSpec.read("GET", 2, Keys.at(1), StringCommands::get).syntax("key").fast()
          .paged((tx, args, page) -> StringPartCommands.page(RedisString.of(tx, args.key(1)), 0, -1, page))
          .doc(STRING, "1.0.0", "O(1)", "Returns the string of a key."),
      CommandSpec.write("SET", -3, Keys.at(1), StringCommands::set).with(Trait.OVERWRITES)
          .usesByArguments(KeyUse.READ_UPDATE, StringCommands::keyUseOfSet).syntax(
              "key value [NX | XX | " + StringCondition.SYNTAX
                  + "] [GET] [EX seconds | PX milliseconds | EXAT unix-time-seconds | PXAT unix-time-milliseconds | KEEPTTL]")
          .denyOom()
          .doc(STRING, "1.0.0", "O(1)",
              "Sets a key's string, whatever its type was, optionally with conditions and a TTL."),
      CommandSpec.write("SETNX", 3, Keys.at(1), StringCommands::setIfAbsent).uses(KeyUse.CREATE).syntax("key value")
          .denyOom().fast()
          .doc(STRING, "1.0.0", "O(1)", "Sets a key's string only where the key does not exist."),
      CommandSpec.write("SETEX", 4, Keys.at(1), (tx, args) -> setExpiring(tx, args, ExpireTime.EX, "setex"))
          .uses(KeyUse.OVERWRITE)
          .syntax("key seconds value").denyOom()
          .doc(STRING, "2.0.0", "O(1)", "Sets a key's string and its TTL in seconds."),
      CommandSpec.write("PSETEX", 4, Keys.at(1), (tx, args) -> setExpiring(tx, args, ExpireTime.PX, "psetex"))
          .uses(KeyUse.OVERWRITE)
          .syntax("key milliseconds value").denyOom()
          .doc(STRING, "2.6.0", "O(1)", "Sets a key's string and its TTL in milliseconds."),
      CommandSpec.write("GETSET", 3, Keys.at(1), StringCommands::getAndSet).syntax("key value").denyOom().fast()
          .doc(STRING, "1.0.0", "O(1)", "Sets a key's string and returns the previous one."),
      CommandSpec.write("GETDEL", 2, Keys.at(1), StringCommands::getAndDelete).uses(KeyUse.READ_DELETE).syntax("key")
          .fast()
          .doc(STRING, "6.2.0", "O(1)", "Returns the string of a key and removes the key."),
      CommandSpec.write("GETEX", -2, Keys.at(1), StringCommands::getAndExpire)
          .syntax("key [EX seconds | PX milliseconds | EXAT unix-time-seconds | PXAT unix-time-milliseconds | PERSIST]")
          .fast()
          .doc(STRING, "6.2.0", "O(1)", "Returns the string of a key and sets or removes its TTL."),
      CommandSpec.read("MGET", -2, Keys.range(1, -1, 1), StringCommands::getMany).tips(Tip.MULTI_SHARD).syntax("key...")
          .fast()
          .doc(STRING, "1.0.0", "O(N) with N keys", "Returns the strings of many keys, nulls where there is none."),
      CommandSpec.write("MSET", -3, Keys.range(1, -1, 2), StringCommands::setMany).uses(KeyUse.OVERWRITE)
          .with(Trait.OVERWRITES)
          .tips(Tip.MULTI_SHARD, Tip.ALL_SUCCEEDED).syntax("(key value)...").denyOom()
          .doc(STRING, "1.0.1", "O(N) with N keys", "Sets the strings of many keys at once."),
      CommandSpec.write("MSETNX", -3, Keys.range(1, -1, 2), StringCommands::setManyIfAbsent).uses(KeyUse.CREATE)
          .syntax("(key value)...")
          .denyOom()
          .doc(STRING, "1.0.1", "O(N) with N keys",
              "Sets the strings of many keys, or of none if any of them exists."));

  private StringCommands() {}

  private static RespReply get(Tx tx, Args args) { return value(RedisString.of(tx, args.key(1)), args); }

  private static RespReply value(RedisString string, Args args) {
    if (!string.exists()) return RespReply.NIL;
    expectReply(string.length(), args);
    return ValueReplies.bulk(string.whole());
  }

  /** A long string is copied from its segments, which a refused reply need not wait for. A still longer one has its own error. */
  static void expectReply(long bytes, Args args) {
    if (bytes > RedisString.PLAIN_BYTES_MAX && bytes <= RedisString.WHOLE_BYTES_MAX) args.expectReply(bytes);
  }

  private static RespReply set(Tx tx, Args args) {
    if (args.count() == 3) {
      put(tx, KeyEntry.toOverwrite(tx, args.key(1)), args, 2, 0);
      return RespReply.OK;
    }
    SetOptions options = SetOptions.of(args, 3);
    KeyEntry entry = options.usesOldValue() ? KeyEntry.of(tx, args.key(1)) : KeyEntry.toOverwrite(tx, args.key(1));
    long expireAt = options.expireAtMillis(tx, args, "set");
    RespReply old = null;
    if (options.get()) {
      if (entry.exists() && entry.header().type() != ValueType.STRING) throw CommandError.WRONG_TYPE;
      old = value(RedisString.of(tx, entry), args);
      if (!entry.exists()) EventKind.MISS.tell(tx, "keymiss", entry.key());
    }
    StringCondition condition = options.condition();
    if (!options.allows(entry)
        || condition != null && !condition.holds(RedisString.of(tx, entry.key()), args, options.expectedAt()))
      return old != null ? old : RespReply.NIL;
    put(tx, entry, args, 2, options.keepTtl() ? entry.expireAtMillis() : expireAt);
    if (options.hasTime()) tellExpiry(tx, entry);
    return old != null ? old : RespReply.OK;
  }

  private static RespReply setIfAbsent(Tx tx, Args args) {
    KeyEntry entry = KeyEntry.of(tx, args.key(1));
    if (entry.exists()) return RespReply.integer(0);
    put(tx, entry, args, 2, 0);
    return RespReply.integer(1);
  }

  private static RespReply setExpiring(Tx tx, Args args, ExpireTime time, String command) {
    long expireAt = time.positive(tx, args, 2, command);
    KeyEntry entry = KeyEntry.toOverwrite(tx, args.key(1));
    put(tx, entry, args, 3, expireAt);
    tellExpiry(tx, entry);
    return RespReply.OK;
  }

  private static RespReply getAndSet(Tx tx, Args args) {
    EventKind.tellMisses(tx, true);
    RedisString string = RedisString.of(tx, args.key(1));
    RespReply old = value(string, args);
    put(tx, string.entry(), args, 2, 0);
    return old;
  }

  private static RespReply getAndDelete(Tx tx, Args args) {
    EventKind.tellMisses(tx, true);
    RedisString string = RedisString.of(tx, args.key(1));
    RespReply old = value(string, args);
    string.entry().delete();
    return old;
  }

  private static RespReply getAndExpire(Tx tx, Args args) {
    SetOptions options = SetOptions.ofGetEx(args, 2);
    EventKind.tellMisses(tx, true);
    RedisString string = RedisString.of(tx, args.key(1));
    if (!string.exists()) return RespReply.NIL;
    long expireAt = options.expireAtMillis(tx, args, "getex");
    RespReply old = value(string, args);
    KeyEntry entry = string.entry();
    if (options.hasTime() && expireAt <= tx.expiryMillis()) entry.delete();
    else if (options.hasTime() || options.persist() && entry.expireAtMillis() != 0) {
      entry.write(entry.header().expiringAt(expireAt));
      EventKind.GENERIC.tell(tx, options.hasTime() ? "expire" : "persist", entry.key());
    }
    return old;
  }

  private static RespReply getMany(Tx tx, Args args) {
    List<RespReply> values = args.replyItems();
    long bytes = 0;
    for (int i = 1; i < args.count(); i++) {
      KeyEntry entry = KeyEntry.of(tx, args.key(i));
      if (entry.exists() && entry.header().type() == ValueType.STRING) {
        RedisString string = RedisString.of(tx, entry);
        bytes += string.length();
        if (bytes > ValueReplies.REPLY_BYTES_MAX) throw ValueReplies.REPLY_TOO_LONG;
        values.add(value(string, args));
      } else {
        values.add(RespReply.NIL);
      }
    }
    return RespReply.array(values);
  }

  private static RespReply setMany(Tx tx, Args args) {
    expectPairs(args);
    for (int i = 1; i < args.count(); i += 2) put(tx, KeyEntry.toOverwrite(tx, args.key(i)), args, i + 1, 0);
    return RespReply.OK;
  }

  private static RespReply setManyIfAbsent(Tx tx, Args args) {
    expectPairs(args);
    for (int i = 1; i < args.count(); i += 2) if (KeyEntry.of(tx, args.key(i)).exists()) return RespReply.integer(0);
    setMany(tx, args);
    return RespReply.integer(1);
  }

  private static void expectPairs(Args args) {
    if (args.count() % 2 == 0) throw Parse.wrongArity(args);
  }

  /** One whose time is over has died already. */
  static void tellExpiry(Tx tx, KeyEntry entry) {
    EventKind.GENERIC.tell(tx, "expire", entry.key());
    if (!entry.exists()) EventKind.EXPIRED.tell(tx, "expired", entry.key());
  }

  /** Sets a whole value; one that would be dead at once is not stored. */
  static void put(Tx tx, KeyEntry entry, Args args, int valueAt, long expireAtMillis) {
    if (expireAtMillis != 0 && expireAtMillis < tx.expiryMillis()) {
      if (!entry.remove()) EventKind.NEW.tell(tx, "new", entry.key());
    } else RedisString.of(tx, entry).set(args.buffer(), args.offset(valueAt), args.length(valueAt), expireAtMillis);
    EventKind.STRING.tell(tx, "set", entry.key());
  }

  /** SET reads the old value only with GET or a condition. */
  private static KeyUse keyUseOfSet(Args args) {
    for (int i = 3; i < args.count(); i++) {
      if (args.is(i, "GET") || args.length(i) > 2 && args.text(i).regionMatches(true, 0, "IF", 0, 2))
        return KeyUse.READ_UPDATE;
    }
    return KeyUse.OVERWRITE;
  }
}
