package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The blob files have 100 GiB. */
class BlobCollectionTest {
  private static final long GIB = 1 << 30;

  private final BlobCollection collection = new BlobCollection(RocksConfig.defaults(RocksConfig.MEMORY_BYTES_MIN));

  private static TableList tables(int garbageGib, boolean complete) {
    BlobSample.Builder live = new BlobSample.Builder();
    live.add(new byte[]{'a'}, 1, 1, (100 - garbageGib) * GIB);
    LiveTable table = new LiveTable("/000007.sst", 1, 1 << 20, new byte[]{'a'}, new byte[]{'z'}, 1, 1, 0, live.build());
    return new TableList(List.of(table), 1000, 100 * GIB, complete);
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      # garbage GiB, free GiB, share in force, share
      20, 300, 0,     0
      20, 300, 0.25,  0.25
      17, 300, 0.25,  0
      # The garbage exceeds the free space.
      4,  3,   0,     0
      6,  3,   0,     0.01
      4,  3,   0.01,  0.01
      1,  0,   0.01,  0
      # A pass is changed only if it is far from what fits.
      30, 60,  0.25,  0.25
      30, 30,  0.25,  0.1
      30, 60,  0.05,  0.2
      """)
  void theShareFollowsTheGarbageAndTheFreeSpace(int garbageGib, int freeGib, double present, double share) {
    assertEquals(share, collection.share(tables(garbageGib, true), freeGib * GIB, present), 1e-9);
  }

  @Test
  void anIncompleteListChangesNothingForAWhileAndThenEndsTheCollection() {
    for (int look = 1; look < 60; look++) assertEquals(0.1, collection.share(tables(50, false), 300 * GIB, 0.1));
    assertEquals(0, collection.share(tables(50, false), 300 * GIB, 0.1));
    assertEquals(0.25, collection.share(tables(50, true), 300 * GIB, 0));
  }
}
