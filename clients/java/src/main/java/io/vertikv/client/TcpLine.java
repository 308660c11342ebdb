package io.vertikv.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import io.vertikv.client.bus.BusMessage;
import io.vertikv.client.tcp.ChannelConnection;
import io.vertikv.client.tcp.KnownNodes;
import io.vertikv.client.tcp.PooledSession;
import io.vertikv.client.tcp.SessionPool;
import io.vertikv.client.tcp.SharedConnections;
import io.vertikv.client.tcp.TcpFailure;
import io.vertikv.client.tcp.TcpOptions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.redis.client.Response;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/**
 * The nodes' Redis ports. The connections belong to a verticle of their own, so that they have an event loop whatever the caller
 * runs on. Each call moves to that loop, and its result moves back to the caller's context.
 */
final class TcpLine implements Line {
  private final Context loop;
  private final KnownNodes nodes;
  private final SessionPool pool;
  private final SharedConnections reads;
  private final SharedConnections scans;
  private final SharedConnections writes;
  private volatile boolean closed;

  private TcpLine(Context loop, TcpOptions tcp, ClientOptions options) {
    this.loop = loop;
    nodes = new KnownNodes(loop, tcp, options.user(), options.password(), options.timeoutMillis());
    pool = new SessionPool(nodes);
    reads = new SharedConnections(nodes, true);
    scans = new SharedConnections(nodes, true);
    writes = new SharedConnections(nodes, false);
  }

  static Future<Line> connect(Vertx vertx, TcpOptions tcp, ClientOptions options) {
    Host host = new Host(tcp, options);
    return vertx.deployVerticle(host).map(deployed -> host.line);
  }

  private static final class Host extends VerticleBase {
    private final TcpOptions tcp;
    private final ClientOptions options;
    private TcpLine line;

    Host(TcpOptions tcp, ClientOptions options) {
      this.tcp = tcp;
      this.options = options;
    }

    @Override
    public Future<?> start() {
      line = new TcpLine(context, tcp, options);
      return line.pool.check().recover(failure -> {
        stop();
        return Future.failedFuture(translate(failure));
      });
    }

    @Override
    public Future<?> stop() {
      line.closed = true;
      line.nodes.close();
      return Future.succeededFuture();
    }
  }

  @Override
  public Future<Reply> ask(List<Buffer> command, Effect effect) {
    long bytes = Command.bytes(command);
    if (bytes >= BusMessage.BYTES_MAX) return Future.failedFuture(Command.tooLarge());
    if (effect == Effect.ANY)
      return link().exchange(List.of(command), true, false).compose(replies -> Line.outcome(replies.get(0)));
    List<Buffer> own = Command.copy(command);
    if (effect == Effect.SCAN) return onLoop(() -> scans.sendScan(own, bytes).map(TcpLine::reply));
    boolean readsKeys = effect == Effect.READ || effect == Effect.STALE_READ;
    SharedConnections shared = readsKeys ? reads : effect == Effect.WRITE ? writes : scans;
    return onLoop(() -> shared.send(own, bytes).map(TcpLine::reply));
  }

  @Override
  public Link link() {
    PooledSession session = new PooledSession(pool);
    return new Link() {
      @Override
      public Future<List<Reply>> exchange(List<List<Buffer>> commands, boolean last, boolean allOrNothing) {
        // The commands of a typed transaction are copies already.
        List<List<Buffer>> own = allOrNothing ? commands : commands.stream().map(Command::copy).toList();
        return onLoop(() -> session.exchange(own, last, allOrNothing).map(all -> all.stream()
            .map(each -> each.error() == null ? reply(each.response()) : failure(each.error())).toList()));
      }

      @Override
      public void abandon() { run(loop, session::end); }
    };
  }

  @Override
  public Future<Listening> listen(List<Buffer> command, Context context, Handler<List<Reply>> pushed,
      Handler<VertikvException> lost) {
    return onLoop(() -> ChannelConnection.subscribe(nodes, command, push -> deliver(push, context, pushed), why -> {
      if (!closed) context.runOnContext(now -> lost.handle(translate(why)));
    }).map(connection -> () -> {
      run(loop, connection::close);
      return Future.succeededFuture();
    }));
  }

  private Future<Void> deliver(Response push, Context context, Handler<List<Reply>> pushed) {
    Promise<Void> handled = Promise.promise();
    context.runOnContext(now -> {
      run(loop, handled::complete);
      pushed.handle(reply(push).items());
    });
    return handled.future();
  }

  @Override
  public boolean isClosed() { return closed; }

  @Override
  public Future<Void> close() {
    synchronized (this) {
      if (closed) return Future.succeededFuture();
      closed = true;
    }
    return loop.owner().undeploy(loop.deploymentID());
  }

  private <T> Future<T> onLoop(Supplier<Future<T>> call) {
    if (closed) return Future.failedFuture(VertikvException.of("ERR the client is closed"));
    Context caller = Vertx.currentContext();
    Promise<T> result = Promise.promise();
    run(loop, () -> call.get().onComplete(value -> run(caller, () -> result.complete(value)),
        failure -> run(caller, () -> result.fail(translate(failure)))));
    return result.future();
  }

  /** @param context null: any */
  private static void run(Context context, Runnable task) {
    if (context == null || context == Vertx.currentContext()) task.run();
    else context.runOnContext(now -> task.run());
  }

  private static VertikvException translate(Throwable failure) {
    return failure instanceof TcpFailure
        ? VertikvException.of(failure.getMessage(), failure.getCause())
        : new VertikvException(FailureCode.UNKNOWN, "UNKNOWN The reply cannot be decoded: " + failure.getMessage(),
            failure);
  }

  private static Reply failure(String text) { return new Reply.Failure(VertikvException.of(text)); }

  private static Reply reply(Response response) {
    if (response == null) return Reply.NIL;
    return switch (response.type()) {
      case SIMPLE -> new Reply.Text(Buffer.buffer(response.toString().getBytes(ISO_8859_1)));
      case BULK -> new Reply.Text(response.toBuffer().length() == 0 ? Buffer.buffer() : response.toBuffer());
      case ERROR -> failure(response.toString());
      case BOOLEAN -> new Reply.Bool(response.toBoolean());
      case NUMBER -> number(response.toNumber());
      case MULTI, PUSH, ATTRIBUTE -> items(response);
    };
  }

  private static Reply number(Number number) {
    if (number instanceof Long whole) return new Reply.Int(whole);
    if (number instanceof Double decimal) return new Reply.Decimal(decimal);
    return new Reply.Text(Buffer.buffer(number.toString()));
  }

  private static Reply items(Response response) {
    List<Reply> items = new ArrayList<>(response.size());
    if (!response.isMap()) for (Response item : response) items.add(reply(item));
    else for (Response pair : response) addPair(pair, items);
    return new Reply.Items(Collections.unmodifiableList(items));
  }

  /** The library gives the key of a pair only as bytes or as text, and a key that is a number only as text. */
  private static void addPair(Response pair, List<Reply> items) {
    try {
      Buffer key = pair.getBinaryKeys().iterator().next();
      items.add(new Reply.Text(key));
      items.add(reply(pair.get(key)));
    } catch (UnsupportedOperationException number) {
      String key = pair.getKeys().iterator().next();
      items.add(new Reply.Int(Long.parseLong(key)));
      items.add(reply(pair.get(key)));
    }
  }
}
