package io.vertikv.tikv.percolator;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.AddressedCall;
import io.vertikv.tikv.call.CallLimits;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.RegionCall;
import io.vertikv.tikv.call.RegionSender;
import io.vertikv.tikv.call.TikvMethod;
import io.vertikv.tikv.mvcc.KeyLock;
import io.vertikv.tikv.mvcc.TxnRows;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** Lists a region's locks from its reminders and its unapplied rows, without reading its other data. */
public final class LockScan {
  private static final int MAX_VERSION = 2;
  private static final int START_KEY = 3;
  private static final int LIMIT = 4;
  private static final int END_KEY = 5;
  private static final int LOCKS = 3;
  private static final int NEXT_KEY = 10_000;
  private static final int PAGE_BYTES_MAX = 128 << 10;

  private static final TikvMethod PAGE = TikvMethod.step("ListLocks", 1, request -> of(request, PAGE_BYTES_MAX));
  public static final List<TikvMethod> STEPS = List.of(PAGE);

  private LockScan() {}

  static RegionCall ofClient(ProtoMessage request) { return of(request, Integer.MAX_VALUE); }

  private static RegionCall of(ProtoMessage request, int bytesMax) {
    long maxTs = ClientTimestamps.capped(request, MAX_VERSION);
    long limit = request.flag(LIMIT) ? ClientTimestamps.capped(request, LIMIT) : Long.MAX_VALUE;
    KeyRange wanted = TxnRows.KEYS.range(request.bytes(START_KEY), request.bytes(END_KEY));
    return new TxnCall(Mode.READ, List.of(), (tx, bounds) -> {
      // A worker has a snapshot, in which no reminder is being moved.
      tx.execution().takeTime();
      KeyRange range = wanted.intersect(bounds);
      ProtoWriter response = new ProtoWriter();
      if (range.isEmpty()) return response;
      try (Cursor listed = listed(tx, range)) {
        for (long found = 0; found < limit && listed.next();) {
          byte[] row = listed.key();
          if (!range.contains(row)) break;
          if (response.length() >= bytesMax) return response.bytes(NEXT_KEY, TxnRows.KEYS.keyOf(row));
          KeyLock lock = KeyLock.decode(tx.get(row));
          if (lock == null || lock.startTs() > maxTs) continue;
          CallLimits.add(tx, response, LOCKS, LockInfo.of(TxnRows.KEYS.keyOf(row), lock, lock.ttlMillis()));
          found++;
        }
      }
      return response;
    });
  }

  /** The lock rows from the start of a range on, and some that are gone. Only on a worker. */
  public static Cursor listed(Tx tx, KeyRange range) {
    List<OverlayCursor.Entry> unapplied = LeaderDuties.of(tx).unappliedIn(range).stream()
        .filter(row -> TxnRows.kindOf(row) == TxnRows.LOCK).map(row -> new OverlayCursor.Entry(row, row)).toList();
    return new OverlayCursor(unapplied, tx.region().due(TxnRows.LOCKS, range.start(), TxnRows.LOCKS),
        Direction.FORWARD);
  }

  /**
   * Goes through the locks of the transactions that began up to a timestamp.
   *
   * @param done told an empty response after the last page, or the failure to read one
   * @param each gets a page of {@link LockInfo}s, and the task that goes on
   */
  public static void eachPage(RegionSender sender, KeyRange bounds, long maxTs, Consumer<CallResult> done,
      BiConsumer<List<ProtoMessage>, Runnable> each) {
    AddressedCall first = AddressedCall.within(bounds, PAGE, new ProtoWriter().number(MAX_VERSION, maxTs));
    sender.send(first, pages(sender, first, done, each));
  }

  private static Consumer<CallResult> pages(RegionSender sender, AddressedCall first, Consumer<CallResult> done,
      BiConsumer<List<ProtoMessage>, Runnable> each) {
    return CallResult.then(done, page -> each.accept(page.messages(LOCKS, Function.identity()), () -> {
      ProtoWriter rest = new ProtoWriter().fieldsOf(first.request()).bytes(START_KEY, page.bytes(NEXT_KEY));
      if (page.has(NEXT_KEY)) sender.send(first.with(PAGE, rest), pages(sender, first, done, each));
      else done.accept(CallResult.of(new ProtoWriter()));
    }));
  }
}
