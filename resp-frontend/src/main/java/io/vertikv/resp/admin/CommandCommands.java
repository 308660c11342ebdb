package io.vertikv.resp.admin;

import static io.vertikv.resp.session.SessionCommand.ofNode;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Glob;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.SessionCommand;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** COMMAND and its subcommands: the table as clients read it. */
final class CommandCommands {
  private static final SessionCommand HELP = SessionCommand.help(
      "COMMAND <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
      "(no subcommand)",
      "    Return details about all Redis commands.",
      "COUNT",
      "    Return the total number of commands in this Redis server.",
      "LIST",
      "    Return a list of all commands in this Redis server.",
      "INFO [<command-name> ...]",
      "    Return details about multiple Redis commands.",
      "    If no command names are given, documentation details for all",
      "    commands are returned.",
      "DOCS [<command-name> ...]",
      "    Return documentation details about multiple Redis commands.",
      "    If no command names are given, documentation details for all",
      "    commands are returned.",
      "GETKEYS <full-command>",
      "    Return the keys from a full Redis command.",
      "GETKEYSANDFLAGS <full-command>",
      "    Return the keys and the access flags from a full Redis command.",
      "HELP",
      "    Print this help.");

  private final CommandDescription description;
  /** Made once for each command, by its full name: as objects they take ten times their bytes, and a block may ask a thousand times. */
  private final Map<String, RespReply> docs = new ConcurrentHashMap<>();
  private final Map<String, RespReply> infos = new ConcurrentHashMap<>();

  private CommandCommands(CommandDescription description) { this.description = description; }

  static Map<String, SessionCommand> all() {
    CommandCommands commands = new CommandCommands(new CommandDescription());
    CommandKeys keys = new CommandKeys();
    return Map.of(
        "COMMAND", ofNode(commands::everything),
        "COMMAND|INFO", ofNode(commands::info),
        "COMMAND|DOCS", ofNode(commands::docs),
        "COMMAND|COUNT", ofNode((frontEnd, args) -> RespReply.integer(frontEnd.table().all().size())),
        "COMMAND|LIST", ofNode(commands::list),
        "COMMAND|GETKEYS", ofNode((frontEnd, args) -> keys.names(frontEnd.table(), args)),
        "COMMAND|GETKEYSANDFLAGS", ofNode((frontEnd, args) -> keys.namesAndFlags(frontEnd.table(), args)),
        "COMMAND|HELP", HELP);
  }

  private RespReply everything(FrontEnd frontEnd, Args args) {
    return RespReply.array(frontEnd.table().all().stream().map(command -> infoOf(new Named(null, command))).toList());
  }

  private RespReply info(FrontEnd frontEnd, Args args) {
    if (args.count() == 2) return everything(frontEnd, args);
    List<RespReply> found = new ArrayList<>();
    for (int i = 2; i < args.count(); i++) {
      Named named = find(frontEnd.table(), args.text(i));
      found.add(named == null ? RespReply.NIL : infoOf(named));
    }
    return RespReply.array(found);
  }

  private RespReply docs(FrontEnd frontEnd, Args args) {
    List<RespReply> flat = new ArrayList<>();
    if (args.count() == 2) {
      for (CommandSpec command : frontEnd.table().all()) addDocs(new Named(null, command), flat);
    }
    for (int i = 2; i < args.count(); i++) {
      Named named = find(frontEnd.table(), args.text(i));
      if (named != null) addDocs(named, flat);
    }
    return RespReply.map(flat);
  }

  private void addDocs(Named named, List<RespReply> flat) {
    flat.add(RespReply.bulk(named.name()));
    flat.add(docs.computeIfAbsent(named.name(), name -> description.docs(named.command())));
  }

  private RespReply infoOf(Named named) {
    return infos.computeIfAbsent(named.name(), name -> description.info(named.container(), named.command()));
  }

  /** A command, or a subcommand with its container. */
  record Named(CommandSpec container, CommandSpec command) {
    String name() { return CommandDescription.name(container, command); }
  }

  /** By name, as {@code get} or {@code config|get}; null when there is none. */
  static Named find(CommandTable table, String name) {
    int bar = name.indexOf('|');
    CommandSpec command = table.find(bar < 0 ? name : name.substring(0, bar));
    if (command == null || bar < 0) return command == null ? null : new Named(null, command);
    String wanted = name.substring(bar + 1);
    for (CommandSpec sub : command.subcommands())
      if (sub.name().equalsIgnoreCase(wanted)) return new Named(command, sub);
    return null;
  }

  /** Each container before its subcommands. */
  private RespReply list(FrontEnd frontEnd, Args args) {
    Predicate<Named> filter = args.count() == 2 ? named -> true : filter(args);
    List<RespReply> names = new ArrayList<>();
    for (CommandSpec command : frontEnd.table().all()) {
      add(new Named(null, command), filter, names);
      for (CommandSpec sub : command.subcommands()) add(new Named(command, sub), filter, names);
    }
    return RespReply.array(names);
  }

  private Predicate<Named> filter(Args args) {
    if (args.count() != 5 || !args.is(2, "FILTERBY")) throw CommandError.SYNTAX;
    if (args.is(3, "MODULE")) {
      List<String> names = BuiltInModules.commands(args.text(4));
      return named -> names.contains(named.command().name());
    }
    if (args.is(3, "ACLCAT")) {
      String category = "@" + args.text(4).toLowerCase(Locale.ROOT);
      return named -> description.categories(named.command()).contains(category);
    }
    if (args.is(3, "PATTERN")) {
      Glob pattern = Glob.of(args.text(4).toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8));
      return named -> pattern.matches(
          named.name().getBytes(StandardCharsets.UTF_8));
    }
    throw CommandError.SYNTAX;
  }

  private static void add(Named named, Predicate<Named> filter, List<RespReply> names) {
    if (filter.test(named)) names.add(RespReply.bulk(named.name()));
  }
}
