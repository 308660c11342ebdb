package io.vertikv.tikv.gc;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.AddressedCall;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.RegionSender;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tikv.call.TikvMethod;
import io.vertikv.tikv.mvcc.TxnRows;
import io.vertikv.tikv.percolator.TxnMethods;
import io.vertikv.txn.Direction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads the newest state of TiDB's keys, outside of any transaction. For the sender's loop. */
public record TidbKeys(RegionSender sender, Consumer<CallResult> failed) {
  private static final TikvMethod GET = method("KvGet");
  private static final TikvMethod SCAN = method("KvScan");
  private static final long NEWEST = Long.MAX_VALUE;
  // KvScan's fields
  private static final int LIMIT = 3;
  private static final int VERSION = 4;
  private static final int PAIRS = 2;

  private static TikvMethod method(String name) {
    return TxnMethods.TABLE.stream().filter(each -> each.name().equals(name)).findAny().orElseThrow();
  }

  /** @param kind 's' for one value, 'h' for the prefix of a hash's fields */
  public static byte[] meta(String name, char kind) {
    return new ByteWriter().u8('m').raw(TikvApi.TXN.encodeBound(name.getBytes(StandardCharsets.US_ASCII))).u64(kind)
        .toByteArray();
  }

  /** The prefix of a table's rows. */
  public static byte[] rowsOf(long table) {
    return new ByteWriter().u8('t').u64(table ^ Long.MIN_VALUE).u8('_').u8('r').toByteArray();
  }

  /** Whether the value of this name exists, or is being written. */
  public void has(String name, Consumer<Boolean> then) {
    int keyField = 2;
    int version = 3;
    int notFound = 4;
    byte[] key = meta(name, 's');
    sender.send(
        AddressedCall.at(TxnRows.KEYS.place(key), GET, new ProtoWriter().bytes(keyField, key).number(version, NEWEST)),
        CallResult.then(failed, response -> then.accept(!response.flag(notFound))));
  }

  /** The first key with a value or a lock; empty: there is none. @param rows within one region */
  public void firstKey(KeyRange rows, Direction direction, Consumer<byte[]> then) {
    int keysOnly = 5;
    int reverse = 6;
    int key = 2;
    ProtoWriter scan = new ProtoWriter().number(LIMIT, 1).number(VERSION, NEWEST).flag(keysOnly, true)
        .flag(reverse, direction == Direction.BACKWARD);
    sender.send(AddressedCall.within(rows, SCAN, scan),
        CallResult.then(failed, page -> then.accept(page.message(PAIRS).bytes(key))));
  }

  /** The first values under one of the prefixes above. That of a locked key is empty. */
  public void values(byte[] prefix, int count, Consumer<List<String>> then) {
    int value = 3;
    byte[] end = KeyRange.successorOfPrefix(prefix);
    List<String> found = new ArrayList<>();
    RangeCalls.walk(sender, TxnRows.KEYS.range(prefix, end), part -> {
      ProtoWriter scan = new ProtoWriter().number(LIMIT, count - found.size()).number(VERSION, NEWEST);
      return sender.call(AddressedCall.within(part, SCAN, scan)).map(page -> {
        found.addAll(page.messages(PAIRS, pair -> pair.text(value)));
        return page;
      });
    }).start(_ -> then.accept(found), failed);
  }
}
