package io.vertikv.transfer.backup;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.keyspace.DataCommands;
import io.vertikv.redis.rdb.BadPayload;
import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.rdb.RdbFunctions;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.version.Feature;
import io.vertikv.transfer.copy.Applier;
import io.vertikv.transfer.copy.BulkLoader;
import io.vertikv.transfer.copy.LoadLimits;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * Reads the files of backups as a restore does, and sums up what they need of a cluster. It throws {@link DamagedBackup}
 * for what no cluster would take. For one thread.
 */
public final class BackupContents {
  /** The greatest demand of its kind so far. @param by the command that makes it, for people */
  record Need(long amount, String by) {
    private static final Need NONE = new Need(0, "");

    private Need atLeast(long other, WriteCommand command) {
      return other > amount ? new Need(other, BulkLoader.shown(command)) : this;
    }

    private Need orGreater(ByteReader in) {
      Need other = new Need(in.varint(), in.text());
      return other.amount > amount ? other : this;
    }
  }

  private static final CommandTable COMMANDS = new CommandTable(DataCommands.TABLE);
  private static final int VALUE_BYTES_MAX = (int) RespConfig.BULK_BYTES_HARD;
  private static final int SAMPLE_BYTES_MAX = 64;

  private final BackupStorage storage;
  private final Report report;
  private final SortedMap<String, WriteCommand> samples = new TreeMap<>();
  private Need clusterVersion = Need.NONE;
  private Need databases = Need.NONE;
  private Need wordBytes = Need.NONE;
  private Need requestBytes = Need.NONE;
  private Need requestWords = Need.NONE;
  private WriteCommand functions;
  private long bytes;
  /** Null: the last command was no part of a value. */
  private KeyPart lastPart;
  private int batchCommands;
  private long batchWords;

  BackupContents(BackupStorage storage, Report report) {
    this.storage = storage;
    this.report = report;
  }

  /** @param restored by timestamp: whether the commit is looked at */
  void read(BackupSet set, BackupManifest manifest, LongPredicate restored) throws IOException {
    lastPart = null;
    manifest.read(storage, commit -> take(set, commit, restored, set.full()));
    manifest.readCatchUp(storage, commit -> take(set, commit, restored, false));
  }

  void take(BackupSet set, PastReader.Commit commit, LongPredicate restored, boolean ofSnapshot) throws DamagedBackup {
    if (commit.ts() < set.fromTs() || commit.ts() > set.untilTs())
      throw new DamagedBackup(set.id() + " holds a commit of another time");
    if (!restored.test(commit.ts())) return;
    if (batchCommands >= Applier.BATCH_COMMANDS_MAX) {
      batchCommands = 0;
      batchWords = 0;
    }
    for (WriteCommand command : commit.commands()) {
      try {
        String fault = fault(command, ofSnapshot);
        if (fault != null) throw new DamagedBackup(set.id() + ": " + BulkLoader.shown(command) + " " + fault);
        measure(command, ofSnapshot);
      } catch (BadPayload | CommandError | IndexOutOfBoundsException | NumberFormatException bad) {
        throw new DamagedBackup(set.id() + ": " + BulkLoader.shown(command) + " is no value: " + bad.getMessage(), bad);
      }
    }
    report.progress(() -> "checking " + set.id());
  }

  /** Null: a cluster that meets the needs takes it. */
  private String fault(WriteCommand command, boolean ofSnapshot) {
    KeyPart part = KeyPart.of(command);
    KeyPart before = lastPart;
    lastPart = part;
    if (part != null) {
      need(DataTypes.of(RdbPayload.decode(part.payload(), VALUE_BYTES_MAX)).feature(), command);
      boolean follows = before != null && before.db() == part.db() && Arrays.equals(before.key(), part.key());
      return part.isFirst() || follows || !ofSnapshot ? null : "continues a value that has not begun";
    }
    if (command.name().equals("FUNCTION") && command.text(1).equals("RESTORE")) {
      RdbFunctions.decode(command.words().get(2), VALUE_BYTES_MAX);
      functions = command;
    }
    if (Applier.runsAlone(command)) return null;
    Args args = Args.of(0, command.words().toArray(byte[][]::new));
    CommandSpec found = COMMANDS.find(args);
    CommandSpec spec = found == null ? null : found.chosenBy(args);
    if (spec == null || !spec.is(CommandSpec.Flag.WRITE) || !spec.accepts(args.count()))
      return "is no write that this version of VertiKV knows";
    for (Feature feature : Feature.values())
      if (feature.since() > clusterVersion.amount && !spec.isUnderstood(each -> each != feature, args))
        need(feature, command);
    return null;
  }

