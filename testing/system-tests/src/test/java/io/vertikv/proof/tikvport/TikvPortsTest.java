package io.vertikv.proof.tikvport;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.embedded.Vertikv;
import io.vertikv.embedded.VertikvOptions;
import io.vertikv.placement.time.Timestamps;
import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.run.Poll;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.CallLimits;
import io.vertikv.tikv.gc.SafePointMethods;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One node with little memory for its ports, and clients that behave badly. */
@Timeout(120)
class TikvPortsTest {
  private static final int MEMORY_BYTES = 4 << 20;
  private static final int RAW_GET = 13;
  private static final int RAW_PUT = 15;
  private static final int RAW_SCAN = 19;
  private static final int EMPTY = 255;
  private static final String HEALTH = "grpc.health.v1.Health/Check";
  private static final String ETCD_PUT = "etcdserverpb.KV/Put";
  private static final String ETCD_WATCH = "etcdserverpb.Watch/Watch";
  private static final String SAFE_POINT = "/tidb/store/gcworker/saved_safe_point";
  private static final byte[] LARGE = new byte[200_000];
  private static Vertikv node;
  private static AdminPort admin;

  private final GrpcWire raw = new GrpcWire(node.vertx(), node.tikvRawAddress());
  private final GrpcWire txn = new GrpcWire(node.vertx(), node.tikvAddress());

  @BeforeAll
  static void start() {
    node = Vertikv.start(VertikvOptions.defaults().withTikv().with("tikv.memory", Integer.toString(MEMORY_BYTES)));
    admin = new AdminPort(node.adminPort());
  }

  @AfterAll
  static void stop() {
    admin.close();
    node.close();
  }

  @AfterEach
  void everythingIsGivenBack() throws Exception {
    raw.close();
    txn.close();
    await(() -> held() == 0 && admin.figure("vertikv_tikv_connections") == 0);
  }

  private static double held() throws IOException, InterruptedException {
    return admin.figure("vertikv_memory_used_bytes{account=\"tikv\"}");
  }

  private static void await(Poll.Condition<IOException> condition) throws Exception {
    assertTrue(Poll.until(Duration.ofSeconds(30), 10, condition), "the account has " + held());
  }

  private static ProtoMessage inBatch(GrpcWire wire, int field, ProtoWriter request) {
    return wire.call(GrpcWire.BATCH, GrpcWire.batch(1, field, request)).message(1).message(field);
  }

  private void putLarge() {
    assertEquals(0, raw.call("tikvpb.Tikv/RawPut", raw.request("large").bytes(3, LARGE)).length());
  }

  @Test
  void theResponsesOfOneTurnLeaveTogether() {
    ProtoMessage all = raw.call(GrpcWire.BATCH, GrpcWire.batch(3, EMPTY, new ProtoWriter().number(1, 9)));
    assertArrayEquals(new long[]{0, 1, 2}, all.numbers(2));
    assertEquals(List.of(9L, 9L, 9L), all.messages(1, each -> each.message(EMPTY).number(1)));
    assertEquals(1, raw.call(GrpcWire.BATCH, GrpcWire.batch(1, 39, new ProtoWriter())).message(4).number(1));
  }

  @Test
  void whatAPortLacksIsRefusedByName() {
    ProtoWriter none = new ProtoWriter();
    assertEquals("VertiKV does not support coprocessor plugins (RawCoprocessor)", inBatch(txn, 34, none).text(2));
    assertEquals("VertiKV does not support pipelined transactions (KvFlush)",
        inBatch(txn, 37, none).message(2).text(3));
    assertEquals("VertiKV does not support command 999 of BatchCommands", inBatch(txn, 999, none).message(1).text(1));
    assertEquals("RawGet belongs to the raw API: connect to tikv.raw-port", inBatch(txn, RAW_GET, none).text(2));
    assertTrue(raw.call("tikvpb.Tikv/UnsafeDestroyRange", none).text(2).endsWith("connect to tikv.port"));
    assertTrue(
        raw.call("pdpb.PD/UpdateGCSafePoint", none).message(1).message(2).text(2).endsWith("connect to tikv.port"));
    assertEquals("UNIMPLEMENTED VertiKV does not support /keyspacepb.Keyspace/LoadKeyspace",
        txn.open("keyspacepb.Keyspace/LoadKeyspace").send(none).status());
  }

