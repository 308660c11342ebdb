package io.vertikv.server.tikv;

import io.vertikv.resp.session.FrontEnd;
import io.vertikv.server.cluster.ClientAddress;
import io.vertikv.server.config.NodeConfig;
import io.vertikv.server.core.NodeCore;
import io.vertikv.server.metrics.TikvReadings;
import io.vertikv.server.node.Certificates;
import io.vertikv.server.node.NodeContext;
import io.vertikv.server.node.OpenPort;
import io.vertikv.server.node.Ports;
import io.vertikv.server.node.Service;
import io.vertikv.server.node.StartRefused;
import io.vertikv.store.admission.AdmissionPolicy;
import io.vertikv.store.loop.Loop;
import io.vertikv.tikv.call.RegionSender;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tikv.gc.TxnCollector;
import io.vertikv.tikv.grpc.GrpcPort;
import io.vertikv.tikv.grpc.TikvRpcs;
import io.vertikv.tikv.pd.PdService;
import io.vertikv.tikv.pd.TidbSetupWatch;
import io.vertikv.tikv.service.CallGate;
import io.vertikv.tikv.service.TikvCalls;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The port of one of TiKV's APIs, on every loop that runs regions. */
final class TikvService implements Service {
  /** Streams never end by themselves, and a call that takes longer waits for a lock or a leader. */
  private static final long DRAIN_MILLIS = 1_000;

  private final TikvApi api;
  private final NodeContext context;
  private final NodeConfig config;
  private final NodeCore core;
  private final TikvReadings readings;
  private final TikvGuard guard;
  private final AdmissionPolicy admission;
  private final NodeAsPd cluster;
  private final Map<Context, GrpcPort> ports = new ConcurrentHashMap<>();
  /** For the home loop; null: none runs. */
  private TxnCollector collector;
  /** Set before the other loops open their ports; null: none runs. */
  private TidbSetupWatch setup;

  TikvService(TikvApi api, NodeContext context, NodeCore core, FrontEnd frontEnd, TikvReadings readings) {
    this.api = api;
    this.context = context;
    this.core = core;
    this.readings = readings;
    config = context.config();
    admission = frontEnd.admission();
    guard = new TikvGuard(frontEnd.access(), config.tikv().allowAnonymous());
    cluster = new NodeAsPd(api, core, ClientAddress.of(config, ClientAddress.hostOf(config), port()));
  }

  @Override
  public String name() { return api == TikvApi.RAW ? "TiKV raw" : "TiKV txn"; }

  private String setting() { return api == TikvApi.RAW ? "tikv.raw-port" : "tikv.port"; }

  private int port() { return api == TikvApi.RAW ? config.tikv().rawPort() : config.tikv().port(); }

  @Override
  public Future<?> start() {
    String refusal = guard.refusalOfAll(config.tls());
    if (refusal != null) return Future.failedFuture(new StartRefused(setting() + " = " + port() + ": " + refusal));
    List<Loop> loops = core.store().ports().links().loops();
    Future<?> opened = on(context.loops().getFirst(), () -> {
      cluster.look();
      return Future.succeededFuture();
    });
    for (int i = 0; i < loops.size(); i++) {
      Context at = context.loops().get(i);
      Loop loop = loops.get(i);
      opened = opened.compose(_ -> on(at, () -> open(at, loop)));
    }
    return opened;
  }

  private static <T> Future<T> on(Context at, Supplier<Future<T>> task) {
    Promise<Void> there = Promise.promise();
    Future<T> done = there.future().compose(_ -> task.get());
    at.runOnContext(there::complete);
    return done;
  }

  private Future<HttpServer> open(Context at, Loop loop) {
    TikvCalls calls = core.routing().tikvCalls(loop, store -> cluster.view().serves(store));
    if (api == TikvApi.TXN && at.equals(context.loops().getFirst())) collect(calls.sender());
    if (setup != null) calls.sender().onMissingSetup(setup::refused);
    PdService pd = new PdService(api, cluster, calls.sender(), core.routing().resolvedTimestamp(calls.sender()));
    GrpcPort port = new GrpcPort(
        new GrpcPort.Environment(loop, readings.budget(), new CallGate(loop, admission), guard, readings.newMeter()),
        new TikvRpcs(api, calls, cluster.view().cluster(), cluster.view().self()), pd.rpcs(), pd::page);
    HttpServerOptions options = new HttpServerOptions().setHost(config.listen().bind()).setPort(port());
    Optional<Certificates> tls = context.certificates().filter(_ -> config.tls().port() != 0);
    tls.ifPresent(certificates -> certificates.applyTo(options));
    Future<HttpServer> listening = port.listen(context.vertx(), options);
    ports.put(at, port);
    return Ports.explain(listening, setting(), config.listen().bind(), port()).onSuccess(server -> tls
        .ifPresent(certificates -> certificates.renewed(renewed -> server.updateSSLOptions(renewed.setUseAlpn(true)))));
  }

  private void collect(RegionSender sender) {
    collector = new TxnCollector(sender, config.tikv().gcLifeMillis());
    readings.watch(collector);
    collector.start();
    setup = new TidbSetupWatch(sender, core.store().conditions());
    setup.start();
  }

  @Override
  public Future<?> stop() {
    context.loops().getFirst().runOnContext(_ -> {
      if (collector != null) collector.stop();
      if (setup != null) setup.stop();
    });
    cluster.stop();
    long drainMillis = context.lifetime().hasFailed() ? 0 : DRAIN_MILLIS;
    return Future.join(
        ports.entrySet().stream().map(each -> on(each.getKey(), () -> each.getValue().close(drainMillis))).toList());
  }

  @Override
  public Optional<OpenPort> listening() {
    return Optional.of(new OpenPort(name(), config.listen().bind(), port(), "PD's address for TiKV's "
        + (api == TikvApi.RAW ? "raw" : "transactional") + " clients"
        + (config.tls().port() != 0 ? ", with TLS" : "")));
  }
}
