package io.vertikv.tikv.grpc;

import io.vertikv.store.loop.Loop;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.service.CallGate;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.WireFormat;
import io.vertx.grpc.server.GrpcProtocol;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerOptions;
import io.vertx.grpc.server.GrpcServerResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One port on one event loop: gRPC over HTTP/2, and pages of JSON. Create and use it on that loop's context. */
public final class GrpcPort {
  private static final Logger LOG = LoggerFactory.getLogger(GrpcPort.class);
  /** Of a connection; TiKV's default. */
  static final int STREAMS_MAX = 1024;
  /** Paused streams must never stop the stream whose memory they wait for. A window is renewed when half of it is read. */
  private static final int CONNECTION_WINDOW_BYTES = 2 * STREAMS_MAX * GrpcStream.WINDOW_BYTES;
  /** In a second. Clients reset a stream for each call that times out, and the Java client for each timestamp. */
  private static final int RESETS_MAX = 20_000;
  private static final long SECOND_MILLIS = 1000;
  private static final long DRAIN_PAUSE_MILLIS = 10;

  /** Decides on clients without a verified certificate. It is asked for every message. */
  public interface Guard {
    /** Null: the client is served. */
    String refusal(boolean onThisMachine);

    /** A deletion of a range has ended. @param subject of the client's certificate; null: it has none */
    default void audit(String method, String subject, String client, CallResult result) {}
  }

  /** Hears of every call's end, on the loop. */
  public interface Meter {
    void ended(Rpc rpc, CallResult result, long nanos);
  }

  public record Environment(Loop loop, PortBudget budget, CallGate gate, Guard guard, Meter meter) {}

  private final Environment environment;
  private final TikvRpcs tikv;
  private final Function<PageRequest, Future<?>> pages;
  private final Map<String, Rpc> byPath = new HashMap<>();
  private final Map<HttpConnection, GrpcConnection> connections = new HashMap<>();
  private GrpcServer grpc;
  private HttpServer server;
  /** What {@link #grpc} is handling: its calls do not give their request of HTTP. */
  private HttpServerRequest dispatched;
  private boolean closing;

  /** @param pages gives a JSON value on any thread, or fails with {@code CallEnded}; null: there is no such page */
  public GrpcPort(Environment environment, TikvRpcs tikv, List<Rpc> others, Function<PageRequest, Future<?>> pages) {
    this.environment = environment;
    this.tikv = tikv;
    this.pages = pages;
    for (List<Rpc> some : List.of(tikv.all(), others)) for (Rpc rpc : some) byPath.put(rpc.path(), rpc);
  }

  /** @param options with the address, and TLS if it is wanted */
  public Future<HttpServer> listen(Vertx vertx, HttpServerOptions options) {
    // A web page could send gRPC-Web to a node on the browser's machine.
    grpc = GrpcServer.server(vertx, new GrpcServerOptions().removeEnabledProtocol(GrpcProtocol.WEB)
        .removeEnabledProtocol(GrpcProtocol.WEB_TEXT).removeEnabledProtocol(GrpcProtocol.TRANSCODING)
        .removeEnabledFormat(WireFormat.JSON)).callHandler(call -> open(dispatched, call.response()));
    options.setUseAlpn(options.isSsl()).setReuseAddress(true).setTcpKeepAlive(true)
        .setInitialSettings(
            new Http2Settings().setMaxConcurrentStreams(STREAMS_MAX).setInitialWindowSize(GrpcStream.WINDOW_BYTES))
        .setHttp2ConnectionWindowSize(CONNECTION_WINDOW_BYTES).setHttp2RstFloodMaxRstFramePerWindow(RESETS_MAX)
        .setHttp2RstFloodWindowDuration(1).setHttp2RstFloodWindowDurationTimeUnit(TimeUnit.SECONDS);
    server = vertx.createHttpServer(options).connectionHandler(this::accept).requestHandler(this::handle)
        .exceptionHandler(GrpcPort::failed);
    everySecond();
    return server.listen();
  }

  private static void failed(Throwable cause) { LOG.debug("a connection of a TiKV client failed", cause); }

  private void accept(HttpConnection http) {
    http.exceptionHandler(GrpcPort::failed);
    if (!environment.budget.connect()) {
      GrpcConnection.abort(http);
      return;
    }
    connections.put(http, new GrpcConnection(environment, http));
    http.closeHandler(_ -> {
      environment.budget.disconnect();
      connections.remove(http).closed();
    });
  }

  private void handle(HttpServerRequest request) {
    GrpcConnection connection = connections.get(request.connection());
    if (connection == null) {
      GrpcConnection.abort(request.connection());
    } else if (request.method().equals(HttpMethod.POST) && request.version() == HttpVersion.HTTP_2) {
      dispatched = request;
      grpc.handle(request);
      dispatched = null;
    } else {
      new PageExchange(connection, request, pages).begin();
    }
  }

  private void open(HttpServerRequest request, GrpcServerResponse<Buffer, Buffer> response) {
    GrpcConnection connection = connections.get(request.connection());
    Rpc rpc = byPath.get(request.path());
    boolean batch = request.path().equals(BatchStream.PATH);
    String refusal = connection.refusal();
    if (refusal != null) refuse(request, response.status(GrpcStatus.UNAUTHENTICATED), refusal);
    else if (closing) refuse(request, response.status(GrpcStatus.UNAVAILABLE), "the node is stopping");
    else if (batch) connection.open(new BatchStream(connection, request, response, tikv));
    else if (rpc != null && rpc.body() instanceof Rpc.Pushing body)
      connection.open(new PushStream(connection, request, response, rpc, body));
    else if (rpc != null) connection.open(new MethodStream(connection, request, response, rpc));
    else refuse(request, response.status(GrpcStatus.UNIMPLEMENTED), "VertiKV does not support " + request.path());
  }

  private static void refuse(HttpServerRequest request, GrpcServerResponse<Buffer, Buffer> response, String reason) {
    request.handler(_ -> {});
    GrpcStream.endBothSides(request, response.statusMessage(reason)).onFailure(GrpcPort::failed);
  }

  private void everySecond() {
    if (closing) return;
    environment.loop.schedule(SECOND_MILLIS, this::everySecond);
    List.copyOf(connections.values()).forEach(GrpcConnection::everySecond);
  }

  /** Takes no new stream, and closes each connection once none of its calls is under way, or after the given time. */
  public Future<Void> close(long drainMillis) {
    closing = true;
    Promise<Void> drained = Promise.promise();
    drain(drainMillis, drained);
    return drained.future().compose(_ -> server.close());
  }

  private void drain(long leftMillis, Promise<Void> drained) {
    Map.copyOf(connections).forEach((http, connection) -> {
      if (leftMillis <= 0 || connection.isIdle()) GrpcConnection.abort(http);
    });
    if (leftMillis <= 0 || connections.isEmpty()) drained.complete();
    else environment.loop.schedule(DRAIN_PAUSE_MILLIS, () -> drain(leftMillis - DRAIN_PAUSE_MILLIS, drained));
  }
}
