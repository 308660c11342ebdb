package io.vertikv.resp.eval;

import io.vertikv.resp.command.Args;
import io.vertikv.resp.lua.LuaLibrary;
import io.vertikv.resp.lua.LuaStack;
import io.vertikv.resp.lua.LuaStack.Type;
import io.vertikv.resp.reply.CommandError;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.txn.Tx;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;

/** Runs what is written in Lua, on a transaction. Any thread. */
final class Interpreter implements AutoCloseable {
  private final ScriptMachines machines = new ScriptMachines();
  private final SlowScripts slow = new SlowScripts();
  private final LongSupplier nanoTime;
  private volatile FrontEnd frontEnd;
  private volatile boolean stopped;
  private volatile ScriptCalls calls;

  Interpreter(LongSupplier nanoTime) { this.nanoTime = nanoTime; }

  void serve(FrontEnd frontEnd) {
    this.frontEnd = frontEnd;
    calls = new ScriptCalls(frontEnd.routes());
  }

  /** What runs ends, and so does whatever begins. */
  void stop() { stopped = true; }

  boolean isStopped() { return stopped; }

  SlowScripts slow() { return slow; }

  /** What machines hold that run nothing. */
  long idleBytes() { return machines.idleBytes(); }

  static void requireLua() {
    if (!LuaLibrary.here().isThere())
      throw new CommandError("ERR This node runs no scripts: " + LuaLibrary.here().missing());
  }

  /** What {@link #run} runs. @param name as errors tell it */
  record Program(String name, boolean isFunction, boolean readOnly, ToIntFunction<ScriptMachine> compiled) {
    /** As errors end. */
    String place(long line) {
      return " script: " + name + ", on " + (isFunction ? "@user_function" : "@user_script") + ":" + line + ".";
    }
  }

  /** Only compiles. @throws CommandError it is no Lua */
  void check(ToIntFunction<ScriptMachine> program) {
    requireLua();
    ScriptMachine machine = machines.take();
    try {
      int _ = program.applyAsInt(machine);
    } finally {
      machines.giveBack(machine);
    }
  }

  /** @param arguments pushes the two values for redis.lua */
  RespReply run(Tx tx, Args args, Program program, Consumer<LuaStack> arguments) {
    ScriptBudget budget = new ScriptBudget(tx, nanoTime);
    return run(tx, args, program, budget, arguments,
        located -> LuaReplies.error(located.text + located.place(program.name)));
  }

  /** Loads a library: answers what it has registered, or its error without its place. */
  RespReply load(Tx tx, Args args, ToIntFunction<ScriptMachine> library) {
    return run(tx, args, new Program("", true, true, library), ScriptBudget.ofLibrary(tx, nanoTime), stack -> {
      stack.pushNil();
      stack.pushNil();
    }, located -> LuaReplies.error(located.text));
  }

  private interface Wording {
    String of(Failure failure);
  }

  /** @param source null: nobody knows where */
  private record Failure(String text, String source, long line) {
    /** As Redis words it. */
    String place(String program) {
      return source == null ? "" : " script: " + program + ", on " + source + ":" + line + ".";
    }
  }

  private RespReply run(Tx tx, Args args, Program program, ScriptBudget budget, Consumer<LuaStack> arguments,
      Wording wording) {
    ScriptMachine machine = machines.take();
    ScriptRun run = new ScriptRun(calls, frontEnd, tx, args, program, budget, this, machine.lua()::line);
    try {
      int compiled = program.compiled.applyAsInt(machine);
      return machine.lua().run(compiled, budget.bytesMax(), run, arguments, (stack, failed) -> failed
          ? RespReply.error(wording.of(failure(stack, program.name, budget)))
          : LuaReplies.read(stack, run.resp()));
    } finally {
      run.ended();
      machines.giveBack(machine);
    }
  }

  private static Failure failure(LuaStack stack, String program, ScriptBudget budget) {
    if (stack.type(1) != Type.TABLE) {
      String text = stack.type(1) == Type.STRING ? stack.text(1) : "execution failure";
      if (text.equals("not enough memory")) throw budget.memoryIsFull();
      return new Failure("ERR Error running script " + program + ", " + LuaReplies.line(text), null, 0);
    }
    stack.field(1, "err");
    String error = stack.type(-1) == Type.STRING ? stack.text(-1) : "ERR unknown error";
    stack.field(1, "source");
    stack.field(1, "line");
    boolean located = stack.type(-2) == Type.STRING && stack.type(-1) == Type.NUMBER;
    return located
        ? new Failure(error, stack.text(-2), (long) stack.number(-1))
        : new Failure(error, null, 0);
  }

  /** Keys and arguments behind the position of their number. */
  static void pushKeys(LuaStack stack, Args args) {
    push(stack, args, 3, 3 + (int) args.integer(2));
  }

  static void pushArguments(LuaStack stack, Args args) { push(stack, args, 3 + (int) args.integer(2), args.count()); }

  private static void push(LuaStack stack, Args args, int from, int to) {
    stack.pushTable(to - from, 0);
    for (int i = from; i < to; i++) {
      stack.push(args.buffer(), args.offset(i), args.length(i));
      stack.setItem(i - from + 1);
    }
  }

  /** Once nothing runs any more. */
  @Override
  public void close() { machines.close(); }
}
