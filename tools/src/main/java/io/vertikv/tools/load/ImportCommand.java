package io.vertikv.tools.load;

import io.vertikv.tools.folder.Folders;
import io.vertikv.transfer.copy.ClusterIndexes;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.load.FileImport;
import io.vertikv.transfer.load.InputFile;
import io.vertikv.transfer.load.KeySelection;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code vertikv import}. */
@Command(name = "import", sortOptions = false,
    header = "Import RDB files and append only files of Redis into a running cluster.", footer = {"",
        "An imported key replaces a key of the same name. Exit code 4: done, but the listed items were left out."})
public final class ImportCommand implements Callable<Integer> {
  private static final int CONNECTIONS_MAX = 64;

  @Spec
  private CommandLine.Model.CommandSpec spec;

  @Parameters(arity = "1..*", paramLabel = "FILE",
      description = "An RDB file, an append only file, or a folder of them, "
          + "optionally gzipped. A pipe works too; - is standard input.")
  private List<Path> paths;

  @Option(names = "--db", split = ",", paramLabel = "N", description = "Only these databases.")
  private List<Integer> databases = List.of();

  @Option(names = "--match", paramLabel = "PATTERN",
      description = "Only keys that match, as with SCAN. May be given several times.")
  private List<String> patterns = List.of();

  @Option(names = "--type", split = ",", paramLabel = "TYPE",
      description = "Only these types, as TYPE names them: string, hash, zset, ...")
  private List<String> types = List.of();

  @Option(names = "--merge",
      description = "Replay an append only file even if the cluster has keys. Its "
          + "commands then apply to existing keys of the same names.")
  private boolean merges;

  @Option(names = "--connections", paramLabel = "N", defaultValue = "4",
      description = "Number of parallel connections, by default ${DEFAULT-VALUE}.")
  private int connections;

  @Option(names = "--sort-folder", paramLabel = "FOLDER",
      description = "Where large RDB files are sorted, in at most half of the free space. Default: the temporary folder, or /var/tmp if that is in memory.")
  private Path sortFolder;

  @Mixin
  private ClusterOptions cluster;

  @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
  private boolean help;

  @Override
  public Integer call() { return Reports.run(spec.commandLine(), this::run); }

  private void run(Report report) throws IOException {
    if (connections < 1 || connections > CONNECTIONS_MAX)
      throw new IllegalArgumentException("--connections must be from 1 to " + CONNECTIONS_MAX);
    KeySelection selection = new KeySelection(databases, patterns, types);
    if (Collections.frequency(paths, InputFile.STANDARD_INPUT) > 1)
      throw new IllegalArgumentException("standard input can be read only once");
    RespLink.Opener target = cluster.connect();
    List<FileImport> imports = new ArrayList<>();
    FileImport.Loading loading = new FileImport.Loading(connections,
        sortFolder != null ? sortFolder : Folders.temporaryOnDisk());
    for (Path path : paths) imports.add(new FileImport(path, target, selection, loading, report));
    try {
      for (FileImport each : imports) each.open();
      runAll(imports, target, report);
    } finally {
      for (FileImport each : imports) each.close();
    }
    if (!selection.takesAll() && imports.stream().noneMatch(FileImport::hasMatched))
      throw new IOException("no key matches --db, --match and --type. Nothing was imported");
  }

  private static boolean hasIndexes(RespLink.Opener target) throws IOException {
    try (ClusterLink link = new ClusterLink(target)) {
      return ClusterIndexes.exist(link);
    }
  }

  private void runAll(List<FileImport> imports, RespLink.Opener target, Report report) throws IOException {
    boolean empty = imports.stream().noneMatch(FileImport::hasCommands) || ClusterOptions.isEmpty(target);
    if (!empty && !merges)
      throw new IOException(
          "the cluster has keys, and the commands of an append only file would add to those of the same names. Nothing was done; see --merge");
    for (int i = 0; i < imports.size(); i++) {
      report.ifStopped("Only a part of " + imports.get(i).name() + " is imported, and what is stored stays. "
          + (imports.get(i).hasCommands()
              ? "Empty the cluster before you import again, or commands are applied twice."
              : "Large keys may be incomplete: import it again."));
      imports.get(i).run(empty && i == 0 && !(imports.get(i).hasCommands() && hasIndexes(target)));
      report.say(imports.get(i).name() + ": " + imports.get(i).summary() + ", after " + report.seconds() + " s");
    }
  }
}
