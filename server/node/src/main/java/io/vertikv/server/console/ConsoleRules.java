package io.vertikv.server.console;

import static java.util.Map.entry;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.resp.acl.CommandCatalog;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.table.BoundCommand.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Which commands cannot work in a session that ends with its HTTP request, and which need a confirmation. Unknown and malformed
 * commands pass, so that they get the server's own error.
 *
 * @param limitMillis how long a request may take
 */
record ConsoleRules(CommandCatalog catalog, long limitMillis) {
  private static final Set<String> NEED_CONNECTION = Set.of("subscribe", "psubscribe", "ssubscribe", "unsubscribe",
      "punsubscribe", "sunsubscribe", "monitor", "sync", "psync", "replconf", "watch", "client|tracking",
      "client|caching", "client|reply", "script|debug");
  private static final Set<String> CHANGE_LOGIN = Set.of("auth", "hello", "reset", "quit");
  private static final Set<String> BEGIN_BLOCK = Set.of("multi", "begin");
  private static final Set<String> END_BLOCK = Set.of("exec", "discard", "commit", "rollback");
  private static final String FOLLOWS = "replaces all data with that of another server, or stops following one";
  private static final Map<String, String> CONSEQUENCES = Map.ofEntries(
      entry("flushall", "deletes all keys of all databases, on all nodes"),
      entry("flushdb", "deletes all keys of the database, on all nodes"),
      entry("swapdb", "swaps two databases for all clients"),
      entry("migrate", "sends keys to another server, and deletes them here unless COPY is given"),
      entry("replay", "applies another server's writes"),
      entry("replicaof", FOLLOWS),
      entry("slaveof", FOLLOWS),
      entry("shutdown", "stops this node"),
      entry("debug", "is meant for tests, and can stall this node"),
      entry("config|set", "changes a setting"),
      entry("config|store", "changes a setting on all nodes"),
      entry("job|unschedule", "ends the backup schedule"),
      entry("placement|set", "changes where data is stored"),
      entry("client|kill", "disconnects clients"),
      entry("client|pause", "holds back the commands of clients, including those of this console"),
      entry("acl|setuser", "changes a user on all nodes, which can lock out clients and this console"),
      entry("acl|deluser", "deletes users on all nodes, and disconnects their clients"),
      entry("acl|load", "replaces the users of all nodes"),
      entry("script|flush", "removes all cached scripts"),
      entry("function|flush", "deletes all functions"),
      entry("function|delete", "deletes a library of functions"),
      entry("function|restore", "can replace or delete libraries of functions"),
      entry("retention|drop", "ends a lease, which breaks the backup or change feed that holds it"));

  /** @throws IllegalArgumentException naming the first command that cannot work */
  void check(List<Args> commands) {
    BoundCommand block = null;
    for (Args args : commands) {
      BoundCommand command = catalog.find(args);
      if (command == null) continue;
      if (NEED_CONNECTION.contains(command.name))
        throw refusal(command, "needs a connection that stays open: use redis-cli");
      if (CHANGE_LOGIN.contains(command.name))
        throw refusal(command, "is not available: the console manages its connection and login itself");
      if (BEGIN_BLOCK.contains(command.name)) block = command;
      if (END_BLOCK.contains(command.name)) block = null;
      if (block == null && command.command.accepts(args.count()) && waitsTooLong(command, args))
        throw refusal(command, "needs a timeout above 0 and below " + limitMillis + " ms (console.command-timeout)");
    }
    if (block != null)
      throw refusal(block, "must be sent together with its commands and its end, one on each line (Shift+Enter)");
  }

  private boolean waitsTooLong(BoundCommand command, Args args) {
    try {
      if (command.kind == Kind.BLOCKING)
        return command.command.waits().isAsked(args) && isTooLong(command.command.waits().timeoutMillis(args));
      int last = args.count() - 1;
      return switch (command.name) {
        case "wait", "waitaof" -> isTooLong(args.integer(last));
        case "changes" -> blocksTooLong(args);
        default -> false;
      };
    } catch (CommandError _) {
      // The command itself replies with this error.
      return false;
    }
  }

  private boolean blocksTooLong(Args changes) {
    for (int i = 2; i + 1 < changes.count(); i += 2)
      if (changes.is(i, "BLOCK") && changes.integer(i + 1) >= limitMillis) return true;
    return false;
  }

  private boolean isTooLong(long timeoutMillis) { return timeoutMillis == 0 || timeoutMillis >= limitMillis; }

  /** What the destructive ones among the commands do; empty: there are none. */
  Optional<String> question(List<Args> commands) {
    return commands.stream().map(catalog::find).filter(Objects::nonNull)
        .filter(command -> consequence(command) != null).distinct()
        .map(command -> title(command) + " " + consequence(command) + ".")
        .reduce((first, second) -> first + " " + second);
  }

  private static String consequence(BoundCommand command) {
    for (OrderedKeySpace space : KeySpaces.ORDERED)
      if (title(command).equals(space.command("DELRANGE"))) return "deletes all " + space.title() + " of a range";
    if (command.space instanceof OrderedKeySpace space && space.keepsVersions() && command.command.mayWrite())
      return "changes " + space.title() + " outside of their transactions";
    return CONSEQUENCES.get(command.name);
  }

  private static IllegalArgumentException refusal(BoundCommand command, String why) {
    return new IllegalArgumentException(title(command) + " " + why + ". Nothing was run.");
  }

  private static String title(BoundCommand command) { return command.name.replace('|', ' ').toUpperCase(Locale.ROOT); }
}
