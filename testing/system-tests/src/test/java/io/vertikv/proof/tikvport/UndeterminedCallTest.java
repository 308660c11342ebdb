package io.vertikv.proof.tikvport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.admission.AdmissionLimits;
import io.vertikv.store.admission.AdmissionPolicy;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.VertxLoop;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.tikv.call.RegionSender;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tikv.grpc.GrpcPort;
import io.vertikv.tikv.grpc.PortBudget;
import io.vertikv.tikv.grpc.TikvRpcs;
import io.vertikv.tikv.service.CallGate;
import io.vertikv.tikv.service.TikvCalls;
import io.vertikv.tikv.service.TikvMethods;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** A port whose regions lose every outcome. */
class UndeterminedCallTest implements RegionGateway {
  private static final int RAW_PUT = 15;

  @Override
  public void submit(RegionOperation operation) { operation.failed(new RegionFailure.Unknown("the leader is gone")); }

  @Override
  public void flush() {}

  @Test
  void anUnknownOutcomeBreaksTheCallOrItsStream() {
    Vertx vertx = Vertx.vertx();
    Promise<HttpServer> server = Promise.promise();
    vertx.runOnContext(_ -> listen(vertx).onComplete(server));
    ProtoWriter context = new ProtoWriter().number(1, 2).message(2, new ProtoWriter().number(2, 1));
    ProtoWriter put = new ProtoWriter().message(1, context).text(2, "key").text(3, "value");
    try (GrpcWire wire = new GrpcWire(vertx, "127.0.0.1:" + server.future().await().actualPort())) {
      assertEquals("UNAVAILABLE the leader is gone", wire.open("tikvpb.Tikv/RawPut").send(put).end().status());
      assertEquals("UNAVAILABLE the leader is gone",
          wire.open(GrpcWire.BATCH).send(GrpcWire.batch(2, RAW_PUT, put)).status());
    } finally {
      vertx.close().await();
    }
  }

  private Future<HttpServer> listen(Vertx vertx) {
    Loop loop = VertxLoop.of(vertx.getOrCreateContext());
    RouteCache routes = new RouteCache();
    routes.put(List.of(new RegionRoute(2, KeyRange.ALL, RegionEpoch.FIRST, 1, List.of(1L))));
    RegionSender sender = new RegionSender(
        new RegionSender.Environment(loop, this, routes, null, null, ClusterVersion.newest(), _ -> null),
        new AtomicLong());
    return new GrpcPort(new GrpcPort.Environment(loop, new PortBudget(1 << 20, 1),
        new CallGate(loop, AdmissionPolicy.of(AdmissionLimits.DEFAULT)), _ -> null, (_, _, _) -> {}),
        new TikvRpcs(TikvApi.RAW, new TikvCalls(new TikvMethods(System::nanoTime), sender, _ -> false), 1, 1),
        List.of(),
        _ -> null)
        .listen(vertx, new HttpServerOptions().setHost("127.0.0.1").setPort(0));
  }
}
