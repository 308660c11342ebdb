package io.vertikv.proof.tikvport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.admission.AdmissionLimits;
import io.vertikv.store.admission.AdmissionPolicy;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.VertxLoop;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.RegionSender;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tikv.grpc.GrpcPort;
import io.vertikv.tikv.grpc.PortBudget;
import io.vertikv.tikv.grpc.Rpc;
import io.vertikv.tikv.grpc.TikvRpcs;
import io.vertikv.tikv.service.CallGate;
import io.vertikv.tikv.service.TikvCalls;
import io.vertikv.tikv.service.TikvMethods;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A port whose windows one call fills, and whose calls end when the test says so. No call leaves a window by its age. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CallAdmissionTest {
  private static final long HOUR_MILLIS = 3_600_000;
  private static final String SERVICE = "test";
  private static final int FOR_UPDATE_TS = 9;
  private static final List<String> NEVER_WAIT = List.of("KvCommit", "KvBatchRollback", "KVPessimisticRollback",
      "KvTxnHeartBeat", "KvCheckTxnStatus", "KvResolveLock", "Tso", "LeaseKeepAlive", "LeaseRevoke");

  private record Begun(String method, Consumer<CallResult> done) {}

  private final Vertx vertx = Vertx.vertx();
  private final Context context = vertx.getOrCreateContext();
  private final PortBudget budget = new PortBudget(64 << 20, 10);
  private final BlockingQueue<Begun> begun = new LinkedBlockingQueue<>();
  private AdmissionPolicy policy;

  @AfterEach
  void stop() { vertx.close().await(); }

  private GrpcWire connect(long queueMillis) {
    policy = AdmissionPolicy.of(new AdmissionLimits(queueMillis, 1, 1));
    Promise<HttpServer> server = Promise.promise();
    context.runOnContext(_ -> listen().onComplete(server));
    return new GrpcWire(vertx, "127.0.0.1:" + server.future().await().actualPort());
  }

  private Future<HttpServer> listen() {
    Loop loop = VertxLoop.of(context);
    RegionSender sender = new RegionSender(new RegionSender.Environment(loop, null, null, null, null, null, null),
        new AtomicLong());
    List<Rpc> held = Stream.concat(NEVER_WAIT.stream(), Stream.of("KvGet", "KvPrewrite", "Txn"))
        .map(name -> Rpc.of(SERVICE, name, (_, done) -> begun.add(new Begun(name, done)))).toList();
    return new GrpcPort(new GrpcPort.Environment(loop, budget, new CallGate(loop, policy), _ -> null, (_, _, _) -> {}),
        new TikvRpcs(TikvApi.TXN, new TikvCalls(new TikvMethods(System::nanoTime), sender, _ -> false), 1, 1), held,
        _ -> null).listen(vertx, new HttpServerOptions().setHost("127.0.0.1").setPort(0));
  }

  private static GrpcWire.OpenCall send(GrpcWire wire, String method, int calls) {
    GrpcWire.OpenCall stream = wire.open(SERVICE + "/" + method);
    for (int i = 0; i < calls; i++) stream.send(new ProtoWriter());
    return stream;
  }

  private Begun expect(String method) throws InterruptedException {
    Begun next = begun.take();
    assertEquals(method, next.method);
    return next;
  }

  private void end(Begun call) { context.runOnContext(_ -> call.done.accept(CallResult.of(new ProtoWriter()))); }

  private void awaitWaiting(int connections) {
    while (policy.waits().waiting() != connections) Thread.onSpinWait();
  }

  @Test
  void newWritesWaitButNeitherAReadNorWhatEndsLocks() throws InterruptedException {
    try (GrpcWire wire = connect(HOUR_MILLIS)) {
      send(wire, "Txn", 1);
      Begun first = expect("Txn");
      GrpcWire.OpenCall prewrite = send(wire, "KvPrewrite", 1);
      awaitWaiting(1);

      send(wire, "KvGet", 1);
      expect("KvGet");
      for (String method : NEVER_WAIT) {
        send(wire, method, 1);
        expect(method);
      }
      wire.open(SERVICE + "/KvPrewrite").send(new ProtoWriter().number(FOR_UPDATE_TS, 1));
      expect("KvPrewrite");
      assertEquals(1, policy.waits().waiting());

      end(first);
      end(expect("KvPrewrite"));
      assertEquals(0, prewrite.next().length());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 1_000})
  void theWaitingCallsOfACancelledStreamNeverRunAndFreeTheirMemory(int calls) throws InterruptedException {
    try (GrpcWire wire = connect(HOUR_MILLIS)) {
      GrpcWire.OpenCall stream = send(wire, "KvPrewrite", calls);
      Begun first = expect("KvPrewrite");
      awaitWaiting(1);

      stream.cancel();
      awaitWaiting(0);
      end(first);
      while (budget.bytes() > 0) Thread.onSpinWait();
      send(wire, "Txn", 1);
      expect("Txn");
    }
  }

  @Test
  void aQueueTimeOfZeroAdmitsAllCalls() throws InterruptedException {
    try (GrpcWire wire = connect(0)) {
      send(wire, "KvPrewrite", 100);
      for (int i = 0; i < 100; i++) expect("KvPrewrite");
      assertEquals(0, policy.waits().ended());
    }
  }
}
