package io.vertikv.sql.login;

import io.vertikv.client.ClientOptions;
import io.vertikv.client.FailureCode;
import io.vertikv.client.VertikvException;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.login.ClusterAccess.SessionClient;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A session as the cluster knows it: one connection to one node stands for it in CLIENT LIST, and hears of CLIENT KILL and of changes
 * of its user. If that node fails, the session moves to another one, which needs a password that is still valid.
 */
public final class ListedSession {
  static final String COMMAND = "SQL.SESSION";
  private static final long FIRST_ANSWER_MILLIS = 3_000;
  /** Longer than a usual CLIENT PAUSE. */
  private static final long ANSWER_MILLIS = 60_000;
  /** Where there is no other node to move to. */
  private static final long TURN_MILLIS = 3_600_000;

  /** @param clearText the client may be asked for its password */
  public record Applicant(String user, String peerAddress, String localAddress, boolean isRemote, boolean clearText) {}

  /** The session's connection with its client. Its methods are called on the loop. */
  public interface Client {
    /** What the client must give in a CancelRequest. */
    int secret();

    void cancel();

    void dismiss(SqlError why);
  }

  private final Context loop;
  private final ClusterAccess cluster;
  private final AtomicInteger preferred;
  private final Applicant applicant;
  private final Client client;
  private volatile ControlLink link;
  private volatile int node;
  private volatile String rights = "ordinary";
  private volatile String token;
  private volatile boolean limited;
  private volatile boolean standby;
  /** 0 if the session has begun at a node of an older release. */
  private volatile int processId;
  private volatile Future<?> turn = Future.succeededFuture();
  /** Null until it is open. */
  private volatile String proof;
  /** The application's name, if a statement has run since the last tick. */
  private volatile String activeAs;
  /** These belong to the loop. */
  private Future<?> busy = Future.succeededFuture();
  private boolean closed;

  /** @param preferred the node that has last answered any session */
  public ListedSession(Context loop, ClusterAccess cluster, AtomicInteger preferred, Applicant applicant,
      Client client) {
    this.loop = loop;
    this.cluster = cluster;
    this.preferred = preferred;
    this.applicant = applicant;
    this.client = client;
  }

  Applicant applicant() { return applicant; }

  String rights() { return rights; }

  /** Gives the method of the login. With a node of an older release it fails as not supported, and the link stays open. */
  Future<String> start() {
    Promise<String> method = Promise.promise();
    loop.runOnContext(_ -> start(preferred.get(), cluster.nodes()).onComplete(method));
    return method.future();
  }

  private Future<String> start(int tried, int left) {
    if (link != null) link.close();
    return ControlLink.open(loop, cluster, tried, this::hear).compose(opened -> {
      link = opened;
      node = tried;
      if (closed) opened.close();
      return opened.ask(left == 1 ? ANSWER_MILLIS : FIRST_ANSWER_MILLIS, COMMAND, "START", applicant.user,
          applicant.peerAddress, applicant.localAddress, applicant.clearText ? "ANY" : "SCRAM");
    }).onSuccess(_ -> preferred.set(tried))
        .recover(failure -> left > 1 && !closed && (proof != null || is(failure, SqlState.CANNOT_CONNECT_NOW))
            ? start((tried + 1) % cluster.nodes(), left - 1)
            : Future.failedFuture(failure));
  }

  private static boolean is(Throwable failure, SqlState state) {
    return failure instanceof SqlError error && error.state() == state;
  }

  Future<String> ask(String... words) { return link.ask(ANSWER_MILLIS, words); }

  Future<String> requireSql() { return applicant.isRemote ? ask("SQL.LOGIN", "REMOTE") : ask("SQL.LOGIN"); }

  /** After the login. True if the nodes take a ticket in place of the password. */
  Future<Boolean> open(String chosenToken, String provenBy) {
    boolean needsListing = proof == null || processId != 0;
    return requireSql().compose(_ -> ask(COMMAND, "OPEN", chosenToken)).map(reply -> {
      rights = reply.split(" ", -1)[0];
      limited = reply.contains(" limited");
      token = chosenToken;
      proof = provenBy;
      return reply.endsWith(" tickets");
    }).compose(takesTickets -> Future.all(watchRole(), needsListing ? listProcess() : Future.succeededFuture())
        .map(takesTickets));
  }

