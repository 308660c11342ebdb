package io.vertikv.redis.command;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.txn.Tx;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import java.util.Locale;

/** The error texts of the front end, Redis' own wherever it has one (server.c, multi.c). */
public final class Errors {
  public static final CommandError OOM = new CommandError(ErrorKind.OOM,
      "command not allowed when used memory > 'maxmemory'.");
  public static final CommandError NO_AUTH = new CommandError("NOAUTH Authentication required.");
  public static final CommandError NOT_OPEN = new CommandError("ERR no transaction is open: BEGIN one first");
  public static final CommandError IN_TRANSACTION = new CommandError(
      "ERR Commands on the whole key space are not allowed between BEGIN and COMMIT");
  public static final CommandError REPLICA = new CommandError("READONLY You can't write against a read only replica.");
  public static final CommandError ONLY_READS = new CommandError("ERR this transaction was begun with READONLY");
  public static final CommandError ONLY_RAW_KEYS = new CommandError(
      "ERR this transaction was begun with RAW, so only RAW.* commands can use keys in it");
  public static final CommandError TRANSACTION_TOO_LARGE = new CommandError(
      "ERR the transaction has read and written too much: ROLLBACK, and do it in parts");
  public static final CommandError UNKNOWN_TO_SOME = new CommandError(ErrorKind.UNKNOWN_TO_SOME);
  public static final CommandError ONLY_MONITORS = new CommandError("ERR Replica can't interact with the keyspace");
  public static final CommandError IN_BLOCK = new CommandError(ErrorKind.IN_BLOCK);
  public static final CommandError NO_SCRIPT = new CommandError("NOSCRIPT No matching script. Please use EVAL.");
  public static final CommandError EXEC_ABORTED = new CommandError(
      "EXECABORT Transaction discarded because of previous errors.");
  public static final CommandError BLOCK_TOO_LARGE = new CommandError(
      "ERR the commands queued by MULTI exceed the limit of the server");
  public static final CommandError REPLY_TOO_LARGE = new CommandError(ErrorKind.REPLY_TOO_LONG,
      "limits.output-buffer, and 64 MiB from another node");
  public static final CommandError REPLY_EXCEEDS_MEMORY = new CommandError(ErrorKind.REPLY_TOO_LONG,
      "limits.total-output-buffer");
  public static final CommandError REPLIES_OVERLOAD = new CommandError(ErrorKind.REPLIES_OVERLOAD);
  public static final CommandError TOO_MUCH_WATCHED = new CommandError(
      "ERR the keys watched exceed the limit of the server");
  public static final CommandError TOO_MUCH_SUBSCRIBED = new CommandError(
      "ERR the channels subscribed to exceed the limit of the server (limits.total-subscriber-output-buffer)");
  public static final CommandError SUBSCRIBERS_OVERLOAD = new CommandError(text(
      new RegionFailure.Busy("The subscriptions of all clients exceed the limit of the server.")));
  public static final CommandError OVERLOADED = new CommandError(text(
      new RegionFailure.Busy("The unfinished requests of all clients exceed the limit of the server.")));
  public static final CommandError TOO_MANY_CLIENTS = new CommandError("ERR max number of clients reached");

  private static final int ECHO_MAX = 128;

  private Errors() {}

  public static CommandError loading(IncompleteCopy copy) {
    return new CommandError(ErrorKind.INCOMPLETE_COPY, copy.cause());
  }

  /** For a write that the fence does not admit. Clients take READONLY for a failover, so a restore answers LOADING. */
  public static CommandError fencedOff(Tx tx) {
    return IncompleteCopy.isRestoring(tx.region().settings()) ? loading(IncompleteCopy.OF_BACKUP) : REPLICA;
  }

  public static CommandError unknownCommand(Args args) {
    StringBuilder text = new StringBuilder(" '").append(shown(args, 0, ECHO_MAX))
        .append("', with args beginning with: ");
    int start = text.length();
    for (int i = 1; i < args.count() && text.length() - start < ECHO_MAX; i++) {
      int room = ECHO_MAX - (text.length() - start);
      text.append('\'').append(shown(args, i, room)).append("' ");
    }
    return new CommandError(ErrorKind.UNKNOWN_COMMAND, text.toString());
  }

  public static CommandError unknownSubcommand(Args args) {
    return new CommandError(ErrorKind.UNKNOWN_SUBCOMMAND, " '" + shown(args, 1, ECHO_MAX) + "'. Try "
        + shown(args, 0, ECHO_MAX).toUpperCase(Locale.ROOT) + " HELP.");
  }