  @Test
  void aClientOfAnotherClusterIsRefusedAsByTikvAndPd() {
    long own = raw.call("pdpb.PD/GetMembers", new ProtoWriter()).message(1).number(1);
    ProtoWriter header = new ProtoWriter().message(1, new ProtoWriter().number(1, own + 1)).number(2, 1);
    for (String method : List.of("Tso", "GetRegion", "GetStore", "ScanRegions", "QueryRegion", "UpdateGCSafePoint"))
      assertEquals("FAILED_PRECONDITION mismatch cluster id, need " + own + " but got " + (own + 1),
          txn.open("pdpb.PD/" + method).send(header).status(), method);
    String mismatch = "INVALID_ARGUMENT the cluster id of the request does not match the TiKV cluster";
    ProtoWriter foreign = inCluster(own + 1, raw.request("foreign")).text(3, "v");
    for (String method : List.of("KvGet", "KvPrewrite", "Coprocessor", "SplitRegion", "UnsafeDestroyRange"))
      assertEquals(mismatch, txn.open("tikvpb.Tikv/" + method).send(foreign).status(), method);
    assertEquals(mismatch, raw.open("tikvpb.Tikv/RawPut").send(foreign).status());
    assertEquals(mismatch, raw.open(GrpcWire.BATCH).send(GrpcWire.batch(2, RAW_PUT, foreign)).status());
    assertTrue(inBatch(raw, RAW_GET, inCluster(own, raw.request("foreign"))).flag(4), "the key is absent");
  }

  private static ProtoWriter inCluster(long cluster, ProtoWriter request) {
    return request.message(1, new ProtoWriter().fieldsOf(request.toMessage().message(1)).number(35, cluster));
  }

  @Test
  void onlyAPlanHasItsRegionErrorInTheSecondField() {
    assertTrue(txn.call("tikvpb.Tikv/KvScan", new ProtoWriter()).has(1));
    assertTrue(txn.call("tikvpb.Tikv/Coprocessor", new ProtoWriter()).has(2));
  }

  @Test
  void callsAreCountedByMethodAndResult() throws Exception {
    raw.call("tikvpb.Tikv/RawGetKeyTTL", raw.request("k"));
    raw.call("tikvpb.Tikv/RawGetKeyTTL", new ProtoWriter());
    assertEquals(2, admin.figure("vertikv_tikv_call_seconds_count{method=\"RawGetKeyTTL\"}"));
    assertEquals(1, admin.figure("vertikv_tikv_region_errors_total{method=\"RawGetKeyTTL\"}"));
    assertEquals(1, admin.figure("vertikv_tikv_connections"));
  }

  @Test
  void etcdShowsTheSafePoint() {
    ProtoMessage now = txn.call("pdpb.PD/Tso", new ProtoWriter().number(2, 1)).message(3);
    long ts = Timestamps.of(now.number(1), (int) now.number(2));
    assertEquals(ts, txn.call("pdpb.PD/UpdateGCSafePoint", new ProtoWriter().number(2, ts)).number(2));
    for (ProtoWriter range : List.of(new ProtoWriter().text(1, SAFE_POINT),
        new ProtoWriter().text(1, "/").text(2, "\0")))
      assertEquals(Long.toString(ts), txn.call("etcdserverpb.KV/Range", range).message(2).text(5));
    assertFalse(txn.call("etcdserverpb.KV/Range", new ProtoWriter().text(1, "/tidb")).has(2));
  }

