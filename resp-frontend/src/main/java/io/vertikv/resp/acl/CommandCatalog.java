package io.vertikv.resp.acl;

import io.vertikv.resp.admin.CommandHints;
import io.vertikv.resp.command.Args;
import io.vertikv.resp.command.CommandSpec;
import io.vertikv.resp.command.Keys;
import io.vertikv.resp.session.BoundCommand;
import io.vertikv.resp.session.BoundCommands;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;

/** What rules say of the command table: commands by name and category, and what each does with which of its arguments. Immutable. */
public final class CommandCatalog {
  static final List<String> CATEGORIES = List.of("keyspace", "read", "write", "set", "sortedset", "list", "hash",
      "string", "bitmap", "hyperloglog",
      "geo", "stream", "pubsub", "admin", "fast", "slow", "blocking", "dangerous", "connection", "transaction",
      "scripting");
  static final int READ = 1;
  static final int WRITE = 2;
  private static final Set<String> PUBLISHING = Set.of("publish", "spublish");
  private static final Set<String> SUBSCRIBING = Set.of("subscribe", "ssubscribe", "psubscribe");

  /** What has to be checked of a command's arguments. */
  enum Subject {
    NOTHING, KEYS,
    /** Keys that it does not name. */
    ALL_KEYS, CHANNEL, CHANNELS, CHANNEL_PATTERNS
  }

  /** @param access what it does with each of its keys; negative: that differs */
  record Line(Subject subject, int access) {}

  private final BoundCommands commands;
  private final CommandHints hints = CommandHints.load();
  private final Map<String, BoundCommand> byName = new HashMap<>();
  private final Map<String, BitSet> byCategory = new HashMap<>();
  private final Line[] lines;

  public CommandCatalog(BoundCommands commands) {
    this.commands = commands;
    lines = new Line[commands.count()];
    for (String category : CATEGORIES) byCategory.put(category, new BitSet());
    for (int i = 0; i < lines.length; i++) {
      BoundCommand command = commands.at(i);
      byName.put(command.name, command);
      for (String category : hints.categories(command.name, command.command)) byCategory.get(category).set(i);
      lines[i] = describe(command);
    }
  }

  private Line describe(BoundCommand command) {
    if (PUBLISHING.contains(command.name)) return new Line(Subject.CHANNEL, 0);
    if (SUBSCRIBING.contains(command.name))
      return new Line(command.name.startsWith("p") ? Subject.CHANNEL_PATTERNS : Subject.CHANNELS, 0);
    if (command.onRange) return new Line(Subject.ALL_KEYS, command.mayWrite() ? WRITE : READ);
    if (command.command.keys() == Keys.NONE || command.command.doc().group() == CommandSpec.Group.PUBSUB)
      return new Line(Subject.NOTHING, 0);
    List<String> flags = hints.flagsOfAllKeys(command.name);
    return new Line(Subject.KEYS, flags == null ? -1 : access(flags));
  }

  private static int access(List<String> flags) {
    boolean writes = flags.contains("insert") || flags.contains("delete") || flags.contains("update");
    return (flags.contains("access") ? READ : 0) | (writes ? WRITE : 0);
  }

  int count() { return lines.length; }

  Line line(BoundCommand command) { return lines[command.index]; }

  /** What the command does with the key at each position. */
  IntUnaryOperator access(BoundCommand command, Args args) {
    IntFunction<List<String>> flags = hints.flagsOfKeys(command.name, args);
    return position -> access(flags.apply(position));
  }

  /** By its name in lower case, as {@code config|get}; null: there is none. */
  BoundCommand named(String name) {
    return byName.get(name);
  }

  /** Redis has it, and this server has not: rules that come from there may name it. */
  boolean isMissing(String name) {
    return hints.isMissing(name);
  }

  /** Null: there is no such category. Not to be changed. */
  BitSet inCategory(String category) {
    return byCategory.get(category);
  }

  BoundCommand at(int index) { return commands.at(index); }

  /** What the arguments ask for; null: nothing that there is. */
  public BoundCommand find(Args args) {
    BoundCommand command = commands.find(args);
    return command == null || command.subcommands.isEmpty() || args.count() < 2 ? command : command.subcommand(args);
  }
}
