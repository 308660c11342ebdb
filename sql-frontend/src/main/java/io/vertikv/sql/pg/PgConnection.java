package io.vertikv.sql.pg;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.login.ClusterLogin;
import io.vertikv.sql.login.ListedSession;
import io.vertikv.sql.memory.ConnectionMemory;
import io.vertikv.sql.memory.RunningWork;
import io.vertikv.sql.notify.NotificationClient;
import io.vertikv.sql.notify.NotificationLink;
import io.vertikv.sql.notify.RawNotificationLog;
import io.vertikv.sql.notify.SessionChannels;
import io.vertikv.sql.runtime.SqlContext;
import io.vertikv.sql.runtime.SqlNotices;
import io.vertikv.sql.session.SqlSession;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.storage.Storage;
import io.vertikv.sql.store.ThreadScheduler;
import io.vertikv.sql.store.Waits;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One client, from its first byte to the end of its thread. */
final class PgConnection implements ListedSession.Client, NotificationClient {
  private static final Logger LOG = LoggerFactory.getLogger(PgConnection.class);
  private static final int CANCEL_REQUEST = 80_877_102;
  private static final int TLS_REQUEST = 80_877_103;
  private static final int GSS_REQUEST = 80_877_104;
  private static final long LOGIN_MILLIS_MAX = 10_000;
  private static final long KEEP_ALIVE_MILLIS = 10_000;
  private static final long LISTING_MILLIS = 1_000;

  private final SqlServer server;
  private final SqlServer.Shared shared;
  private final Context loop;
  private final NetSocket socket;
  private final Waits waits;
  private final MessageInbox in;
  private final MessageOutbox out;
  private final ConnectionMemory memory;
  private final int secret;
  private final Promise<Void> ended = Promise.promise();
  /** 0 until the client has logged in. */
  private volatile int processId;
  private long loginTimer;
  private boolean askedForTls;
  private boolean refused;
  private PgLogin login;
  /** Null until it has a thread. */
  private StatementWatch.Watched watched;

  PgConnection(SqlServer server, SqlServer.Shared shared, Context loop, NetSocket socket) {
    this.server = server;
    this.shared = shared;
    this.loop = loop;
    this.socket = socket;
    waits = new Waits(ThreadScheduler.of(loop.owner()));
    memory = new ConnectionMemory(shared.memory(), shared.options().memoryBytes());
    in = new MessageInbox(socket, loop, shared.messageBudget(), this::opens);
    out = new MessageOutbox(socket, waits, memory);
    secret = shared.random().nextInt();
  }

  void begin() {
    loginTimer = loop.owner().setTimer(LOGIN_MILLIS_MAX,
        _ -> end(SqlState.QUERY_CANCELED.error("canceling authentication due to timeout")));
    socket.handler(bytes -> {
      try {
        in.received(bytes);
      } catch (SqlError malformed) {
        if (watched == null) end(malformed);
        // The messages before it are still answered.
        else
          in.end(malformed);
      }
    });
    socket.exceptionHandler(
        failure -> end(new SqlError(SqlState.CONNECTION_FAILURE, "the connection has failed", failure)));
    socket.closeHandler(_ -> end(SqlState.CONNECTION_FAILURE.error("the client has closed the connection")));
  }

  /** On the loop. Completes when the thread has ended. */
  Future<Void> end(SqlError why) {
    loop.owner().cancelTimer(loginTimer);
    in.end(why);
    if (watched != null) waits.stopForGood(why);
    else if (!refused) close(why);
    refused = true;
    return ended.future();
  }

  private void close(SqlError why) {
    if (why != null) {
      if (why.state() != SqlState.CONNECTION_FAILURE) shared.monitor().failed(why.state());
      out.last(why);
    }
    socket.close();
  }

  /** True if it was the message that starts a session. */
  private boolean opens(PgMessage message) {
    int code = message.integer();
    if (code == CANCEL_REQUEST) {
      // A client waits for the end of this connection before it sends its next statement.
      server.cancel(message.integer(), message.integer()).onComplete(_ -> socket.close());
      refused = true;
      end(SqlState.CONNECTION_FAILURE.error("nothing follows a CancelRequest"));
    } else if (code == TLS_REQUEST && !askedForTls && shared.options().tls() != null) {
      socket.upgradeToSsl(shared.options().tls().get(), Buffer.buffer("S"))
          .onFailure(failure -> LOG.debug("a SQL client has failed the handshake of TLS", failure));
    } else if (code == GSS_REQUEST || code == TLS_REQUEST && !askedForTls) socket.write("N");
    else {
      if (shared.options().requiresTls() && !socket.isSsl())
        throw SqlState.INVALID_AUTHORIZATION_SPECIFICATION.error("this server accepts only connections with TLS");
      login = new PgLogin(code, message);
      server.startThread(this);
      return true;
    }
    if (code == GSS_REQUEST && askedForTls) throw PgMessage.violation("a request for encryption was repeated");
    askedForTls |= code == TLS_REQUEST;
    return false;
  }