  @Test
  void etcdTakesTheSafePoint() throws Exception {
    ProtoMessage now = txn.call("pdpb.PD/Tso", new ProtoWriter().number(2, 1)).message(3);
    long ts = Timestamps.of(now.number(1), (int) now.number(2));
    String method = "etcdserverpb.KV/Put";
    ProtoWriter put = new ProtoWriter().text(1, SAFE_POINT).text(2, Long.toString(ts));
    assertTrue(raw.open(method).send(put).status().endsWith("connect to tikv.port"));
    txn.call(method, put);
    assertEquals(ts, txn.call("pdpb.PD/AdvanceGCSafePoint", new ProtoWriter().number(3, ts)).number(3));
    assertEquals(ts, txn.call("pdpb.PD/GetGCSafePoint", new ProtoWriter()).number(2));
    assertTrue(txn.open(method).send(put.text(2, Long.toString(2 * ts))).status().endsWith("lies in the future"));
    assertTrue(txn.open(method).send(put.text(2, "x")).status().endsWith("not a decimal number"));
    assertTrue(txn.open(method).send(put.number(3, 1)).status().contains("lease"));
  }

  @Test
  void theResolvedTimestampReachesAFreshOne() throws Exception {
    ProtoMessage now = txn.call("pdpb.PD/Tso", new ProtoWriter().number(2, 1)).message(3);
    long ts = Timestamps.of(now.number(1), (int) now.number(2));
    await(() -> txn.call("tikvpb.Tikv/GetStoreSafeTS", new ProtoWriter()).number(1) > ts);
    try (AdminPort pages = new AdminPort(URI.create("http://" + node.tikvAddress()).getPort())) {
      JsonObject page = new JsonObject(pages.page("/pd/api/v1/min-resolved-ts?scope=1"));
      assertTrue(page.getLong("min_resolved_ts") > ts, page::encode);
      assertEquals(page.getLong("min_resolved_ts"), page.getJsonObject("stores_min_resolved_ts").getLong("1"));
    }
  }

  @Test
  void etcdEndsALeaseAndTellsItsWatchers() {
    long lease = 7;
    ProtoWriter put = new ProtoWriter().text(1, "#leased").number(3, lease);
    String notFound = "NOT_FOUND etcdserver: requested lease not found";
    Object answer;
    // On a busy machine the lease can end before the Put.
    int attempts = 0;
    do {
      txn.call("etcdserverpb.Lease/LeaseGrant", new ProtoWriter().number(1, 1L << attempts).number(2, lease));
      answer = txn.open(ETCD_PUT).send(put).end().take();
    } while (answer.equals(notFound) && ++attempts < 5);
    long revision = assertInstanceOf(ProtoMessage.class, answer).message(1).number(3);
    GrpcWire.OpenCall watch = txn.open(ETCD_WATCH).send(watchOf("#leased", revision + 1)).end();
    assertTrue(watch.next().flag(3));
    assertEquals(1, watch.next().message(11).number(1), "a deletion");
    assertEquals(notFound, txn.open(ETCD_PUT).send(put).status());
    assertTrue(raw.open(ETCD_PUT).send(put).status().endsWith("connect to tikv.port"));
  }

  @Test
  void aWatcherThatReadsNothingHoldsLittleMemoryAndMissesNothing() throws Exception {
    int watches = 10;
    int puts = 15;
    ProtoWriter put = new ProtoWriter().text(1, "#large").bytes(2, LARGE);
    long first = txn.call(ETCD_PUT, put).message(1).number(3);
    try (GrpcWire slow = new GrpcWire(node.vertx(), node.tikvAddress())) {
      GrpcWire.OpenCall stream = slow.open(ETCD_WATCH, false);
      for (int i = 0; i < watches; i++) stream.send(watchOf("#large", first));
      await(() -> held() > LARGE.length);
      for (int i = 1; i < puts; i++) txn.call(ETCD_PUT, put);
      assertTrue(held() < MEMORY_BYTES / 2.0, "the account has " + held());
      stream.resume();
      long[] got = new long[watches];
      while (LongStream.of(got).anyMatch(count -> count < puts)) {
        ProtoMessage response = stream.next();
        for (long revision : response.messages(11, event -> event.message(2).number(3)))
          assertEquals(first + got[(int) response.number(2)]++, revision);
      }
    }
  }

