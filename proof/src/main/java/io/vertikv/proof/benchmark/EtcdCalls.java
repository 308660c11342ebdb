package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.TrialFailed;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** gRPC calls to members of etcd on loopback, which take turns. Each member gets one HTTP/2 connection, as from etcd's own client. */
final class EtcdCalls {
  /** So large that flow control delays no scan. */
  private static final int WINDOW_BYTES = 64 << 20;
  /** A flag for compression, and the length. */
  private static final int PREFIX_BYTES = 5;
  private static final int STATUS_HEADER = 1;
  private static final int STATUS_LEADER = 4;
  private static final int HEADER_MEMBER = 2;

  private final HttpClient http;
  private final List<Integer> ports;
  private final AtomicInteger turn = new AtomicInteger();

  EtcdCalls(Vertx vertx, List<Integer> ports) {
    this.ports = ports;
    http = vertx.createHttpClient(new HttpClientOptions().setProtocolVersion(HttpVersion.HTTP_2)
        .setHttp2ClearTextUpgrade(false).setHttp2ConnectionWindowSize(WINDOW_BYTES)
        .setInitialSettings(new Http2Settings().setInitialWindowSize(WINDOW_BYTES)));
  }

  /** @param method such as KV/Put */
  Future<ProtoMessage> call(String method, ProtoMessage message) {
    return call(ports.get(Math.floorMod(turn.getAndIncrement(), ports.size())), method, message);
  }

  /** False also if the member does not answer yet. */
  Future<Boolean> leads(int port) {
    return call(port, "Maintenance/Status", new ProtoMessage())
        .map(status -> status.number(STATUS_LEADER) == status.all(STATUS_HEADER).getFirst().number(HEADER_MEMBER))
        .otherwise(false);
  }

  private Future<ProtoMessage> call(int port, String method, ProtoMessage message) {
    Buffer framed = Buffer.buffer(PREFIX_BYTES + message.bytes().length()).appendByte((byte) 0)
        .appendInt(message.bytes().length()).appendBuffer(message.bytes());
    return http.request(HttpMethod.POST, port, "127.0.0.1", "/etcdserverpb." + method)
        .compose(request -> request.putHeader("content-type", "application/grpc").putHeader("te", "trailers")
            .send(framed).compose(response -> response.body().map(body -> reply(response, body))));
  }

  private static ProtoMessage reply(HttpClientResponse response, Buffer body) {
    if (!"0".equals(response.getTrailer("grpc-status")))
      throw new TrialFailed("etcd refuses a call: " + response.headers() + response.trailers());
    return new ProtoMessage(body.slice(PREFIX_BYTES, body.length()));
  }
}
