package io.vertikv.tikv.gc;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.AddressedCall;
import io.vertikv.tikv.call.CallEnded;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.RegionCall;
import io.vertikv.tikv.call.RegionMessages;
import io.vertikv.tikv.call.RegionSender;
import io.vertikv.tikv.call.TikvMethod;
import io.vertikv.tikv.mvcc.TxnRows;
import io.vertikv.tikv.percolator.TxnCall;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** KvDeleteRange and UnsafeDestroyRange: all versions and locks of a range go at once, outside of any transaction. */
public final class RangeDeletion {
  private static final int START_KEY = 2;
  private static final int END_KEY = 3;
  private static final int NOTIFY_ONLY = 4;
  public static final TikvMethod METHOD = new TikvMethod("KvDeleteRange", 12, TikvMethod.ErrorField.TEXT,
      RangeDeletion::of);

  private RangeDeletion() {}

  /** An empty key is the bound of the region. */
  private static RegionCall of(ProtoMessage request) {
    byte[] start = request.bytes(START_KEY);
    byte[] end = request.bytes(END_KEY);
    if (request.flag(NOTIFY_ONLY)) return new TxnCall(Mode.READ, List.of(), (_, _) -> new ProtoWriter());
    return new TxnCall(Mode.EXCLUSIVE, List.of(), (tx, bounds) -> {
      KeyRange range = new KeyRange(start.length == 0 ? bounds.start() : TxnRows.KEYS.place(start),
          end.length == 0 ? bounds.end() : TxnRows.KEYS.place(end));
      if (range.isEmpty()) return new ProtoWriter();
      if (!bounds.contains(range))
        throw new CallEnded(RegionMessages.keyNotInRegion(bounds.contains(range.start()) ? end : start));
      tx.region().deleteRange(range);
      return new ProtoWriter();
    });
  }

  /**
   * Deletes from one key to before another, in all regions. Both are required, so that a request without fields destroys nothing.
   *
   * @param done told once, on the sender's loop. A failure on the way is undetermined
   */
  public static void delete(RegionSender sender, byte[] start, byte[] end, Consumer<CallResult> done) {
    if (start.length == 0 || Arrays.compareUnsigned(start, end) >= 0) {
      done.accept(new CallResult.Refused("UnsafeDestroyRange needs a start key, and an end key after it"));
      return;
    }
    RangeCalls.walk(sender, TxnRows.KEYS.range(start, end),
        part -> sender.call(AddressedCall.within(part, METHOD, new ProtoWriter())))
        .start(response -> done.accept(CallResult.of(new ProtoWriter().fieldsOf(response))),
            failure -> done.accept(new CallResult.Undetermined(failure.reason())));
  }
}
