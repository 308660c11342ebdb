package io.vertikv.transfer.load;

import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.index.rdb.IndexListener;
import io.vertikv.redis.rdb.ByteSource;
import io.vertikv.redis.rdb.RdbReader;
import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.Applier;
import io.vertikv.transfer.copy.BulkLoader;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CommandStream;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.txn.lease.RetentionLease;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Brings one RDB file, one append only file or the files of one manifest into a cluster. Commands may give a key more time than it had before them, so
 * while there are any, nothing expires.
 */
public final class FileImport implements IndexListener, Closeable {
  /** How RDB data is sent. */
  public record Loading(int connections, Path sortFolder) {}

  private static final int START_BYTES = 512;
  /** A master ends a diskless transfer with 40 random hex digits, and {@code redis-cli --rdb -} passes them on. */
  private static final Pattern END_MARK = Pattern.compile("[0-9a-f]{40}");
  private static final Pattern WITHOUT_CRLF = Pattern.compile("(#[^\r\n]*+[\r\n]++)*+\\*\\d+(\n|\r[^\n])");
  private static final int TRAILER_BYTES_READ = 41;
  /** A look at the clock for each short string would slow the import down. */
  private static final int KEYS_PER_PROGRESS = 64;
  private static final Set<String> ON_ALL_KEYS = Set.of("FLUSHALL", "FLUSHDB", "SWAPDB");
  private static final String MAY_RUN_LATE = "If a node has stalled, restart it before you empty the cluster, or it may still run the last commands.";

  private final RespLink.Opener cluster;
  private final KeySelection selection;
  private final CommandSelection commandSelection;
  private final Loading loading;
  private final Report report;
  private final String name;
  private final boolean ofManifest;
  private final List<InputFile> files;
  private boolean hasCommands;
  private boolean hasKeyCommands;
  private BulkLoader loader;
  private CommandStream stream;
  private ByteSource source;
  private InputFile file;
  private long keys;
  private long expired;
  private long commands;

  /** @throws IOException it is a manifest, and damaged */
  public FileImport(Path path, RespLink.Opener cluster, KeySelection selection, Loading loading, Report report)
      throws IOException {
    this.cluster = cluster;
    this.selection = selection;
    commandSelection = new CommandSelection(selection, report::lost);
    this.loading = loading;
    this.report = report;
    name = new InputFile(path).toString();
    ofManifest = AofManifest.isOne(path);
    files = (ofManifest ? AofManifest.files(path) : List.of(path)).stream().map(InputFile::new).toList();
  }

  /** Opens each file and looks at its start. @throws IOException one is missing, or is nothing that Redis writes */
  public void open() throws IOException {
    hasCommands = ofManifest;
    for (InputFile each : files) hasCommands |= hasCommands(each);
  }

  /** An RDB says in a field at its start whether it is the first part of an append only file. */
  private boolean hasCommands(InputFile input) throws IOException {
    String start = new String(input.start(START_BYTES), StandardCharsets.ISO_8859_1);
    if (start.startsWith("REDIS") || start.startsWith("VALKEY"))
      return start.matches("(?s).*aof-(preamble|base)\u00c0\u0001.*");
    if (WITHOUT_CRLF.matcher(start).lookingAt())
      throw new IOException(
          input + " does not end its lines with CR LF. An editor or a transfer as text has changed it, "
              + "and perhaps its values too: use a binary copy");
    if (start.startsWith("*") || start.startsWith("#") || start.isEmpty() && ofManifest) return true;
    throw new IOException(input + (start.isEmpty() ? " is empty" : " is neither an RDB file nor an append only file"));
  }

  public String name() { return name; }

  /** The selection has taken a key, or a command on one. */
  public boolean hasMatched() {
    return keys + expired > 0 || hasKeyCommands;
  }

  public boolean hasCommands() { return hasCommands; }

  /** @param alone the cluster holds nothing else, so a flush in the file takes nothing else along */
  public void run(boolean alone) throws IOException {
    try (LeaseKeeper lease = hasCommands
        ? LeaseKeeper.create(cluster, LeaseKeeper.newName("import"), LeaseKeeper.SHORT, RetentionLease.Kind.EXPIRED)
        : null) {
      for (InputFile each : files) read(each, alone);
      if (lease != null) lease.check();
    }
  }

  public String summary() {
    return Report.count(keys) + " keys" + (hasCommands ? ", " + Report.count(commands) + " commands" : "")
        + (expired == 0 ? "" : "; " + Report.count(expired) + " had expired");
  }

  private void read(InputFile next, boolean alone) throws IOException {
    file = next;
    try (InputStream in = file.stream()) {
      source = new ByteSource(in);
      stream = new CommandStream(source, 0);
      // Several RDB files may come through one pipe.
      while (source.peek() == 'R' || source.peek() == 'V') load();
      if (hasCommands) replay(alone);
      else checkTrailer();
    } catch (IOException failure) {
      throw new IOException(
          file + ": " + failure.getMessage() + ". It has ended after " + summary() + "; what is stored stays", failure);
    }
  }

