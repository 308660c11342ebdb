package io.vertikv.resp.eval;

import static io.vertikv.redis.command.CommandSpec.Group.SCRIPTING;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandSpec.Flag;
import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.command.Tip;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.output.ReplyPromise;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/** EVAL, EVALSHA, their reading twins, and SCRIPT. */
final class ScriptCommands {
  static final byte[] EVAL = "EVAL".getBytes(StandardCharsets.ISO_8859_1);
  static final byte[] EVAL_RO = "EVAL_RO".getBytes(StandardCharsets.ISO_8859_1);

  private static final String COST = "Depends on the script that is executed.";
  private static final CommandError FLUSH_HOW = new CommandError("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
  private static final CommandError DEBUG_HOW = new CommandError("ERR Use SCRIPT DEBUG YES/SYNC/NO");
  private static final CommandError NO_DEBUGGER = new CommandError("ERR there is no debugger for scripts");
  private static final SessionCommand HELP = SessionCommand.help(
      "SCRIPT <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
      "DEBUG (YES|SYNC|NO)",
      "    Set the debug mode for subsequent scripts executed.",
      "EXISTS <sha1> [<sha1> ...]",
      "    Return information about the existence of the scripts in the script cache.",
      "FLUSH [ASYNC|SYNC]",
      "    Flush the Lua scripts cache. Very dangerous on replicas.",
      "    When called without the optional mode argument, the behavior is determined by the",
      "    lazyfree-lazy-user-flush configuration directive. Valid modes are:",
      "    * ASYNC: Asynchronously flush the scripts cache.",
      "    * SYNC: Synchronously flush the scripts cache.",
      "KILL",
      "    Kill the currently executing Lua script.",
      "LOAD <script>",
      "    Load a script into the scripts cache without executing it.",
      "HELP",
      "    Print this help.");

  private ScriptCommands() {}

  /** The keys that are named; a script may touch others. */
  static final Keys KEYS = new Keys() {
    @Override
    public int countAt() { return 2; }

    private final Keys named = Keys.counted(2, 0);

    @Override
    public void each(Args args, IntConsumer position) { named.each(args, position); }

    @Override
    public boolean areAll(Args args) { return false; }

    @Override
    public boolean movable() { return true; }
  };

  static List<CommandSpec> table(Scripts scripts) {
    return List.of(
        runs(scripts, "EVAL", false, (tx, args) -> scripts.eval(tx, args, false)).with(Trait.CARRIES_SCRIPT)
            .syntax("script numkeys [key...] [arg...]")
            .doc(SCRIPTING, "2.6.0", COST, "Executes a server-side Lua script."),
        runs(scripts, "EVALSHA", false, (tx, args) -> scripts.evalByHash(tx, args, false))
            .syntax("sha1 numkeys [key...] [arg...]")
            .doc(SCRIPTING, "2.6.0", COST, "Executes a server-side Lua script by SHA1 digest."),
        runs(scripts, "EVALSHA_RO", true, (tx, args) -> scripts.evalByHash(tx, args, true))
            .syntax("sha1 numkeys [key...] [arg...]")
            .doc(SCRIPTING, "7.0.0", COST, "Executes a read-only server-side Lua script by SHA1 digest."),
        runs(scripts, "EVAL_RO", true, (tx, args) -> scripts.eval(tx, args, true))
            .syntax("script numkeys [key...] [arg...]")
            .doc(SCRIPTING, "7.0.0", COST, "Executes a read-only server-side Lua script."),
        CommandSpec.session("SCRIPT", -2).containing(subcommands())
            .doc(SCRIPTING, "2.6.0", "Depends on subcommand.", "A container for Lua scripts management commands."));
  }

  private static CommandSpec runs(Scripts scripts, String name, boolean reads, CommandSpec.Handler handler) {
    CommandSpec command = reads
        ? CommandSpec.read(name, -3, KEYS, handler)
        : CommandSpec.write(name, -3, KEYS, handler).without(
            Flag.WRITE);
    return command.with(Flag.NOSCRIPT, Flag.STALE, Flag.SKIP_MONITOR, Flag.NO_MANDATORY_KEYS).departing(scripts);
  }

  private static List<CommandSpec> subcommands() {
    return List.of(
        CommandSpec.session("DEBUG", 3).syntax("<YES | SYNC | NO>").with(Flag.NOSCRIPT)
            .doc(SCRIPTING, "3.2.0", "O(1)", "Sets the debug mode of server-side Lua scripts."),
        CommandSpec.session("EXISTS", -3).tips(Tip.ALL_SHARDS, Tip.LOGICAL_AND).syntax("sha1...").with(Flag.NOSCRIPT)
            .doc(SCRIPTING, "2.6.0",
                "O(N) with N being the number of scripts to check (so checking a single script is an O(1) operation).",
                "Determines whether server-side Lua scripts exist in the script cache."),
        CommandSpec.session("FLUSH", -2).tips(Tip.ALL_NODES, Tip.ALL_SUCCEEDED).syntax("[ASYNC | SYNC]")
            .with(Flag.NOSCRIPT).doc(SCRIPTING, "2.6.0",
                "O(N) with N being the number of scripts in cache",
                "Removes all server-side Lua scripts from the script cache."),
        CommandSpec.session("HELP", 2).with(Flag.LOADING, Flag.STALE)
            .doc(SCRIPTING, "5.0.0", "O(1)", "Returns helpful text about the different subcommands."),
        CommandSpec.session("KILL", 2).tips(Tip.ALL_SHARDS, Tip.ONE_SUCCEEDED).with(Flag.NOSCRIPT, Flag.ALLOW_BUSY)
            .doc(SCRIPTING, "2.6.0", "O(1)", "Terminates a server-side Lua script during execution."),
        CommandSpec.session("LOAD", 3).tips(Tip.ALL_NODES, Tip.ALL_SUCCEEDED).syntax("script")
            .with(Flag.NOSCRIPT, Flag.STALE).doc(SCRIPTING, "2.6.0",
                "O(N) with N being the length in bytes of the script body.",
                "Loads a server-side Lua script to the script cache."));
  }

  static Map<String, SessionCommand> code(Scripts scripts) {
    return Map.of(
        "SCRIPT|DEBUG", (session, args) -> debug(args),
        "SCRIPT|EXISTS", (session, args) -> inTurn(session, _ -> exist(scripts, args)),
        "SCRIPT|FLUSH", (session, args) -> flush(scripts, session, args),
        "SCRIPT|HELP", HELP,
        "SCRIPT|KILL", (session, args) -> scripts.kill(session, false),
        "SCRIPT|LOAD", (session, args) -> scripts.load(session, args.bytes(2)));
  }

  private static RespReply debug(Args args) {
    if (args.is(2, "NO")) return RespReply.OK;
    throw args.is(2, "YES") || args.is(2, "SYNC") ? NO_DEBUGGER : DEBUG_HOW;
  }

  private static RespReply exist(Scripts scripts, Args args) {
    List<RespReply> each = new ArrayList<>(args.count() - 2);
    for (int i = 2; i < args.count(); i++)
      each.add(RespReply.integer(scripts.texts().find(args.text(i).toLowerCase(Locale.ROOT)) == null ? 0 : 1));
    return RespReply.array(each);
  }

  private static RespReply flush(Scripts scripts, Session session, Args args) {
    if (args.count() > 3 || args.count() == 3 && !args.is(2, "SYNC") && !args.is(2, "ASYNC")) throw FLUSH_HOW;
    return inTurn(session, later -> scripts.flush(session, later));
  }

  /** Runs the command after the connection's earlier ones, because EVAL and EVALSHA use the cache only when they run or leave for another node. */
  private static RespReply inTurn(Session session, Function<Supplier<ReplyPromise>, RespReply> command) {
    if (!session.hasUnanswered()) return command.apply(session::later);
    return session.workLater(answer -> {
      RespReply reply = command.apply(() -> answer);
      if (reply != SessionCommand.LATER) answer.reply(reply);
    });
  }
}
