package io.vertikv.txn.route.remote;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.txn.route.RouteConfig;
import org.junit.jupiter.api.Test;

class OperationServerTest {
  private static final RouteConfig.Limits LIMITS = RouteConfig.defaults().limits();

  @Test
  void aRegionThatClientsHaveFilledKeepsABoundedReserveForSmallSteps() {
    OperationServer.Load load = new OperationServer.Load();
    load.operations = LIMITS.servedOperationsMax();
    load.bytes = LIMITS.servedBytesMax();

    assertTrue(load.hasRoomFor(100, true, LIMITS));
    assertFalse(load.hasRoomFor(100, false, LIMITS));
    assertFalse(load.hasRoomFor(100_000, true, LIMITS));
    load.bytes = 2 * LIMITS.servedBytesMax();
    assertFalse(load.hasRoomFor(100, true, LIMITS));
  }
}
