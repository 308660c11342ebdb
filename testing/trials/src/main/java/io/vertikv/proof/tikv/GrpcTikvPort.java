package io.vertikv.proof.tikv;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.proof.chaos.load.SuccessCounts;
import io.vertikv.proof.percolator.KvRpc;
import io.vertikv.proof.percolator.TikvPort;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tools.bench.etcd.EtcdRpc;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** The simulator's client reaches a {@link TikvCluster} by single gRPC calls, and asks any node as PD. For one event loop. */
final class GrpcTikvPort implements TikvPort {
  private static final long PATIENCE_SECONDS = 10;
  private static final int GROUP_BYTES = 8;
  /** In the header of PD's responses. */
  private static final int ERROR = 2;

  private final Vertx vertx;
  private final HttpClient http;
  private final TikvCluster cluster;
  /** In the order of the nodes. */
  private final List<Long> stores;
  private final SuccessCounts answers;
  private int turn;

  /** @param answers counts, by node, the answers of PD that are no errors */
  GrpcTikvPort(Vertx vertx, TikvCluster cluster, List<Long> stores, SuccessCounts answers) {
    this.vertx = vertx;
    this.cluster = cluster;
    this.stores = stores;
    this.answers = answers;
    http = vertx.createHttpClient(EtcdRpc.options());
  }

  @Override
  public void call(long store, KvRpc method, byte[] request, Consumer<ProtoMessage> done) {
    send(method.api(), stores.indexOf(store), "/tikvpb.Tikv/" + method.wireName(), request, done);
  }

  @Override
  public void timestamp(LongConsumer done) {
    int count = 2;
    askPd(TikvApi.TXN, "Tso", new ProtoWriter().number(count, 1), response -> {
      ProtoMessage ts = response == null ? null : response.message(3);
      done.accept(ts == null ? NO_ANSWER : Timestamps.of(ts.number(1), (int) ts.number(2)));
    });
  }

  @Override
  public void resolvedTimestamp(LongConsumer done) {
    turn = (turn + 1) % stores.size();
    send(TikvApi.TXN, turn, "/tikvpb.Tikv/GetStoreSafeTS", new byte[0],
        response -> done.accept(response == null ? NO_ANSWER : response.number(1)));
  }

  @Override
  public void locate(TikvApi api, String key, Consumer<Located> done) {
    askPd(api, "GetRegion", new ProtoWriter().bytes(2, api.encodeBound(key.getBytes(StandardCharsets.US_ASCII))),
        response -> done.accept(response == null || !response.has(2) ? null : located(api, response)));
  }

  private static Located located(TikvApi api, ProtoMessage response) {
    ProtoMessage region = response.message(2);
    ProtoMessage leader = response.message(3);
    ProtoMessage epoch = region.message(4);
    int storeId = 2;
    return new Located(region.number(1), epoch.number(1), epoch.number(2), keyOf(api, region.bytes(2)),
        keyOf(api, region.bytes(3)), leader.number(storeId), region.messages(5, peer -> peer.number(storeId)));
  }

  private static String keyOf(TikvApi api, byte[] bound) {
    String text = new String(bound, StandardCharsets.ISO_8859_1);
    if (api == TikvApi.RAW) return text;
    StringBuilder key = new StringBuilder();
    for (int marker = GROUP_BYTES; marker < text.length(); marker += GROUP_BYTES + 1)
      key.append(text, marker - GROUP_BYTES, marker - (0xFF - text.charAt(marker)));
    return key.toString();
  }

  @Override
  public void holdSafePoint(String service, long ttlSeconds, long ts, LongConsumer done) {
    int minSafePoint = 4;
    askPd(TikvApi.TXN, "UpdateServiceGCSafePoint",
        new ProtoWriter().text(2, service).number(3, ttlSeconds).number(4, ts),
        response -> done.accept(response == null ? NO_ANSWER : response.number(minSafePoint)));
  }

  @Override
  public void after(long millis, Runnable task) { vertx.setTimer(Math.max(1, millis), _ -> task.run()); }

  private void askPd(TikvApi api, String method, ProtoWriter request, Consumer<ProtoMessage> done) {
    turn = (turn + 1) % stores.size();
    int node = turn;
    send(api, node, "/pdpb.PD/" + method, request.toByteArray(), response -> {
      boolean served = response != null && !response.message(1).has(ERROR);
      if (served) answers.count(node);
      done.accept(served ? response : null);
    });
  }

  /** A call that fails has no answer, which the client counts. */
  private void send(TikvApi api, int node, String path, byte[] request, Consumer<ProtoMessage> done) {
    Context loop = vertx.getOrCreateContext();
    EtcdRpc.callPath(http, "127.0.0.1", cluster.ports(api).get(node), path, request)
        .timeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
        .onComplete(outcome -> loop.runOnContext(_ -> done.accept(outcome.result())));
  }
}
