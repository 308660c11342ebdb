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
  /** Of Redis 8 and its modules. No command here belongs to them, so a rule that names one changes nothing. */
  private static final List<String> EMPTY_CATEGORIES = List.of("array", "bloom", "cms", "cuckoo", "json", "search",
      "tdigest", "timeseries", "topk");
  static final int READ = 1;
  static final int WRITE = 2;
  private static final Set<String> PUBLISHING = Set.of("publish", "spublish");
  private static final Set<String> SUBSCRIBING = Set.of("subscribe", "ssubscribe", "psubscribe");
  private static final Set<String> READING_ALL_KEYS = Set.of("changes", "snapshot|scan");
  private static final Set<String> FEEDING_REPLICAS = Set.of("psync", "sync");
  /** COMMAND GETKEYS does not report this key, as in Redis. */
  private static final Keys OF_DEBUG = (args, position) -> {
    if (args.count() == 3 && args.is(1, "OBJECT")) position.accept(2);
  };

  /** What has to be checked of a command's arguments. */
  enum Subject {
    NOTHING, KEYS,
    /** As {@link #KEYS}, but only for a user who may write: a lock delays all other writers. */
    LOCKED_KEYS,
    /** Keys that it does not name. */
    ALL_KEYS,
    /** As {@link #ALL_KEYS}, unless a rule names the command: the user of a Redis replica has +psync and no keys. */
    ALL_KEYS_OR_NAMED,
    /** As {@link #ALL_KEYS}, and each command that it carries. */
    REPLAYED_COMMANDS, CHANNEL, CHANNELS, CHANNEL_PATTERNS
  }

  /** @param access what it does with each of its keys; negative: that differs */
  record Line(Subject subject, int access, Keys keys) {
    Line(Subject subject, int access) { this(subject, access, Keys.NONE); }
  }

  private final BoundCommands commands;
  private final CommandHints hints = CommandHints.load();
  private final Map<String, BoundCommand> byName = new HashMap<>();
  private final Map<String, BitSet> byCategory = new HashMap<>();
  private final Line[] lines;
  private final BitSet writingKeys = new BitSet();

  public CommandCatalog(BoundCommands commands) {
    this.commands = commands;
    lines = new Line[commands.count()];
    for (String category : CATEGORIES) byCategory.put(category, new BitSet());
    for (String category : EMPTY_CATEGORIES) byCategory.put(category, new BitSet());
    for (int i = 0; i < lines.length; i++) {
      BoundCommand command = commands.at(i);
      byName.put(command.name, command);
      for (String category : hints.categories(command.name, command.command)) byCategory.get(category).set(i);
      lines[i] = describe(command);
      writingKeys.set(i, command.command.is(CommandSpec.Flag.WRITE) && lines[i].subject == Subject.KEYS);
    }
  }

  private Line describe(BoundCommand command) {
    if (PUBLISHING.contains(command.name)) return new Line(Subject.CHANNEL, 0);
    if (SUBSCRIBING.contains(command.name))
      return new Line(command.name.startsWith("p") ? Subject.CHANNEL_PATTERNS : Subject.CHANNELS, 0);
    if (READING_ALL_KEYS.contains(command.name)) return new Line(Subject.ALL_KEYS, READ);
    if (FEEDING_REPLICAS.contains(command.name)) return new Line(Subject.ALL_KEYS_OR_NAMED, READ);
    if (command.name.equals("replay")) return new Line(Subject.REPLAYED_COMMANDS, READ | WRITE);
    if (command.name.equals("debug")) return new Line(Subject.KEYS, READ, OF_DEBUG);
    if (command.onRange) return new Line(Subject.ALL_KEYS, command.mayWrite() ? WRITE : READ);
    if (command.command.keys() == Keys.NONE || command.command.doc().group() == CommandSpec.Group.PUBSUB)
      return new Line(Subject.NOTHING, 0);
    List<String> flags = hints.flagsOfAllKeys(command.name);
    return new Line(command.name.equals("lock") ? Subject.LOCKED_KEYS : Subject.KEYS,
        flags == null ? -1 : access(flags),
        command.command.keys());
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
    return hints.isMissing(name) || LaterCommands.contains(name);
  }

  /** Null: there is no such category. Not to be changed. */
  BitSet inCategory(String category) {
    return byCategory.get(category);
  }

  /** The commands that write keys which they name. Not to be changed. */
  BitSet writingKeys() {
    return writingKeys;
  }

  BoundCommand at(int index) { return commands.at(index); }

  /** What the arguments ask for; null: nothing that there is. */
  public BoundCommand find(Args args) {
    BoundCommand command = commands.find(args);
    return command == null || command.subcommands.isEmpty() || args.count() < 2 ? command : command.subcommand(args);
  }
}
