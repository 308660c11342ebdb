package io.vertikv.sql.pg;

import io.vertikv.client.ClientOptions;
import io.vertikv.client.VertikvClient;
import io.vertikv.client.VertikvException;
import io.vertikv.client.tcp.FailureKind;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.store.Waits;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The first message of a client, and the check of its user. The cluster checks the password, and all later reads and writes. */
final class PgLogin {
  private static final int PROTOCOL_3 = 3;
  private static final int ACCEPTED = 0;
  private static final int CLEARTEXT_PASSWORD = 3;
  private static final String DEFAULT_USER = "default";
  private static final Pattern OPTION = Pattern.compile("(?:-c *|--)([\\w-]+)=((?:\\\\.|[^ \\\\])*+)");

  private final boolean isRemote;
  private final boolean wantsNewerProtocol;
  private final Map<String, String> settings = new LinkedHashMap<>();
  private final List<String> unknownExtensions = new ArrayList<>();
  private final String user;
  private final String database;

  /** @throws SqlError if the message is refused */
  PgLogin(int protocol, PgMessage message, boolean isRemote) {
    this.isRemote = isRemote;
    if (protocol >>> Short.SIZE != PROTOCOL_3)
      throw SqlError.unsupported("frontend protocol " + (protocol >>> Short.SIZE));
    wantsNewerProtocol = (short) protocol != 0;
    for (String name = message.string(); !name.isEmpty(); name = message.string()) {
      String value = message.string();
      if (name.startsWith("_pq_.")) unknownExtensions.add(name);
      else if (!name.equals("options")) settings.put(name, value);
      else
        OPTION.matcher(value).results()
            .forEach(each -> settings.put(each.group(1).replace('-', '_'), each.group(2).replace("\\", "")));
    }
    user = settings.remove("user");
    database = settings.remove("database");
    if (user == null || user.isEmpty())
      throw SqlState.INVALID_AUTHORIZATION_SPECIFICATION.error("no user name specified in startup packet");
  }

  String user() { return user; }

  Map<String, String> settings() { return settings; }

  VertikvClient authenticate(MessageInbox in, MessageOutbox out, Waits waits,
      Function<ClientOptions, Future<VertikvClient>> store) {
    if (wantsNewerProtocol || !unknownExtensions.isEmpty()) {
      out.send('v', body -> {
        body.appendInt(PROTOCOL_3 << Short.SIZE).appendInt(unknownExtensions.size());
        unknownExtensions.forEach(name -> MessageOutbox.string(body, name));
      });
    }
    VertikvClient client = user.equals(DEFAULT_USER) ? tryLogin(ClientOptions.defaults(), waits, store) : null;
    if (client == null) {
      // Users' passwords are kept as plain SHA-256, from which no challenge can be made.
      out.send('R', body -> body.appendInt(CLEARTEXT_PASSWORD));
      out.flush();
      PgMessage answer = in.take();
      if (answer.type() != 'p') throw PgMessage.violation("expected password response");
      client = tryLogin(ClientOptions.defaults().withUser(user).withPassword(answer.string()), waits, store);
    }
    if (client == null)
      throw SqlState.INVALID_PASSWORD.error("password authentication failed for user \"" + user + "\"");
    in.loggedIn();
    // Any other name could be that of a test database, and must not lead to the real tables.
    if (database != null && !database.isEmpty() && !database.equals(user)
        && !database.equals(SessionSettings.DATABASE)) {
      client.close();
      throw SqlState.INVALID_CATALOG_NAME
          .error("database \"" + database + "\" does not exist: the only one is \"" + SessionSettings.DATABASE + "\"");
    }
    out.send('R', body -> body.appendInt(ACCEPTED));
    return client;
  }

  /** Null if the password is wrong or missing. */
  private VertikvClient tryLogin(ClientOptions options, Waits waits,
      Function<ClientOptions, Future<VertikvClient>> store) {
    Future<VertikvClient> connected = store.apply(options);
    try {
      VertikvClient client = waits.await(connected);
      waits.await(isRemote ? client.command("SQL.LOGIN", "REMOTE") : client.command("SQL.LOGIN"));
      return client;
    } catch (SqlError refused) {
      connected.onSuccess(VertikvClient::close);
      if (refused.state() == SqlState.INVALID_PASSWORD) return null;
      boolean isDenied = refused.state() == SqlState.INSUFFICIENT_PRIVILEGE
          || refused.getCause() instanceof VertikvException cause && cause.kind() == FailureKind.PROTECTED_MODE;
      throw isDenied
          ? new SqlError(SqlState.INVALID_AUTHORIZATION_SPECIFICATION, refused.getMessage(), refused)
          : refused;
    }
  }
}
