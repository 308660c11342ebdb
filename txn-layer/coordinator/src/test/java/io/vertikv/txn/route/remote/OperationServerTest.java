package io.vertikv.txn.route.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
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

  @Test
  void ordersWhoseHashesAreEqualStayApart() {
    StreamOrders orders = new StreamOrders(10, () -> true);
    StreamOrder order = orders.of(1, 0, 0);
    orders.of(0, 1, 0);
    orders.of(1, (1L << 32) - 1, 0);
    assertEquals(3, orders.count());
    assertSame(order, orders.of(1, 0, 0));
  }
}
