package io.vertikv.txn.route.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.LocalReplica;
import io.vertikv.txn.route.RouteConfig;
import io.vertikv.txn.route.wire.WaitRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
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

  /** An operation of a client would be refused while a script is busy with its key. */
  @Test
  void aWaitHasAllTraitsOfItsOperationButThatOfAClient() {
    final class Pop extends TestOperation implements WaitingOperation {
      private final Waiter place = new Waiter();

      Pop() { super(Mode.WRITE, null, _ -> "OK"); }

      @Override
      public Waiter waiter() { return place; }

      @Override
      public boolean is(OperationTrait trait) {
        return trait == OperationTrait.OF_CLIENT || trait == OperationTrait.MAY_COMPUTE_MUCH;
      }
    }
    List<RegionOperation> served = new ArrayList<>();
    RegionGateway region = new RegionGateway() {
      @Override
      public void submit(RegionOperation operation) { served.add(operation); }

      @Override
      public void flush() {}
    };
    new WaitServer(_ -> new Pop()).asked(2, WaitRequest.decode(WaitRequest.wait(1, 7, 1, new byte[1])),
        new LocalReplica(1, 1, null, region, null, null, null), _ -> {});

    assertEquals(List.of(OperationTrait.MAY_COMPUTE_MUCH),
        Stream.of(OperationTrait.values()).filter(served.getFirst()::is).toList());
  }
}
