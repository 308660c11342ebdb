package io.vertikv.resp.table;

import io.vertikv.redis.command.CommandSpec;
import java.util.Set;

/** The commands of the audit log. A new administrative command is one of them unless it is named here. */
final class AuditedCommands {
  private static final Set<String> ONLY_READ = Set.of("acl|dryrun", "acl|getuser", "acl|list", "acl|users",
      "client|list", "cluster|count-failure-reports", "cluster|replicas", "cluster|slaves", "config|get",
      "config|stored", "job|list", "lastsave", "latency|doctor", "latency|graph", "latency|histogram",
      "latency|history",
      "latency|latest", "module|list", "placement|get", "retention|list", "role", "slowlog|get", "slowlog|len",
      "job|status", "sql.users", "standby|checkpoint", "standby|get", "standby|nodes", "standby|users");
  /** Backups, restores and replication send them for each key, page or connection. */
  private static final Set<String> ROUTINE = Set.of("allow-long-arguments", "allow-oom", "changes", "client|no-evict",
      "replay", "replconf", "restore-keys", "restore-part", "retention|renew", "retention|timeline",
      "snapshot|cursors", "snapshot|databases",
      "snapshot|scan", "snapshot|scan-kept", "tikv.del", "tikv.row", "tikv.set", "write-deadline");
  private static final Set<String> WITHOUT_ADMIN_FLAG = Set.of("flushall", "flushdb", "swapdb", "raw.delrange",
      "function|delete", "function|flush", "function|kill", "function|load", "function|restore", "script|flush",
      "script|kill");

  private AuditedCommands() {}

  static boolean includes(String name, CommandSpec command) {
    return WITHOUT_ADMIN_FLAG.contains(name)
        || (command.is(CommandSpec.Flag.ADMIN) && !ONLY_READ.contains(name) && !ROUTINE.contains(name));
  }
}
