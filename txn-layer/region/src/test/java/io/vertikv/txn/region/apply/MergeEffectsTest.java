package io.vertikv.txn.region.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.SharedSettings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MergeEffectsTest {
  private static final KeyRange BEFORE = new KeyRange(new byte[]{'m'}, new byte[]{'r'});
  private static final KeyRange RAW = new KeyRange(new byte[]{'r'}, new byte[]{'s'});
  private static final KeyRange BEHIND = new KeyRange(new byte[]{'s'}, new byte[]{'t'});

  private static AppliedState state(long settings, long floorTs) {
    AppliedState state = new AppliedState();
    state.settings = new SharedSettings(settings, Bytes.EMPTY);
    state.raiseFloors(floorTs);
    return state;
  }

  /** A region without a place for clients' keys is left out of changes of the settings, and so may have older ones. */
  @ParameterizedTest
  @CsvSource({"1, 10", "2, 10", "3, 20"})
  void aNeighbourEndsSnapshotsOfRawKeysOnlyByNewerSettings(long settingsOfNeighbour, long expectedFloorTs) {
    AppliedState neighbour = state(settingsOfNeighbour, 20);
    MergeEffects.join(neighbour, BEFORE, state(2, 10), RAW);
    assertEquals(expectedFloorTs, neighbour.rawHistoryFloor);

    AppliedState raw = state(2, 10);
    MergeEffects.join(raw, RAW, state(settingsOfNeighbour, 20), BEHIND);
    assertEquals(expectedFloorTs, raw.rawHistoryFloor);
  }
}
