package io.vertikv.resp.evict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.raft.membership.Membership;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.Removals;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.set.RedisSet;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.journal.RegionView;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LiveSizeTest {
  private static final Key SWEPT = new Key(0, new byte[]{'s'});

  private final MemoryTx tx = new MemoryTx();

  @Test
  void aSweepLeavesOnlyItsOwnValueOutOfTheProvenSize() {
    fill(new Key(0, new byte[]{'k'}));
    long others = leastBytes(List.of());
    fill(SWEPT);
    Header header = Header.decode(tx.get(SWEPT.header()));
    byte[] task = RedisKeys.elements(SWEPT, header.generation()).start();
    assertTrue(leastBytes(List.of()) > 3 * others / 2);
    assertEquals(others + LiveSize.rowBytes(SWEPT.header(), header.bytes()),
        leastBytes(List.of(new Batch.Reminder(task, 0, Removals.DUE_MILLIS))));
  }

  @Test
  void onlyValuesWithPartsMayHideRowsAndOnlyUntilTheTasksWereRead() {
    LiveSize size = new LiveSize();
    size.count(view(List.of()));
    assertFalse(size.mayHideRows());
    fill(SWEPT);
    size.count(view(List.of()));
    assertTrue(size.mayHideRows());
    byte[] task = RedisKeys.elements(SWEPT, Header.decode(tx.get(SWEPT.header())).generation()).start();
    size.leastBytes(view(List.of(new Batch.Reminder(task, 0, Removals.DUE_MILLIS))));
    assertTrue(size.mayHideRows());
    size.leastBytes(view(List.of()));
    assertFalse(size.mayHideRows());
  }

  private void fill(Key key) {
    RedisSet.replace(tx, key,
        IntStream.range(0, 1000).mapToObj(i -> Slice.of(Bytes.utf8("member " + i).array())).toList());
  }

  private RegionView view(List<Batch.Reminder> tasks) {
    List<OverlayCursor.Entry> rows = tx.data().entrySet().stream()
        .map(row -> new OverlayCursor.Entry(row.getKey(), row.getValue())).toList();
    return new RegionView(new Region(2, KeyRange.ALL, RegionEpoch.FIRST, Membership.UNINITIALISED),
        empty(EngineSnapshot.class), rows, tasks);
  }

  private long leastBytes(List<Batch.Reminder> tasks) {
    RegionView view = view(tasks);
    LiveSize size = new LiveSize();
    size.count(view);
    size.advance(view, view, new TreeMap<>());
    return size.leastBytes(view);
  }

  /** A snapshot or a cursor without entries. */
  private static <T> T empty(Class<T> type) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{type}, (_, method, _) -> {
      if (method.getReturnType() == EngineCursor.class) return empty(EngineCursor.class);
      return method.getReturnType() == boolean.class ? false : null;
    }));
  }
}
