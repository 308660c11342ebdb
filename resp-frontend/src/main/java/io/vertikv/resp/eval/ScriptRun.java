package io.vertikv.resp.eval;

import io.vertikv.resp.acl.User;
import io.vertikv.resp.command.Args;
import io.vertikv.resp.command.CommandSpec;
import io.vertikv.resp.command.CommandSpec.Flag;
import io.vertikv.resp.lua.LuaHost;
import io.vertikv.resp.lua.LuaStack;
import io.vertikv.resp.lua.LuaStack.Type;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.resp.pubsub.ChannelKind;
import io.vertikv.resp.pubsub.Publication;
import io.vertikv.resp.reply.CommandError;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.session.Errors;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.type.Numbers;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.Printable;
import io.vertikv.txn.Tx;
import java.nio.charset.StandardCharsets;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a script: answers what it asks of the host. What a command throws that is no answer, such as a key that is not in memory, passes through the script and out of
 * the run; the whole script is run again.
 */
final class ScriptRun implements LuaHost {
  private static final Logger LOG = LoggerFactory.getLogger(ScriptRun.class);
  private static final CommandError NO_ARGUMENTS = new CommandError(
      "ERR Please specify at least one argument for this redis lib call");
  private static final CommandError ODD_ARGUMENTS = new CommandError(
      "ERR Lua redis lib command arguments must be strings or integers");
  /** Nobody hears it: the script is run again where the region is led. */
  private static final CommandError VAIN = new CommandError("ERR the script was ended since nothing will come of it");
  private static final RespReply PONG = RespReply.simple("PONG");
  /** Up to here a double holds every integer. */
  private static final double INTEGER_MAX = 1L << 52;
  /** Of one redis.log, as in Redis. */
  private static final int LOGGED_CHARS_MAX = 1024;

  private final ScriptBudget budget;
  private final ScriptCalls calls;
  private final FrontEnd frontEnd;
  private final Tx tx;
  private final Args script;
  private final boolean readOnly;
  /** Null: he may do everything. */
  private final User user;
  private final Interpreter.Program program;
  private final Interpreter interpreter;
  private final IntSupplier line;
  private final LuaFunctions functions = new LuaFunctions();
  /** Null until it has run for so long that others are told. */
  private SlowScripts.Slow slow;
  private boolean wrote;
  private int db;
  private int resp = 2;
  private RespReply time;

  /** @param line that is running now; while {@link #ran} is told */
  ScriptRun(ScriptCalls calls, FrontEnd frontEnd, Tx tx, Args script, Interpreter.Program program, ScriptBudget budget,
      Interpreter interpreter, IntSupplier line) {
    this.program = program;
    this.interpreter = interpreter;
    this.line = line;
    this.budget = budget;
    this.calls = calls;
    this.frontEnd = frontEnd;
    this.tx = tx;
    this.script = script;
    readOnly = program.readOnly();
    db = script.db();
    user = script.caller() == null ? null : frontEnd.access().userOf(script.caller());
    functions.seed(tx.random().nextInt());
  }

  int resp() { return resp; }

  @Override
  public void ran(long instructions) {
    if (tx.isVain() || interpreter.isStopped()) throw VAIN;
    budget.ran(instructions);
    if (slow != null) {
      if (slow.isKilled()) throw SlowScripts.killed(program.place(line.getAsInt()));
    } else if (budget.isOver(frontEnd.busyReplyMillis())) {
      slow = new SlowScripts.Slow(program.isFunction(), program.name(), script, budget.startedNanos());
      if (wrote) slow.writes();
      interpreter.slow().begin(slow);
      tx.letNobodyWait(SlowScripts.busy(program.isFunction()));
    }
  }

  /** Whatever came of it. */
  void ended() { if (slow != null) interpreter.slow().end(slow); }

  /** The numbers stand in redis.lua. */
  @Override
  public int call(LuaStack stack) {
    return switch ((int) stack.number(1)) {
      case 1, 2 -> command(stack);
      case 3 -> {
        stack.push(Script.hash(stack.bytes(2)));
        yield 1;
      }
      case 4 -> log((int) stack.number(2), stack.text(3));
      case 5 -> {
        resp = (int) stack.number(2);
        yield 0;
      }
      case 6 -> {
        stack.push(functions.random());
        yield 1;
      }
      case 7 -> {
        functions.seed((int) stack.number(2));
        yield 0;
      }
      case 10 -> LuaFunctions.toBytes(stack);
      case 11 -> LuaFunctions.fromBytes(stack);
      case 12 -> LuaFunctions.toFloat(stack);
      case 13 -> LuaFunctions.fromFloat(stack);
      case 14 -> LuaFunctions.bitwise(stack);
      case 15 -> {
        Args args = arguments(stack);
        CommandSpec command = args == null ? null : calls.lookUp(args);
        boolean known = command != null && command.accepts(args.count());
        stack.push(known);
        stack.push(known && (user == null || frontEnd.access().allows(user, args)));
        yield 2;
      }
      case 16 -> throw budget.memoryIsFull();
      default -> throw new IllegalStateException("redis.lua asks for what there is not: " + stack.number(1));
    };
  }

  private static int log(int level, String said) {
    // Escaped here as well, for an operator's own configuration of logback.
    String text = Printable.line(said.substring(0, Math.min(said.length(), LOGGED_CHARS_MAX)));
    switch (level) {
      case 0 -> LOG.debug("a script says: {}", text);
      case 1, 2 -> LOG.info("a script says: {}", text);
      default -> LOG.warn("a script says: {}", text);
    }
    return 0;
  }

