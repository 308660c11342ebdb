package io.vertikv.resp.eval;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.output.ReplyPromise;
import io.vertikv.resp.session.stats.MemoryAccount;
import io.vertikv.resp.session.stats.ScriptReport;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The scripts and functions of a node. Any thread may run one. */
public final class Scripts implements CommandSpec.BeforeSend, ScriptReport {
  private static final Logger LOG = LoggerFactory.getLogger(Scripts.class);
  private static final CommandError NEGATIVE_KEYS = new CommandError("ERR Number of keys can't be negative");
  private static final CommandError TOO_MANY_KEYS = new CommandError(
      "ERR Number of keys can't be greater than number of args");
  static final CommandError WRITES = new CommandError(
      "ERR Can not execute a script with write flag using *_ro command.");
  private static final int HASH_LENGTH = 40;

  private final ScriptTexts texts = new ScriptTexts();
  private final RecentScripts recent = new RecentScripts();
  private final Interpreter interpreter;
  private final Functions functions;
  /** Null: there are no other stores. */
  private volatile SharedScripts shared;
  private volatile Executor compiler = Runnable::run;

  /** @param nanoTime tells which scripts are slow */
  public Scripts(LongSupplier nanoTime) {
    interpreter = new Interpreter(nanoTime);
    functions = new Functions(interpreter);
  }

  /** Before the first script: whose commands they call, where they publish, and who knows whether there is room for more data. */
  public void serve(FrontEnd frontEnd) {
    interpreter.serve(frontEnd);
  }

  /**
   * Before the first script.
   *
   * @param textBytesMax of the cached texts
   * @param workBytes    the memory for running commands, against which scripts' values count
   */
  public void limit(long textBytesMax, long workBytes) {
    texts.limit(textBytesMax);
    interpreter.limit(workBytes);
  }

  /** Before the first script: the threads on which SCRIPT LOAD compiles long texts. */
  public void compileOn(Executor threads) {
    compiler = threads;
  }

  @Override
  public List<MemoryAccount> memoryAccounts() {
    return List.of(new MemoryAccount("scripts", texts.bytes(), texts.bytesMax()));
  }

  /** Makes the first interpreter. In a new process that takes hundreds of milliseconds, for which no loop should stand still. Blocks. */
  public void warmUp() {
    interpreter.check(Script.of("return 1".getBytes(StandardCharsets.US_ASCII)));
  }

  @Override
  public void look(Tx tx) { functions.at(tx); }

  @Override
  public Figures figures() {
    Libraries libraries = functions.known();
    return new Figures(texts.count(), texts.bytes(), libraries.functionCount(), libraries.all().size(),
        libraries.isEmpty() ? 0 : libraries.bytes(), interpreter.idleBytes() + functions.machineBytes(),
        interpreter.slow().count());
  }

  /**
   * From here on this node looks for libraries of functions that it does not know, once somebody calls one of them.
   *
   * @param regions the loop's door to all of them
   */
  public void follow(Loop loop, RegionGateway regions) { functions.follow(loop, regions); }

  /**
   * @param clustered clients take the nodes for a Redis Cluster, and load libraries at each master: the same one again, or one to be deleted that is gone,
   *                  is no error then
   */
  public void clustered(boolean clustered) { functions.toldAtEachNode(clustered); }

  /** Before the start, where there are other stores: they and this one know the same loaded scripts. @param transport of the loop */
  public SharedScripts share(Loop loop, Transport transport) {
    shared = new SharedScripts(texts, interpreter.slow(), loop, transport);
    return shared;
  }

  /** Their lines of the command table. */
  public List<CommandSpec> commands() {
    return Stream.concat(ScriptCommands.table(this).stream(), FunctionCommands.table(functions).stream()).toList();
  }

  /** The code of those that run at the session. */
  public Map<String, SessionCommand> sessionCommands() {
    Map<String, SessionCommand> all = new HashMap<>(ScriptCommands.code(this));
    all.put("FUNCTION|HELP", FunctionCommands.HELP);
    all.put("FUNCTION|KILL", (session, args) -> kill(session, true));
    all.put("FUNCTION|STATS", (session, args) -> functionStats(session));
    return all;
  }

  ScriptTexts texts() { return texts; }

  /** SCRIPT LOAD. @throws CommandError it is no script */
  RespReply load(Session session, byte[] text) {
    if (text.length <= ScriptBudget.LOOP_TEXT_BYTES_MAX) return load(session, compiled(text), session::later);
    ReplyPromise answer = session.later();
    CompletableFuture.supplyAsync(() -> compiled(text), compiler)
        .thenApplyAsync(script -> load(session, script, () -> answer), session.loop()::execute)
        .whenCompleteAsync((reply, failure) -> {
          if (failure != null) answer.reply(errorOf(failure.getCause()));
          else if (reply != SessionCommand.LATER) answer.reply(reply);
        }, session.loop()::execute);
    return SessionCommand.LATER;
  }

  private static RespReply errorOf(Throwable failure) {
    if (failure instanceof CommandError error) return RespReply.error(error.text());
    LOG.error("SCRIPT LOAD failed", failure);
    return RespReply.error("ERR the script could not be compiled; see the node's log");
  }

