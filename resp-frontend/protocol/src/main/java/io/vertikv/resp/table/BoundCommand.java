package io.vertikv.resp.table;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec.Flag;
import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.command.Scope;
import io.vertikv.redis.keyspace.KeySpace;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.type.DatabaseNumbers;
import io.vertikv.store.health.MonotonicClocks;
import io.vertikv.txn.Tx;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertikv.txn.fence.WriteFence;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/** A command or subcommand with everything that dispatching asks of it, worked out once. */
public final class BoundCommand {
  /** How a command is dispatched. */
  public enum Kind {
    /** The connection answers it. */
    SESSION,
    /** Runs the commands that MULTI has queued. */
    EXEC,
    /** A fast read of the one key in argument 1, which may take the short way. */
    READ_OF_KEY,
    /** The same where all arguments are keys, such as MGET. */
    READ_OF_KEYS,
    /** Calls other commands. */
    SCRIPT,
    /** May wait when it finds nothing. */
    BLOCKING,
    /** Only for open transactions, which it makes pessimistic. */
    LOCKING,
    /** Runs on all slices of its range, and merges their replies. */
    AGGREGATE,
    /** Any other command on data. */
    DATA
  }

  public final CommandSpec command;
  /** As Redis names it in errors and statistics: {@code client|kill}. */
  public final String name;
  /** Its place in statistics; subcommands have their own. */
  public final int index;
  /** The name under which its code for sessions is registered; null if it has none. */
  public final String codeName;
  /** Null for a session command. */
  public final CommandSpec.Handler handler;
  public final Kind kind;
  public final Scope scope;
  /** Redis' for a command that belongs to none. */
  public final KeySpace space;
  public final Mode mode;
  public final List<BoundCommand> subcommands;
  /** May add data that counts against {@code maxmemory}; only Redis keys do. */
  public final boolean growsKeys;
  /** A standby refuses it to clients. */
  public final boolean fenced;
  /** PUBLISH or SPUBLISH. */
  public final boolean publishes;
  /** Publishes, or runs commands that may. */
  public final boolean mayPublish;
  /** Its reply may be as long as data are. */
  public final boolean repliesWithData;
  /** Argument 1 is a Redis key. */
  public final boolean beginsWithKey;
  /** Probably reads one element of a hash, set or sorted set. */
  public final boolean onElement;
  /** May write or see keys through their links; a script may do both. */
  public final boolean concernsLinks;
  /** The audit log records it. */
  public final boolean audited;
  /** Null for nearly all: they go as they are. */
  public final CommandSpec.BeforeSend departure;
  /** The same command in its {@link CommandSpec.SessionForm}; null for nearly all. */
  public final BoundCommand inSession;
  /** See {@link Trait#FOLLOWS_BLOCK}. */
  public final boolean followsBlock;
  /** A query of an index, such as FT.SEARCH or TS.MRANGE. */
  public final boolean queriesIndex;
  private final Set<IncompleteCopy> refusedDuring;
  private final MonotonicClocks clocks;

  BoundCommand(CommandSpec command, String name, int index, String codeName, CommandSpec.Handler handler,
      List<BoundCommand> subcommands, MonotonicClocks clocks) {
    this.clocks = clocks;
    this.command = command;
    this.name = name.toLowerCase(Locale.ROOT);
    this.index = index;
    this.codeName = codeName;
    this.handler = handler;
    this.subcommands = subcommands;
    kind = kindOf(command, handler != null);
    scope = command.scope();
    space = Objects.requireNonNullElse(KeySpaces.ofCommand(command.name()), KeySpaces.REDIS);
    mode = command.exclusive() ? Mode.EXCLUSIVE : command.mayWrite() ? Mode.WRITE : Mode.READ;
    fenced = command.is(Flag.WRITE) && !command.is(Trait.CHECKS_WRITER);
    growsKeys = command.is(Flag.DENYOOM) && space == KeySpaces.REDIS;
    publishes = command.is(Flag.PUBSUB) && command.is(Flag.MAY_REPLICATE);
    mayPublish = kind == Kind.EXEC || kind == Kind.SCRIPT || publishes;
    repliesWithData = kind == Kind.EXEC || kind == Kind.SCRIPT || handler != null && mode == Mode.READ;
    beginsWithKey = space == KeySpaces.REDIS && command.keys().fixed().first() == 1;
    onElement = command.is(Flag.FAST)
        && EnumSet.of(CommandSpec.Group.HASH, CommandSpec.Group.SET, CommandSpec.Group.SORTED_SET)
            .contains(command.doc().group());
    concernsLinks = kind == Kind.SCRIPT || command.is(Trait.WRITES_LINKED_KEYS) || command.is(Trait.SEES_LINKED_WRITES);
    audited = AuditedCommands.includes(this.name, command);
    departure = command.departure();
    inSession = handler != null && command.sessionForm() != null
        ? new BoundCommand(command, name, index, codeName, null, subcommands, clocks)
        : null;
    followsBlock = handler == null && command.is(Trait.FOLLOWS_BLOCK);
    queriesIndex = followsBlock && command.is(Flag.READONLY);
    refusedDuring = LoadingCommands.refusedDuring(this.name, command, space);
  }

