package io.vertikv.proof.tikvport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.embedded.Vertikv;
import io.vertikv.embedded.VertikvOptions;
import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.run.Poll;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The calls of TiDB that need a whole node. */
@Timeout(120)
class TidbCallsTest {
  private static Vertikv node;
  private final GrpcWire wire = new GrpcWire(node.vertx(), node.tikvAddress());
  private final AdminPort admin = new AdminPort(node.adminPort());

  /** No round of the node's collector may advance the safe point. */
  @BeforeAll
  static void start() { node = Vertikv.start(VertikvOptions.defaults().withTikv().with("tikv.gc-life-time", "24h")); }

  @AfterAll
  static void stop() { node.close(); }

  @AfterEach
  void disconnect() {
    wire.close();
    admin.close();
  }

  private ProtoMessage pd(String method, ProtoWriter request) { return wire.call("pdpb.PD/" + method, request); }

  private ProtoMessage advanceWith(String server, String startTs) {
    wire.call("etcdserverpb.KV/Put", new ProtoWriter().text(1, "/tidb/server/minstartts/" + server).text(2, startTs));
    return pd("AdvanceTxnSafePoint", new ProtoWriter().number(3, 500));
  }

  private static String error(ProtoMessage response) { return response.message(1).message(2).text(2); }

  @Test
  void theSafePointStopsAtTheOldestTransactionOfAllServers() {
    assertEquals("an open transaction of TiDB", advanceWith("b", "90").text(4));
    assertEquals(90, advanceWith("a", "200").number(3));
    assertTrue(error(advanceWith("b", "x")).endsWith("holds no timestamp"));
    assertEquals(200, advanceWith("b", "600").number(3));
    assertEquals(500, advanceWith("a", "600").number(3));

    ProtoWriter key = new ProtoWriter().text(1, "/tidb/store/gcworker/saved_safe_point");
    wire.call("etcdserverpb.KV/Put", new ProtoWriter().fieldsOf(key.toMessage()).text(2, "900"));
    assertEquals("600", wire.call("etcdserverpb.KV/Range", key).message(2).text(5));
    assertEquals(600, pd("UpdateGCSafePoint", new ProtoWriter().number(2, 900)).number(2));
    assertEquals(600,
        pd("UpdateServiceGCSafePoint", new ProtoWriter().text(2, "gc_worker").number(3, 1).number(4, 900)).number(4));
    assertTrue(error(pd("UpdateGCSafePoint", new ProtoWriter().number(2, 1L << 62))).endsWith("in the future"));
  }

  @Test
  void theExternalTimestampNeitherFallsNorLiesInTheFuture() {
    assertEquals(0, pd("GetExternalTimestamp", new ProtoWriter()).number(2));
    assertEquals(List.of("", "", "the external timestamp cannot decrease", "the external timestamp lies in the future"),
        Stream.of(9, 10, 9, -1).map(ts -> error(pd("SetExternalTimestamp", new ProtoWriter().number(2, ts)))).toList());
    assertEquals(10, pd("GetExternalTimestamp", new ProtoWriter()).number(2));
  }

  @Test
  void theGlobalConfigIsInEtcd() {
    pd("StoreGlobalConfig", new ProtoWriter().message(1, new ProtoWriter().text(1, "source_id").text(2, "7")));
    assertEquals("7",
        wire.call("etcdserverpb.KV/Range", new ProtoWriter().text(1, "/global/config/source_id")).message(2).text(5));
  }

  @Test
  void anImportIsRefusedAndTheOperatorIsTold() throws Exception {
    assertTrue(wire.open("import_sstpb.ImportSST/MultiIngest").send(new ProtoWriter()).status().contains("setup.sql"));
    assertTrue(Poll.until(Duration.ofSeconds(30), 10,
        () -> admin.figure("vertikv_store_condition{condition=\"tidb-setup-missing\"}") == 1));
  }

  /** At one split a second, the later calls would miss their deadline. */
  @Test
  @Tag("slow")
  void manyTablesSplitAtOnceAndTheirEmptyRegionsMergeAgain() throws Exception {
    List<GrpcWire.OpenCall> calls = IntStream.range(100, 130)
        .mapToObj(table -> wire.open("tikvpb.Tikv/SplitRegion").send(new ProtoWriter().text(3, "t" + table)).end())
        .toList();
    assertEquals(30, calls.stream().map(call -> call.next().message(3).number(1)).distinct().count());
    admin.change("config?merge-after-millis=0");
    assertTrue(
        Poll.until(Duration.ofSeconds(90), 100, () -> pd("ScanRegions", new ProtoWriter()).byteStrings(2).size() == 1));
  }
}
