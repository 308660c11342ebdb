package io.vertikv.sql.pg;

import io.vertikv.client.ClientOptions;
import io.vertikv.client.Reply;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.login.ClusterAccess;
import io.vertikv.sql.session.SqlAdmission;
import io.vertikv.sql.storage.MapStorage;
import io.vertikv.sql.storage.Storage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import java.lang.ref.WeakReference;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** A SQL server over a {@link MapStorage}, and JDBC connections to it. The user "default" logs in without a password. */
public final class MapServer implements AutoCloseable {
  private static final String RIGHTS = "administrator";

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final Queue<WeakReference<Storage>> clients = new ConcurrentLinkedQueue<>();
  private final MapStorage storage;
  private final SqlServer server;

  public MapServer(boolean readCommitted) {
    this(readCommitted, null);
  }

  /** @param first the server whose storage this one shares; null: it has its own */
  public MapServer(boolean readCommitted, MapServer first) {
    storage = first == null ? new MapStorage(vertx) : first.storage;
    server = new SqlServer(new SqlOptions("127.0.0.1", 0, 20, 60_000, 1 << 28, null, false, true, readCommitted),
        new MapAccess(storage, new AtomicInteger(), clients), new NoMonitor(), new Random(first == null ? 1 : 2),
        _ -> SqlAdmission.NONE);
    vertx.deployVerticle(server).await();
  }

  public MapStorage storage() { return storage; }

  /** @param options of the URL, each after an ampersand */
  public Connection connect(String options) throws SQLException {
    return DriverManager
        .getConnection("jdbc:postgresql://127.0.0.1:" + server.port() + "/vertikv?user=default" + options);
  }

  /** The number of sessions, open or closed, that survive a full collection. */
  long sessionsInMemory() {
    System.gc();
    return clients.stream().filter(client -> !client.refersTo(null)).count();
  }

  /** The rest of the rows, each with the separator between its values. NULL is "null". */
  public static List<String> lines(ResultSet rows, String separator) throws SQLException {
    List<String> lines = new ArrayList<>();
    while (rows.next()) {
      StringJoiner line = new StringJoiner(separator);
      for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) line.add(rows.getString(i));
      lines.add(line.toString());
    }
    return lines;
  }

  @Override
  public void close() { vertx.close().await(); }

  /** Answers the steps of SQL.SESSION as a node without passwords and limits does. */
  private record MapAccess(Storage storage, AtomicInteger processIds, Queue<WeakReference<Storage>> clients)
      implements
        ClusterAccess {
    @Override
    public int nodes() { return 1; }

    @Override
    public Future<NodeWire> open(int node, Consumer<Buffer> received, Runnable closed) {
      return Future.succeededFuture(new NodeWire() {
        @Override
        public void write(Buffer command) { received.accept(Buffer.buffer(answer(command.toString()) + "\r\n")); }

        @Override
        public void close() { closed.run(); }
      });
    }

    private String answer(String command) {
      List<String> lines = command.lines().toList();
      if (lines.get(2).equals("SQL.LOGIN")) return "+OK";
      return switch (lines.get(4)) {
        case "START" -> "+NONE";
        case "PROVE", "ACTIVE" -> "+OK";
        case "OPEN" -> "+" + RIGHTS + " tickets";
        case "WATCH" -> "+primary";
        case "PROCESS" -> "+" + processIds.incrementAndGet();
        default -> "-ERR syntax error";
      };
    }

    @Override
    public Future<SessionClient> connect(ClientOptions user, boolean confined, IntSupplier home) {
      Reply roles = new Reply.Items(List.of(new Reply.Text(Buffer.buffer(RIGHTS + " default"))));
      return Future.succeededFuture(new SessionClient(newClient(), _ -> Future.succeededFuture(roles), () -> {}));
    }

    /** Each session reaches the storage through an object of its own, as in a node. */
    private Storage newClient() {
      Storage client = (Storage) Proxy.newProxyInstance(Storage.class.getClassLoader(), new Class<?>[]{Storage.class},
          (_, method, arguments) -> {
            try {
              return method.invoke(storage, arguments);
            } catch (InvocationTargetException thrown) {
              throw thrown.getCause();
            }
          });
      clients.add(new WeakReference<>(client));
      return client;
    }
  }

  private static final class NoMonitor implements SqlMonitor {
    @Override
    public long nanoTime() { return System.nanoTime(); }

    @Override
    public void statement(String kind, long nanos, Supplier<String> text, String peerAddress, String application) {}

    @Override
    public void failed(SqlState state) {}

    @Override
    public void retried(int times) {}
  }
}