  /** Results: the reply; behind an error, true. */
  private int command(LuaStack stack) {
    RespReply reply;
    try {
      reply = run(stack);
    } catch (CommandError error) {
      if (error == ScriptBudget.TOO_LARGE) throw error;
      reply = RespReply.error(error.text());
    }
    if (RespEncoder.lengthUpTo(reply, budget.bytesMax()) > budget.bytesMax()) throw budget.memoryIsFull();
    LuaReplies.push(stack, reply, resp);
    tx.dropKept();
    if (!(reply instanceof RespReply.Failure)) return 1;
    stack.push(true);
    return 2;
  }

  private RespReply run(LuaStack stack) {
    if (stack.count() == 1) throw NO_ARGUMENTS;
    Args args = arguments(stack);
    if (args == null) throw ODD_ARGUMENTS;
    CommandSpec command = calls.find(args);
    if (user != null) frontEnd.access().checkCall(user, script.caller(), args, tx.nowMillis());
    if (readOnly) ScriptCalls.refuseWrite(command);
    if (!frontEnd.isUnderstood(command, args)) throw Errors.UNKNOWN_TO_SOME;
    // What a script has written stays when it fails, and MISCONF promises that nothing was done.
    String lacking = wrote || !command.is(Flag.DENYOOM) ? null : frontEnd.roomLacking();
    if (lacking != null) throw noRoom(lacking);
    if (command.is(Flag.WRITE)) {
      wrote = true;
      if (slow != null) slow.writes();
    }
    return switch (command.name()) {
      case "PING" -> ping(args);
      case "ECHO" -> RespReply.bulk(args.bytes(1));
      case "TIME" -> time();
      case "SELECT" -> select(args);
      case "PUBLISH" -> publish(args, ChannelKind.CHANNEL);
      case "SPUBLISH" -> publish(args, ChannelKind.SHARD);
      default -> calls.run(command, tx, args);
    };
  }

  private static CommandError noRoom(String lacking) {
    return new CommandError(
        "MISCONF There is no room on disk for writes. Commands that may add data are disabled. " + lacking);
  }

  /** When the script's transaction is committed; if it runs again, only what the last run says. */
  private RespReply publish(Args args, ChannelKind kind) {
    budget.publishes(args.totalBytes());
    Bytes channel = Bytes.of(args.bytes(1));
    frontEnd.events().publish(tx, new Publication(kind, channel, new RespReply.Bulk(args.bytes(2), 0, args.length(2))));
    return RespReply.integer(frontEnd.channels().receivers(kind, channel));
  }

  private static RespReply ping(Args args) {
    if (args.count() > 2) throw new CommandError("ERR wrong number of arguments for 'ping' command");
    return args.count() == 1 ? PONG : RespReply.bulk(args.bytes(1));
  }

  /** From 2 on; null when one is neither text nor number. */
  private Args arguments(LuaStack stack) {
    int count = stack.count() - 1;
    byte[][] numbers = null;
    long bytes = 0;
    for (int i = 0; i < count; i++) {
      Type type = stack.type(i + 2);
      if (type == Type.STRING) {
        bytes += stack.length(i + 2);
      } else if (type == Type.NUMBER) {
        if (numbers == null) numbers = new byte[count][];
        numbers[i] = text(stack.number(i + 2));
        bytes += numbers[i].length;
      } else {
        return null;
      }
    }
    // One string of Lua's may stand there a thousand times.
    if (bytes > budget.bytesMax()) throw budget.memoryIsFull();
    tx.keep(bytes);
    byte[] buffer = new byte[(int) bytes];
    int[] bounds = new int[2 * count];
    for (int i = 0, at = 0; i < count; i++) {
      bounds[2 * i] = at;
      if (numbers != null && numbers[i] != null) {
        System.arraycopy(numbers[i], 0, buffer, at, numbers[i].length);
        at += numbers[i].length;
      } else {
        stack.copy(i + 2, buffer, at);
        at += stack.length(i + 2);
      }
      bounds[2 * i + 1] = at;
    }
    return script.another(buffer, bounds, count, db);
  }

  private static byte[] text(double number) {
    if (number == Math.rint(number) && Math.abs(number) < INTEGER_MAX) return Numbers.text((long) number);
    // What 0/0 is on most processors, C prints with a sign.
    String sign = Double.isNaN(number) && Double.doubleToRawLongBits(number) < 0 ? "-" : "";
    return (sign + Numbers.text(number)).getBytes(StandardCharsets.ISO_8859_1);
  }

  /** The same for the whole script. Within a millisecond it differs from run to run: people make names of it. */
  private RespReply time() {
    if (time == null) {
      long millis = tx.nowMillis();
      long micros = readOnly ? 0 : Math.floorMod(tx.uniqueId(), 1000L);
      time = RespReply.array(RespReply.bulk(Numbers.text(millis / 1000)),
          RespReply.bulk(Numbers.text(millis % 1000 * 1000 + micros)));
    }
    return time;
  }

  /** For what the script calls from here on. */
  private RespReply select(Args args) {
    long number = args.integer(1);
    if (number < 0 || number >= args.databaseCount()) throw new CommandError("ERR DB index is out of range");
    db = args.stored((int) number);
    return RespReply.OK;
  }
}
