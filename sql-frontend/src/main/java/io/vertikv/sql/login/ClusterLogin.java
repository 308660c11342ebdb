package io.vertikv.sql.login;

import io.vertikv.client.ClientOptions;
import io.vertikv.client.VertikvException;
import io.vertikv.client.tcp.FailureKind;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.login.ClusterAccess.SessionClient;
import io.vertikv.sql.runtime.SqlRole;
import io.vertikv.sql.runtime.SqlRoles;
import io.vertikv.sql.runtime.SqlSignals;
import io.vertikv.sql.storage.Storage;
import io.vertikv.sql.store.Waits;
import io.vertx.core.Future;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;

/** Passes a client's proof to a node, and then knows its user. For the connection's thread. */
public final class ClusterLogin implements SqlRoles, SqlSignals {
  private static final String DEFAULT_USER = "default";
  private static final int TOKEN_BYTES = 16;

  /** The questions to the client. Each waits for the answer. */
  public interface Questions {
    String password();

    String scramFirst();

    String scramFinal(String challenge);

    void scramAccepted(String serverSignature);
  }

  private final ListedSession listed;
  private final Waits waits;
  private final String user;
  private Future<SessionClient> client;
  /** As at the login, which has decided whose rights the reads and writes have. */
  private boolean confined;
  private boolean atOlderNode;
  /** Null until the statement needs them. */
  private List<SqlRole> roles;

  public ClusterLogin(ListedSession listed, Waits waits) {
    this.listed = listed;
    this.waits = waits;
    user = listed.applicant().user();
  }

  /** @throws SqlError if the client is refused */
  public Storage logIn(Questions questions, RandomGenerator random) {
    try {
      String method = method();
      client = listed.connect(method == null ? atOlderNode(questions) : open(prove(method, questions), random),
          confined);
      return waits.await(client).storage();
    } catch (SqlError refused) {
      if (refused.state() != SqlState.INVALID_PASSWORD) throw refused;
      throw confined
          ? SqlState.INVALID_AUTHORIZATION_SPECIFICATION.error(
              "the user \"" + user + "\" has no right to raw keys, so this sql-server needs a valid --user of its own")
          : SqlState.INVALID_PASSWORD.error("password authentication failed for user \"" + user + "\"");
    }
  }

  /** Null at a node of an older release. */
  private String method() {
    try {
      return waits.await(listed.start());
    } catch (SqlError failure) {
      if (failure.state() == SqlState.FEATURE_NOT_SUPPORTED && listed.applicant().clearText()) return null;
      throw failure;
    }
  }

  /** Returns the proof that other nodes accept too. */
  private String prove(String method, Questions questions) {
    if (method.equals("SCRAM")) {
      String[] proven = step("FINAL", questions.scramFinal(step("FIRST", questions.scramFirst()))).split(" ", -1);
      questions.scramAccepted(proven[0]);
      return "k" + proven[1];
    }
    String proof = method.equals("NONE") ? "p" : "p" + questions.password();
    step("PROVE", proof);
    return proof;
  }

  private String step(String name, String argument) {
    return waits.await(listed.ask(ListedSession.COMMAND, name, argument));
  }

  private ClientOptions open(String proof, RandomGenerator random) {
    byte[] bytes = new byte[TOKEN_BYTES];
    random.nextBytes(bytes);
    String token = HexFormat.of().formatHex(bytes);
    boolean takesTickets = waits.await(listed.open(token, proof));
    confined = listed.rights().equals("confined");
    return withPassword(
        takesTickets || proof.startsWith("k") ? "sql-session:" + token + ":" + proof : proof.substring(1));
  }

  private ClientOptions withPassword(String password) {
    return password.isEmpty() && user.equals(DEFAULT_USER)
        ? ClientOptions.defaults()
        : ClientOptions.defaults().withUser(user).withPassword(password);
  }

  /** Such a node lists no sessions. */
  private ClientOptions atOlderNode(Questions questions) {
    boolean isOpen = user.equals(DEFAULT_USER) && waits.await(listed.ask("SQL.LOGIN").map(true).otherwise(false));
    String password = isOpen ? "" : questions.password();
    waits.await(listed.ask("AUTH", user, password).compose(_ -> listed.requireSql()));
    listed.close();
    atOlderNode = true;
    return withPassword(password);
  }

  /** Shows the application in CLIENT LIST before the client hears that it has logged in. */
  public void name(String application) {
    if (!atOlderNode && !application.isEmpty()) waits.await(listed.name(application));
  }

  public void endStatement(String application) {
    listed.active(application);
    roles = null;
  }

  /** Waits for the user's limits, if it has any. The bytes were exchanged with the client since the last call. */
  public void awaitTurn(long bytesIn, long bytesOut, boolean holdsLocks) {
    if (!listed.isLimited()) return;
    waits.await(listed.lastTurn());
    waits.await(listed.nextTurn(Math.clamp(bytesIn, 0, Integer.MAX_VALUE), Math.clamp(bytesOut, 0, Integer.MAX_VALUE),
        holdsLocks));
  }

  /** @throws SqlError if the user has lost the right to SQL */
  public void requireSql() {
    if (listed.rights().equals("none"))
      throw SqlState.INSUFFICIENT_PRIVILEGE.error("the user \"" + user + "\" no longer has +sql.login");
  }

  @Override
  public SqlRole current() { return role(confined ? "confined" : listed.rights(), user); }

  private static SqlRole role(String rights, String name) {
    return new SqlRole(name, rights.equals("administrator"), rights.equals("confined"));
  }

  @Override
  public List<SqlRole> all() {
    if (roles != null) return roles;
    try {
      roles = waits.await(client.result().command(ListedSession.COMMAND, "ROLES")).items().stream()
          .map(line -> line.text().split(" ", 2)).map(words -> role(words[0], words[1])).toList();
    } catch (SqlError failure) {
      if (!(failure.getCause() instanceof VertikvException cause) || cause.kind() != FailureKind.UNKNOWN_COMMAND)
        throw failure;
      roles = List.of(current());
    }
    return roles;
  }

  @Override
  public Outcome send(Verb verb, int processId) {
    if (listed.processId() == 0) return Outcome.UNSUPPORTED;
    return Outcome.valueOf(waits.await(listed.signal(verb.name(), processId)));
  }

  public void close() {
    if (client != null) client.onSuccess(open -> open.close().run());
    listed.close();
  }
}
