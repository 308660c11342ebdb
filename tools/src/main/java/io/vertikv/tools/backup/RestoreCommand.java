package io.vertikv.tools.backup;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.server.shell.Logging;
import io.vertikv.tools.load.ClusterOptions;
import io.vertikv.tools.load.Reports;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.HistoryChoice;
import io.vertikv.transfer.backup.Restore;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code vertikv restore}, also {@code vertikv backup restore}. */
@Command(name = "restore", sortOptions = false,
    header = "Restore backups into an empty cluster, or a part beside live data.")
public final class RestoreCommand implements Callable<Integer> {
  @Spec
  private CommandLine.Model.CommandSpec spec;

  @Mixin
  private StorageOptions where;

  @Option(names = "--at", paramLabel = "MOMENT",
      description = "A time such as 2027-01-31T03:00:00Z, or a timestamp. By default the latest time available.")
  private String moment;

  @Option(names = "--backup", paramLabel = "ID",
      description = "Restore this full backup without later changes, instead of --at.")
  private String id;

  @Option(names = "--history", paramLabel = "NAME",
      description = "If the storage has backups of several clusters or histories: the one to restore, as backup list names it.")
  private String history = "";

  @Option(names = "--replace",
      description = "Check that the cluster would take the backup, and then remove all its keys and functions first.")
  private boolean replaces;

  @Option(names = "--keep-settings", description = "Print the backup's settings instead of applying them.")
  private boolean keepsSettings;

  @Mixin
  private OnNodesOptions job;

  @Mixin
  private PartOptions part;

  @Mixin
  private ClusterOptions options;

  @Override
  public Integer call() {
    return Reports.run(spec.commandLine(), report -> {
      if (moment != null && id != null) throw new IllegalArgumentException("--at and --backup exclude each other");
      if (!history.isEmpty() && id != null)
        throw new IllegalArgumentException("--history and --backup exclude each other");
      part.check();
      if (replaces && part.choosesPart())
        throw new IllegalArgumentException("--replace empties the whole cluster; for a part, see --overwrite");
      if (part.choosesPart()) Logging.onlyErrors();
      long wanted = moment == null ? Long.MAX_VALUE : timestamp(moment);
      if (job.isWanted()) {
        job.run(ClusterJobs.JobKind.RESTORE, where, forJob(wanted), options, report);
        return;
      }
      try (BackupStorage storage = where.open(report)) {
        BackupMoment found = new BackupMoment(storage, id, wanted, new HistoryChoice(history, options::connect),
            report);
        if (part.choosesPart()) new PartialRestore(part, found, options, report).run();
        else new Restore(found, report, replaces, keepsSettings).run(options.connect().allowingOom());
      }
    });
  }

  /** The options of JOB RESTORE. */
  private Map<String, String> forJob(long wantedTs) {
    if (part.choosesPart()) throw new IllegalArgumentException("--on-nodes restores the whole cluster, and no part");
    Map<String, String> given = new TreeMap<>(
        Map.of("replace", replaces ? "yes" : "no", "keep-settings", keepsSettings ? "yes" : "no"));
    if (moment != null) given.put("at", Long.toString(wantedTs));
    if (id != null) given.put("backup", id);
    if (!history.isEmpty()) given.put("history", history);
    return given;
  }

  /** A time stands for the start of its millisecond. One without a zone is refused: at 3 a.m. nobody knows which was meant. */
  static long timestamp(String text) {
    String said = text.strip().toUpperCase(Locale.ROOT);
    if (said.matches("[0-8]?\\d{16,18}")) return Long.parseLong(said);
    try {
      String iso = said.replaceFirst("(?<=^\\d{4}-\\d\\d-\\d\\d) +", "T").replaceFirst(" *(UTC|GMT)$", "Z")
          .replace(" ", "").replace(',', '.')
          .replaceFirst("([-+]\\d\\d)(\\d\\d)$", "$1:$2");
      return Timestamps.of(Math.max(0, OffsetDateTime.parse(iso).toInstant().toEpochMilli()), 0);
    } catch (DateTimeParseException unknown) {
      throw new IllegalArgumentException(
          "--at " + text + ": must be a time with its zone, such as 2027-01-31T03:00:00Z, or a timestamp", unknown);
    }
  }
}