  /** Of a subcommand that there is. */
  public static CommandError subcommandSyntax(Args args) {
    return new CommandError(ErrorKind.UNKNOWN_SUBCOMMAND,
        " or wrong number of arguments for '" + shown(args, 1, ECHO_MAX) + "'. Try "
            + shown(args, 0, ECHO_MAX).toUpperCase(Locale.ROOT) + " HELP.");
  }

  public static CommandError arity(String name) {
    return new CommandError(ErrorKind.ARITY, name.toLowerCase(Locale.ROOT));
  }

  public static CommandError onlyListens(String name) {
    return new CommandError("ERR Can't execute '" + name
        + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context");
  }

  /** What Redis says to a script that subscribes. */
  public static CommandError noMessages(Args args) {
    return new CommandError(
        "ERR " + shown(args, 0, ECHO_MAX).toUpperCase(Locale.ROOT) + " isn't allowed for a DENY BLOCKING client");
  }

  public static CommandError noRoom(String lacking) {
    return new CommandError(ErrorKind.NO_ROOM,
        "There is no room on disk for writes. Commands that may add data are disabled. " + lacking);
  }

  /** What EXEC answers when it is itself refused. */
  public static CommandError execAborted(CommandError because) {
    return new CommandError("EXECABORT Transaction discarded because of: " + because.reason());
  }

  /** Up to so many bytes of an argument, to the first NUL as C prints it, and in one line. */
  public static String shown(Args args, int i, int bytesMax) {
    int length = Math.min(args.length(i), bytesMax);
    for (int k = 0; k < length; k++) if (args.byteAt(i, k) == 0) length = k;
    String text = new String(args.buffer(), args.offset(i), length, java.nio.charset.StandardCharsets.UTF_8);
    return text.replace('\r', ' ').replace('\n', ' ');
  }

  /** The reply when an operation has no outcome (docs/internals/internals.md, "Failures as the client sees them"). */
  public static String text(RegionFailure failure) {
    return switch (failure) {
      case RegionFailure.NotLeader _ -> ErrorKind.TRY_AGAIN.text("The leader of the data has moved. Nothing was done.");
      case RegionFailure.EpochNotMatch _ ->
        ErrorKind.TRY_AGAIN.text("The data has moved between regions. Nothing was done.");
      case RegionFailure.OtherSettings _ -> ErrorKind.TRY_AGAIN.text("Databases are being swapped. Nothing was done.");
      case RegionFailure.SeveralRegions _ ->
        "CROSSREGION This needs the whole key space at once, which lies in several regions. Nothing was done.";
      case RegionFailure.Conflict _ ->
        "CONFLICT Another client has changed or locked data that this "
            + "transaction read. Nothing was done. Retry the transaction.";
      case RegionFailure.LockTimeout _ ->
        ErrorKind.LOCK_TIMEOUT
            .text("Another transaction has locked the data and did not end in time. Nothing was done.");
      case RegionFailure.Deadlock(String circle) ->
        "DEADLOCK Transactions wait for each other, and this one was "
            + "aborted. Nothing was done. Retry the transaction. " + circle;
      case RegionFailure.IdleTimeout _ ->
        "IDLETIMEOUT This transaction had locked keys and was not used for " + OpenTransaction.IDLE_MILLIS_MAX / 1000
            + " seconds. Nothing was done. Retry the transaction.";
      case RegionFailure.TooOld _ ->
        ErrorKind.TOO_OLD.text("Later writes have replaced that snapshot, and it is no "
            + "longer kept (gc.snapshot-age-max, gc.history-max, gc.retention). Start a new transaction.");
      case RegionFailure.Unavailable late when late.equals(RegionFailure.PAST_DEADLINE) ->
        ErrorKind.PAST_DEADLINE.text();
      case RegionFailure.Unavailable(String reason) ->
        ErrorKind.TRY_AGAIN.text("The data can not be reached right now. Nothing was done. " + reason);
      case RegionFailure.Unknown(String reason) ->
        ErrorKind.UNKNOWN.text("The outcome is not known: the command may or may not take effect. " + reason);
      // A script keeps others waiting: in Redis' words.
      case RegionFailure.Busy(String reason) when ErrorKind.of(reason).is(ErrorKind.BUSY) -> reason;
      case RegionFailure.Busy(String reason) ->
        ErrorKind.BUSY.text("The server is overloaded. Nothing was done. " + reason);
      case RegionFailure.DiskFull(String reason) -> noRoom(reason).text();
      case RegionFailure.Defect(String message) ->
        "ERR internal error: " + message + ". Nothing was done; please report this with the server's log.";
      case RegionFailure.TooLarge(long bytes, long bytesMax) ->
        "ERR the command would write or hold " + bytes + " bytes at once, more than the limit of " + bytesMax
            + " (memory.work, or the size of a transaction): nothing was done";
    };
  }
}