  private static String address(SocketAddress address) {
    return (address.hostAddress().contains(":") ? "[" + address.hostAddress() + "]" : address.hostAddress()) + ":"
        + address.port();
  }

  private static boolean isLocal(SocketAddress peer) {
    return InetAddress.ofLiteral(peer.hostAddress().replaceFirst("%.*", "")).isLoopbackAddress();
  }

  /** On the loop. The future completes there when the thread has ended. */
  Future<Void> start(int id, Thread.Builder builder, StatementWatch watch) {
    Thread thread = builder.unstarted(() -> {
      try {
        RunningWork.run(memory, waits::check, () -> serve(id));
      } finally {
        memory.close();
        loop.runOnContext(_ -> {
          watch.remove(watched);
          in.release();
          ended.complete();
        });
      }
    });
    watched = watch.add(thread, waits, this::end);
    thread.start();
    return ended.future();
  }

  private void serve(int id) {
    SqlError reason = null;
    String peer = address(socket.remoteAddress());
    ListedSession listed = new ListedSession(loop, shared.cluster(), shared.preferredNode(),
        new ListedSession.Applicant(login.user(), peer, address(socket.localAddress()),
            !isLocal(socket.remoteAddress()), shared.options().clearText()),
        this);
    ClusterLogin user = new ClusterLogin(listed, waits);
    long listing = loop.owner().setPeriodic(LISTING_MILLIS, _ -> loop.runOnContext(_ -> listed.tick()));
    SqlSession session = null;
    try {
      Storage storage = login.authenticate(in, out, user, shared.random());
      SessionSettings settings = new SessionSettings(login.settings(), Map.of("session_authorization", login.user(),
          "default_transaction_isolation", shared.options().readCommitted() ? "read committed" : "serializable",
          "is_superuser", user.current().isAdministrator() ? "on" : "off", "max_connections",
          Integer.toString(shared.options().connectionsMax())));
      settings.followRole(listed::isAtStandby);
      user.name(settings.get("application_name"));
      loop.owner().cancelTimer(loginTimer);
      processId = listed.processId() == 0 ? id : listed.processId();
      out.send('K', body -> body.appendInt(processId).appendInt(secret));
      NotificationLink link = new NotificationLink(server.notifications(),
          new NotificationLink.Sender(login.user(), processId, shared.random().nextLong()),
          new RawNotificationLog(storage), this, waits);
      SqlContext context = new SqlContext(login.user(), processId, settings, shared.counters().through(storage, waits),
          waits, memory, new LinkedHashMap<>(), InstantSource.system(), shared.random(), user,
          new SqlNotices(settings, out::notice), new SessionChannels(link, memory), user);
      session = new SqlSession(context, storage, shared.catalogs(), shared.transactions(),
          context.notices()::warning);
      serve(session, new StatementMeter(shared.monitor(), context, user, peer));
    } catch (ConnectionEnded end) {
      reason = end.reason();
    } catch (SqlError failure) {
      reason = failure;
    } finally {
      in.end(SqlState.CONNECTION_FAILURE.error("the session has ended"));
      close(reason);
      if (session != null) session.close();
      loop.owner().cancelTimer(listing);
      user.close();
    }
  }

  private void serve(SqlSession session, StatementMeter meter) {
    long timer = loop.owner().setPeriodic(KEEP_ALIVE_MILLIS, _ -> session.keepAlive());
    try {
      new QueryProtocol(in, out, session, watched, meter, server.admission()).serve();
    } finally {
      loop.owner().cancelTimer(timer);
    }
  }

  boolean hasKey(int givenId, int givenSecret) { return givenId != 0 && givenId == processId && givenSecret == secret; }

  @Override
  public int secret() { return secret; }

  @Override
  public void cancel() { watched.stop(SqlError.canceledByUser()); }

  @Override
  public void wake() { in.wake(); }

  @Override
  public void dismiss(SqlError why) { end(why); }
}
