package io.vertikv.tools.load;

import io.vertikv.resp.rdb.ByteSource;
import io.vertikv.resp.rdb.RdbReader;
import io.vertikv.resp.type.ValueType;
import io.vertikv.resp.type.WriteCommand;
import io.vertikv.server.copy.BulkLoader;
import io.vertikv.server.copy.CommandStream;
import io.vertikv.server.copy.LeaseKeeper;
import io.vertikv.server.copy.Replayer;
import io.vertikv.server.copy.RespLink;
import io.vertikv.tools.ctl.Table;
import io.vertikv.txn.change.RetentionLease;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/**
 * Brings one RDB file, one append only file or the files of one manifest into a cluster. Commands may give a key more time than it had before them, so
 * while there are any, nothing expires.
 */
final class FileImport implements RdbReader.Listener {
  private static final int GZIP = 0x1F;
  private static final Set<String> ON_ALL_KEYS = Set.of("FLUSHALL", "FLUSHDB", "SWAPDB");

  private final RespLink.Opener cluster;
  private final KeySelection selection;
  private final int connections;
  private final Report report;
  private final List<Path> files;
  private final boolean hasCommands;
  private BulkLoader loader;
  private CommandStream stream;
  private ByteSource source;
  private Path file;
  private long keys;
  private long expired;
  private long commands;

  /** Looks at the start of each file. @throws IOException one is missing, or is nothing that Redis writes */
  FileImport(Path path, RespLink.Opener cluster, KeySelection selection, int connections, Report report)
      throws IOException {
    this.cluster = cluster;
    this.selection = selection;
    this.connections = connections;
    this.report = report;
    files = AofManifest.isOne(path) ? AofManifest.files(path) : List.of(path);
    boolean any = AofManifest.isOne(path);
    for (Path each : files) any |= hasCommands(each, !AofManifest.isOne(path));
    hasCommands = any;
  }

  private static InputStream open(Path file) throws IOException {
    InputStream in = new BufferedInputStream(Files.newInputStream(file));
    in.mark(1);
    boolean packed = in.read() == GZIP;
    in.reset();
    return packed ? new GZIPInputStream(in) : in;
  }

  /** An RDB says in a field at its start whether it is the first part of an append only file. */
  private static boolean hasCommands(Path file, boolean alone) throws IOException {
    try (InputStream in = open(file)) {
      String start = new String(in.readNBytes(512), StandardCharsets.ISO_8859_1);
      if (start.startsWith("REDIS") || start.startsWith("VALKEY"))
        return start.matches("(?s).*aof-(preamble|base)\u00c0\u0001.*");
      if (start.startsWith("*") || start.startsWith("#") || start.isEmpty() && !alone) return true;
      throw new IOException(file + (start.isEmpty() ? " is empty" : " is neither an RDB file nor an append only file"));
    }
  }

  boolean hasCommands() { return hasCommands; }

  /** @param alone the cluster holds nothing else, so a flush in the file takes nothing else along */
  void run(boolean alone) throws IOException {
    try (LeaseKeeper lease = hasCommands
        ? LeaseKeeper.create(cluster, LeaseKeeper.newName("import"), LeaseKeeper.SHORT, RetentionLease.Kind.EXPIRED)
        : null) {
      for (Path each : files) read(each, alone);
      if (lease != null) lease.check();
    }
  }

  String summary() {
    return Report.count(keys) + " keys" + (hasCommands ? ", " + Report.count(commands) + " commands" : "")
        + (expired == 0 ? "" : "; " + Report.count(expired) + " had expired");
  }

  private void read(Path next, boolean alone) throws IOException {
    file = next;
    try (InputStream in = open(file)) {
      source = new ByteSource(in);
      stream = new CommandStream(source, 0);
      if (source.peek() == 'R' || source.peek() == 'V') load();
      if (hasCommands) replay(alone);
      else
        if (source.peek() == '*') report.lost(file + ": commands behind the end of an RDB that does not announce them");
    } catch (IOException failure) {
      throw new IOException(
          file + ": " + failure.getMessage() + ". It has ended after " + summary() + "; what is stored stays", failure);
    }
  }

  private void load() throws IOException {
    try (BulkLoader bulk = new BulkLoader(cluster, connections, report::lost)) {
      loader = bulk;
      try {
        RdbReader.read(source, this);
      } finally {
        bulk.finish();
      }
    }
  }

  @Override
  public boolean wants(int db, byte[] key, ValueType type, long expireAtMillis) {
    if (!selection.takes(db, key, type)) return false;
    boolean over = !hasCommands && expireAtMillis != 0 && expireAtMillis < System.currentTimeMillis();
    if (over) expired++;
    else keys++;
    return !over;
  }

  @Override
  public void command(WriteCommand command) {
    try {
      if (command.db() != WriteCommand.NO_DATABASE || !stream.learn(command) && selection.takesAll())
        loader.add(command);
      report.progress(this::progress);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private String progress() {
    return file.getFileName() + ": " + Table.size(source.position()) + " read, " + summary();
  }

  @Override
  public void lost(String what) { report.lost(what); }

  private void replay(boolean alone) throws IOException {
    try (Replayer replayer = new Replayer(cluster, LeaseKeeper.newName("import"), report::lost)) {
      for (List<WriteCommand> transaction = next(); transaction != null; transaction = next()) {
        List<WriteCommand> wanted = transaction.stream().map(command -> selection.of(command, report::lost))
            .filter(Objects::nonNull).toList();
        for (WriteCommand command : wanted)
          if (!alone && ON_ALL_KEYS.contains(command.name()))
            throw new IOException(
                "its " + command.name() + " would meet keys that are not of this file; rewrite it with BGREWRITEAOF");
        replayer.add(wanted, Long.toString(source.position()));
        commands += wanted.size();
        report.progress(this::progress);
      }
      replayer.finish();
    }
  }

  /** Redis may have ended while it wrote the last file; it too loads what is whole. */
  private List<WriteCommand> next() throws IOException {
    long whole = source.position();
    try {
      return stream.next();
    } catch (EOFException cut) {
      if (!file.equals(files.getLast())) throw cut;
      report.lost(file + ": an unfinished command or block behind byte " + whole);
      return null;
    }
  }
}
