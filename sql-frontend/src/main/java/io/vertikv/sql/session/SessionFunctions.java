package io.vertikv.sql.session;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.CallArguments;
import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.type.Times;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.List;

/** The functions on a connection and its settings. */
final class SessionFunctions {
  private static final double MILLIS_PER_SECOND = 1_000;

  private SessionFunctions() {}

  static void addTo(FunctionTable table) {
    table.add("version() text stable", _ -> "PostgreSQL " + SessionSettings.VERSION + " (VertiKV)");
    for (String name : List.of("current_user", "session_user", "getpgusername"))
      table.add(name + "() name stable", call -> call.scope().context().user());
    table.add("current_database() name stable", _ -> SessionSettings.DATABASE);
    table.add("current_schema() name stable", call -> call.scope().searchPath(false).stream().findFirst().orElse(null));
    table.add("current_schemas(bool) name[] stable", call -> call.scope().searchPath(call.truth(0)));
    table.add("current_setting(text, missing_ok bool = false) text stable",
        call -> call.truth(1) ? settings(call).find(call.text(0)) : settings(call).get(call.text(0)));
    table.add("set_config(text, text, bool) text nullable volatile", SessionFunctions::set);
    table.add("pg_backend_pid() int4 stable", call -> (long) call.scope().context().processId());
    table.add("pg_postmaster_start_time() timestamptz stable",
        _ -> Times.instant(Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime())));
    table.add("pg_sleep(float8) void volatile", call -> {
      if (call.real(0) > 0) call.scope().context().waits().sleep((int) Math.ceil(call.real(0) * MILLIS_PER_SECOND));
      return "";
    });
  }

  private static SessionSettings settings(CallArguments call) { return call.scope().context().settings(); }

  private static String set(CallArguments call) {
    if (call.get(0) == null) throw SqlState.NULL_VALUE_NOT_ALLOWED.error("SET requires parameter name");
    settings(call).set(call.text(0), call.text(1), Boolean.TRUE.equals(call.get(2)));
    return settings(call).get(call.text(0));
  }
}
