package io.vertikv.server;

import io.netty.buffer.Unpooled;
import io.vertikv.client.ClientOptions;
import io.vertikv.client.RawClient;
import io.vertikv.client.RawLine;
import io.vertikv.resp.server.InProcessConnection;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.sql.SqlLine;
import io.vertikv.sql.login.ClusterAccess;
import io.vertikv.sql.storage.ClientStorage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;

/** How a node's SQL layer reaches that node: by sessions without a socket. */
final class OwnNodeAccess implements ClusterAccess {
  private static final int REPLY_BYTES_MAX = 64 << 10;

  private final Vertx vertx;
  private final List<FrontLoop> loops;
  private final RandomGenerator random;
  private final AtomicInteger connections = new AtomicInteger();
  /** The loop of the SQL port's sockets, unless that serves no Redis clients. It wakes for each reply of SQL anyway. */
  private volatile FrontLoop socketLoop;

  /** @param random any thread */
  OwnNodeAccess(Vertx vertx, List<FrontLoop> loops, RandomGenerator random) {
    this.vertx = vertx;
    this.loops = loops;
    this.random = random;
  }

  private static final class SessionWire implements NodeWire, InProcessConnection.Owner {
    private final InProcessConnection connection = new InProcessConnection(InProcessConnection.Kind.SQL, null, true,
        REPLY_BYTES_MAX, this);
    private final FrontLoop loop;
    private final Consumer<Buffer> received;
    private final Runnable closed;
    /** Null if it was refused. */
    private Session session;

    SessionWire(FrontLoop loop, Consumer<Buffer> received, Runnable closed) {
      this.loop = loop;
      this.received = received;
      this.closed = closed;
    }

    private void onLoop(Consumer<Session> task) {
      loop.loop().execute(() -> {
        if (session != null) task.accept(session);
      });
    }

    @Override
    public void write(Buffer bytes) { onLoop(open -> open.received(Unpooled.wrappedBuffer(bytes.getBytes()))); }

    @Override
    public void close() { onLoop(Session::close); }

    @Override
    public void received(boolean overflowed) { received.accept(Buffer.buffer(connection.take())); }

    @Override
    public void closed(boolean complete) { closed.run(); }
  }

  @Override
  public int nodes() { return 1; }

  @Override
  public Future<NodeWire> open(int node, Consumer<Buffer> received, Runnable closed) {
    FrontLoop loop = loops.stream().filter(each -> each.loop().inLoop()).findFirst().orElse(loops.getLast());
    socketLoop = loop;
    SessionWire wire = new SessionWire(loop, received, closed);
    loop.loop().execute(() -> wire.session = wire.connection.open(loop));
    return Future.succeededFuture(wire);
  }

  /** The node itself gives the ticket of a confined user the rights that it needs. */
  @Override
  public Future<SessionClient> connect(ClientOptions user, boolean confined, IntSupplier home) {
    FrontLoop loop = loops.get(Math.floorMod(connections.getAndIncrement(), loops.size()));
    SqlLine line = new SqlLine(loop, socketLoop, user, new SplittableRandom(random.nextLong()));
    return Future.succeededFuture(new SessionClient(new ClientStorage(new RawClient(vertx, line)),
        command -> line.ask(command, RawLine.Effect.ANY), () -> {}));
  }
}