  private void need(Feature feature, WriteCommand command) {
    if (feature != null) clusterVersion = clusterVersion.atLeast(feature.since(), command);
  }

  private void measure(WriteCommand command, boolean ofSnapshot) {
    int highest = command.name().equals("SWAPDB")
        ? Math.max(Integer.parseInt(command.text(1)), Integer.parseInt(command.text(2)))
        : Math.max(command.db(), targetDatabase(command));
    databases = databases.atLeast(highest + 1L, command);
    for (byte[] word : command.words()) wordBytes = wordBytes.atLeast(word.length, command);
    requestBytes = requestBytes.atLeast(command.bytes() + LoadLimits.REPLAY_BYTES, command);
    bytes += command.bytes();
    if (!ofSnapshot) {
      // REPLAY puts two words before each command of its batch.
      batchCommands++;
      batchWords = Math.min(batchWords + 2 + command.words().size(), Applier.BATCH_WORDS_MAX);
      requestWords = requestWords.atLeast(Math.max(batchWords, command.words().size()), command);
    }
    WriteCommand sample = samples.get(command.name());
    if (sample == null || sample.words().size() > command.words().size())
      samples.put(command.name(), shortened(command));
  }

  private static WriteCommand shortened(WriteCommand command) {
    return new WriteCommand(command.db(),
        command.words().stream().map(word -> Arrays.copyOf(word, Math.min(word.length, SAMPLE_BYTES_MAX))).toList());
  }

  /** The database that a command of the change feed writes to. */
  static int targetDatabase(WriteCommand command) {
    if (command.name().equals("MOVE")) return Integer.parseInt(command.text(2));
    boolean toOther = command.name().equals("COPY") && command.words().size() > 4 && command.text(3).equals("DB");
    return toOther ? Integer.parseInt(command.text(4)) : command.db();
  }

  /**
   * Writes the needs for a process that sums up several readings. The samples are left out, because the user of a job may run every
   * command, and so are the functions, which may be large.
   *
   * <pre>
   * bytes varint | (amount varint | command sized), for cluster version, databases, word bytes, request bytes and request words
   * </pre>
   */
  void writeNeeds(ByteWriter out) {
    out.varint(bytes);
    for (Need need : List.of(clusterVersion, databases, wordBytes, requestBytes, requestWords))
      out.varint(need.amount).text(need.by);
  }

  /** Adds what another reading has written with {@link #writeNeeds}. */
  void addNeeds(ByteReader in) {
    bytes += in.varint();
    clusterVersion = clusterVersion.orGreater(in);
    databases = databases.orGreater(in);
    wordBytes = wordBytes.orGreater(in);
    requestBytes = requestBytes.orGreater(in);
    requestWords = requestWords.orGreater(in);
  }

  void takeFunctionsOf(BackupContents other) { functions = other.functions; }

  Need clusterVersion() { return clusterVersion; }

  Need databases() { return databases; }

  /** The longest argument. */
  Need wordBytes() { return wordBytes; }

  Need requestBytes() { return requestBytes; }

  /** About the most arguments that a request of the restore has. */
  Need requestWords() { return requestWords; }

  /** Of all commands, uncompressed. */
  long bytes() { return bytes; }

  /** The command of each name that has the fewest words, with its arguments cut short. */
  List<WriteCommand> samples() {
    return List.copyOf(samples.values());
  }

  /** The last FUNCTION RESTORE. */
  Optional<WriteCommand> functions() { return Optional.ofNullable(functions); }
}
