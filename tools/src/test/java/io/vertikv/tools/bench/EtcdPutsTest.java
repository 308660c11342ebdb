package io.vertikv.tools.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.vertikv.server.shell.ExitCode;
import io.vertikv.store.proto.ProtoMessage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.impl.ConnectionBase;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code bench --etcd} against a scripted gRPC server. */
@Timeout(60)
class EtcdPutsTest {
  private static final int PREFIX_BYTES = 5;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final Queue<String> puts = new ConcurrentLinkedQueue<>();
  private final Set<HttpConnection> connections = ConcurrentHashMap.newKeySet();
  private volatile Consumer<HttpServerRequest> answer = EtcdPutsTest::succeed;
  private final Vertx vertx = Vertx.vertx();
  private final HttpServer server = vertx.createHttpServer()
      .requestHandler(request -> request.body().onSuccess(body -> received(request, body))).listen(0, "127.0.0.1")
      .await();
  private final int port = server.actualPort();

  @AfterEach
  void stop() { vertx.close().await(); }

  private void received(HttpServerRequest request, Buffer body) {
    ProtoMessage put = ProtoMessage.of(body.getBytes(PREFIX_BYTES, body.length()));
    puts.add(request.path() + " " + put.text(1) + " " + put.bytes(2).length);
    connections.add(request.connection());
    answer.accept(request);
  }

  private static Future<Void> succeed(HttpServerRequest request) {
    return request.response().putTrailer("grpc-status", "0").end(Buffer.buffer(new byte[PREFIX_BYTES]));
  }

  /** Below the codec of HTTP/2. */
  private static ChannelHandlerContext socket(HttpServerRequest request) {
    return ((ConnectionBase) request.connection()).channel().pipeline().firstContext();
  }

  private int run(String... options) {
    List<String> all = new ArrayList<>(
        List.of("--etcd", "--port", String.valueOf(port), "--quiet", "--json", "--warm-up", "0"));
    all.addAll(List.of(options));
    return BenchCommand.commandLine().setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true))
        .execute(all.toArray(String[]::new));
  }

  private void assertCounts(long replies, long errors) {
    JsonObject figures = new JsonObject(out.toString());
    assertEquals(List.of(replies, errors), List.of(figures.getLong("replies"), figures.getLong("errors")));
  }

  @Test
  void eachClientHasAConnectionAndEachStreamIsAReply() {
    assertEquals(ExitCode.OK, run("--requests", "60", "--keys", "60", "--distribution", "sequential", "--clients", "3",
        "--pipeline", "4", "--threads", "2", "--value-size", "20000"), err::toString);
    assertCounts(60, 0);
    assertEquals(3, connections.size());
    assertEquals(IntStream.range(0, 60).mapToObj("/etcdserverpb.KV/Put key:%012d 20000"::formatted).toList(),
        puts.stream().sorted().toList());
  }

  @Test
  void anOpenLoopSendsWhatItsScheduleSays() {
    assertEquals(ExitCode.OK, run("--rate", "500", "--seconds", "0.2", "--clients", "3"), err::toString);
    assertEquals(100 + 1, puts.size());
  }

  @Test
  void aReplyWithoutAMessageIsAnError() {
    answer = request -> {
      if (puts.size() == 1) succeed(request);
      else if (puts.size() == 2) request.response().putHeader("grpc-status", "8").end();
      else request.response().reset(2);
    };
    assertEquals(ExitCode.FAILED, run("--requests", "3", "--clients", "1"));
    assertCounts(3, 2);
  }

  @Test
  void aStreamThatHasEndedMayBeClosedBesides() {
    // RST_STREAM with NO_ERROR. Vert.x resets no stream that has ended.
    answer = request -> succeed(request).onSuccess(_ -> socket(request).writeAndFlush(
        Unpooled.buffer().writeMedium(4).writeByte(3).writeByte(0).writeInt((int) request.streamId()).writeInt(0)));
    assertEquals(ExitCode.OK, run("--requests", "2", "--clients", "1"), err::toString);
    assertCounts(2, 0);
  }

  @Test
  void aServerThatEndsTheConnectionEndsTheTest() {
    answer = request -> request.connection().shutdown();
    assertEquals(ExitCode.FAILED, run("--requests", "3", "--clients", "1"));
    assertTrue(err.toString().contains("the server sent GOAWAY"), err.toString());
  }

  @Test
  void aBrokenConnectionEndsTheTest() {
    answer = request -> socket(request).close();
    assertEquals(ExitCode.FAILED, run("--requests", "3", "--clients", "1"));
    assertTrue(err.toString().contains("the server closed a connection"), err.toString());
  }

  @Test
  void aServerThatIsNotThereIsNamed() {
    server.close().await();
    assertEquals(ExitCode.FAILED, run("--requests", "1"));
    assertTrue(err.toString().contains("cannot connect to 127.0.0.1:" + port), err.toString());
  }
}
