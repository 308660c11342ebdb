package io.vertikv.transfer.copy;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.keyspace.DataCommands;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Numbers;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.admin.ServerCommands;
import io.vertikv.resp.eval.Scripts;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies another server's transactions in their order, each exactly once, by REPLAY. Each transaction comes with a text, its <em>checkpoint</em>.
 * A <em>window</em> of transactions commits as one, together with the last checkpoint, and the leaders of its keys share the work.
 *
 * <p>A restore, an import and REPLICAOF report a command that fails, and go on. A standby leaves nothing out; see {@link Policy#isExact}. After an
 * exception, go on with a new applier from its {@link #checkpoint}. For one thread; blocks.
 */
public final class Applier implements Closeable {
  /** A window of a tool ends with the transaction that brings it to this number. */
  public static final int BATCH_COMMANDS_MAX = WindowSize.TOOL_COMMANDS_MAX;
  /** About the most words of a request: each counts for at least 16 of {@link #REQUEST_BYTES_MAX}. */
  public static final int BATCH_WORDS_MAX = 1 << 20;
  /** The largest transaction that an exact applier tries to keep whole. A transaction is in memory several times over. */
  public static final long WHOLE_BYTES_MAX = Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 32);
  /** A larger transaction is cut, or sent as a block of several requests if it must stay whole. */
  private static final long REQUEST_BYTES_MAX = 16 << 20;
  /** REPLAY puts two more words before each command. */
  private static final long WRAPPING_BYTES = 24;
  /** The checkpoint after {@link #abandon}. */
  private static final String ABANDONED = "abandoned";
  /** Only describes commands: no handler of it runs. */
  private static final CommandTable COMMANDS = new CommandTable(
      Stream
          .of(DataCommands.TABLE, ServerCommands.table(new Databases()),
              new Scripts(() -> 0).commands())
          .flatMap(List::stream).toList());
  private static final Set<String> ALONE = COMMANDS.all().stream()
      .filter(spec -> spec.exclusive() || spec.is(Trait.CARRIES_SCRIPT)
          || spec.subcommands().stream().anyMatch(CommandSpec::exclusive))
      .map(CommandSpec::name).collect(Collectors.toUnmodifiableSet());

  /** What differs between the users of an applier. The defaults are those of the tools. Called on the applier's thread. */
  @FunctionalInterface
  public interface Policy {
    /** Something is left out for good. @throws IOException nothing may be left out */
    void lost(String what) throws IOException;

    /** The command has left nothing; the others go on. */
    default void failed(WriteCommand command, String why) throws IOException {
      lost(BulkLoader.shown(command) + ": " + why);
    }

    /** False: the command is skipped. Asked again, with no effect on them, for the commands of a window after one that failed. */
    default boolean admits(WriteCommand command) {
      return true;
    }

    /** Appended to the checkpoint that is committed next. */
    default String note() { return ""; }

    /**
     * True for a standby, whose connections have its token, so that one failed command fails the whole window. Transactions then stay whole if they
     * can, also around commands that {@linkplain #runsAlone run alone}, and no window is sent twice.
     */
    default boolean isExact() { return false; }

    /** The checkpoint after the first commands of a transaction. */
    default String within(String checkpoint, long commands) throws IOException {
      return checkpoint + " #" + (commands - 1);
    }

    /** The commands of the next transaction that a stored checkpoint includes. */
    default long commandsAfter(String checkpoint) throws IOException {
      return 0;
    }

    /** Called with true before the first part of a transaction is applied, and with false after the last. */
    default void partial(boolean begins) throws IOException {}
  }

  /** The commands of a transaction that need not be in memory. */
  @FunctionalInterface
  public interface Source {
    WriteCommand next() throws IOException;
  }

  /** A place in the stream of transactions. @param commands of the checkpoint's transaction that lie before the place; 0: all */
  private record Place(String checkpoint, long commands) {
    boolean isWithin() { return commands > 0; }
  }

  /** A command of the window, with the place behind it. */
  private record Pending(WriteCommand command, boolean alone, Place end) {}

  /** A place at which the window may be cut. @param commands of the window, up to there */
  private record Cut(int commands, Place place) {}

  private final ClusterLink link;
  private final String name;
  private final Policy policy;
  private final WindowSize size;
  private final LoadLimits limits;
  private final List<Pending> window = new ArrayList<>();
  /** The ends of the window's transactions. */
  private final List<Cut> cuts = new ArrayList<>();
  private long bytes;
  private String committed;
  /** The end of what was added; null before the first transaction. */
  private Place added;
  /** The commands of the first transaction that an earlier applier has committed. */
  private long resumed;
  /** The policy knows that a transaction is applied in part. */
  private boolean partial;
  /** A try that begins at the empty checkpoint may still arrive. */
  private boolean mayRepeatStart;
  /** The checkpoint at which the last try of unknown outcome begins; null: there was none. */
  private String unansweredFrom;

  public Applier(RespLink.Opener cluster, String name, Policy policy) throws IOException {
    this(new ClusterLink(LoadLimits.lifted(cluster)), name, policy, WindowSize.ofTool());
  }

  /** @param link of {@link LoadLimits#lifted} connections; the applier closes it */
  public Applier(ClusterLink link, String name, Policy policy, WindowSize size) throws IOException {
    this.link = link;
    this.name = name;
    this.policy = policy;
    this.size = size;
    try {
      limits = LoadLimits.of(link);
      committed = link.checkpoint(name);
      resumed = policy.commandsAfter(committed);
    } catch (IOException failure) {
      link.close();
      throw failure;
    }
  }

  /** True if the command needs more than its keys, so that REPLAY does not take it. */
  public static boolean runsAlone(WriteCommand command) {
    return ALONE.contains(command.name());
  }

  private static boolean deletesRange(WriteCommand command) { return KeySpaces.ofCommand(command, "DELRANGE") != null; }

  /** The last one that is committed; empty: there is none. */
  public String checkpoint() { return committed; }

  /** Whether a command has failed in the window that was committed with {@link #checkpoint}. */
  public boolean lastCommitHadFailures() throws IOException {
    return !ReplyParts.items(link.call("REPLAY", name, committed, committed)).isEmpty();
  }

  /** @param checkpoint another one than any before */
  public void add(List<WriteCommand> transaction, String checkpoint) throws IOException {
    boolean alone = policy.isExact() && transaction.stream().anyMatch(Applier::runsAlone);
    boolean deletes = alone && transaction.stream().anyMatch(Applier::deletesRange);
    Source source = transaction.iterator()::next;
    if (!policy.isExact()) {
      append(source, transaction.size(), checkpoint, false);
    } else if (resumed > 0 || deletes && !transaction.stream().allMatch(Applier::deletesRange)) {
      addInParts(source, transaction.size(), checkpoint);
    } else {
      // The source also deletes a range region by region, so deletions alone leave no state that it did not have.
      if (alone) flush();
      append(source, transaction.size(), checkpoint, !deletes);
      if (alone) flush();
    }
  }

  /** Applies a transaction that cannot be one transaction here, and returns when all of it is committed. */
  public void addInParts(Source transaction, long commands, String checkpoint) throws IOException {
    flush();
    markPartial(true);
    append(transaction, commands, checkpoint, false);
    flush();
  }

  /** @param whole the transaction is cut only if the cluster refuses it */
  private void append(Source transaction, long commands, String checkpoint, boolean whole) throws IOException {
    if (size.isFull(window.size(), bytes)) flush();
    else if (window.size() > (cuts.isEmpty() ? 0 : cuts.getLast().commands)) cuts.add(new Cut(window.size(), added));
    for (long i = 0; i < commands; i++) {
      WriteCommand command = transaction.next();
      if (i >= resumed) append(command, new Place(checkpoint, i == commands - 1 ? 0 : i + 1), whole);
    }
    resumed = 0;
    added = new Place(checkpoint, 0);
  }

  private void append(WriteCommand given, Place end, boolean whole) throws IOException {
    boolean alone = runsAlone(given);
    // Such commands do the same in whichever database was selected last, also in one that this cluster lacks.
    WriteCommand command = alone && COMMANDS.find(given.name()).is(Trait.ANY_DATABASE)
        ? new WriteCommand(WriteCommand.NO_DATABASE, given.words())
        : given;
    String objection = BulkLoader.objection(command, link, limits);
    boolean endsPart = policy.isExact() && size.isFull(window.size(), bytes);
    if (!whole && (alone || endsPart || !fitsRequest(window.size(), bytes, command))) flush();
    added = end;
    if (!link.hasDatabase(command.db())) {
      policy.lost(BulkLoader.shown(command) + ": " + objection);
      return;
    }
    if (!policy.admits(command)) return;
    if (objection != null) {
      policy.failed(command, objection);
    } else if (alone && KeySpaces.ofCommand(command, "DELRANGE") instanceof OrderedKeySpace space) {
      link.deleteRange(space, command.words().get(1), command.words().get(2));
    } else if (alone && !policy.isExact()) {
      runAlone(command);
    } else {
      window.add(new Pending(command, alone, end));
      bytes += command.bytes();
    }
  }

  /** Whether one REPLAY takes a further command after so many commands and bytes. */
  private boolean fitsRequest(int commands, long ofBytes, WriteCommand next) {
    return commands == 0 || ofBytes <= REQUEST_BYTES_MAX
        && ofBytes + next.bytes() + WRAPPING_BYTES * commands <= limits.commandBytesMax();
  }

  private String text(Place place) throws IOException {
    return (place.isWithin() ? policy.within(place.checkpoint, place.commands) : place.checkpoint) + policy.note();
  }

  private void markPartial(boolean begins) throws IOException {
    if (partial != begins) policy.partial(begins);
    partial = begins;
  }

  /** Returns when all that was added is committed. */
  public void flush() throws IOException {
    if (added == null || window.isEmpty() && (added.isWithin() || committed.equals(text(added)))) return;
    if (!cuts.isEmpty() && cuts.getLast().place.equals(added)) cuts.removeLast();
    cuts.add(new Cut(window.size(), added));
    long beganNanos = link.runtime().nanoTime();
    try {
      commit(0, cuts);
    } catch (IOException failure) {
      if (!window.isEmpty()) size.failed(window.size());
      throw failure;
    }
    if (!window.isEmpty()) size.committed(link.runtime().nanoTime() - beganNanos);
    window.clear();
    cuts.clear();
    bytes = 0;
  }

  /**
   * Commits the window from that command to the last of the cuts. If the cluster refuses it as a whole, it is committed in halves. A transaction
   * that is too large by itself is cut between its commands.
   */
  private void commit(int from, List<Cut> ends) throws IOException {
    Cut end = ends.getLast();
    String checkpoint = text(end.place);
    if (end.place.isWithin()) markPartial(true);
    RespReply reply = send(window.subList(from, end.commands), checkpoint, ends.size() > 1);
    if (!(reply instanceof RespReply.Failure(String refusal))) {
      committed = checkpoint;
      report(from, ReplyParts.items(reply));
      if (!end.place.isWithin()) markPartial(false);
    } else if (ends.size() > 1) {
      int half = ends.size() / 2;
      commit(from, ends.subList(0, half));
      commit(ends.get(half - 1).commands, ends.subList(half, ends.size()));
    } else if (end.commands - from > 1) {
      int middle = (from + end.commands) / 2;
      commit(from, List.of(new Cut(middle, window.get(middle - 1).end)));
      commit(middle, ends);
    } else {
      report(from, List.of(RespReply.array(RespReply.integer(0), RespReply.bulk(refusal))));
      commit(end.commands, ends);
    }
  }

  /** Returns an error only if fewer commands may get through. @param mayCut between transactions */
  private RespReply send(List<Pending> commands, String checkpoint, boolean mayCut) throws IOException {
    List<WriteCommand> requests = requests(commands, checkpoint);
    boolean[] isFirst = {true};
    ClusterLink.Attempt<RespReply> attempt = () -> {
      // Only a first try is known to have left nothing.
      boolean first = isFirst[0];
      isFirst[0] = false;
      RespReply said = requests.size() == 1 ? link.once(requests).getFirst() : runBlock(requests);
      boolean ofCommands = !commands.isEmpty() && said.is(ErrorKind.ERR) && !said.is(ErrorKind.UNKNOWN_TO_SOME)
          && !said.is(ErrorKind.UNKNOWN_COMMAND);
      boolean mayPassInHalves = mayCut && first && !policy.isExact() && said.is(ErrorKind.TRY_AGAIN);
      return ofCommands || mayPassInHalves ? said : Refusal.unless(said);
    };
    // A standby shows each failure to its operator, and retries by itself.
    return policy.isExact() ? attempt.run() : patiently(attempt);
  }

  private RespReply patiently(ClusterLink.Attempt<RespReply> attempt) throws IOException {
    return link.patiently(() -> {
      try {
        return attempt.run();
      } catch (IOException failure) {
        boolean hasLeftNothing = failure instanceof Refusal refusal && !refusal.is(ErrorKind.UNKNOWN);
        if (!hasLeftNothing) {
          unansweredFrom = committed;
          mayRepeatStart |= committed.isEmpty();
        }
        throw failure;
      }
    });
  }

  /** Returns the first error, or else the reply of the block's last command. */
  private RespReply runBlock(List<WriteCommand> block) throws IOException {
    List<RespReply> replies = new ArrayList<>(link.once(block));
    if (replies.getLast() instanceof RespReply.Array inBlock) replies.addAll(inBlock.items());
    for (RespReply reply : replies) {
      if (!(reply instanceof RespReply.Failure)) continue;
      // A block that has failed may not have selected its database.
      link.close();
      return reply;
    }
    return replies.getLast();
  }

  /** One REPLAY. For a transaction that must stay whole, it may be a block of them, around the commands that REPLAY does not take. */
  private List<WriteCommand> requests(List<Pending> commands, String checkpoint) {
    List<WriteCommand> requests = new ArrayList<>();
    String reached = committed;
    int first = 0;
    long requestBytes = 0;
    for (int i = 0; i < commands.size(); i++) {
      Pending next = commands.get(i);
      if (next.alone || !fitsRequest(i - first, requestBytes, next.command)) {
        String inBlock = committed + "#" + requests.size();
        requests.add(replay(reached, inBlock, commands.subList(first, i)));
        reached = inBlock;
        first = next.alone ? i + 1 : i;
        requestBytes = 0;
      }
      if (next.alone) requests.add(next.command);
      else requestBytes += next.command.bytes();
    }
    requests.add(replay(reached, checkpoint, commands.subList(first, commands.size())));
    if (requests.size() > 1) {
      requests.addFirst(WriteCommand.of(WriteCommand.NO_DATABASE, "MULTI"));
      requests.add(WriteCommand.of(WriteCommand.NO_DATABASE, "EXEC"));
    }
    return requests;
  }

  private WriteCommand replay(String from, String to, List<Pending> commands) {
    List<byte[]> words = new ArrayList<>(WriteCommand.of(WriteCommand.NO_DATABASE, "REPLAY", name, from, to).words());
    for (Pending each : commands) {
      words.add(Numbers.text(Math.max(0, each.command.db())));
      words.add(Numbers.text(each.command.words().size()));
      words.addAll(each.command.words());
    }
    return new WriteCommand(WriteCommand.NO_DATABASE, words);
  }

  /** @param failures each is an index, counted from that command, and an error */
  private void report(int from, List<RespReply> failures) throws IOException {
    if (failures.isEmpty()) return;
    TreeMap<Integer, String> errors = new TreeMap<>();
    for (RespReply failure : failures) {
      List<RespReply> said = ReplyParts.items(failure);
      errors.put(from + (int) ReplyParts.integer(said.getFirst()), ReplyParts.text(said.getLast()));
    }
    for (int i = errors.firstKey(); i < window.size(); i++) {
      WriteCommand command = window.get(i).command;
      if (!errors.containsKey(i)) policy.admits(command);
      else if (isIdOnly(command, RespReply.error(errors.get(i))))
        policy.lost(BulkLoader.shown(command) + ": " + errors.get(i));
      else policy.failed(command, errors.get(i));
    }
  }

  /** A cluster with older nodes stores no idempotent id. The stream is complete otherwise, and a new copy of it would be refused. */
  private static boolean isIdOnly(WriteCommand command, RespReply error) {
    return command.name().equals("XIDMPRECORD")
        && (error.is(ErrorKind.UNKNOWN_TO_SOME) || error.is(ErrorKind.NOT_REPLAYABLE));
  }

  /**
   * In a block with the checkpoint, which tells after a failure whether it was done. A try without an answer may still be under way, so the block
   * begins with a REPLAY that ends it if the checkpoint has moved.
   */
  private void runAlone(WriteCommand command) throws IOException {
    String checkpoint = text(added);
    String inBlock = committed + "#";
    List<WriteCommand> block = List.of(WriteCommand.of(command.db(), "MULTI"), replay(committed, inBlock, List.of()),
        command, replay(inBlock, checkpoint, List.of()), WriteCommand.of(command.db(), "EXEC"));
    RespReply own = patiently(() -> {
      if (hasMovedTo(checkpoint)) return RespReply.OK;
      List<RespReply> replies = ReplyParts.items(Refusal.unless(link.once(block).getLast()));
      return replies.getFirst().is(ErrorKind.CHECKPOINT) && hasMovedTo(checkpoint) ? RespReply.OK : replies.get(1);
    });
    // Under the token of a restore or a standby, a failed command undoes its block. The next commit then moves the checkpoint.
    if (!(own instanceof RespReply.Failure) || hasMovedTo(checkpoint)) committed = checkpoint;
    if (own instanceof RespReply.Failure(String text)) policy.failed(command, text);
  }

  /** False: the stored checkpoint is still {@link #committed}. */
  private boolean hasMovedTo(String checkpoint) throws IOException {
    String now = link.checkpoint(name);
    if (!now.equals(checkpoint) && !now.equals(committed))
      throw new Refusal(ErrorKind.CHECKPOINT, "another client replays under the name " + name);
    return now.equals(checkpoint);
  }

  /** Commits what was added, and removes the checkpoint, unless that would let a late try of the first window run again. */
  public void finish() throws IOException {
    flush();
    if (mayRepeatStart) return;
    added = new Place("", 0);
    flush();
  }

  /** Ends a replay that has failed or was interrupted, and is not resumed. Moves the checkpoint, so that a try of unknown outcome has run already or never will. */
  public void abandon(RespLink.Opener cluster) throws IOException {
    if (!committed.equals(unansweredFrom)) return;
    // If it fails, the try itself has moved the checkpoint.
    ClusterLink.sendLast(cluster, last -> last.moveCheckpoint(name, committed, ABANDONED));
  }

  @Override
  public void close() throws IOException { link.close(); }
}
