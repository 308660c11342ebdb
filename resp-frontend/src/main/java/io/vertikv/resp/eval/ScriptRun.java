package io.vertikv.resp.eval;

import io.vertikv.resp.command.Args;
import io.vertikv.resp.eval.ScriptClient.Permission;
import io.vertikv.resp.lua.LuaHost;
import io.vertikv.resp.lua.LuaStack;
import io.vertikv.resp.lua.LuaStack.Type;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.resp.reply.CommandError;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.type.Numbers;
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
  /** Up to here a double holds every integer. */
  private static final double INTEGER_MAX = 1L << 52;
  /** Of one redis.log, as in Redis. */
  private static final int LOGGED_CHARS_MAX = 1024;

  private final ScriptBudget budget;
  private final ScriptClient client;
  private final FrontEnd frontEnd;
  private final Tx tx;
  private final Args script;
  private final Interpreter.Program program;
  private final Interpreter interpreter;
  private final IntSupplier line;
  private final LuaFunctions functions = new LuaFunctions();
  /** Null until it has run for so long that others are told. */
  private SlowScripts.Slow slow;
  /** As of the last {@link #ran}: {@link #line} must not be asked during a command. */
  private int lastLine = 1;
  private int resp = 2;

  /** @param line that is running now; while {@link #ran} is told */
  ScriptRun(ScriptCalls calls, FrontEnd frontEnd, Tx tx, Args script, Interpreter.Program program, ScriptBudget budget,
      Interpreter interpreter, IntSupplier line) {
    this.program = program;
    this.interpreter = interpreter;
    this.line = line;
    this.budget = budget;
    this.frontEnd = frontEnd;
    this.tx = tx;
    this.script = script;
    client = new ScriptClient(calls, frontEnd, tx, script, program.readOnly(), budget);
    functions.seed(tx.random().nextInt());
  }

  int resp() { return resp; }

  @Override
  public void ran(long instructions) {
    if (slow != null) lastLine = line.getAsInt();
    check(instructions);
  }

  private void check(long instructions) {
    if (tx.isVain() || interpreter.isStopped()) throw VAIN;
    budget.ran(instructions);
    if (slow != null) {
      if (slow.isKilled()) throw SlowScripts.killed(program.place(lastLine));
    } else if (budget.isOver(frontEnd.busyReplyMillis())) {
      slow = new SlowScripts.Slow(program.isFunction(), program.name(), script, budget.startedNanos());
      client.onFirstWrite(slow::writes);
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
        Permission permission = args == null ? Permission.UNKNOWN_COMMAND : client.mayCall(args);
        stack.push(permission == Permission.ALLOWED || permission == Permission.DENIED);
        stack.push(permission == Permission.ALLOWED);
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
    RespReply reply = reply(stack);
    long replyBytes = RespEncoder.lengthUpTo(reply, budget.bytesMax());
    if (replyBytes > budget.bytesMax()) throw budget.memoryIsFull();
    check(budget.called(replyBytes));
    LuaReplies.push(stack, reply, resp);
    tx.dropKept();
    if (!(reply instanceof RespReply.Failure)) return 1;
    stack.push(true);
    return 2;
  }

  private RespReply reply(LuaStack stack) {
    if (stack.count() == 1) return RespReply.error(NO_ARGUMENTS.text());
    Args args = arguments(stack);
    return args == null ? RespReply.error(ODD_ARGUMENTS.text()) : client.call(args);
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
    return script.another(buffer, bounds, count, client.db());
  }

  private static byte[] text(double number) {
    if (number == Math.rint(number) && Math.abs(number) < INTEGER_MAX) return Numbers.text((long) number);
    // What 0/0 is on most processors, C prints with a sign.
    String sign = Double.isNaN(number) && Double.doubleToRawLongBits(number) < 0 ? "-" : "";
    return (sign + Numbers.text(number)).getBytes(StandardCharsets.ISO_8859_1);
  }
}
