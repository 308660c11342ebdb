package io.vertikv.proof.tidb;

import io.vertikv.tools.bench.etcd.EtcdRpc;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import java.util.concurrent.TimeUnit;

/** Reads the GC safe point from a node's transactional port. */
final class SafePointReader implements AutoCloseable {
  private static final long PATIENCE_SECONDS = 30;
  private static final int SAFE_POINT = 2;

  private final Vertx vertx = Vertx.vertx();
  private final HttpClient http = vertx.createHttpClient(EtcdRpc.options());
  private final int port;

  SafePointReader(int port) { this.port = port; }

  long safePoint() {
    return EtcdRpc.callPath(http, TidbServer.HOST, port, "/pdpb.PD/GetGCSafePoint", new byte[0])
        .timeout(PATIENCE_SECONDS, TimeUnit.SECONDS).await().number(SAFE_POINT);
  }

  @Override
  public void close() { vertx.close().await(); }
}
