package io.vertikv.redis.command.generic;

import static io.vertikv.redis.command.CommandSpec.Group.GENERIC;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.KeyUse;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.datatype.large.ValueCopy;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.EventKind;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.txn.Tx;
import java.util.List;

/** Values under other keys: RENAME, COPY, MOVE. */
public final class KeyMoveCommands {
  private static final CommandError SAME = new CommandError("ERR source and destination objects are the same");
  private static final CommandError NOT_AN_INT = new CommandError(
      "ERR value is out of range, value must between -2147483648 and 2147483647");
  private static final String COST = "O(1) for small values, O(N) with N parts of a large one";

  public static final List<CommandSpec> TABLE = List.of(
      CommandSpec.write("RENAME", 3, Keys.range(1, 2, 1), KeyMoveCommands::rename)
          .uses(KeyUse.READ_DELETE, KeyUse.OVERWRITE).with(CommandSpec.Trait.SEES_LINKED_WRITES).syntax("key newkey")
          .doc(GENERIC, "1.0.0", COST, "Renames a key, and overwrites the destination."),
      CommandSpec.write("RENAMENX", 3, Keys.range(1, 2, 1), KeyMoveCommands::renameIfAbsent)
          .uses(KeyUse.READ_DELETE, KeyUse.CREATE).with(CommandSpec.Trait.SEES_LINKED_WRITES).syntax("key newkey")
          .fast()
          .doc(GENERIC, "1.0.0", COST, "Renames a key only if the destination does not exist."),
      CommandSpec.write("COPY", -3, Keys.alsoElsewhere(Keys.range(1, 2, 1), KeyMoveCommands::namesDatabase),
          KeyMoveCommands::copy).uses(KeyUse.READ, KeyUse.OVERWRITE).with(CommandSpec.Trait.SEES_LINKED_WRITES)
          .syntax("source destination [DB destination-db] [REPLACE]").denyOom()
          .doc(GENERIC, "6.2.0", COST, "Copies a value to another key, optionally in another database."),
      CommandSpec.write("MOVE", 3, Keys.alsoElsewhere(Keys.at(1), args -> true), KeyMoveCommands::move).syntax("key db")
          .fast()
          .doc(GENERIC, "1.0.0", COST, "Moves a key to another database."));

  private KeyMoveCommands() {}

  private static boolean namesDatabase(Args args) {
    for (int i = 3; i < args.count(); i++) if (args.is(i, "DB")) return true;
    return false;
  }

  private static RespReply rename(Tx tx, Args args) {
    KeyEntry source = existing(tx, args.key(1));
    if (!source.key().equals(args.key(2))) rename(tx, source, KeyEntry.of(tx, args.key(2)));
    return RespReply.OK;
  }

  private static RespReply renameIfAbsent(Tx tx, Args args) {
    KeyEntry source = existing(tx, args.key(1));
    KeyEntry target = KeyEntry.of(tx, args.key(2));
    if (target.exists()) return RespReply.integer(0);
    rename(tx, source, target);
    return RespReply.integer(1);
  }

  private static void rename(Tx tx, KeyEntry source, KeyEntry target) {
    transfer(tx, source, target, "rename_from", "rename_to");
    if (target.exists()) DataTypes.of(target.header()).renamed(tx, source.key(), target);
  }

  private static KeyEntry existing(Tx tx, Key key) {
    KeyEntry entry = KeyEntry.of(tx, key);
    if (!entry.exists()) throw CommandError.NO_SUCH_KEY;
    return entry;
  }

  private static void transfer(Tx tx, KeyEntry source, KeyEntry target, String from, String to) {
    Header header = source.header();
    if (header.encoding().hasParts()) {
      putCopy(tx, source, target);
      source.remove();
    } else {
      // Invalidations follow the order of the writes, and Redis invalidates the source first.
      source.remove();
      tellOfReplacement(tx, target);
      target.write(header);
    }
    EventKind.GENERIC.tell(tx, from, source.key());
    EventKind.GENERIC.tell(tx, to, target.key());
  }

  /** To Redis the target is a new key, whatever was there. */
  private static void tellOfReplacement(Tx tx, KeyEntry target) {
    if (target.exists()) EventKind.NEW.tell(tx, "new", target.key());
  }

  private static void putCopy(Tx tx, KeyEntry source, KeyEntry target) {
    tellOfReplacement(tx, target);
    ValueCopy.run(tx, DataTypes.of(source.header()), source, target);
  }

  private static RespReply copy(Tx tx, Args args) {
    int db = args.db();
    boolean replace = false;
    for (int i = 3; i < args.count(); i++) {
      if (args.is(i, "REPLACE")) replace = true;
      else if (args.is(i, "DB") && i + 1 < args.count()) db = database(args, ++i);
      else throw CommandError.SYNTAX;
    }
    Key to = args.key(2, db);
    if (args.key(1).equals(to)) throw SAME;
    EventKind.tellMisses(tx, true);
    KeyEntry source = KeyEntry.of(tx, args.key(1));
    EventKind.tellMisses(tx, false);
    if (!source.exists()) return RespReply.integer(0);
    KeyEntry target = KeyEntry.of(tx, to);
    if (target.exists() && !replace) return RespReply.integer(0);
    putCopy(tx, source, target);
    if (target.exists() && DataTypes.isLinked(target.header()))
      target.write(DataTypes.of(target.header()).unlinked(target.header()));
    EventKind.GENERIC.tell(tx, "copy_to", to);
    return RespReply.integer(1);
  }

  private static RespReply move(Tx tx, Args args) {
    int db = database(args, 2);
    if (db == args.db()) throw SAME;
    KeyEntry source = KeyEntry.of(tx, args.key(1));
    if (!source.exists()) return RespReply.integer(0);
    KeyEntry target = KeyEntry.of(tx, args.key(1, db));
    if (target.exists()) return RespReply.integer(0);
    transfer(tx, source, target, "move_from", "move_to");
    return RespReply.integer(1);
  }

  private static int database(Args args, int at) {
    long number = Parse.within(args.integer(at), Integer.MIN_VALUE, Integer.MAX_VALUE, NOT_AN_INT);
    return args.stored((int) Parse.within(number, 0, args.databaseCount() - 1, CommandError.NO_DATABASE));
  }
}
