package io.vertikv.resp.table;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.keyspace.KeySpace;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.txn.fence.IncompleteCopy;
import java.util.Set;

/** Which commands get LOADING while a copy is incomplete: as in Redis, those without the flag "loading". */
final class LoadingCommands {
  /** Operators and other clusters need these to watch, repair or end the copy. REPLAY checks its writer itself. */
  private static final Set<String> MANAGE_THE_COPY = Set.of("allow-long-arguments", "allow-oom", "cluster|nodes",
      "placement|get",
      "placement|set", "replay", "replicaof", "retention|drop", "retention|list", "retention|renew",
      "retention|timeline", "rollback",
      "slaveof", "standby|checkpoint", "standby|get", "standby|nodes", "standby|set", "standby|setusers",
      "standby|users", "standby|writer", "standby|yield", "write-deadline");
  /** SQL and the transactions on raw keys need these, and a master's copy does not touch their data. */
  private static final Set<String> SERVE_RAW_KEYS = Set.of("begin", "commit", "lock", "raw.leads", "release",
      "savepoint", "sql.login", "sql.session", "sql.users");

  private LoadingCommands() {}

  /** The kinds of incomplete copies during which the command is refused. */
  static Set<IncompleteCopy> refusedDuring(String name, CommandSpec command, KeySpace space) {
    if (command.is(CommandSpec.Flag.LOADING) || MANAGE_THE_COPY.contains(name)) return Set.of();
    return space != KeySpaces.REDIS || SERVE_RAW_KEYS.contains(name)
        ? Set.of(IncompleteCopy.OF_PRIMARY, IncompleteCopy.OF_BACKUP)
        : Set.of(IncompleteCopy.values());
  }
}
