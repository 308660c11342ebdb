package io.vertikv.resp.replay;

import io.vertikv.resp.command.Args;
import io.vertikv.resp.command.Parse;
import io.vertikv.resp.command.generic.RestoredValue;
import io.vertikv.resp.rdb.KeyPart;
import io.vertikv.resp.rdb.RdbValue;
import io.vertikv.resp.reply.CommandError;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.type.EventKind;
import io.vertikv.resp.type.Key;
import io.vertikv.resp.type.KeyEntry;
import io.vertikv.resp.type.string.RedisString;
import io.vertikv.txn.Tx;

/** RESTORE-PART: stores a {@link KeyPart}. It may be sent again when nobody knows whether it was done. */
public final class RestorePartCommand {
  private static final CommandError BAD_OFFSET = new CommandError(
      "ERR the offset must be NEW or a number that is not negative");
  private static final CommandError BAD_TIME = new CommandError("ERR invalid expire time in 'restore-part' command");

  private RestorePartCommand() {}

  public static RespReply run(Tx region, Args args) {
    Tx tx = FixedExpiry.none(region);
    long offset = args.is(2, "NEW") ? KeyPart.NEW : Parse.atLeastZero(args, 2, BAD_OFFSET);
    long expireAtMillis = Parse.atLeastZero(args, 3, BAD_TIME);
    RdbValue value = RestoredValue.decode(tx, args.bytes(4));
    Key key = args.key(1);
    if (offset == KeyPart.NEW) {
      replace(tx, key, value, expireAtMillis);
    } else {
      RestoredValue.append(tx, key, offset, value);
      finish(tx, key, expireAtMillis);
    }
    return RespReply.OK;
  }

  /** Stores the first part of a key. */
  static void replace(Tx tx, Key key, RdbValue value, long expireAtMillis) {
    KeyEntry entry = KeyEntry.of(tx, key);
    entry.remove();
    if (value instanceof RdbValue.Text(byte[] bytes) && bytes.length <= RedisString.WHOLE_BYTES_MAX) {
      // Most keys are strings, which need only this one look-up and one write.
      RedisString.of(tx, entry).set(bytes, expireAtMillis);
      finish(tx, key, 0);
    } else {
      RestoredValue.create(tx, key, value);
      finish(tx, key, expireAtMillis);
    }
  }

  private static void finish(Tx tx, Key key, long expireAtMillis) {
    if (expireAtMillis != 0) {
      KeyEntry entry = KeyEntry.of(tx, key);
      entry.write(entry.header().expiringAt(expireAtMillis));
    }
    EventKind.GENERIC.tell(tx, "restore", key);
  }
}
