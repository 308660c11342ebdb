package io.vertikv.sql.error;

/** What a client is told when a statement fails. Only an internal error has a stack trace. */
public final class SqlError extends RuntimeException {
  public static final String RESULT_TYPE_CHANGED = "cached plan must not change result type";
  private static final long serialVersionUID = 1;

  private final SqlState state;

  public SqlError(SqlState state, String message, Throwable cause) {
    super(message, cause, false, state == SqlState.INTERNAL_ERROR);
    this.state = state;
  }

  /** @param what in the singular */
  public static SqlError unsupported(String what) {
    return SqlState.FEATURE_NOT_SUPPORTED.error(what + " is not supported");
  }

  /** For whatever would run code or use a file on the server. */
  public static SqlError forbidden(String what) {
    return SqlState.INSUFFICIENT_PRIVILEGE
        .error(what + " is not allowed: no statement runs code or uses files on the server");
  }

  public SqlState state() { return state; }

  /** Nothing was done, and the same may succeed in a new transaction. */
  public boolean isWorthRepeating() {
    return state == SqlState.SERIALIZATION_FAILURE || state == SqlState.DEADLOCK_DETECTED;
  }
}