  private Script compiled(byte[] text) {
    Script script = Script.of(text);
    if (texts.find(script.hash()) == null) interpreter.check(script);
    return script;
  }

  private RespReply load(Session session, Script script, Supplier<ReplyPromise> later) {
    boolean isNew = !texts.isLoaded(script.hash());
    ScriptTexts.Kept loaded = texts.load(script, session.loop().wallMillis());
    return whenTold(session, later, loaded, isNew, RespReply.bulk(script.hash()));
  }

  /** SCRIPT FLUSH */
  RespReply flush(Session session, Supplier<ReplyPromise> later) {
    texts.flush(session.loop().wallMillis());
    return whenTold(session, later, null, true, RespReply.OK);
  }

  /** SCRIPT KILL, FUNCTION KILL: wherever in the cluster it runs. */
  RespReply kill(Session session, boolean functions) {
    SlowScripts.KillOutcome here = interpreter.slow().kill(functions);
    if (shared == null) return SlowScripts.reply(here, functions);
    ReplyPromise answer = session.later();
    shared.kill(functions, here, session.loop(), came -> answer.reply(SlowScripts.reply(came, functions)));
    return SessionCommand.LATER;
  }

  /** While a function keeps the data from answering, the libraries are told as they were known last. */
  private RespReply functionStats(Session session) {
    RunningFunction here = functions.running(session.loop().nanoTime());
    if (here != null) return FunctionReplies.stats(here, functions.known());
    if (shared == null) return session.transact(Mode.READ, tx -> FunctionReplies.stats(null, functions.at(tx)));
    ReplyPromise answer = session.later();
    shared.findFunction(session.loop(), running -> {
      if (running != null) answer.reply(FunctionReplies.stats(running, functions.known()));
      else session.look(tx -> FunctionReplies.stats(null, functions.at(tx)), answer::reply);
    });
    return SessionCommand.LATER;
  }

  private RespReply whenTold(Session session, Supplier<ReplyPromise> later, ScriptTexts.Kept loaded, boolean isNew,
      RespReply reply) {
    if (shared == null) return reply;
    ReplyPromise answer = later.get();
    shared.tell(loaded, isNew, session.loop(), () -> answer.reply(reply));
    return SessionCommand.LATER;
  }

  RespReply eval(Tx tx, Args args, boolean readOnly) {
    requireKeys(args, args.integer(2));
    ScriptBudget.compiles(tx, args.length(1));
    return run(tx, args, recent.of(args), readOnly, true);
  }

  RespReply evalByHash(Tx tx, Args args, boolean readOnly) {
    if (args.length(1) != HASH_LENGTH) throw Errors.NO_SCRIPT;
    requireKeys(args, args.integer(2));
    Script script = known(args);
    if (script == null) throw Errors.NO_SCRIPT;
    return run(tx, args, script, readOnly, false);
  }

  private Script known(Args args) {
    return args.length(1) != HASH_LENGTH ? null : texts.find(args.text(1).toLowerCase(Locale.ROOT));
  }

  static void requireKeys(Args args, long keys) {
    if (keys > args.count() - 3) throw TOO_MANY_KEYS;
    if (keys < 0) throw NEGATIVE_KEYS;
  }

  @Override
  public boolean mayWrite(Args args) {
    boolean byHash = args.is(0, "EVALSHA") || args.is(0, "EVALSHA_RO");
    boolean flagged = !byHash && args.length(1) > 0 && args.byteAt(1, 0) == '#';
    Script script = byHash ? known(args) : flagged ? recent.orNull(args) : null;
    return script == null || !script.readOnly();
  }

  @Override
  public boolean mayPublish(Args args) {
    if (PublishingScripts.isPassedBy(args)) return true;
    if (args.is(0, "EVAL") || args.is(0, "EVAL_RO"))
      return PublishingScripts.isNamedIn(args.buffer(), args.offset(1), args.length(1));
    Script script = known(args);
    return script == null || script.namesPublish();
  }

  /** The text in place of its hash, which that node may not know; and this one will know what it was sent. */
  @Override
  public Args forAnotherNode(Args args) {
    boolean reads = args.is(0, "EVAL_RO") || args.is(0, "EVALSHA_RO");
    if (args.is(0, "EVAL") || args.is(0, "EVAL_RO")) {
      cacheText(args);
      return args;
    }
    Script script = known(args);
    if (script == null) return args;
    byte[][] all = new byte[args.count()][];
    for (int i = 0; i < all.length; i++) all[i] = args.bytes(i);
    all[0] = reads ? ScriptCommands.EVAL_RO : ScriptCommands.EVAL;
    all[1] = script.text();
    return Args.of(args.db(), all);
  }

  @Override
  public void cacheText(Args args) {
    Script script = recent.orNull(args);
    if (script != null) texts.add(script);
  }

  @Override
  public boolean hasText(String hash) { return texts.find(hash) != null; }

  private RespReply run(Tx tx, Args args, Script script, boolean readOnly, boolean isNew) {
    if (readOnly && script.saysThatItWrites()) throw WRITES;
    return interpreter.eval(tx, args, script, readOnly || script.readOnly(), () -> {
      if (isNew) texts.add(script);
    });
  }

  /** Nobody waits any more: what runs ends. */
  public void stop() { interpreter.stop(); }
}
