package io.vertikv.sql.error;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** What a client is told when a statement fails. Only an internal error has a stack trace. */
public final class SqlError extends RuntimeException {
  public static final String RESULT_TYPE_CHANGED = "cached plan must not change result type";
  private static final long serialVersionUID = 1;

  private final SqlState state;
  private final transient Map<Character, String> fields;

  public SqlError(SqlState state, String message, Throwable cause) { this(state, message, cause, Map.of()); }

  private SqlError(SqlState state, String message, Throwable cause, Map<Character, String> fields) {
    super(message, cause, false, state == SqlState.INTERNAL_ERROR);
    this.state = state;
    this.fields = fields;
  }

  /** A copy with one more field. @param code the protocol's: s schema, t table, c column, n constraint, W context, H hint */
  public SqlError with(char code, String value) {
    Map<Character, String> more = new LinkedHashMap<>(fields);
    more.put(code, value);
    return new SqlError(state, getMessage(), state == SqlState.INTERNAL_ERROR ? this : getCause(), more);
  }

  /** What follows the first line of the message, which a client gets as DETAIL. */
  public String detail() {
    return getMessage().lines().skip(1).collect(Collectors.joining("\n"));
  }

  public Map<Character, String> fields() { return fields; }

  /** @param what in the singular */
  public static SqlError unsupported(String what) {
    return SqlState.FEATURE_NOT_SUPPORTED.error(what + " is not supported");
  }

  /** For whatever would run code or use a file on the server. */
  public static SqlError forbidden(String what) {
    return SqlState.INSUFFICIENT_PRIVILEGE
        .error(what + " is not allowed: no statement runs code or uses files on the server");
  }

  public static SqlError stackTooDeep() { return SqlState.STATEMENT_TOO_COMPLEX.error("stack depth limit exceeded"); }

  public static SqlError canceledByUser() {
    return SqlState.QUERY_CANCELED.error("canceling statement due to user request");
  }

  public static SqlError endedByAdministrator() {
    return SqlState.ADMIN_SHUTDOWN.error("terminating connection due to administrator command");
  }

  public SqlState state() { return state; }

  /** Nothing was done, and the same may succeed in a new transaction. */
  public boolean isWorthRepeating() {
    return state == SqlState.SERIALIZATION_FAILURE || state == SqlState.DEADLOCK_DETECTED;
  }
}
