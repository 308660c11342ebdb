package io.vertikv.redis.command;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * One line of the command table: the only source for arity, flags, keys, ACL categories and checks, tips, documentation and metrics.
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
    /** What another node is sent in its place. */
    Args forAnotherNode(Args args);

    /** Caches the text of this call of a script, which has succeeded. */
    default void cacheText(Args args) {}

    /** Whether this node has the text of a script. @param hash in lower case */
    default boolean hasText(String hash) {
      return false;
    }

    /** False: this one only reads, whatever others of its name do. */
    default boolean mayWrite(Args args) {
      return true;
    }

    /** Whether this call of a script is expected to publish. */
    default boolean mayPublish(Args args) {
      return false;
    }
  }

  /** Redis' own command flags, as COMMAND INFO names them in lower case. */
  public enum Flag {
    WRITE, READONLY, DENYOOM, ADMIN, PUBSUB, NOSCRIPT, BLOCKING, LOADING, STALE, FAST, NO_AUTH, NO_MULTI, ALLOW_BUSY,
    NO_ASYNC_LOADING, SKIP_MONITOR, SKIP_SLOWLOG, ASKING, NO_MANDATORY_KEYS, MAY_REPLICATE, TOUCHES_ARBITRARY_KEYS
  }

  /** Properties that Redis has no flag for, and that COMMAND does not report. */
  public enum Trait {
    /** Runs at once, even after MULTI. */
    NEVER_QUEUED,
    /** Allowed for a RESP2 client that has subscriptions. */
    WHILE_SUBSCRIBED,
    /** Runs the queued commands. */
    EXECUTES_BLOCK,
    /** Changes the settings that all regions share. */
    CHANGES_SETTINGS,
    /** Decides by itself whether it may write at a standby. */
    CHECKS_WRITER,
    /** Later commands of its block see other databases. */
    SWAPS_DATABASES,
    /** Has the same effect whichever database is selected. */
    ANY_DATABASE,
    /** Runs only in an open transaction, and makes that pessimistic. */
    LOCKS_KEYS,
    /** May read keys that it names only by patterns. */
    READS_BY_PATTERN,
    /** Carries the text of a script that may write. */
    CARRIES_SCRIPT,
    /** Replaces its keys, whatever they held, if it has no arguments but its keys and one value for each. */
    OVERWRITES,
    /** Outside of blocks and transactions, it leaves the commands that it carries to the leaders of their keys. */
    DELEGATES,
    /** Outside of blocks and transactions, the node runs it on all slices of its range and merges their replies. */
    AGGREGATES,
    /** May read any number of keys or elements, and keeps none of them: it counts or removes them. */
    READS_MANY,
    /** A session command that looks at the data. In a block it runs after all commands on data, so no write may follow it there, except one with a {@link SessionForm}. */
    FOLLOWS_BLOCK,
    /** Finds out by itself which keys its user needs permission for, so it gets a {@link Caller}, as a script does. */
    CHECKS_KEYS,
    /** May write keys that are linked to its own, in any region: the destinations of a time series. */
    WRITES_LINKED_KEYS,
    /** The outcome may depend on what an earlier command {@linkplain #WRITES_LINKED_KEYS has written} through a link. */
    SEES_LINKED_WRITES,
    /** Of its ACL categories only {@code +@admin} allows it, while each of them can forbid it. */
    GRANTED_ONLY_AS_ADMIN,
    /** A restore sends it to shut out the clients, which every user who may restore must be able to do. */
    GRANTED_FOR_RESTORE
  }

  /** What a user needs permission for, beside the command itself. */
  public enum Subject {
    NOTHING, KEYS,
    /** As {@link #KEYS}, but only for a user who may write: a lock delays all other writers. */
    LOCKED_KEYS,
    /** Keys that it does not name. */
    ALL_KEYS,
    /** As {@link #ALL_KEYS}, unless a rule names the command: the user of a Redis replica has +psync and no keys. */
    ALL_KEYS_OR_NAMED,
    /** As {@link #ALL_KEYS}, and each command that it carries. */
    REPLAYED_COMMANDS,
    /** As {@link #ALL_KEYS}, and each command in its batch. */
    BATCHED_COMMANDS, CHANNEL, CHANNELS, CHANNEL_PATTERNS
  }

  /** The groups of the command reference, with the ACL category that their commands have by default. */
  public enum Group {
    GENERIC(Category.KEYSPACE), STRING(Category.STRING), LIST(Category.LIST), SET(Category.SET),
    SORTED_SET(Category.SORTEDSET), HASH(Category.HASH), STREAM(Category.STREAM), GEO(Category.GEO),
    HYPERLOGLOG(Category.HYPERLOGLOG), BITMAP(Category.BITMAP), MODULE(null), RAW(null), TIKV(null),
    TRANSACTIONS(Category.TRANSACTION),
    SCRIPTING(Category.SCRIPTING), PUBSUB(null), CONNECTION(Category.CONNECTION), SERVER(null), CLUSTER(null);

    private final Category category;

    Group(Category category) { this.category = category; }
  }

  /** What all nodes must understand before the command runs anywhere, if its arguments are such. */
  private record Need(Feature feature, Predicate<Args> when) {}

  /** When a command on data runs as a session command: until all nodes have the feature, and with some arguments. */
  public record SessionForm(Feature until, Predicate<Args> when) {}

  /** What COMMAND DOCS and the generated pages say. {@code since} and {@code complexity} as in the command reference. */
  public record Doc(Group group, String since, String complexity, String summary, List<Argument> arguments) {
    static final Doc NONE = new Doc(Group.GENERIC, "1.0.0", "", "", List.of());
  }

  private final String name;
  private final int arity;
  private final Keys keys;
  private final Handler handler;
  // These are assigned only in a new copy, before it is returned.
  private final Set<Flag> flags = EnumSet.noneOf(Flag.class);
  private final Set<Trait> traits = EnumSet.noneOf(Trait.class);
  private List<KeySpec> keySpecs;
  /** Null: that of its group. */
  private List<Category> categories;
  private List<Tip> tips = List.of();
  /** Null: it follows from keys and scope. */
  private Subject subject;
  private Keys checkedKeys;
  private Predicate<Args> needsAllKeys = _ -> false;
  private Doc doc = Doc.NONE;
  private boolean exclusive;
  private Scope scope = Scope.KEYS;
  private List<CommandSpec> subcommands = List.of();
  private Wait wait;
  private PagedRead pages;
  private BeforeSend departure;
  private SessionForm sessionForm;
  private List<Need> needs = List.of();
  private ToIntFunction<Args> expectedRows = _ -> 0;
  private Predicate<Args> allowedOnFullDisk = _ -> false;

  private CommandSpec(String name, int arity, Keys keys, Handler handler, KeyUse use) {
    this.name = name;
    this.arity = arity;
    this.keys = keys;
    this.handler = handler;
    keySpecs = KeySpec.derive(keys, use, use);
    checkedKeys = keys;
  }

  private CommandSpec(CommandSpec original, Keys keys, Handler handler) {
    name = original.name;
    arity = original.arity;
    this.keys = keys;
    this.handler = handler;
    flags.addAll(original.flags);
    traits.addAll(original.traits);
    keySpecs = original.keySpecs;
    categories = original.categories;
    tips = original.tips;
    subject = original.subject;
    checkedKeys = original.checkedKeys;
    needsAllKeys = original.needsAllKeys;
    doc = original.doc;
    exclusive = original.exclusive;
    scope = original.scope;
    subcommands = original.subcommands;
    wait = original.wait;
    pages = original.pages;
    departure = original.departure;
    sessionForm = original.sessionForm;
    needs = original.needs;
    expectedRows = original.expectedRows;
    allowedOnFullDisk = original.allowedOnFullDisk;
  }

  private CommandSpec changed(Consumer<CommandSpec> change) {
    CommandSpec copy = new CommandSpec(this, keys, handler);
    change.accept(copy);
    return copy;
  }

  /** A data command that never writes; by default it {@link #uses} {@link KeyUse#READ}. Name in upper case; a negative arity means at least. */
  public static CommandSpec read(String name, int arity, Keys keys, Handler handler) {
    return new CommandSpec(name, arity, keys, handler, KeyUse.READ).with(Flag.READONLY);
  }

  /** A data command that may write; by default it {@link #uses} {@link KeyUse#READ_UPDATE}, which needs both permissions. */
  public static CommandSpec write(String name, int arity, Keys keys, Handler handler) {
    return new CommandSpec(name, arity, keys, handler, KeyUse.READ_UPDATE).with(Flag.WRITE);
  }

  /** A command that the connection answers by itself; its handler is found by name in the session layer. */
  public static CommandSpec session(String name, int arity) {
    return session(name, arity, Keys.NONE);
  }

  /** The same for one whose arguments name keys, as WATCH does. */
  public static CommandSpec session(String name, int arity, Keys keys) {
    return new CommandSpec(name, arity, keys, null, KeyUse.READ_UPDATE);
  }

  /** The same line with this handler. @param places must name no argument. @param otherwise null: it has no code for sessions */
  public CommandSpec onData(Keys places, Handler code, SessionForm otherwise) {
    CommandSpec copy = new CommandSpec(this, places, code);
    copy.sessionForm = otherwise;
    return copy;
  }

  /** The subcommand HELP of a container of data commands. */
  public static CommandSpec help(List<String> lines) {
    RespReply text = RespReply.array(lines.stream().map(RespReply::simple).toList());
    return read("HELP", 2, Keys.NONE, (tx, args) -> text).without(Flag.READONLY).with(Flag.LOADING, Flag.STALE);
  }

  public CommandSpec with(Flag... more) { return changed(copy -> copy.flags.addAll(List.of(more))); }

  public CommandSpec with(Trait... more) { return changed(copy -> copy.traits.addAll(List.of(more))); }

  public CommandSpec without(Flag flag) { return changed(copy -> copy.flags.remove(flag)); }

  public CommandSpec fast() { return with(Flag.FAST); }

  public CommandSpec denyOom() { return with(Flag.DENYOOM); }

  /** Exempts some calls of a {@link Flag#DENYOOM} command, because space cannot be freed without them. */
  public CommandSpec allowedOnFullDisk(Predicate<Args> when) {
    return changed(copy -> copy.allowedOnFullDisk = when);
  }

  /** True if a node with a full disk refuses the call. */
  public boolean needsRoom(Args args) {
    return is(Flag.DENYOOM) && !allowedOnFullDisk.test(args);
  }

  /** What it does with all of its keys. */
  public CommandSpec uses(KeyUse use) { return uses(use, use); }

  /** What it does with its first key, and with the others. */
  public CommandSpec uses(KeyUse first, KeyUse others) {
    return changed(copy -> copy.keySpecs = KeySpec.derive(keys, first, others));
  }

  /** Where the arguments decide; {@code reported} is what COMMAND INFO says. */
  public CommandSpec usesByArguments(KeyUse reported, Function<Args, KeyUse> actual) {
    return locating(KeySpec.derive(keys, reported, reported).getFirst().varying(actual));
  }

  /** For keys whose specifications cannot be derived. A key that none of them locates has the use of the last. */
  public CommandSpec locating(KeySpec... specs) {
    return changed(copy -> copy.keySpecs = List.of(specs));
  }

  /** Replaces the ACL category of its group. Those that follow from flags are added. */
  public CommandSpec in(Category... own) {
    return changed(copy -> copy.categories = List.of(own));
  }

  public CommandSpec tips(Tip... all) { return changed(copy -> copy.tips = List.of(all)); }

  /** For a command whose permissions do not follow from its keys and scope. */
  public CommandSpec checking(Subject what) {
    return changed(copy -> copy.subject = what);
  }

  /** It reads keys that COMMAND GETKEYS does not report, and a user needs permission for them. */
  public CommandSpec readingUnreported(Keys unreported) {
    return changed(copy -> copy.checkedKeys = unreported);
  }

  /** With such arguments, a user must be allowed to read and write all keys. {@code when} gets unchecked arguments. */
  public CommandSpec needingAllKeys(Predicate<Args> when) {
    return changed(copy -> copy.needsAllKeys = when);
  }

  public CommandSpec doc(Group group, String since, String complexity, String summary) {
    return changed(copy -> copy.doc = new Doc(group, since, complexity, summary, doc.arguments()));
  }

  /** What may follow the name, see {@link Syntax}. */
  public CommandSpec syntax(String text) {
    return changed(
        copy -> copy.doc = new Doc(doc.group(), doc.since(), doc.complexity(), doc.summary(), Syntax.parse(text)));
  }

  /** Runs alone in its region, and in a block makes the block run alone: FLUSHALL, SWAPDB. */
  public CommandSpec alone() {
    return changed(copy -> copy.exclusive = true);
  }

  /** It works on more than the keys that it names. */
  public CommandSpec over(Scope wider) {
    return changed(copy -> copy.scope = wider);
  }

  /** @param rows how many rows of its range it will probably pass; must not throw */
  public CommandSpec expectingRows(ToIntFunction<Args> rows) {
    return changed(copy -> copy.expectedRows = rows);
  }

  /** If it finds nothing it waits, except in a block. */
  public CommandSpec waiting(Wait how) {
    return changed(copy -> copy.wait = how).with(Flag.BLOCKING);
  }

  /** A reply that is too long to build is streamed, except in blocks, scripts and transactions. */
  public CommandSpec paged(PagedRead how) {
    return changed(copy -> copy.pages = how);
  }

  public CommandSpec departing(BeforeSend check) { return changed(copy -> copy.departure = check); }

  /** Adds to what it needs already. {@code when} gets arguments that were not checked, and must not throw. */
  public CommandSpec needing(Feature feature, Predicate<Args> when) {
    return changed(copy -> {
      copy.needs = Stream.concat(needs.stream(), Stream.of(new Need(feature, when))).toList();
      copy.subcommands = subcommands.stream().map(each -> each.needing(feature, when)).toList();
    });
  }

  /** A container whose second argument names a subcommand. It has no key specifications of its own. */
  public CommandSpec containing(List<CommandSpec> all) {
    return changed(copy -> copy.subcommands = List.copyOf(all)).locating();
  }

  public String name() { return name; }

  public int arity() { return arity; }

  public boolean accepts(int argumentCount) { return arity >= 0 ? argumentCount == arity : argumentCount >= -arity; }

  public Set<Flag> flags() { return flags; }

  public boolean is(Flag flag) { return flags.contains(flag); }

  public boolean is(Trait trait) { return traits.contains(trait); }

  public Keys keys() { return keys; }

  public List<KeySpec> keySpecs() { return keySpecs; }

  /** The specification of the key at each position. Without any, a key counts as read and written. */
  public IntFunction<KeySpec> keySpecsByPosition(Args args) {
    if (keySpecs.isEmpty()) return position -> KeySpec.at(KeyUse.READ_UPDATE, position);
    if (keySpecs.size() == 1) return _ -> keySpecs.getFirst();
    Map<Integer, KeySpec> located = new HashMap<>();
    for (KeySpec spec : keySpecs) spec.positions(args, position -> located.put(position, spec));
    return position -> located.getOrDefault(position, keySpecs.getLast());
  }

  /** What it does with each of its {@link #checkedKeys}; null: that depends on the position or the arguments. */
  public KeyUse useOfAllKeys() {
    if (checkedKeys != keys) return KeyUse.READ;
    if (keySpecs.isEmpty()) return KeyUse.READ_UPDATE;
    return keySpecs.size() == 1 && keySpecs.getFirst().byArguments() == null ? keySpecs.getFirst().use() : null;
  }

  /** The keys that a user needs permission for. */
  public Keys checkedKeys() { return checkedKeys; }

  public boolean needsAllKeys(Args args) { return needsAllKeys.test(args); }

  public Subject subject() {
    if (subject != null) return subject;
    if (scope == Scope.RANGE) return Subject.ALL_KEYS;
    return checkedKeys == Keys.NONE || useOfAllKeys() == KeyUse.CHANNEL ? Subject.NOTHING : Subject.KEYS;
  }

  /** Its own ACL categories, then those that follow from its flags, as in Redis. */
  public List<Category> categories() {
    List<Category> all = new ArrayList<>();
    if (categories != null) all.addAll(categories);
    else if (subcommands.isEmpty() && doc.group().category != null) all.add(doc.group().category);
    if (is(Flag.PUBSUB)) all.add(Category.PUBSUB);
    if (is(Flag.WRITE)) all.add(Category.WRITE);
    if (is(Flag.READONLY) && !runsScript()) all.add(Category.READ);
    if (is(Flag.ADMIN)) all.addAll(List.of(Category.ADMIN, Category.DANGEROUS));
    if (is(Flag.BLOCKING)) all.add(Category.BLOCKING);
    all.add(is(Flag.FAST) ? Category.FAST : Category.SLOW);
    return all;
  }

  public List<Tip> tips() { return tips; }

  /** Null for a session command. */
  public Handler handler() { return handler; }

  public Doc doc() { return doc; }

  public boolean exclusive() { return exclusive; }

  public Scope scope() { return scope; }

  /** Null: it has only one form. */
  public SessionForm sessionForm() { return sessionForm; }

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
    if (subcommands.isEmpty()) return this;
    return subcommands.stream().filter(each -> args.count() > 1 && args.is(1, each.name)).findFirst().orElse(this);
  }

  /** How many rows of its range it will probably pass; 0: not known. */
  public int expectedRows(Args args) {
    return expectedRows.applyAsInt(args);
  }

  /** Null: its reply is never streamed. */
  public PagedRead pages() { return pages; }

  /** Null: it never waits. */
  public Wait waits() { return wait; }

  /** False: every node knows it. */
  public boolean needsFeatures() { return !needs.isEmpty(); }

  /** False: a node of the cluster would not understand it, or what it leaves. */
  public boolean isUnderstood(Predicate<Feature> supported, Args args) {
    for (int i = 0; i < needs.size(); i++)
      if (!supported.test(needs.get(i).feature) && needs.get(i).when.test(args)) return false;
    return true;
  }
}
