package io.vertikv.resp.table;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.generic.DumpCommands;
import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.store.health.MonotonicClocks;
import io.vertikv.store.version.Feature;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The command table as a node dispatches by it: each command and subcommand has an index and says what runs it. Immutable. */
public final class BoundCommands {
  /** Without a store. Its own clock stands still, and it knows no other. */
  public static final MonotonicClocks NO_CLOCKS = new MonotonicClocks(0, () -> 0, 0);

  private final CommandTable table;
  private final Predicate<Feature> supported;
  /** In the table's order. */
  private final BoundCommand[] routes;
  private final Supplier<RdbDialect> dialect;
  private final MonotonicClocks clocks;
  /** Subcommands included, by their index. */
  private final List<BoundCommand> all = new ArrayList<>();
  private final Map<String, BoundCommand> byName = new HashMap<>();

  /** @param sessionCommands the names that have code for sessions */
  public BoundCommands(CommandTable table, Set<String> sessionCommands, Predicate<Feature> supported,
      Supplier<RdbDialect> dialect) {
    this(table, sessionCommands, supported, dialect, NO_CLOCKS);
  }

  /** @param clocks of the node, for the deadlines of writes */
  public BoundCommands(CommandTable table, Set<String> sessionCommands, Predicate<Feature> supported,
      Supplier<RdbDialect> dialect, MonotonicClocks clocks) {
    this.clocks = clocks;
    this.dialect = dialect;
    this.table = table;
    this.supported = supported;
    Set<String> unused = new HashSet<>(sessionCommands);
    routes = table.all().stream().map(command -> container(command, sessionCommands, unused))
        .toArray(BoundCommand[]::new);
    if (!unused.isEmpty()) {
      throw new IllegalArgumentException("session commands without a line in the table: " + unused);
    }
  }

  private BoundCommand container(CommandSpec command, Set<String> code,
      Set<String> unused) {
    String own = code.contains(command.name()) ? command.name() : null;
    unused.remove(command.name());
    List<BoundCommand> subcommands = new ArrayList<>();
    for (CommandSpec sub : command.subcommands()) {
      String name = command.name() + "|" + sub.name();
      String session = sub.handler() != null ? null : code.contains(name) ? name : own;
      unused.remove(name);
      CommandSpec.Handler handler = sub.handler() != null ? sub.handler() : session == null ? command.handler() : null;
      subcommands.add(route(sub, name, session, handler, List.of()));
    }
    if (own == null && command.handler() == null && !subcommands.isEmpty()) own = command.name();
    return route(command, command.name(), own, command.handler(), subcommands);
  }

  private BoundCommand route(CommandSpec command, String name, String session, CommandSpec.Handler handler,
      List<BoundCommand> subcommands) {
    if (session == null && handler == null) throw new IllegalArgumentException("nothing runs the command " + name);
    CommandSpec.Handler code = name.equals("DUMP") ? DumpCommands.inDialect(handler, dialect) : handler;
    BoundCommand route = new BoundCommand(command, name, all.size(), session, guarded(command, code),
        List.copyOf(subcommands), clocks);
    all.add(route);
    byName.put(route.name, route);
    return route;
  }

  /** An older node sends what it does not know to be new, such as a stream to be restored. */
  private CommandSpec.Handler guarded(CommandSpec command, CommandSpec.Handler handler) {
    if (handler == null || !command.needsFeatures()) return handler;
    return (tx, args) -> {
      if (!command.isUnderstood(supported, args)) throw Errors.UNKNOWN_TO_SOME;
      return handler.run(tx, args);
    };
  }

  /** Null when there is no such command; for a container, itself. */
  public BoundCommand find(Args args) {
    int index = table.indexOf(args);
    return index < 0 ? null : routes[index];
  }

  /** The command, or the subcommand that argument 1 names; null: there is none. */
  public BoundCommand resolve(Args args) {
    BoundCommand route = find(args);
    return route == null || route.subcommands.isEmpty() || args.count() < 2 ? route : route.subcommand(args);
  }

  /** By its {@link BoundCommand#name}; null: there is none. */
  public BoundCommand named(String name) {
    return byName.get(name);
  }

  public int count() { return all.size(); }

  public BoundCommand at(int index) { return all.get(index); }
}