  private static Kind kindOf(CommandSpec command, boolean onData) {
    if (!onData) return command.is(Trait.EXECUTES_BLOCK) ? Kind.EXEC : Kind.SESSION;
    if (command.runsScript()) return Kind.SCRIPT;
    if (command.waits() != null) return Kind.BLOCKING;
    if (command.is(Trait.LOCKS_KEYS)) return Kind.LOCKING;
    if (command.is(Trait.AGGREGATES)) return Kind.AGGREGATE;
    boolean readsFast = command.is(Flag.FAST) && !command.mayWrite() && !command.exclusive();
    Keys.Fixed keys = command.keys().fixed();
    if (!readsFast || command.scope() != Scope.KEYS || keys.first() != 1) return Kind.DATA;
    if (keys.last() == 1) return Kind.READ_OF_KEY;
    return keys.last() == -1 && keys.step() == 1 ? Kind.READ_OF_KEYS : Kind.DATA;
  }

  public boolean is(Flag flag) { return command.is(flag); }

  public boolean is(Trait trait) { return command.is(trait); }

  /** Whether clients get LOADING for it. @param copy null: the data is complete */
  public boolean isRefusedDuring(IncompleteCopy copy) {
    return copy != null && refusedDuring.contains(copy);
  }

  /** The cluster is a standby, and the command writes. */
  public boolean isFencedOff(Tx tx, Args args) {
    return fenced && !WriteFence.admits(tx, args.writer());
  }

  /** Where the command runs. @throws CommandError the cluster's copy is incomplete, or the command is fenced off */
  public void checkRole(Tx tx, Args args) {
    IncompleteCopy copy = IncompleteCopy.of(tx.region().settings());
    boolean isFencedOff = isFencedOff(tx, args);
    if (!isFencedOff && (!isRefusedDuring(copy) || args.writes(copy))) return;
    // A region without a place for keys keeps the role that it began with, so the other regions decide.
    if (KeySpaces.isLeftOutOfSettings(tx)) return;
    if (scope == Scope.KEYSPACE && tx.region().settingsMayBeStale()) DatabaseNumbers.confirmSettings(tx);
    // In the order of Redis.
    throw isFencedOff ? Errors.fencedOff(tx) : Errors.loading(copy);
  }

  /** Where the command runs. @throws CommandError its connection's deadline may have passed */
  public void checkDeadline(Tx tx, Args args) {
    if (args.deadline() != 0) WriteDeadlines.require(clocks, args.deadline(), tx);
  }

  /** False: it runs alone, and is not known over several regions. */
  public boolean mayCloseRegions() {
    return mode != Mode.EXCLUSIVE || scope == Scope.KEYSPACE;
  }

  /** May change data: what CLIENT PAUSE WRITE holds back. */
  public boolean mayWrite() {
    return mode != Mode.READ || command.is(Flag.MAY_REPLICATE);
  }

  /** The same of one command. */
  public boolean mayWrite(Args args) {
    return mayWrite() && (departure == null || departure.mayWrite(args));
  }

  /** Whether the command is expected to publish with these arguments. Not for EXEC. */
  public boolean mayPublish(Args args) {
    return mayPublish && (departure == null || departure.mayPublish(args));
  }

  /** The subcommand that argument 1 names, or null. */
  public BoundCommand subcommand(Args args) {
    for (int i = 0, n = subcommands.size(); i < n; i++) {
      if (args.is(1, subcommands.get(i).command.name())) return subcommands.get(i);
    }
    return null;
  }
}
