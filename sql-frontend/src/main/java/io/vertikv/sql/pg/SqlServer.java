package io.vertikv.sql.pg;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.login.CancelRelay;
import io.vertikv.sql.login.ClusterAccess;
import io.vertikv.sql.memory.SqlMemory;
import io.vertikv.sql.notify.NotificationHub;
import io.vertikv.sql.session.CatalogCache;
import io.vertikv.sql.session.SqlAdmission;
import io.vertikv.sql.store.ProcessTransactions;
import io.vertikv.sql.store.StoredCounters;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Listens for PostgreSQL's clients. Deploy one instance. Each connection gets a platform thread: H2 computes without pauses, and a few
 * such statements would occupy all carriers of virtual threads.
 */
public final class SqlServer extends VerticleBase {
  /** H2 parses and computes by recursion. */
  private static final long STACK_BYTES = 4 << 20;
  /** Large messages may take this part of the memory limit while they arrive, on top of it. */
  private static final int MESSAGES_PART = 3;
  /** The process ids that nodes give out are greater. */
  private static final int OWN_IDS_MAX = 1_000_000;

  /** What the connections share. */
  record Shared(SqlOptions options, ClusterAccess cluster, SqlMonitor monitor, RandomGenerator random,
      CatalogCache catalogs, ProcessTransactions transactions,
      StoredCounters counters, Semaphore messageBudget, SqlMemory memory, AtomicInteger preferredNode) {}

  private final Shared shared;
  /** Those that have a thread, by a number of this server. It is their process id at a node of an older release. */
  private final Map<Integer, PgConnection> connections = new ConcurrentHashMap<>();
  private final Function<Context, SqlAdmission> admissionOn;
  private SqlAdmission admission;
  private StatementWatch watch;
  private CancelRelay cancels;
  private NotificationHub notifications;
  private NetServer server;
  private int lastId;
  private boolean stopping;

  /**
   * @param random an unpredictable one; any thread
   * @param admissionOn is given the server's event loop
   */
  public SqlServer(SqlOptions options, ClusterAccess cluster, SqlMonitor monitor, RandomGenerator random,
      Function<Context, SqlAdmission> admissionOn) {
    this.admissionOn = admissionOn;
    SqlMemory memory = new SqlMemory(
        Math.max(options.memoryBytes(), Runtime.getRuntime().maxMemory() / SqlOptions.HEAP_PARTS));
    int budget = Math.clamp(memory.limit() / MESSAGES_PART, MessageCutter.MESSAGE_BYTES_MAX, Integer.MAX_VALUE);
    shared = new Shared(options, cluster, monitor, random, new CatalogCache(),
        new ProcessTransactions(options.readCommitted(), memory, monitor::nanoTime), new StoredCounters(random),
        new Semaphore(budget), memory, new AtomicInteger());
  }

  @Override
  public Future<?> start() {
    admission = admissionOn.apply(context);
    watch = new StatementWatch(vertx, shared.options);
    cancels = new CancelRelay(context, shared.cluster, shared.preferredNode);
    notifications = new NotificationHub(context, shared.options.memoryBytes());
    server = vertx
        .createNetServer(new NetServerOptions().setTcpNoDelay(true).setTcpKeepAlive(true).setReuseAddress(true));
    return server.connectHandler(socket -> new PgConnection(this, shared, context, socket).begin())
        .listen(shared.options.port(), shared.options.host());
  }

  /** Any thread. */
  public int connections() { return connections.size(); }

  public SqlMemory memory() { return shared.memory; }

  /** Once it has started. */
  public int port() { return server.actualPort(); }

  /** On the event loop, as the next two. @throws SqlError if there is no room */
  void startThread(PgConnection connection) {
    if (stopping) throw SqlState.CANNOT_CONNECT_NOW.error("the database system is shutting down");
    if (connections.size() >= shared.options.connectionsMax())
      throw SqlState.TOO_MANY_CONNECTIONS.error("sorry, too many clients already (sql.connections-max)");
    do
      lastId = lastId % Math.max(OWN_IDS_MAX, shared.options.connectionsMax()) + 1;
    while (connections.containsKey(lastId));
    int id = lastId;
    connections.put(id, connection);
    connection.start(id, Thread.ofPlatform().name("sql-" + id).daemon().stackSize(STACK_BYTES), watch)
        .onComplete(_ -> connections.remove(id));
  }

  /** Completes when the session has the request, if that is possible. */
  Future<Void> cancel(int processId, int secret) {
    for (PgConnection connection : connections.values()) {
      if (!connection.hasKey(processId, secret)) continue;
      connection.cancel();
      return Future.succeededFuture();
    }
    return cancels.pass(processId, secret);
  }

  SqlAdmission admission() { return admission; }

  NotificationHub notifications() { return notifications; }

  /** Commits that are under way finish; all other statements are stopped. */
  @Override
  public Future<?> stop() {
    stopping = true;
    SqlError why = SqlError.endedByAdministrator();
    return Future.join(List.copyOf(connections.values()).stream().map(connection -> connection.end(why)).toList())
        .eventually(server::close);
  }
}
