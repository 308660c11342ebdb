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
    List<BackupSet> all = BackupSet.allIn(storage);
    if (RestorePlan.fullOnes(all).isEmpty()) throw new IOException(storage + " has no complete full backup");
    List<String> faults = new ArrayList<>();
    Map<String, Long> reached = new HashMap<>();
    for (BackupSet set : all) {
      if (!set.isComplete()) {
        report.warn(set.id() + " is incomplete: it is being written, or was broken off");
        continue;
      }
      long before = reached.getOrDefault(set.chain(), Long.MAX_VALUE);
      if (!set.full() && set.fromTs() > before)
        faults
            .add("the changes from " + BackupSet.time(before) + " to " + BackupSet.time(set.fromTs()) + " are missing");
      reached.merge(set.chain(), set.untilTs(), Math::max);
      try {
        BackupManifest.of(set, storage).read(storage, commit -> check(commit, set));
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

  private static void check(PastReader.Commit commit, BackupSet set) throws IOException {
    if (commit.ts() < set.fromTs() || commit.ts() > set.untilTs())
      throw new IOException(set.id() + " holds a commit of another time");
    for (WriteCommand command : commit.commands()) {
      KeyPart part = KeyPart.of(command);
      try {
        if (part != null) RdbPayload.decode(part.payload(), Integer.MAX_VALUE);
      } catch (BadPayload bad) {
        throw new IOException(set.id() + ": " + BulkLoader.shown(command) + " is no value: " + bad.getMessage(), bad);
      }
    }
  }
}
