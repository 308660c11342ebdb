package io.vertikv.txn.coordinate.gather;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.ReadUnits;
import java.util.List;
import org.junit.jupiter.api.Test;

class GatheredTxTest {
  private static final byte[] UNIT = {'a'};
  private static final long DELETED_TS = 7;

  private final GatheredTx tx = new GatheredTx(null, SharedSettings.NONE, 0, 0, ClusterVersion.newest());

  /** What a region answers of a unit that is not there. */
  private static ReadUnits absent(long commitTs, boolean withRows) {
    ReadUnits reading = new ReadUnits(new TransactionId(1, 1),
        List.of(withRows ? ReadUnits.Wanted.whole(UNIT, new byte[]{'b'}) : ReadUnits.Wanted.first(UNIT)));
    ByteWriter outcome = new ByteWriter().u64(0).u64(0).u8(0).u8(withRows ? 2 : 0).u64(commitTs);
    reading.readOutcome(new ByteReader((withRows ? outcome.varint(0) : outcome).toByteArray()));
    return reading;
  }

  @Test
  void aWorkerThatDoesNotKnowWhenAKeyWasDeletedTellsOfNoChange() {
    assertTrue(tx.known().learn(absent(DELETED_TS, false), false));
    assertTrue(tx.known().learn(absent(0, true), false));
    assertTrue(tx.known().learn(absent(DELETED_TS, false), false));
  }

  @Test
  void aKeyThatWasMadeAndDeletedMeanwhileIsNoticedAtTheEnd() {
    assertTrue(tx.known().learn(absent(DELETED_TS, false), false));
    assertTrue(tx.known().learn(absent(0, true), false));
    assertFalse(tx.known().learn(absent(DELETED_TS + 1, false), false));
  }
}
