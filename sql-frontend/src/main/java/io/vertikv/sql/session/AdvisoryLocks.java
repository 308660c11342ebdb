package io.vertikv.sql.session;

import io.vertikv.client.lock.LockClaim;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.CallArguments;
import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.store.SessionLocks;
import java.util.List;

/** The functions for advisory locks, which hold in the whole cluster. */
final class AdvisoryLocks {
  private AdvisoryLocks() {}

  static void addTo(FunctionTable table) {
    for (String key : List.of("(int8)", "(int4, int4)")) {
      add(table, key, false);
      add(table, "_shared" + key, true);
    }
    table.add("pg_advisory_unlock_all() void volatile", call -> {
      call.scope().transaction().locks().dropSessionLocks();
      return "";
    });
  }

  private static void add(FunctionTable table, String ending, boolean shared) {
    for (String span : List.of("", "xact_")) {
      table.add("pg_try_advisory_" + span + "lock" + ending + " bool volatile",
          call -> lock(call, shared, span.isEmpty(), false));
      table.add("pg_advisory_" + span + "lock" + ending + " void volatile", call -> {
        lock(call, shared, span.isEmpty(), true);
        return "";
      });
    }
    table.add("pg_advisory_unlock" + ending + " bool volatile", call -> unlock(call, shared));
  }

  private static boolean lock(CallArguments call, boolean shared, boolean forSession, boolean mayWait) {
    call.scope().rights().requireAny();
    SessionLocks locks = call.scope().transaction().locks();
    LockClaim claim = locks.advisory(call.values(), shared);
    if (mayWait) call.scope().transaction().beforeWait();
    if (!locks.take(List.of(claim), mayWait)) return false;
    call.scope().transaction().afterExplicitLock();
    if (forSession) locks.countForSession(claim, 1);
    else locks.keepForTransaction(claim);
    return true;
  }

  private static boolean unlock(CallArguments call, boolean shared) {
    SessionLocks locks = call.scope().transaction().locks();
    if (locks.countForSession(locks.advisory(call.values(), shared), -1)) return true;
    call.scope().context().notices()
        .warning(SqlState.WARNING.error("you don't own a lock of type " + (shared ? "ShareLock" : "ExclusiveLock")));
    return false;
  }
}
