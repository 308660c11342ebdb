package io.vertikv.tikv.keyspace;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.tikv.mvcc.KeyVersion;
import io.vertikv.tikv.mvcc.TxnRows;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import io.vertikv.txn.ordered.RowQuery;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The commands on a range of keys. As those of raw keys, each covers what one region has of it, and names the key to go on from. */
final class TikvRangeCommands {
  private static final int COUNT_DEFAULT = 100;
  private static final int COUNT_MAX = 10_000;
  /** After so many rows of one key, a new cursor is cheaper than further steps. */
  private static final int STEPS_PER_KEY_MAX = 16;

  private final List<RespReply> found = new ArrayList<>();
  private long keysLeft = COUNT_DEFAULT;
  private boolean keysOnly;
  private boolean withAbsent;
  private long rows;
  private long bytes;
  /** The first key of the next page; null: this one has room. */
  private byte[] next;

  private TikvRangeCommands(Args args) {
    for (int at = 3; at < args.count(); at++) {
      if (args.is(at, "KEYSONLY")) keysOnly = true;
      else if (args.is(at, "WITHABSENT")) withAbsent = true;
      else if (!args.is(at, "COUNT") || ++at == args.count()) throw CommandError.SYNTAX;
      else keysLeft = Math.min(COUNT_MAX, Parse.atLeastOne(args, at, Parse.MUST_BE_POSITIVE));
    }
  }

  static RespReply scan(Tx tx, Args args) {
    TikvRangeCommands page = new TikvRangeCommands(args);
    KeyRange named = rowsOf(tx, args);
    KeyRange here = named.intersect(tx.region().range());
    for (byte[] from = here.start(); from != null && here.contains(from);)
      from = page.read(tx, new KeyRange(from, here.end()));
    return RespReply.array(RespReply.bulk(page.next != null ? page.next : inNextRegion(tx, named)),
        RespReply.array(page.found));
  }

  /** The reminders of the deleted rows stay until the collector meets them. */
  static RespReply deleteRange(Tx tx, Args args) {
    KeyRange named = rowsOf(tx, args);
    if (!named.isEmpty()) tx.region().deleteRange(named);
    return RespReply.bulk(inNextRegion(tx, named));
  }

  private static KeyRange rowsOf(Tx tx, Args args) {
    KeyRange named = TxnRows.KEYS.range(args.bytes(1), args.bytes(2));
    if (tx.region().range().contains(named.start())) return named;
    // At a leader this read sends the command to the right region.
    tx.get(named.start());
    throw new CommandError("ERR a range of tikv keys cannot be used in a transaction");
  }

  private static byte[] inNextRegion(Tx tx, KeyRange named) {
    byte[] end = tx.region().range().end();
    return named.contains(end) ? TxnRows.KEYS.keyOf(end) : null;
  }

  /** Returns where to go on after a key with many rows; null: the page is complete. */
  private byte[] read(Tx tx, KeyRange range) {
    byte[] afterKey = range.start();
    int steps = 0;
    try (Cursor cursor = tx.scan(range, Direction.FORWARD)) {
      for (; cursor.next(); rows++) {
        byte[] row = cursor.key();
        if (Arrays.compareUnsigned(row, afterKey) < 0) {
          if (++steps == STEPS_PER_KEY_MAX) return afterKey;
        } else if (keysLeft == 0 || rows >= RowQuery.PAGE_WORK_MAX || bytes > RowQuery.PAGE_BYTES_MAX) {
          next = TxnRows.KEYS.keyOf(row);
          return null;
        } else if (RowCommands.isOfKey(row)) {
          add(TxnRows.KEYS.keyOf(row), TxnRows.kindOf(row) == TxnRows.HEAD ? KeyVersion.decode(cursor.value()).value() : null);
          afterKey = TxnRows.KEYS.endOf(TxnRows.KEYS.startOf(row));
          steps = 0;
        }
      }
    }
    return null;
  }

  /** @param value null: the key is deleted, or has no version yet */
  private void add(byte[] key, Span value) {
    if (value == null && !withAbsent) return;
    keysLeft--;
    bytes += key.length + (value == null ? 0 : value.length());
    found.add(RespReply.bulk(key));
    if (!keysOnly) found.add(value == null ? RespReply.NIL : new RespReply.Bulk(value.bytes(), value.at(), value.length()));
  }
}
