package io.vertikv.resp.acl;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec.Subject;
import io.vertikv.redis.command.Scope;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.replay.ReplayCommand;
import io.vertikv.redis.replay.RestoreKeysCommand;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.txn.ordered.SqlRange;
import java.util.List;

/**
 * Refuses the commands that name SQL's raw keys to a user without the right to SQL. A range that only overlaps those
 * keys is allowed, and its command leaves them alone ({@link io.vertikv.redis.command.Caller#WITHOUT_SQL}).
 */
final class SqlAccess {
  private SqlAccess() {}

  /** Null: the command names no key of SQL. */
  static Denial check(CommandCatalog catalog, BoundCommand command, Args args) {
    Subject subject = catalog.line(command).subject();
    if (subject == Subject.REPLAYED_COMMANDS) return checkCarried(catalog, ReplayCommand.inAnyDatabase(args));
    if (subject == Subject.BATCHED_COMMANDS) return checkCarried(catalog, RestoreKeysCommand.commands(args));
    if (command.space != KeySpaces.RAW) return null;
    if (command.scope == Scope.RANGE)
      return SqlRange.contains(args.bytes(1), args.bytes(2)) ? new Denial(Denial.Reason.SQL_KEY, 1) : null;
    int[] denied = {0};
    command.command.keys().each(args, at -> {
      if (denied[0] == 0 && SqlRange.contains(args.bytes(at))) denied[0] = at;
    });
    return denied[0] == 0 ? null : new Denial(Denial.Reason.SQL_KEY, denied[0]);
  }

  private static Denial checkCarried(CommandCatalog catalog, List<Args> carried) {
    for (Args each : carried) {
      BoundCommand command = catalog.find(each);
      // REPLAY runs no REPLAY, and no command with a wrong number of arguments.
      boolean runs = command != null && command.space == KeySpaces.RAW
          && command.command.accepts(each.count());
      if (runs && check(catalog, command, each) != null) return new Denial(Denial.Reason.SQL_KEY, 0);
    }
    return null;
  }
}
