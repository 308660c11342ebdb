package io.vertikv.txn.route;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.DirectRead;
import io.vertikv.txn.region.TestDirectRead;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.route.cache.RouteCache;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Direct reads through a router, on the rows of a real region. */
class DirectReadRoutesTest {
  @Test
  void aKeyIsReadDirectlyOnlyOnceItsRouteIsKnown(@TempDir Path folder) throws IOException {
    TestReplicas replicas = new TestReplicas(folder);
    TestReplica leader = replicas.leader();
    leader.run(put("a", "1"));
    Loop loop = replicas.loop;
    RegionLeader view = new RegionLeader();
    view.is(leader.store);
    LocalReplica own = new LocalReplica(TestReplicas.REGION, leader.store, loop, leader.region, null,
        leader.region.runner().sharedRows(), view);
    RouteCache routes = new RouteCache();
    Predicate<DirectRead> reader = new RegionRouter(loop, leader, _ -> own, routes, (_, _) -> {},
        RouteConfig.defaults(), new Random(1)).readerForThread(new Random(1));
    List<String> seen = new ArrayList<>();
    DirectRead read = new TestDirectRead(loop, loop.nanoTime(), tx -> seen.add(text(tx.get(bytes("a")))), List.of("a"));

    assertFalse(reader.test(read));
    routes.put(List.of(leader.region.route()));
    assertTrue(reader.test(read));
    assertEquals(List.of("1"), seen);
  }
}