  /**
   * Gets a process id at the login, and names that id after a move. A node of an older release answers with a syntax error. The login goes
   * on without an id then, and also if the placement group does not answer.
   */
  private Future<?> listProcess() {
    return ask(COMMAND, "PROCESS", Integer.toString(processId), Integer.toString(client.secret()))
        .andThen((id, _) -> {
          if (id != null) processId = Integer.parseInt(id);
        }).recover(refusal -> refusal.getCause() instanceof VertikvException cause
            && (cause.code() == FailureCode.ERROR || (processId == 0 && cause.code() == FailureCode.TRY_AGAIN))
                ? Future.succeededFuture()
                : Future.failedFuture(refusal));
  }

  /** After the login: an id that is unique in the cluster, or 0 if the node has given none. */
  public int processId() {
    return processId;
  }

  /** Waits for the earlier steps, because a node takes a signal only as the one open step of a connection. */
  Future<String> signal(String verb, int target) {
    Promise<String> outcome = Promise.promise();
    loop.runOnContext(_ -> {
      busy = Future.join(busy, turn).transform(_ -> ask(COMMAND, "SIGNAL", verb, Integer.toString(target)))
          .onComplete(outcome);
    });
    return outcome.future();
  }

  /** A node of an older release refuses the step, and counts as a primary. */
  private Future<?> watchRole() {
    return ask(COMMAND, "WATCH", "ROLE")
        .recover(refusal -> link.isLost() ? Future.failedFuture(refusal) : Future.succeededFuture("primary"))
        .onSuccess(this::hear);
  }

  /** Whether the node refuses writes, as it has last said. Any thread. */
  public boolean isAtStandby() {
    return standby;
  }

  Future<SessionClient> connect(ClientOptions user, boolean confined) {
    return cluster.connect(user, confined, () -> node);
  }

  private void hear(String news) {
    if (news.equals("ended")) client.dismiss(SqlError.endedByAdministrator());
    else if (news.equals("cancel")) client.cancel();
    else if (news.equals("standby") || news.equals("primary")) standby = news.equals("standby");
    else rights = news;
  }

  /** Any thread. */
  public void active(String application) { activeAs = application; }

  /** On the loop, once a second. */
  public void tick() {
    if (closed || proof == null || !busy.isComplete()) return;
    if (link.isLost()) {
      busy = start(preferred.get(), cluster.nodes()).compose(_ -> ask(COMMAND, "PROVE", proof))
          .compose(_ -> open(token, proof)).onFailure(this::notMoved);
    } else if (activeAs != null && turn.isComplete()) {
      String application = activeAs;
      activeAs = null;
      busy = name(application);
    }
  }

  Future<String> name(String application) {
    return ask(COMMAND, "ACTIVE", application.replace(' ', '_')).andThen(this::hearOfLimits);
  }

  /** Without an answer the session goes on: the nodes still limit its reads and writes. */
  private void hearOfLimits(AsyncResult<String> reply) {
    limited = "LIMITED".equals(reply.result());
  }

  boolean isLimited() { return limited; }

  /** A statement that is cancelled leaves it incomplete. */
  Future<?> lastTurn() { return turn; }

  /** Reports the traffic with the client, and succeeds when the user's limits let the session go on. */
  Future<?> nextTurn(int bytesIn, int bytesOut, boolean holdsLocks) {
    turn = link.ask(cluster.nodes() == 1 ? TURN_MILLIS : ANSWER_MILLIS, COMMAND, "TURN", Integer.toString(bytesIn),
        Integer.toString(bytesOut), holdsLocks ? "LOCKING" : "FREE").andThen(this::hearOfLimits).otherwiseEmpty();
    return turn;
  }

  private void notMoved(Throwable failure) {
    link.close();
    if (is(failure, SqlState.INVALID_PASSWORD) || is(failure, SqlState.INVALID_AUTHORIZATION_SPECIFICATION))
      client.dismiss(
          SqlState.ADMIN_SHUTDOWN.error("terminating connection: its node is lost, and its login is no longer valid"));
  }

  /** Any thread. */
  public void close() {
    loop.runOnContext(_ -> {
      closed = true;
      if (link != null) link.close();
    });
  }
}
