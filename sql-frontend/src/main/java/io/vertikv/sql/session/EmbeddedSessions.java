package io.vertikv.sql.session;

import io.vertikv.sql.memory.ConnectionMemory;
import io.vertikv.sql.notify.SessionChannels;
import io.vertikv.sql.runtime.SqlContext;
import io.vertikv.sql.runtime.SqlNotices;
import io.vertikv.sql.runtime.SqlRole;
import io.vertikv.sql.runtime.SqlRoles;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.storage.Storage;
import io.vertikv.sql.store.ProcessTransactions;
import io.vertikv.sql.store.StoredCounters;
import io.vertikv.sql.store.Waits;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Sessions without a client's connection. Privileges of SQL do not apply, as for any client that may use the raw keys. */
public final class EmbeddedSessions {
  private static final SqlRole ROLE = new SqlRole("default", true, false);

  private record OnlyRole(SqlRole current, List<SqlRole> all) implements SqlRoles {}

  private EmbeddedSessions() {}

  /** The session has a catalog and blocks of numbers of its own. */
  public static SqlSession open(Storage storage, Waits waits, ProcessTransactions transactions, ConnectionMemory memory,
      String defaultLevel,
      InstantSource clock, RandomGenerator random, Consumer<String> warnings) {
    SessionSettings settings = new SessionSettings(Map.of(),
        Map.of("session_authorization", ROLE.name(), "default_transaction_isolation", defaultLevel));
    SqlNotices notices = new SqlNotices(settings, (_, notice) -> warnings.accept(notice.getMessage()));
    SqlContext context = new SqlContext(ROLE.name(), 0, settings, new StoredCounters(random).through(storage, waits),
        waits, memory, new LinkedHashMap<>(), clock, random, new OnlyRole(ROLE, List.of(ROLE)), notices,
        new SessionChannels(null, memory), null);
    return new SqlSession(context, storage, new CatalogCache(), transactions, notices::warning);
  }
}
