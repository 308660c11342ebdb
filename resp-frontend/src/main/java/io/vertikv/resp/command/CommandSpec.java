package io.vertikv.resp.command;

import io.vertikv.resp.reply.CommandError;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Tx;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * One line of the command table: the only source for arity, flags, key positions, categories, documentation and metrics.
 * Built by {@link #read}, {@link #write} or {@link #session}, refined by the methods that return a changed copy.
 */
public final class CommandSpec {
  /** Runs a data command: synchronous, pure over the transaction, see {@link Tx}. */
  @FunctionalInterface
  public interface Handler {
    RespReply run(Tx tx, Args args);
  }

  /** What is asked of the node whose client sent a command before that goes to its region's leader, maybe on another node. On the client's loop. */
  public interface BeforeSend {
    /** Why no node can run it now; null: it may go. */
    CommandError obstacle();

    /** What another node is sent in its place. */
    Args forAnotherNode(Args args);

    /** False: this one only reads, whatever others of its name do. */
    default boolean mayWrite(Args args) {
      return true;
    }
  }

  /** Redis' own command flags, as COMMAND INFO names them in lower case. */
  public enum Flag {
    WRITE, READONLY, DENYOOM, ADMIN, PUBSUB, NOSCRIPT, BLOCKING, LOADING, STALE, FAST, NO_AUTH, NO_MULTI, ALLOW_BUSY,
    NO_ASYNC_LOADING, SKIP_MONITOR, SKIP_SLOWLOG, ASKING, NO_MANDATORY_KEYS, MAY_REPLICATE, TOUCHES_ARBITRARY_KEYS
  }

  /** The groups of the command reference; they also give the ACL category of data commands. */
  public enum Group {
    GENERIC, STRING, LIST, SET, SORTED_SET, HASH, STREAM, GEO, HYPERLOGLOG, BITMAP, RAW, TRANSACTIONS, SCRIPTING,
    PUBSUB, CONNECTION, SERVER, CLUSTER
  }

  private final String name;
  private final int arity;
  private final Set<Flag> flags;
  private final Keys keys;
  private final Handler handler;
  private final Doc doc;
  private final boolean exclusive;
  private final Scope scope;
  private final List<CommandSpec> subcommands;
  private final Wait wait;
  private final BeforeSend departure;
  private final Need need;

  /** What all nodes must understand before the command runs anywhere, if its arguments are such. */
  public record Need(Feature feature, Predicate<Args> when) {}

  /** What COMMAND DOCS and the generated pages say. {@code since} and {@code complexity} as in the command reference. */
  public record Doc(Group group, String since, String complexity, String summary, List<Argument> arguments) {
    static final Doc NONE = new Doc(Group.GENERIC, "1.0.0", "", "", List.of());
  }

  private CommandSpec(String name, int arity, Set<Flag> flags, Keys keys, Handler handler, Doc doc, boolean exclusive,
      Scope scope, List<CommandSpec> subcommands, Wait wait, BeforeSend departure, Need need) {
    this.name = name;
    this.arity = arity;
    this.flags = flags;
    this.keys = keys;
    this.handler = handler;
    this.doc = doc;
    this.exclusive = exclusive;
    this.scope = scope;
    this.subcommands = subcommands;
    this.wait = wait;
    this.departure = departure;
    this.need = need;
  }

  /** A data command that never writes. Name in upper case; arity as in Redis: negative means at least. */
  public static CommandSpec read(String name, int arity, Keys keys, Handler handler) {
    return new CommandSpec(name, arity, EnumSet.of(Flag.READONLY), keys, handler, Doc.NONE, false, Scope.KEYS,
        List.of(), null,
        null, null);
  }

  /** A data command that may write. */
  public static CommandSpec write(String name, int arity, Keys keys, Handler handler) {
    return new CommandSpec(name, arity, EnumSet.of(Flag.WRITE), keys, handler, Doc.NONE, false, Scope.KEYS, List.of(),
        null, null,
        null);
  }

  /** A command that the connection answers by itself; its handler is found by name in the session layer. */
  public static CommandSpec session(String name, int arity) {
    return new CommandSpec(name, arity, EnumSet.noneOf(Flag.class), Keys.NONE, null, Doc.NONE, false, Scope.KEYS,
        List.of(), null,
        null, null);
  }

  /** The same for one whose arguments name keys, as WATCH does. */
  public static CommandSpec session(String name, int arity, Keys keys) {
    return new CommandSpec(name, arity, EnumSet.noneOf(Flag.class), keys, null, Doc.NONE, false, Scope.KEYS, List.of(),
        null, null,
        null);
  }

  /** The subcommand HELP of a container of data commands. */
  public static CommandSpec help(RespReply text) {
    return read("HELP", 2, Keys.NONE, (tx, args) -> text).without(Flag.READONLY).with(Flag.LOADING, Flag.STALE);
  }

  public CommandSpec with(Flag... more) {
    EnumSet<Flag> all = flags.isEmpty() ? EnumSet.noneOf(Flag.class) : EnumSet.copyOf(flags);
    all.addAll(List.of(more));
    return new CommandSpec(name, arity, all, keys, handler, doc, exclusive, scope, subcommands, wait, departure, need);
  }

  public CommandSpec without(Flag flag) {
    EnumSet<Flag> left = EnumSet.copyOf(flags);
    left.remove(flag);
    return new CommandSpec(name, arity, left, keys, handler, doc, exclusive, scope, subcommands, wait, departure, need);
  }

  public CommandSpec fast() { return with(Flag.FAST); }

  public CommandSpec denyOom() { return with(Flag.DENYOOM); }

  public CommandSpec doc(Group group, String since, String complexity, String summary) {
    return new CommandSpec(name, arity, flags, keys, handler,
        new Doc(group, since, complexity, summary, doc.arguments()),
        exclusive, scope, subcommands, wait, departure, need);
  }

  /** What may follow the name, see {@link Syntax}. */
  public CommandSpec syntax(String text) {
    Doc told = new Doc(doc.group(), doc.since(), doc.complexity(), doc.summary(), Syntax.parse(text));
    return new CommandSpec(name, arity, flags, keys, handler, told, exclusive, scope, subcommands, wait, departure,
        need);
  }

  /** Runs alone in its region, and in a block makes the block run alone: FLUSHALL, SWAPDB. */
  public CommandSpec alone() {
    return new CommandSpec(name, arity, flags, keys, handler, doc, true, scope, subcommands, wait, departure, need);
  }

  /** It works on more than the keys that it names. */
  public CommandSpec over(Scope scope) {
    return new CommandSpec(name, arity, flags, keys, handler, doc, exclusive, scope, subcommands, wait, departure,
        need);
  }

  /** What it would answer with nothing is what it answers in a block; elsewhere it waits. */
  public CommandSpec waiting(Wait how) {
    return new CommandSpec(name, arity, flags, keys, handler, doc, exclusive, scope, subcommands, how, departure, need)
        .with(Flag.BLOCKING);
  }

  public CommandSpec departing(BeforeSend departure) {
    return new CommandSpec(name, arity, flags, keys, handler, doc, exclusive, scope, subcommands, wait, departure,
        need);
  }

  public CommandSpec needing(Feature feature, Predicate<Args> when) {
    return new CommandSpec(name, arity, flags, keys, handler, doc, exclusive, scope,
        subcommands.stream().map(each -> each.needing(feature, when)).toList(), wait, departure,
        new Need(feature, when));
  }

  /** The lines of several tables, all new with one feature. */
  public static List<CommandSpec> needing(Feature feature, List<List<CommandSpec>> tables) {
    return tables.stream().flatMap(List::stream).map(each -> each.needing(feature, args -> true)).toList();
  }

  /** A container whose second argument names a subcommand. */
  public CommandSpec containing(List<CommandSpec> subcommands) {
    return new CommandSpec(name, arity, flags, keys, handler, doc, exclusive, scope, List.copyOf(subcommands), wait,
        departure,
        need);
  }

  public String name() { return name; }

  public int arity() { return arity; }

  public boolean accepts(int argumentCount) { return arity >= 0 ? argumentCount == arity : argumentCount >= -arity; }

  public Set<Flag> flags() { return flags; }

  public boolean is(Flag flag) { return flags.contains(flag); }

  public Keys keys() { return keys; }

  /** Null for a session command. */
  public Handler handler() { return handler; }

  public Doc doc() { return doc; }

  public boolean exclusive() { return exclusive; }

  public Scope scope() { return scope; }

  /** Null: it goes as it is. */
  public BeforeSend departure() { return departure; }

  /** A script may, though its flags do not say so, as in Redis. */
  public boolean mayWrite() {
    return is(Flag.WRITE) || runsScript() && !is(Flag.READONLY);
  }

  /** It calls other commands, whose writes stay when it fails. */
  public boolean runsScript() {
    return doc.group() == Group.SCRIPTING && handler != null && is(Flag.NO_MANDATORY_KEYS);
  }

  public List<CommandSpec> subcommands() { return subcommands; }

  /** The subcommand that the arguments name; where there is none, this one. */
  public CommandSpec chosenBy(Args args) {
    return subcommands.stream().filter(each -> args.count() > 1 && args.is(1, each.name)).findFirst().orElse(this);
  }

  /** Null: it never waits. */
  public Wait waits() { return wait; }

  /** Null: every node knows it. */
  public Need need() { return need; }

  /** False: a node of the cluster would not understand it, or what it leaves. */
  public boolean isUnderstood(Predicate<Feature> supported, Args args) {
    return need == null || supported.test(need.feature) || !need.when.test(args);
  }
}
