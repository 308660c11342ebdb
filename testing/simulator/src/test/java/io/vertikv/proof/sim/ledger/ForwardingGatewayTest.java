package io.vertikv.proof.sim.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.txn.region.RegionGateway;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ForwardingGatewayTest {
  @Test
  void noMethodIsLeftToTheInterface() {
    assertEquals(List.of(), Stream.of(ForwardingGateway.class.getMethods())
        .filter(method -> method.getDeclaringClass().equals(RegionGateway.class)).map(Method::getName).toList());
  }
}
