package io.vertikv.txn.coordinate.gather;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.fail;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.action.RegionScan;
import io.vertikv.txn.TransactionId;
import org.junit.jupiter.api.Test;

class ScannedKeyspaceTest {
  private static final byte[] KEY = {'a'};
  private static final KeyRange LEFT = new KeyRange(new byte[0], new byte[]{'b'});

  private final ScannedKeyspace keyspace = new ScannedKeyspace(() -> fail("a region is missing"));

  private void learn(KeyRange region, long closedSince) {
    RegionScan scan = new RegionScan(null, new TransactionId(1, 1), new RegionScan.Query(region, false, 0, false, 0));
    scan.readOutcome(new ByteReader(new ByteWriter().u64(closedSince).u64(0).sized(region.start()).sized(region.end())
        .u64(0).sized(new byte[0]).varint(0).toByteArray()));
    keyspace.learn(scan);
  }

  @Test
  void aRegionIsUnreadUnlessTheLastRunHasCountedIt() {
    learn(KeyRange.ALL, 7);
    keyspace.count(0);
    keyspace.all();
    assertNull(keyspace.unread(KEY, 7));
    keyspace.begin();
    keyspace.all();
    assertEquals(KeyRange.ALL, keyspace.unread(KEY, 7).range);
  }

  @Test
  void aMergedRegionDoesNotPassForItsLeftPart() {
    learn(LEFT, 7);
    assertEquals(LEFT, keyspace.unread(KEY, 7).range);
    learn(KeyRange.ALL, 8);
    assertNull(keyspace.unread(KEY, 7));
    assertEquals(KeyRange.ALL, keyspace.unread(KEY, 8).range);
  }
}
