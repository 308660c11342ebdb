package io.vertikv.sql.pg;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.login.ClusterLogin;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.storage.Storage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** The first message of a client, and the check of its user. The cluster checks the password, and all later reads and writes. */
public final class PgLogin {
  private static final int PROTOCOL_3 = 3;
  private static final int ACCEPTED = 0;
  private static final Pattern OPTION = Pattern.compile("(?:-c *|--)([\\w-]+)=((?:\\\\.|[^ \\\\])*+)");

  private final boolean wantsNewerProtocol;
  private final Map<String, String> settings = new LinkedHashMap<>();
  private final List<String> unknownExtensions = new ArrayList<>();
  private final String user;
  private final String database;

  /** @throws SqlError if the message is refused */
  public PgLogin(int protocol, PgMessage message) {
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

  public String user() { return user; }

  Map<String, String> settings() { return settings; }

  Storage authenticate(MessageInbox in, MessageOutbox out, ClusterLogin cluster, RandomGenerator random) {
    if (wantsNewerProtocol || !unknownExtensions.isEmpty()) {
      out.send('v', body -> {
        body.appendInt(PROTOCOL_3 << Short.SIZE).appendInt(unknownExtensions.size());
        unknownExtensions.forEach(name -> MessageOutbox.string(body, name));
      });
    }
    Storage storage = cluster.logIn(new PasswordQuestions(in, out), random);
    in.loggedIn();
    // Any other name could be that of a test database, and must not lead to the real tables.
    if (database != null && !database.isEmpty() && !database.equals(user)
        && !database.equals(SessionSettings.DATABASE)) {
      throw SqlState.INVALID_CATALOG_NAME
          .error("database \"" + database + "\" does not exist: the only one is \"" + SessionSettings.DATABASE + "\"");
    }
    out.send('R', body -> body.appendInt(ACCEPTED));
    return storage;
  }
}
