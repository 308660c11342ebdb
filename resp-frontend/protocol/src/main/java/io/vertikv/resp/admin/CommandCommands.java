package io.vertikv.resp.admin;

import static io.vertikv.resp.session.SessionCommand.ofNode;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ReplyFields;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Glob;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.SessionCommand;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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

  /** Made once for each command, by its full name: as objects they take ten times their bytes, and a block may ask a thousand times. */
  private final Map<String, RespReply> docs = new ConcurrentHashMap<>();
  private final Map<String, RespReply> infos = new ConcurrentHashMap<>();

  private CommandCommands() {}

  static Map<String, SessionCommand> all() {
    CommandCommands commands = new CommandCommands();
    return Map.of(
        "COMMAND", ofNode(commands::everything),
        "COMMAND|INFO", ofNode(commands::info),
        "COMMAND|DOCS", ofNode(commands::docs),
        "COMMAND|COUNT", ofNode((frontEnd, args) -> RespReply.integer(frontEnd.table().all().size())),
        "COMMAND|LIST", ofNode(CommandCommands::list),
        "COMMAND|GETKEYS", ofNode((frontEnd, args) -> CommandKeys.names(frontEnd.table(), args)),
        "COMMAND|GETKEYSANDFLAGS", ofNode((frontEnd, args) -> CommandKeys.namesAndFlags(frontEnd.table(), args)),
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
    Stream<Named> asked = args.count() == 2
        ? frontEnd.table().all().stream().map(command -> new Named(null, command))
        : IntStream.range(2, args.count()).mapToObj(i -> find(frontEnd.table(), args.text(i))).filter(Objects::nonNull);
    ReplyFields fields = new ReplyFields();
    asked.forEach(named -> fields.put(named.name(),
        docs.computeIfAbsent(named.name(), _ -> CommandDescription.docs(named.command()))));
    return fields.map();
  }

  private RespReply infoOf(Named named) {
    return infos.computeIfAbsent(named.name(), name -> CommandDescription.info(named.container(), named.command()));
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
  private static RespReply list(FrontEnd frontEnd, Args args) {
    Predicate<Named> filter = args.count() == 2 ? named -> true : filter(args);
    List<Named> all = new ArrayList<>();
    for (CommandSpec command : frontEnd.table().all()) {
      all.add(new Named(null, command));
      for (CommandSpec sub : command.subcommands()) all.add(new Named(command, sub));
    }
    return RespReply.array(all.stream().filter(filter).map(named -> RespReply.bulk(named.name())).toList());
  }

  private static Predicate<Named> filter(Args args) {
    if (args.count() != 5 || !args.is(2, "FILTERBY")) throw CommandError.SYNTAX;
    if (args.is(3, "MODULE")) {
      Predicate<CommandSpec> ofModule = BuiltInModules.commandsOf(args.text(4));
      return named -> ofModule.test(named.command());
    }
    if (args.is(3, "ACLCAT")) {
      String category = "@" + args.text(4).toLowerCase(Locale.ROOT);
      return named -> CommandDescription.categories(named.command()).contains(category);
    }
    if (args.is(3, "PATTERN")) {
      Glob pattern = Glob.of(args.text(4).toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8));
      return named -> pattern.matches(
          named.name().getBytes(StandardCharsets.UTF_8));
    }
    throw CommandError.SYNTAX;
  }
}
