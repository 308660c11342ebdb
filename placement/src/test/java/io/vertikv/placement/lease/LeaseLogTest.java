package io.vertikv.placement.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaseLogTest {
  private static final StoredLeases NEXT = new StoredLeases(new LeaseNotice(7, 1), Bytes.utf8("next"));

  private final List<Boolean> outcomes = new ArrayList<>();
  private boolean logTakes;
  private final LeaseLog leases = new LeaseLog(StoredLeases.NONE, _ -> logTakes);

  @Test
  void aChangeThatTheLogDoesNotTakeFailsAtOnceAndDoesNotBlockTheNext() {
    leases.replace(NEXT, outcomes::add);
    assertEquals(List.of(false), outcomes);
    logTakes = true;
    leases.replace(NEXT, outcomes::add);
    leases.applied(NEXT, true);
    leases.answerApplied();
    assertEquals(List.of(false, true), outcomes);
  }

  @Test
  void aSecondChangeCannotDisplaceTheOneUnderWay() {
    logTakes = true;
    leases.replace(NEXT, outcomes::add);
    assertThrows(IllegalStateException.class, () -> leases.replace(StoredLeases.NONE, outcomes::add));
    leases.applied(NEXT, true);
    leases.answerApplied();
    assertEquals(List.of(true), outcomes);
  }
}
