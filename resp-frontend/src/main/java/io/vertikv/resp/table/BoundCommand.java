package io.vertikv.resp.table;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandSpec.Flag;
import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.redis.command.Scope;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;

/** A command or subcommand with everything that dispatching asks of it, worked out once. */
public final class BoundCommand {
  public final CommandSpec command;
  /** As Redis names it in errors and statistics: {@code client|kill}. */
  public final String name;
  /** Its place in statistics; subcommands have their own. */
  public final int index;
  /** The name under which its code for sessions is registered; null for a data command. */
  public final String codeName;
  /** Null for a session command. */
  public final CommandSpec.Handler handler;
  public final Mode mode;
  public final List<BoundCommand> subcommands;
  /** May add data: refused while there is no room for it. */
  public final boolean grows;
  /** May add data that counts against {@code maxmemory}; raw keys do not. */
  public final boolean growsKeys;
  public final boolean openToStrangers;
  public final boolean refusedInBlock;
  public final boolean neverQueued;
  public final boolean whileListening;
  public final boolean isExec;
  public final boolean runsScript;
  /** Publishes, or runs commands that may. */
  public final boolean mayPublish;
  /** Its reply may be as long as data are. */
  public final boolean repliesWithData;
  public final boolean wholeKeyspace;
  /** Commands behind it in a block find other databases. */
  public final boolean swaps;
  /** Changes what all regions agree on. */
  public final boolean settles;
  public final boolean onSlot;
  public final boolean onRange;
  /** Only for open transactions, which it makes pessimistic. */
  public final boolean locks;
  public final boolean aggregates;
  /** Probably reads one element of a hash, set or sorted set. */
  public final boolean onElement;
  /** May read keys that it does not name, by patterns. */
  public final boolean sorts;
  public final boolean skipsSlowLog;
  /** May wait when it finds nothing. */
  public final boolean blocks;
  /** A fast read of the one key in argument 1, which may take the short way. */
  public final boolean readsOneKey;
  /** The same where all arguments are keys, such as MGET. */
  public final boolean readsKeys;
  /** Nobody who watches is shown it. */
  public final boolean isAdministrative;
  /** Null for nearly all: they go as they are. */
  public final CommandSpec.BeforeSend departure;

  BoundCommand(CommandSpec command, String name, int index, String codeName, CommandSpec.Handler handler,
      List<BoundCommand> subcommands) {
    this.command = command;
    this.name = name.toLowerCase(Locale.ROOT);
    this.index = index;
    this.codeName = codeName;
    this.handler = handler;
    this.subcommands = subcommands;
    mode = command.exclusive() ? Mode.EXCLUSIVE : command.mayWrite() ? Mode.WRITE : Mode.READ;
    grows = command.is(Flag.DENYOOM);
    growsKeys = grows && command.doc().group() != CommandSpec.Group.RAW;
    openToStrangers = command.is(Flag.NO_AUTH);
    refusedInBlock = command.is(Flag.NO_MULTI);
    neverQueued = command.is(Trait.NEVER_QUEUED);
    whileListening = command.is(Trait.WHILE_SUBSCRIBED);
    isExec = command.is(Trait.EXECUTES_BLOCK);
    runsScript = command.runsScript();
    mayPublish = isExec || runsScript || command.is(Flag.PUBSUB) && command.is(Flag.MAY_REPLICATE);
    repliesWithData = isExec || handler != null && (mode == Mode.READ || runsScript);
    wholeKeyspace = command.scope() == Scope.KEYSPACE;
    onElement = command.is(Flag.FAST)
        && EnumSet.of(CommandSpec.Group.HASH, CommandSpec.Group.SET, CommandSpec.Group.SORTED_SET)
            .contains(command.doc().group());
    swaps = command.is(Trait.SWAPS_DATABASES);
    settles = command.is(Trait.CHANGES_SETTINGS);
    onSlot = command.scope() == Scope.SLOT;
    onRange = command.scope() == Scope.RANGE;
    locks = command.is(Trait.LOCKS_KEYS);
    aggregates = command.is(Trait.AGGREGATES);
    sorts = command.is(Trait.READS_BY_PATTERN);
    blocks = command.waits() != null;
    departure = command.departure();
    boolean readsFast = handler != null && mode == Mode.READ && command.is(Flag.FAST) && !blocks && !runsScript
        && !wholeKeyspace && !onSlot && !onRange && command.keys().first() == 1;
    readsOneKey = readsFast && command.keys().last() == 1;
    readsKeys = readsFast && command.keys().last() == -1 && command.keys().step() == 1;
    skipsSlowLog = command.is(Flag.SKIP_SLOWLOG);
    isAdministrative = command.is(Flag.ADMIN);
  }

  /** False: it runs alone, and is not known over several regions. @param hasSettings all nodes know shared settings */
  public boolean mayCloseRegions(boolean hasSettings) {
    return mode != Mode.EXCLUSIVE || wholeKeyspace && (!settles || hasSettings);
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
