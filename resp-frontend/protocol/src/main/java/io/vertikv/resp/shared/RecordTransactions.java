package io.vertikv.resp.shared;

import io.vertikv.redis.command.Errors;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.Tx;
import io.vertikv.txn.fence.WriteFence;
import io.vertikv.txn.region.RegionGateway;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Reads and changes a record among the data, where changes from all nodes get their order. Only for its loop. */
final class RecordTransactions<T> {
  private final RecordContent<T> content;
  private final RecordAccess access;

  RecordTransactions(RecordContent<T> content, Loop loop, RegionGateway regions) {
    this.content = content;
    access = new RecordAccess(loop, regions);
  }

  void read(Consumer<RecordAccess.Outcome<T>> told) { access.run(List.of(content.key()), false, this::newest, told); }

  void change(long writer, UnaryOperator<T> change, Consumer<RecordAccess.Outcome<T>> told) {
    access.run(List.of(content.key()), true, tx -> changed(tx, writer, change), told);
  }

  /** This node's is the newer one where the region has lost its majority, and what it had. */
  private T newest(Tx tx) {
    byte[] stored = RecordAccess.get(tx, content.key());
    byte[] record = stored == null ? content.encode(content.empty()) : stored;
    T known = content.current();
    return known != null && content.number(known) >= content.numberOf(record) ? known : content.decode(record);
  }

  private T changed(Tx tx, long writer, UnaryOperator<T> change) {
    T before = newest(tx);
    if (content.followsPrimary() && !WriteFence.admits(tx, writer)) throw Errors.fencedOff(tx);
    T next = change.apply(before);
    if (content.number(next) != content.number(before)) RecordAccess.put(tx, content.key(), content.encode(next));
    return next;
  }
}
