package io.vertikv.sql.execution;

import io.vertikv.sql.memory.ConnectionMemory;
import io.vertikv.sql.memory.MemoryLease;
import io.vertikv.sql.memory.SqlMemory;
import io.vertikv.sql.notify.SessionChannels;
import io.vertikv.sql.runtime.SqlContext;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.session.ConnectionEngine;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.store.Waits;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.type.BoundParameters;
import io.vertikv.sql.type.Description;
import io.vertikv.sql.type.Preparation;
import io.vertikv.sql.type.ResultColumn;
import io.vertikv.sql.type.TextForm;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs queries that read no table. Each is a transaction of its own. */
final class SessionWithoutStore {
  /** The names of the columns, and the rows as texts. NULL is "null". */
  record Answer(List<String> names, List<List<String>> rows) {}

  private final ConnectionEngine engine = new ConnectionEngine();
  private final ConnectionMemory memory = new ConnectionMemory(new SqlMemory(1 << 28), 1 << 26);
  private final SessionSettings settings = new SessionSettings(Map.of(), Map.of());
  private final SqlContext context = new SqlContext("default", 1, settings, null, new Waits(null), memory,
      new LinkedHashMap<>(), this::readClock, new SplittableRandom(1), null, null, new SessionChannels(null, memory), null);
  private long clockMillis;

  /** The clock advances with each reading, so that the start of a transaction differs from any later time. */
  private Instant readClock() {
    return Instant.ofEpochMilli(clockMillis++);
  }

  SessionSettings settings() { return settings; }

  Answer run(SqlStatement.Data query, Object... parameters) {
    return inScope(scope -> {
      Statements.Outcome outcome = engine.statements().run(scope, query,
          BoundParameters.of(List.of(), List.of(parameters)));
      return new Answer(outcome.columns().stream().map(ResultColumn::name).toList(),
          Stream.generate(outcome.rows()).takeWhile(Objects::nonNull).map(row -> texts(outcome.columns(), row))
              .toList());
    });
  }

  Description describe(SqlStatement.Data query) {
    return inScope(scope -> engine.statements().describe(scope, query, Preparation.withoutTypes()));
  }

  private <T> T inScope(Function<StatementScope, T> work) {
    try (MemoryLease lease = memory.newLease()) {
      return memory.within(lease,
          () -> work.apply(new StatementScope(context, engine, SqlCatalog.EMPTY, null, readClock())));
    }
  }

  private List<String> texts(List<ResultColumn> columns, Object[] row) {
    return IntStream.range(0, row.length)
        .mapToObj(i -> row[i] == null ? "null" : TextForm.write(columns.get(i).type(), row[i], settings.style()))
        .toList();
  }
}
