package io.vertikv.tools.backup;

import io.vertikv.resp.rdb.BadPayload;
import io.vertikv.resp.rdb.KeyPart;
import io.vertikv.resp.rdb.RdbPayload;
import io.vertikv.resp.type.WriteCommand;
import io.vertikv.server.copy.BulkLoader;
import io.vertikv.server.copy.PastReader;
import io.vertikv.tools.load.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** {@code backup verify}: reads everything, as a restore would. */
final class BackupCheck {
  private BackupCheck() {}

  /** @throws IOException something cannot be restored; each such thing was named */
  static void run(BackupStorage storage, Report report) throws IOException {
    List<BackupSet> all = BackupSet.atLeastOneIn(storage);
    if (RestorePlan.fullOnes(all).isEmpty()) throw new IOException(storage + " has no complete full backup");
    List<String> faults = new ArrayList<>();
    Map<String, Long> reached = new HashMap<>();
    List<String> withFull = RestorePlan.fullOnes(all).stream().map(BackupSet::chain).toList();
    for (BackupSet set : all) {
      if (!set.isComplete()) {
        report.warn(set.id() + " is incomplete: it is being written, or was interrupted");
        continue;
      }
      long before = reached.getOrDefault(set.chain(), Long.MAX_VALUE);
      if (!set.full() && !withFull.contains(set.chain()) && !reached.containsKey(set.chain()))
        faults.add("the full backup before " + set.id() + " is missing");
      if (!set.full() && set.fromTs() > before)
        faults
            .add("the changes from " + BackupSet.time(before) + " to " + BackupSet.time(set.fromTs()) + " are missing");
      reached.merge(set.chain(), set.untilTs(), Math::max);
      try {
        read(set, storage);
      } catch (StorageOutage outage) {
        throw outage;
      } catch (IOException fault) {
        faults.add(fault.getMessage());
      }
      report.progress(set::id);
    }
    faults.forEach(report::warn);
    if (!faults.isEmpty()) throw new IOException("faults in " + storage + ": " + faults.size());
    report.say(all.stream().filter(BackupSet::isComplete).count() + " sets are whole; the last moment is "
        + BackupSet.time(RestorePlan.to(Long.MAX_VALUE, all).untilTs()));
  }

  /** @throws DamagedBackup a restore would fail on this complete set */
  static void read(BackupSet set, BackupStorage storage) throws IOException {
    BackupManifest.of(set, storage).read(storage, commit -> check(commit, set));
  }

  private static void check(PastReader.Commit commit, BackupSet set) throws IOException {
    if (commit.ts() < set.fromTs() || commit.ts() > set.untilTs())
      throw new DamagedBackup(set.id() + " holds a commit of another time");
    for (WriteCommand command : commit.commands()) {
      KeyPart part = KeyPart.of(command);
      try {
        if (part != null) RdbPayload.decode(part.payload(), Integer.MAX_VALUE);
      } catch (BadPayload bad) {
        throw new DamagedBackup(set.id() + ": " + BulkLoader.shown(command) + " is no value: " + bad.getMessage(), bad);
      }
    }
  }
}