  private void checkTrailer() throws IOException {
    long end = source.position();
    StringBuilder trailer = new StringBuilder();
    while (source.peek() >= 0 && trailer.length() < TRAILER_BYTES_READ) trailer.append((char) source.next());
    boolean harmless = source.peek() < 0 && (trailer.toString().isBlank() || END_MARK.matcher(trailer).matches());
    if (!harmless) report.lost(file + ": what follows the end of the RDB data at byte " + end);
  }

  private void load() throws IOException {
    try (
        BulkLoader bulk = new BulkLoader(cluster.needing(report.writes()), loading.connections(),
            BulkLoader.largeBufferBytes(), report::lost)) {
      loader = bulk;
      // Nothing is read while sorted keys are sent, and a master ends a transfer that stalls.
      if (file.isRegular()) sortInFile();
      try {
        RdbReader.read(source, DataTypes::module, this);
      } finally {
        bulk.finish();
      }
      if (bulk.mayRunLate())
        report.warn(file + ": some keys were sent again, because the outcome of their first try is unknown. If a node "
            + "has stalled, that try may still overwrite later writes to them, also those of an append only file");
    }
  }

  private void sortInFile() {
    try {
      loader.sortIn(loading.sortFolder(),
          percent -> report.progress(() -> progress() + "; " + percent + " % of the sorted keys are sent"),
          this::cannotSort);
    } catch (IOException refused) {
      cannotSort(refused);
    }
  }

  private void cannotSort(IOException cause) {
    report
        .warn("the import is slower, because it cannot sort in " + loading.sortFolder() + " (--sort-folder): " + cause);
  }

  @Override
  public boolean wants(int db, byte[] key, ValueType type, long expireAtMillis) {
    if (hasCommands) commandSelection.meet(db, key, type);
    if (!selection.takes(db, key, type)) return false;
    boolean over = !hasCommands && expireAtMillis != 0 && expireAtMillis < System.currentTimeMillis();
    if (over) expired++;
    else keys++;
    return !over;
  }

  @Override
  public void command(WriteCommand command) {
    if (CatalogCommands.isWrite(command) && !selection.takesWhole(command.db())) return;
    try {
      if (command.db() != WriteCommand.NO_DATABASE || !stream.learn(command) && selection.takesAll())
        loader.add(command);
      report.progress(this::progress);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  public void string(int db, byte[] key, byte[] value, long expireAtMillis) {
    try {
      loader.addString(db, key, value, expireAtMillis);
      if (keys % KEYS_PER_PROGRESS == 0) report.progress(this::progress);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private String progress() {
    return file + ": " + Report.size(source.position()) + " read, " + summary();
  }

  @Override
  public void lost(String what) { report.lost(what); }

  private void replay(boolean alone) throws IOException {
    try (Applier applier = new Applier(cluster, LeaseKeeper.newName("import"), report::lost)) {
      report.ifStoppedAlso(MAY_RUN_LATE);
      try {
        InterruptibleReads.run("replay", () -> replayTo(applier, alone));
      } finally {
        shutOutLastTry(applier);
        report.ifStoppedAlso("");
      }
    }
  }

  /** The operator may empty the cluster next, and a stalled node must not add to it afterwards. */
  private void shutOutLastTry(Applier applier) {
    try {
      applier.abandon(cluster);
    } catch (IOException failure) {
      report.warn("the cluster could not be told to refuse unanswered commands (" + failure.getMessage() + "). "
          + MAY_RUN_LATE);
    }
  }

  private void replayTo(Applier applier, boolean alone) throws IOException {
    for (List<WriteCommand> transaction = next(); transaction != null; transaction = next()) {
      if (Thread.currentThread().isInterrupted()) throw ClusterLink.interrupted();
      List<WriteCommand> wanted = transaction.stream().flatMap(command -> commandSelection.of(command).stream())
          .toList();
      for (WriteCommand command : wanted)
        if (!alone && ON_ALL_KEYS.contains(command.name()))
          throw new IOException(
              "its " + command.name()
                  + " would meet keys or indexes that are not of this file; rewrite it with BGREWRITEAOF");
      applier.add(wanted, Long.toString(source.position()));
      commands += wanted.size();
      hasKeyCommands |= wanted.stream().anyMatch(command -> !ON_ALL_KEYS.contains(command.name()));
      report.progress(this::progress);
    }
    applier.finish();
  }

  /** Redis may have ended while it wrote the last file; it too loads what is whole. */
  private List<WriteCommand> next() throws IOException {
    long whole = source.position();
    try {
      return stream.next();
    } catch (EOFException cut) {
      if (!file.equals(files.getLast())) throw cut;
      report.lost(file + ": an unfinished command or block after byte " + whole);
      return null;
    }
  }

  @Override
  public void close() throws IOException { for (InputFile each : files) each.close(); }
}
