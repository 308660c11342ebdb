package io.vertikv.sql.session;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.CallArguments;
import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.runtime.SqlContext;
import io.vertikv.sql.runtime.SqlSignals;

/** The functions that cancel the statement of a session, or end a session, at any node. */
final class SignalFunctions {
  private static final long PROBE_MILLIS = 100;

  private SignalFunctions() {}

  static void addTo(FunctionTable table) {
    table.add("pg_cancel_backend(int4) bool volatile", call -> send(call, SqlSignals.Verb.CANCEL));
    table.add("pg_terminate_backend(pid int4, timeout int8 = 0) bool volatile", call -> {
      if (call.integer(1) < 0) throw SqlState.NUMERIC_VALUE_OUT_OF_RANGE.error("\"timeout\" must not be negative");
      return send(call, SqlSignals.Verb.TERMINATE) && (call.integer(1) == 0 || awaitEnd(call));
    });
  }

  private static boolean send(CallArguments call, SqlSignals.Verb verb) {
    SqlContext context = call.scope().context();
    int process = (int) call.integer(0);
    boolean cancels = verb == SqlSignals.Verb.CANCEL;
    if (process == context.processId()) throw cancels ? SqlError.canceledByUser() : SqlError.endedByAdministrator();
    // A signal cannot be taken back, so the usual reasons to repeat the statement must show before it.
    call.scope().transaction().open();
    call.scope().transaction().confirm();
    return switch (context.signals().send(verb, process)) {
      case DONE -> true;
      case ABSENT -> warn(context, "PID " + process + " is not a PostgreSQL backend process");
      case UNANSWERED -> warn(context, "could not send signal to process " + process + ": a node does not answer");
      case UNSUPPORTED -> throw SqlError.unsupported("a signal to another node below cluster version 28");
      case OF_OTHER_USER -> throw SqlState.INSUFFICIENT_PRIVILEGE.error("must be a member of the role whose "
          + (cancels ? "query is being canceled" : "process is being terminated") + " or member of pg_signal_backend");
      case OF_ADMINISTRATOR -> throw SqlState.INSUFFICIENT_PRIVILEGE
          .error("must be a superuser to " + (cancels ? "cancel superuser query" : "terminate superuser process"));
    };
  }

  private static boolean awaitEnd(CallArguments call) {
    SqlContext context = call.scope().context();
    int process = (int) call.integer(0);
    long millis = call.integer(1);
    for (long left = millis; left > 0; left -= PROBE_MILLIS) {
      context.waits().sleep(Math.min(left, PROBE_MILLIS));
      SqlSignals.Outcome outcome = context.signals().send(SqlSignals.Verb.PROBE, process);
      // The session's node has just answered, so a silent node is most likely another one.
      if (outcome == SqlSignals.Outcome.ABSENT || outcome == SqlSignals.Outcome.UNANSWERED
          || outcome == SqlSignals.Outcome.UNSUPPORTED)
        return true;
    }
    return warn(context, "backend with PID " + process + " did not terminate within " + millis
        + (millis == 1 ? " millisecond" : " milliseconds"));
  }

  private static boolean warn(SqlContext context, String text) {
    context.notices().warning(SqlState.WARNING.error(text));
    return false;
  }
}
