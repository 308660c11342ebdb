package io.vertikv.redis.reply;

import java.util.List;

/**
 * The errors that code must recognise. An error crosses every wire as text, so each kind holds the form of its text, in
 * which {@code %s} stands for any detail. The producer fills the form in, and {@link #of} alone reads it. The forms must
 * not change: Redis, older nodes and the client's {@code FailureKind} use them too.
 */
public enum ErrorKind {
  // Single errors come before the codes, since the first match applies.
  SYNTAX("ERR syntax error"),
  ARITY("ERR wrong number of arguments for '%s' command"),
  UNKNOWN_COMMAND("ERR unknown command%s"),
  UNKNOWN_SUBCOMMAND("ERR unknown subcommand%s"),
  UNKNOWN_TO_SOME("ERR some nodes of the cluster run an older program, which does not know this command"),
  TOO_MANY_WORDS("ERR Protocol error: %s multibulk length"),
  IN_BLOCK("ERR Command not allowed inside a transaction"),
  NO_SUCH_KEY("ERR no such key"),
  NO_DATABASE("ERR DB index is out of range"),
  /** Only from Redis. */
  IN_CLUSTER_MODE("ERR %s not allowed in cluster mode"),
  BAD_PAYLOAD_FRAME("ERR DUMP payload version or checksum are wrong"),
  BAD_PAYLOAD_CONTENT("ERR Bad data format"),
  NOT_REPLAYABLE("ERR '%s' cannot be replayed"),
  JOB_ACTIVE("ERR the %s has not ended; see vertikv backup jobs"),
  NO_SUCH_JOB("ERR there is no such job among the last %s"),
  FUTURE_TIMESTAMP("ERR that time is in the future"),
  REPLY_TOO_LONG("ERR the reply would be too long (%s): nothing was done, ask for less at once"),
  PIECE_TOO_LONG("ERR more than %s bytes of a string in one command, use GETRANGE, SETRANGE or APPEND in parts"),
  DUMP_TOO_LONG(
      "ERR the value is larger than %s bytes, which only a DUMP outside of MULTI, BEGIN and scripts can return"),
  REPLIES_OVERLOAD("BUSY The server is overloaded. Nothing was done. "
      + "Long replies that clients have not read fill their memory limit (limits.total-output-buffer)."),
  /** The reply to a stop of following that outlasts its "answerSeconds". The same order waits for it again. */
  STILL_STOPPING("TRYAGAIN the last writes of the master are still being applied"),
  /** A query's wait for the build of an index has timed out, though the cluster is well. */
  INDEX_BUILDING("TRYAGAIN the index is being built %s"),
  /** Also if the leader's store does not know the clock of the connection's node. */
  PAST_DEADLINE("TRYAGAIN the deadline of this connection's writes may have passed; see WRITE-DEADLINE"),
  /** Of a flush whose later regions have answered {@link #PAST_DEADLINE}. */
  PARTLY_PAST_DEADLINE("UNKNOWN %s may have passed; see WRITE-DEADLINE"),
  ROLE_CHANGED("CHECKPOINT the cluster's role has changed meanwhile"),
  OTHER_TIMELINE("TOOOLD That position is not on this cluster's timeline: the cluster has gone back to an earlier "
      + "state, such as an older copy of its folders, and may lack commits that you have read. Start over."),
  /** Redis' text, and the cause. Unlike other errors of this code, it may last for hours. */
  INCOMPLETE_COPY("LOADING Redis is loading the dataset in memory: %s"),

  ERR("ERR %s"),
  TRY_AGAIN("TRYAGAIN %s"),
  BUSY("BUSY %s"),
  UNKNOWN("UNKNOWN %s"),
  LOADING("LOADING %s"),
  LOCK_TIMEOUT("LOCKTIMEOUT %s"),
  TOO_OLD("TOOOLD %s"),
  NO_PERMISSION("NOPERM %s"),
  OOM("OOM %s"),
  READ_ONLY("READONLY %s"),
  NO_ROOM("MISCONF %s"),
  WRONG_TYPE("WRONGTYPE %s"),
  BUSY_KEY("BUSYKEY %s"),
  NO_GROUP("NOGROUP %s"),
  NO_LEASE("NOLEASE %s"),
  LARGE_COMMIT("LARGECOMMIT %s"),
  CHECKPOINT("CHECKPOINT %s"),
  LOOP("LOOP %s"),
  SWITCHED("SWITCHED %s"),
  INCOMPLETE("INCOMPLETE %s"),
  // These four come only from Redis.
  MOVED("MOVED %s"),
  ASK("ASK %s"),
  CLUSTER_DOWN("CLUSTERDOWN %s"),
  MASTER_DOWN("MASTERDOWN %s"),

  OTHER("%s");

  private static final List<ErrorKind> ALL = List.of(values());

  private final String form;
  private final String start;
  /** Null: the form has no detail. */
  private final String end;

  ErrorKind(String form) {
    this.form = form;
    String[] parts = form.split("%s", -1);
    start = parts[0];
    end = parts.length > 1 ? parts[1] : null;
  }

  /** The narrowest kind of an error line, code first. */
  public static ErrorKind of(String text) {
    for (ErrorKind kind : ALL) if (kind.matches(text)) return kind;
    return OTHER;
  }

  /** Also true for a single error and its code: {@link #SYNTAX} is an {@link #ERR}. */
  public boolean is(ErrorKind wider) {
    return wider.matches(form);
  }

  /** The error line of a kind without a detail. */
  public String text() {
    if (end != null) throw new IllegalStateException(this + " needs a detail");
    return form;
  }

  /** The error line of a kind with a detail. */
  public String text(String detail) {
    if (end == null) throw new IllegalStateException(this + " has no detail");
    return start + detail + end;
  }

  private boolean matches(String text) {
    return end == null ? text.equals(form) : text.startsWith(start) && text.endsWith(end);
  }
}
