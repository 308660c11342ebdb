package io.vertikv.tools.backup;

import io.vertikv.tools.ctl.Table;
import io.vertikv.transfer.backup.BackupHistories;
import io.vertikv.transfer.backup.BackupHistory;
import io.vertikv.transfer.backup.BackupManifest;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.DamagedBackup;
import io.vertikv.transfer.backup.EncryptedStorage;
import io.vertikv.transfer.backup.RestorePlan;
import io.vertikv.transfer.copy.CopyJob;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** {@code vertikv backup list}. It reads all manifests, and no other file. */
final class BackupList {
  /** An archive leaves thousands of manifests a day. */
  private static final int THREADS = 16;

  private final BackupStorage storage;
  private final Report report;
  private final List<BackupSet> all;
  /** The causes, by the ids of the sets. */
  private final Map<String, String> damaged = new ConcurrentHashMap<>();
  /** By the ids of the full backups. */
  private final Map<String, String> histories = new ConcurrentHashMap<>();

  BackupList(BackupStorage storage, Report report) throws IOException {
    this.storage = storage;
    this.report = report;
    all = BackupSet.atLeastOneIn(storage);
  }

  void print(PrintWriter out) throws IOException {
    CopyJob.forEach(CopyRuntime.SYSTEM, "backup list", THREADS, all.size(), at -> read(all.get(at)));
    new TreeMap<>(damaged).values().forEach(report::warn);
    Table table = new Table("backup", "as of", "size", "any moment until", "sets of changes", "their size", "cluster");
    for (BackupSet set : all) {
      if (!set.isComplete() || damaged.containsKey(set.id()))
        table.row(set.id(), BackupSet.time(set.fromTs()), Report.size(set.bytes()),
            set.isComplete() ? "damaged" : "incomplete");
      else if (set.full()) addFull(set, table);
    }
    table.print(out);
    warnOfOrphans();
    List<BackupHistory> found = new BackupHistories(storage, all).restorable();
    if (found.size() > 1)
      report.warn(storage + " has several histories, of which restore --history chooses one: "
          + found.stream().map(BackupHistory::toString).collect(Collectors.joining(", ")));
    for (BackupHistory history : found) history.lastRestart(Long.MAX_VALUE, storage).ifPresent(report::warn);
    if (storage instanceof EncryptedStorage encrypted) encrypted.usesOfKeys().forEach(report::say);
    out.flush();
  }

  private void read(BackupSet set) throws IOException {
    if (!set.isComplete()) return;
    try {
      BackupManifest manifest = BackupManifest.of(set, storage);
      if (set.full()) histories.put(set.id(), manifest.source().cluster());
    } catch (DamagedBackup damage) {
      damaged.put(set.id(), damage.getMessage());
    }
  }

  private void addFull(BackupSet set, Table table) {
    RestorePlan plan = RestorePlan.from(set, all, Long.MAX_VALUE);
    RestorePlan intact = new RestorePlan(set,
        plan.changes().stream().takeWhile(changes -> !damaged.containsKey(changes.id())).toList());
    table.row(set.id(), BackupSet.time(set.untilTs()), Report.size(set.bytes()), BackupSet.time(intact.untilTs()),
        intact.changes().size(), Report.size(intact.changes().stream().mapToLong(BackupSet::bytes).sum()),
        histories.get(set.id()));
    plan.gap(all, Long.MAX_VALUE).ifPresent(gap -> report.warn("after " + set.id() + ", " + gap));
  }

  private void warnOfOrphans() {
    Set<String> known = new HashSet<>();
    for (BackupSet set : all) if (set.full() && set.isComplete()) known.add(set.chain());
    for (BackupSet set : all)
      if (set.isComplete() && known.add(set.chain())) report.warn("the full backup before " + set.id() + " is missing");
  }
}