  private static ProtoWriter watchOf(String key, long revision) {
    return new ProtoWriter().message(1, new ProtoWriter().text(1, key).number(3, revision));
  }

  @ParameterizedTest
  @EnumSource(value = HttpClient.Version.class, names = {"HTTP_1_1", "HTTP_2"})
  void theSamePortHasPages(HttpClient.Version version) throws Exception {
    try (HttpClient http = HttpClient.newBuilder().version(version).build()) {
      for (var page : Map.of("/config", "\"api-version\":1", "/pd/api/v1/regions", "\"count\":1", "/pd/api/v1/stores",
          node.tikvAddress(),
          "/pd/api/v1/members", node.tikvAddress(), "/pd/api/v1/health", "\"health\":true", "/other",
          "does not support GET /other").entrySet()) {
        String body = http
            .send(HttpRequest.newBuilder(URI.create("http://" + node.tikvAddress() + page.getKey())).build(),
                HttpResponse.BodyHandlers.ofString())
            .body();
        assertTrue(body.contains(page.getValue()), body);
      }
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|',
      textBlock = """
          POST  | placement-rule?partial=true | [{"rules":null},{"rules":[]}] | 200
          POST  | placement-rule              | [{"rules":[]},{"rules":[{}]}] | 400 "VertiKV does not support placement policies
          POST  | placement-rule              | [{                            | 400 "the body is not JSON
          POST  | rules/batch                 | [{"action":"del"}]            | 200
          POST  | rules/batch                 | [{"action":"add"}]            | 400 "VertiKV does not support TiFlash
          PATCH | region-label/rules          | {"sets":[],"deletes":["a"]}   | 200
          PATCH | region-label/rules          | {"sets":[{}]}                 | 400 "VertiKV does not support region labels
          GET   | region-label/rules/ids      | ["a"]                         | 200 []
          POST  | schedule                    | {}                            | 400 "VertiKV does not support POST
          """)
  void onlyAChangeThatAddsNoRuleSucceeds(String method, String page, String body, String expected) throws Exception {
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      HttpResponse<String> answer = http
          .send(HttpRequest.newBuilder(URI.create("http://" + node.tikvAddress() + "/pd/api/v1/config/" + page))
              .method(method, HttpRequest.BodyPublishers.ofString(body)).build(), HttpResponse.BodyHandlers.ofString());
      assertTrue((answer.statusCode() + " " + answer.body()).startsWith(expected), answer.body());
    }
  }

  @Test
  void aPartOfABodyCountsUntilItsConnectionEnds() throws Exception {
    try (Socket socket = new Socket("127.0.0.1", URI.create("http://" + node.tikvAddress()).getPort())) {
      socket.getOutputStream()
          .write("POST /a HTTP/1.1\r\nContent-Length: 999999\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      socket.getOutputStream().write(LARGE);
      await(() -> held() >= LARGE.length);
    }
  }

  @Test
  void messagesAreCheckedBeforeTheyAreStored() throws IOException {
    assertTrue(raw.open(HEALTH).send(GrpcWire.header(0, -1)).status()
        .startsWith("RESOURCE_EXHAUSTED a message of 4294967295"));
    assertEquals("INVALID_ARGUMENT the stream ends within a message",
        raw.open(HEALTH).send(GrpcWire.header(0, 9)).end().status());
    assertEquals("INVALID_ARGUMENT a damaged message: 0 requests have 1 ids",
        raw.open(GrpcWire.BATCH).send(new ProtoWriter().item(2, 1)).status());
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(GrpcWire.batch(1, EMPTY, new ProtoWriter().bytes(9, LARGE).number(1, 5)).toByteArray());
    }
    Buffer frame = GrpcWire.header(1, packed.size()).appendBytes(packed.toByteArray());
    assertEquals(5, raw.open(GrpcWire.BATCH).send(frame).end().next().message(1).message(EMPTY).number(1));
    int inflatedLength = frame.length() - 4;
    assertTrue(raw.open(HEALTH).send(frame.setIntLE(inflatedLength, 10)).status().contains("a damaged gzip message"));
    assertTrue(raw.open(HEALTH).send(frame.setIntLE(inflatedLength, 1 << 30)).status().contains("exceeds the limit"));
  }

