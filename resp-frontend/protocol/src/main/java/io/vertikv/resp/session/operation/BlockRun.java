package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.database.NodeDatabases;
import io.vertikv.resp.events.KeyspaceEvents;
import io.vertikv.resp.session.client.WatchedKey;
import io.vertikv.resp.session.output.ReplyMemory;
import io.vertikv.resp.table.BoundCommand.Kind;
import io.vertikv.resp.table.MultiBlock.Queued;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.Tx;
import io.vertikv.txn.fence.WriteFence;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.role.OperationTrait;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The data commands and messages of a MULTI block where they run, and their outcomes: in order, each behind a savepoint, so that one that
 * fails leaves nothing and the others stay; or none of them, when a watched key was touched.
 *
 * <pre>
 * outcome: touched u8 | unless touched, of each command: its outcome
 * </pre>
 */
final class BlockRun implements OperationRun {
  /** So much there is always room for: nobody is refused for an OK. */
  private static final int SMALL_REPLY_BYTES = 256;

  private final Loop clock;
  private final List<WatchedKey> watched;
  private final List<CommandRun> commands;
  /** Of those commands that are scripts. */
  private final List<ScriptTrail> trails = new ArrayList<>(0);
  private final Mode mode;
  private boolean touched;

  /** @param clock of whoever asks how long a command took */
  BlockRun(ReplyMemory memory, Loop clock, List<WatchedKey> watched, List<Queued> commands) {
    this.clock = clock;
    this.watched = watched;
    this.commands = new ArrayList<>(commands.size());
    Mode strongest = Mode.READ;
    for (Queued queued : commands) {
      this.commands.add(new CommandRun(queued.route(), queued.args(), memory));
      if (queued.route().kind == Kind.SCRIPT) trails.add(this.commands.getLast().trail());
      // A message takes its place among the commits as a write does.
      Mode own = queued.route().publishes ? Mode.WRITE : queued.route().mode;
      if (own.compareTo(strongest) > 0) strongest = own;
    }
    mode = strongest;
  }

  @Override
  public Mode mode() { return mode; }

  @Override
  public void leaveUntouched() { commands.forEach(CommandRun::leaveUntouched); }

  @Override
  public void countCalls() { commands.forEach(CommandRun::countCalls); }

  @Override
  public boolean mayGrow() { return commands.stream().anyMatch(CommandRun::mayGrow); }

  @Override
  public boolean mayRemapDatabases() { return mode == Mode.EXCLUSIVE; }

  /** Nothing to ask of the region. */
  boolean isEmpty() { return commands.isEmpty() && watched.isEmpty(); }

  List<CommandRun> commands() { return commands; }

  /** Before it runs: the outcomes of its scripts list their calls. */
  void monitor() {
    for (ScriptTrail trail : trails) trail.recordCalls(ScriptTrail.CALLS_BYTES_MAX / trails.size());
  }

  @Override
  public void auditScripts() { commands.forEach(CommandRun::auditScripts); }

  @Override
  public void reportScripts(long slowMicros) { trails.forEach(trail -> trail.report(slowMicros)); }

  boolean hasScripts() { return !trails.isEmpty(); }

  private boolean isMonitored() { return commands.stream().anyMatch(CommandRun::isMonitored); }

  /** After the outcome has come: a watched key was, so nothing was run. */
  boolean touched() {
    return touched;
  }

  @Override
  public void keys(Databases databases, Consumer<byte[]> each) {
    for (WatchedKey key : watched) each.accept(key.header(databases));
    // The channel of SPUBLISH counts as a key only for cluster clients.
    for (CommandRun command : commands) if (!command.route().publishes) command.keys(databases, each);
  }

  @Override
  public void routingKeys(Databases databases, Consumer<byte[]> each) {
    boolean any = !watched.isEmpty();
    for (WatchedKey key : watched) each.accept(key.header(databases));
    for (CommandRun command : commands)
      any |= !command.route().publishes && command.ownRoutingKeys(databases, each);
    if (!any) each.accept(RedisKeys.first());
  }

  @Override
  public void watchedKeys(Databases databases, Consumer<byte[]> each) {
    for (WatchedKey key : watched) if (key.followed()) each.accept(key.header(databases));
  }

  @Override
  public boolean is(OperationTrait trait) {
    return switch (trait) {
      case OF_CLIENT -> true;
      case ONLY_OVERWRITES -> watched.isEmpty() && commands.stream().allMatch(command -> command.is(trait));
      case MAY_COMPUTE_MUCH -> watched.size() > WatchRun.FEW_KEYS_MAX || hasCommandThatIs(trait);
      case MAY_RUN_LONG, MAY_NEED_OTHER_KEYS, COVERS_RANGE -> hasCommandThatIs(trait);
      // A later command of the block may read what a delegated one writes.
      case DELEGATES -> false;
      case PASSES_WAITING_BATCH, TRIES_LOCKS, NEEDS_NO_PROOF, NEEDS_NO_VALUES, MAY_CLOSE_REGIONS, MAY_BE_REPEATED,
          PART_OF_FAN_OUT,
          HAS_TURN ->
        false;
    };
  }

