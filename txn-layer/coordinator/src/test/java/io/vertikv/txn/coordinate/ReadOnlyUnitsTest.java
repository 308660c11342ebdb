package io.vertikv.txn.coordinate;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.coordinate.gather.GatheredTx;
import io.vertikv.txn.region.SingleKeys;
import org.junit.jupiter.api.Test;

class ReadOnlyUnitsTest {
  @Test
  void theUnitsThatWereReadLongestAgoAreForgotten() {
    GatheredTx tx = new GatheredTx(new SingleKeys(), SharedSettings.NONE, 0, 0, ClusterVersion.newest());
    for (int i = 0; i <= 4_096; i++) {
      tx.access().assumeAbsent(Bytes.utf8("k" + i));
      assertNull(tx.get(Bytes.utf8("k" + i).array()));
    }
    ReadOnlyUnits units = new ReadOnlyUnits();
    units.learnFrom(tx.known().touched());
    assertFalse(units.contains(Bytes.utf8("k0")));
    assertTrue(units.contains(Bytes.utf8("k1")));
  }
}