  @Test
  void aPartOfARequestCountsUntilItsStreamIsCancelled() throws Exception {
    GrpcWire.OpenCall partial = txn.open(HEALTH).send(GrpcWire.header(0, MEMORY_BYTES));
    await(() -> held() >= MEMORY_BYTES);
    GrpcWire.OpenCall waiting = raw.open(HEALTH).send(new ProtoWriter().bytes(9, new byte[MEMORY_BYTES])).end();
    await(() -> held() > MEMORY_BYTES + LARGE.length);
    assertTrue(held() < 2 * MEMORY_BYTES);
    assertEquals(1, txn.call(HEALTH, new ProtoWriter()).number(1));
    putLarge();
    partial.cancel();
    assertEquals(1, waiting.next().number(1));
    await(() -> held() == 0);
  }

  @ParameterizedTest
  @ValueSource(ints = {RAW_GET, RAW_SCAN})
  void aClientThatReadsNothingHoldsLittleAndStopsNoOther(int field) throws Exception {
    putLarge();
    try (GrpcWire idle = new GrpcWire(node.vertx(), node.tikvRawAddress())) {
      GrpcWire.OpenCall unread = idle.open(GrpcWire.BATCH, false);
      ProtoWriter read = raw.request("large").number(3, field == RAW_SCAN ? 100 : 0);
      String answered = "vertikv_tikv_call_seconds_count{method=\"" + (field == RAW_SCAN ? "RawScan" : "RawGet")
          + "\"}";
      double before = admin.figure(answered);
      for (int i = 0; i < 100; i++) unread.send(GrpcWire.batch(100, field, read));
      await(() -> admin.figure(answered) >= before + 5);
      for (int i = 0; i < 5; i++) {
        assertArrayEquals(LARGE, inBatch(raw, RAW_GET, raw.request("large")).bytes(3));
        assertTrue(held() <= MEMORY_BYTES, held() + " bytes");
      }
      unread.cancel();
      await(() -> held() == 0);
    }
  }

  @Test
  void largeRequestsOfOneConnectionWaitForEachOther() {
    ProtoWriter large = new ProtoWriter().bytes(9, new byte[MEMORY_BYTES / 4]);
    for (GrpcWire.OpenCall call : Stream.generate(() -> raw.open(HEALTH).send(large).end()).limit(20).toList())
      assertEquals(1, call.next().number(1));
  }

  @Test
  void aWriteDoesNotWaitBehindReadsThatLackRoom() throws Exception {
    assertEquals(0, raw.call("tikvpb.Tikv/RawPut", raw.request("big").bytes(3, new byte[MEMORY_BYTES / 4])).length());
    try (GrpcWire idle = new GrpcWire(node.vertx(), node.tikvRawAddress())) {
      GrpcWire.OpenCall unread = idle.open(GrpcWire.BATCH, false).send(GrpcWire.batch(50, RAW_GET, raw.request("big")));
      await(() -> held() > MEMORY_BYTES / 4.0);
      idle.open("tikvpb.Tikv/RawPut").send(raw.request("behind").text(3, "written")).end();
      await(() -> inBatch(raw, RAW_GET, raw.request("behind")).text(3).equals("written"));
      unread.cancel();
    }
  }