  private boolean hasCommandThatIs(OperationTrait trait) {
    return commands.stream().anyMatch(command -> command.is(trait));
  }

  /** @param replyBytesMax of all replies together; a command whose reply has no room any more is refused, and leaves nothing */
  @Override
  public void run(Tx tx, NodeDatabases maps, KeyspaceEvents events, long replyBytesMax) {
    try {
      runCommands(tx, maps, events, replyBytesMax);
      for (int i = 0; i < trails.size(); i++) trails.get(i).keepChange(tx.execution());
    } finally {
      // A later command may have missed a key, and then the whole block runs again.
      for (int i = trails.size() - 1; i >= 0; i--) trails.get(i).undoChange();
    }
  }

  private void runCommands(Tx tx, NodeDatabases maps, KeyspaceEvents events, long replyBytesMax) {
    // Another run of this block may have swapped databases before it was thrown away.
    Databases databases = mode == Mode.EXCLUSIVE ? maps.reloadedAt(tx) : maps.at(tx);
    touched = !watched.isEmpty() && WatchedKey.anyTouched(watched, tx, databases);
    if (touched) return;
    long room = replyBytesMax;
    // A standby applies a commit whole or not at all.
    boolean ofStandby = !commands.isEmpty() && commands.getFirst().args().writer() != WriteFence.CLIENTS;
    int savepoint = ofStandby ? tx.execution().savepoint() : 0;
    for (CommandRun command : commands) {
      long start = clock.nanoTime();
      command.run(tx, databases, events, room);
      if (command.failed() && (ofStandby || isRepeatedReplay(command))) {
        if (ofStandby) tx.execution().rollbackTo(savepoint);
        commands.forEach(each -> each.says(command.reply()));
        return;
      }
      room = left(room, command.replyBytes());
      command.took(clock.nanoTime() - start);
      boolean mayHaveSwapped = command.route().is(Trait.SWAPS_DATABASES)
          || command.route().kind == Kind.SCRIPT && tx.region().settings().number() != 0;
      if (mayHaveSwapped) databases = maps.reloadedAt(tx);
    }
  }

  /** A block that begins with a REPLAY runs only from that checkpoint, so that a second try of it does nothing. */
  private boolean isRepeatedReplay(CommandRun failed) {
    return failed == commands.getFirst() && failed.route().name.equals("replay")
        && failed.reply().is(ErrorKind.CHECKPOINT);
  }

  /** After the outcome has come: the error with which a standby or a restore has refused all its writes, or null. */
  CommandError fenceError() {
    for (CommandRun command : commands)
      if (command.route().fenced && command.fenceError() instanceof CommandError error) return error;
    return null;
  }

  long replyBytes() {
    long bytes = 0;
    for (CommandRun command : commands) bytes += command.outcomeBytes();
    return bytes;
  }

  @Override
  public boolean repliesExceed(long bytes) {
    if (touched) return false;
    for (CommandRun command : commands) if (command.wasTooLong()) return true;
    return replyBytes() > bytes;
  }

  /** What is left for further replies. */
  static long left(long room, long replyBytes) {
    return Math.max(SMALL_REPLY_BYTES, room - replyBytes);
  }

  /** In the format of {@link OperationCodec}. */
  void writeOperation(ByteWriter out) {
    boolean isTracked = commands.stream().anyMatch(CommandRun::isTracked);
    OperationCodec.begin(isTracked ? OperationCodec.TRACKED_BLOCK : OperationCodec.BLOCK, isMonitored(), out)
        .varint(watched.size());
    for (WatchedKey key : watched) OperationCodec.write(key, out);
    out.varint(commands.size());
    for (CommandRun command : commands) command.writeTo(out);
  }

  @Override
  public void writeOutcome(ByteWriter out) {
    out.u8(touched ? 1 : 0);
    if (!touched) for (CommandRun command : commands) command.writeOutcome(out);
  }

  @Override
  public String toString() { return "a block"; }

  @Override
  public void readOutcome(ByteReader in) {
    int flag = in.u8();
    if (flag > 1) throw new MalformedBytes("neither touched nor not: " + flag);
    touched = flag == 1;
    if (!touched) for (CommandRun command : commands) command.readOutcome(in);
  }
}
