package io.vertikv.txn.region.cache;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.KeyUsage;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import io.vertikv.txn.mvcc.Versioned;
import io.vertikv.txn.region.DirectRead;
import io.vertikv.txn.region.RegionTraffic;
import io.vertikv.txn.region.TestDirectRead;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.direct.DirectReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Direct reads of a pipeline of "a", "b" and "c", of which the first has been answered and has announced the others. */
class PipelinedReadsTest {
  private static final int CACHE_BYTES = 8 << 20;
  private static final byte[] A = bytes("a");
  private static final byte[] B = bytes("b");
  private static final byte[] C = bytes("c");
  private static final byte[] ELSEWHERE = bytes("of another store");

  private final KeyTable table = new KeyTable(new CacheBudget(CACHE_BYTES), 1, new UnappliedBatches());
  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final SharedRows.Region region = new SharedRows.Region(KeyRange.ALL, SharedSettings.NONE, KeyUsage.NONE,
      new RegionTraffic(new SplittableRandom(1)), _ -> true);
  private final List<String> lookedUp = new ArrayList<>();
  private final DirectReader reader = new DirectReader(loop, key -> {
    lookedUp.add(text(key));
    return Arrays.equals(key, ELSEWHERE) ? null : table.shared();
  }, new SplittableRandom(1));

  @BeforeEach
  void readFirst() {
    // Only a large cache loads rows ahead.
    table.resized(CACHE_BYTES / 2);
    for (byte[] key : List.of(A, B, C)) write(key, text(key) + "1");
    assertEquals("a1", read(A, B, C));
  }

  private void write(byte[] key, String value) {
    table.replace(key, new Versioned(bytes(value), 1));
    table.shared().open(region, false, false, 0);
  }

  /** Null: it is not answered. */
  private String read(byte[] key, byte[]... upcoming) {
    String[] value = new String[1];
    return reader.read(new DirectRead() {
      @Override
      public int keyCount() { return 1; }

      @Override
      public byte[] key(int index) { return key; }

      @Override
      public List<byte[]> upcomingKeys() { return List.of(upcoming); }

      @Override
      public long beganNanos() { return loop.nanoTime(); }

      @Override
      public long run(Tx tx) {
        value[0] = text(tx.get(key));
        return 0;
      }
    }) ? value[0] : null;
  }

  @Test
  void theRegionOfEachKeyIsLookedUpOnce() {
    assertEquals(List.of("b1", "c1"), List.of(read(B), read(C)));
    assertEquals(List.of("a", "b", "c"), lookedUp);
  }

  @Test
  void anAnnouncedReadSeesALaterWrite() {
    write(B, "b2");
    assertEquals("b2", read(B));
  }

  @Test
  void anAnnouncedReadIsRefusedByATableThatHasClosed() {
    table.shared().close();
    assertNull(read(B));
  }

  @Test
  void aReadOutOfTurnGetsItsOwnRow() {
    assertEquals(List.of("c1", "a1", "b1"), List.of(read(C), read(A), read(B)));
  }

  @Test
  void forgottenReadsLookUpTheirRegionsAgain() {
    reader.forgetUpcoming();
    assertEquals("b1", read(B));
    assertEquals(List.of("a", "b", "c", "b"), lookedUp);
  }

  @Test
  void anAnnouncedKeyOfAnotherStoreIsRefusedAndTheNextOneGetsItsOwnRow() {
    assertEquals("a1", read(A, ELSEWHERE, C));
    assertNull(read(ELSEWHERE));
    assertEquals("c1", read(C));
  }

  @Test
  void aReadOfSeveralKeysTakesNoAnnouncedRow() {
    List<String> values = new ArrayList<>();
    assertTrue(TestDirectRead.run(reader, loop, tx -> Stream.of(B, A).forEach(key -> values.add(text(tx.get(key)))),
        "b", "a"));
    assertEquals(List.of("b1", "a1"), values);
  }

  @Test
  void aReadThatGoesOnToAKeyOfAnotherStoreIsRefused() {
    assertFalse(TestDirectRead.run(reader, loop, tx -> tx.get(ELSEWHERE), "a"));
  }
}
