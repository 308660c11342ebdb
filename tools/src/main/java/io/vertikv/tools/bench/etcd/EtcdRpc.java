package io.vertikv.tools.bench.etcd;

import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;

/** gRPC calls to etcd over Vert.x's HTTP/2, without TLS. Any thread. */
public final class EtcdRpc {
  /** So large that flow control delays no scan. */
  private static final int WINDOW_BYTES = 64 << 20;
  /** A flag for compression, and the length. */
  private static final int PREFIX_BYTES = 5;
  private static final int PUT_KEY = 1;
  private static final int PUT_VALUE = 2;

  private EtcdRpc() {}

  /** For the client that is passed to {@link #call}. */
  public static HttpClientOptions options() {
    return new HttpClientOptions().setProtocolVersion(HttpVersion.HTTP_2).setHttp2ClearTextUpgrade(false)
        .setHttp2ConnectionWindowSize(WINDOW_BYTES)
        .setInitialSettings(new Http2Settings().setInitialWindowSize(WINDOW_BYTES));
  }

  public static ProtoWriter put(Buffer key, Buffer value) {
    return new ProtoWriter().bytes(PUT_KEY, key.getBytes()).bytes(PUT_VALUE, value.getBytes());
  }

  /** Fails with {@link Refused}, or with the failure of the stream. @param method such as KV/Put */
  public static Future<ProtoMessage> call(HttpClient http, String host, int port, String method, ProtoWriter message) {
    return callPath(http, host, port, "/etcdserverpb." + method, message.toByteArray());
  }

  /** The same for a method of any gRPC service. */
  public static Future<ProtoMessage> callPath(HttpClient http, String host, int port, String path, byte[] message) {
    Buffer framed = Buffer.buffer(PREFIX_BYTES + message.length).appendByte((byte) 0).appendInt(message.length)
        .appendBytes(message);
    return http.request(HttpMethod.POST, port, host, path)
        .compose(request -> request.putHeader("content-type", "application/grpc").putHeader("te", "trailers")
            .send(framed).compose(response -> response.body().map(body -> reply(response, body))));
  }

  private static ProtoMessage reply(HttpClientResponse response, Buffer body) {
    if (!"0".equals(response.getTrailer("grpc-status")))
      throw new Refused("etcd refuses a call: " + response.headers() + response.trailers());
    return ProtoMessage.of(body.getBytes(PREFIX_BYTES, body.length()));
  }

  /** The reply has a status other than OK. */
  public static final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1;

    Refused(String what) { super(what); }
  }
}
