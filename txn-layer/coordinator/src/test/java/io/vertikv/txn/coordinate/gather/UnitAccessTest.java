package io.vertikv.txn.coordinate.gather;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.region.SingleKeys;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Blind runs, which assume that the units "a" and "z" are absent, and write "a". */
class UnitAccessTest {
  private static final SingleKeys UNITS = new SingleKeys();

  private final GatheredTx tx = new GatheredTx(UNITS, SharedSettings.NONE, 1_000, 1, ClusterVersion.newest());

  private void begin() {
    for (String unit : List.of("a", "z")) tx.access().assumeAbsent(Bytes.utf8(unit));
    tx.begin();
    tx.beginMember(1);
  }

  private boolean mayCommitAfter(Consumer<GatheredTx> rest) {
    begin();
    tx.put(bytes("a"), bytes("1"));
    rest.accept(tx);
    tx.endMember();
    return tx.access().onlyWrotePlainValues(tx);
  }

  @Test
  void plainValuesAreCommittedWithoutAReading() {
    assertTrue(mayCommitAfter(run -> run.put(bytes("z"), bytes("1"))));
  }

  static List<Named<Consumer<GatheredTx>>> runsThatDependOnOldValues() {
    return List.of(Named.of("a value with a TTL", run -> run.put(bytes("z"), bytes("!1"))),
        Named.of("a deletion", run -> run.delete(bytes("z"))),
        Named.of("a further row", run -> run.put(UNITS.record(bytes("z"), bytes("row")), bytes("1"))),
        Named.of("a reminder", run -> run.remind(bytes("a"), 0, 5_000)),
        Named.of("a notification", run -> run.afterCommit(() -> {})),
        Named.of("a unique id", run -> assertTrue(run.uniqueId() > 0)),
        Named.of("a read", run -> assertNull(run.get(bytes("z")))));
  }

  @ParameterizedTest
  @MethodSource("runsThatDependOnOldValues")
  void anythingElseNeedsAReading(Consumer<GatheredTx> rest) { assertFalse(mayCommitAfter(rest)); }

  @Test
  void aRunThatHasWrittenNothingNeedsAReading() {
    begin();
    tx.endMember();
    assertFalse(tx.access().onlyWrotePlainValues(tx));
  }
}
