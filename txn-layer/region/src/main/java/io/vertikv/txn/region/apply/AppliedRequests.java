package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.batch.RequestGroup;
import io.vertikv.txn.region.once.RequestCodec;
import io.vertikv.txn.region.once.RequestWindow;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * Stores the requests of applied entries with their outcomes, so that a request that is sent again is not run again. An entry with requests
 * gets one record, which is deleted when the entry leaves the {@link RequestWindow}. Belongs to the apply thread, except for {@link #take}.
 */
final class AppliedRequests {
  /**
   * Fewer records are deleted one by one. After each deleted range, RocksDB's next read sorts all deleted ranges of the memtable,
   * and a thousand regions with few writes each would add thousands.
   */
  private static final int RANGE_RECORDS_MIN = 256;

  private final long region;
  private final RequestWindow window;
  /** Applied, and not yet taken by the region's loop. Entries without requests are included, because their clock ages the loop's window. */
  private final Queue<RequestWindow.Entry> untaken = new ConcurrentLinkedQueue<>();
  private final ByteWriter recordHead = new ByteWriter(16);
  private boolean floorsChanged;

  AppliedRequests(long region, RequestWindow window) {
    this.region = region;
    this.window = window;
  }

  RequestWindow window() { return window; }

  /** Call it for every write, also for one without requests. @param encoded the groups as the entry has them */
  void add(long index, long clockMillis, List<RequestGroup> groups, Span encoded, EngineBatch out) {
    int bytes = groups.isEmpty() ? 0 : putRecord(index, clockMillis, encoded, out);
    RequestWindow.Entry entry = new RequestWindow.Entry(index, clockMillis, groups, bytes);
    untaken.add(entry);
    List<RequestWindow.Entry> forgotten = window.next(entry);
    if (forgotten.isEmpty()) return;
    floorsChanged = true;
    deleteRecords(forgotten, out);
  }

  /** Returns the size of the key and the record. */
  private int putRecord(long index, long clockMillis, Span encoded, EngineBatch out) {
    byte[] key = RegionKeys.requests(region, index);
    recordHead.clear();
    RequestCodec.recordHead(clockMillis, recordHead);
    out.put(Family.META, Span.whole(key), recordHead, encoded);
    return key.length + recordHead.length() + encoded.length();
  }

  private void deleteRecords(List<RequestWindow.Entry> entries, EngineBatch out) {
    if (entries.size() < RANGE_RECORDS_MIN) {
      for (RequestWindow.Entry each : entries) out.delete(Family.META, RegionKeys.requests(region, each.index()));
    } else {
      out.deleteRange(Family.META, new KeyRange(RegionKeys.requests(region, entries.getFirst().index()),
          RegionKeys.requests(region, entries.getLast().index() + 1)));
    }
  }

  /** After a run of entries: stores the window's floors if they have changed. */
  void finish(EngineBatch out) {
    if (floorsChanged) out.put(Family.META, RegionKeys.floors(region), RequestCodec.floors(window));
    floorsChanged = false;
  }

  /** On the region's loop. */
  void take(long upToIndex, Consumer<RequestWindow.Entry> each) {
    for (RequestWindow.Entry next = untaken.peek(); next != null && next.index() <= upToIndex; next = untaken.peek()) {
      untaken.remove();
      each.accept(next);
    }
  }
}