  @Test
  void aStreamThatWasPausedGetsAllItsResponses() throws Exception {
    GrpcWire.OpenCall late = raw.open(GrpcWire.BATCH, false);
    putLarge();
    late.send(GrpcWire.batch(20, RAW_GET, raw.request("large")));
    for (int i = 0; i < 200; i++) late.send(GrpcWire.batch(100, EMPTY, new ProtoWriter()));
    late.end();
    await(() -> held() > MEMORY_BYTES / 4.0);
    late.resume();
    int answers = 0;
    while (answers < 20_020) answers += late.next().numbers(2).length;
    assertEquals("OK ", late.status());
  }

  @Test
  @Tag("slow")
  void aStalledClientThatFillsTheAccountIsClosed() throws Exception {
    assertEquals(0,
        raw.call("tikvpb.Tikv/RawPut", raw.request("huge").bytes(3, new byte[CallLimits.VALUE_BYTES_MAX])).length());
    try (GrpcWire idle = new GrpcWire(node.vertx(), node.tikvRawAddress())) {
      idle.open(GrpcWire.BATCH, false).send(GrpcWire.batch(100, RAW_GET, raw.request("huge")));
      await(() -> held() > CallLimits.VALUE_BYTES_MAX);
      assertEquals(CallLimits.VALUE_BYTES_MAX, inBatch(raw, RAW_GET, raw.request("huge")).bytes(3).length);
      await(() -> admin.figure("vertikv_tikv_connections") == 1);
    }
  }

  /** A defect in a decoder ends its stream as UNAVAILABLE, or leaves it without an answer. */
  @Test
  void randomMessagesGetAnAnswerOrAnError() {
    List<String> methods = new ArrayList<>(Collections.nCopies(8, GrpcWire.BATCH));
    methods.addAll(
        List.of(HEALTH, "etcdserverpb.KV/Range", "etcdserverpb.Cluster/MemberList", "etcdserverpb.Maintenance/Status",
            "tikvpb.Tikv/UnsafeDestroyRange"));
    Stream
        .concat(SafePointMethods.NAMES.stream(),
            Stream.of("GetMembers", "Tso", "GetStore", "GetRegion", "GetPrevRegion",
                "GetRegionByID", "ScanRegions", "BatchScanRegions", "QueryRegion"))
        .forEach(name -> methods.add("pdpb.PD/" + name));
    Set<String> statuses = new TreeSet<>();
    // A node of its own, since some of these messages set barriers.
    try (Vertikv own = Vertikv.start(VertikvOptions.defaults().withTikv());
        GrpcWire wire = new GrpcWire(own.vertx(), own.tikvAddress())) {
      for (int seed = 0; seed < Integer.getInteger("messages", 1000); seed++) {
        SplittableRandom random = new SplittableRandom(seed);
        String method = methods.get(random.nextInt(methods.size()));
        ProtoWriter message = randomMessage(random, 2);
        byte[] bytes = (method.equals(GrpcWire.BATCH) ? GrpcWire.batch(2, random.nextInt(1, 45), message) : message)
            .toByteArray();
        if (bytes.length > 0 && random.nextInt(3) == 0) bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        GrpcWire.OpenCall call = wire.open(method).send(GrpcWire.frame(bytes)).end();
        Object last = call.take();
        while (last instanceof ProtoMessage) last = call.take();
        assertTrue(
            last.toString().matches("OK |INVALID_ARGUMENT (?!internal).*|FAILED_PRECONDITION mismatch cluster id.*"),
            "seed " + seed + ", " + method + ": " + last);
        statuses.add(last.toString().split(" ", 2)[0]);
      }
    }
    assertEquals(Set.of("OK", "INVALID_ARGUMENT", "FAILED_PRECONDITION"), statuses);
  }

  private static ProtoWriter randomMessage(SplittableRandom random, int depth) {
    ProtoWriter message = new ProtoWriter();
    for (int fields = random.nextInt(4); fields > 0; fields--) {
      int field = random.nextInt(1, 6);
      if (depth > 0 && random.nextBoolean()) message.message(field, randomMessage(random, depth - 1));
      else message.item(field, random.nextLong() >> random.nextInt(64));
    }
    return message;
  }
}
