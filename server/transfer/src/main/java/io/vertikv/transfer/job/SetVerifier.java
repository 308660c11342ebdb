package io.vertikv.transfer.job;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.CopyPace;
import io.vertikv.transfer.backup.DamagedBackup;
import io.vertikv.transfer.backup.MomentFiles;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A worker's part of a {@link ScheduledPrune}. It keeps the listing and the last manifest for the next units. Any thread; blocks. */
final class SetVerifier {
  private record OpenSet(String id, MomentFiles files) {}

  private final Report report;
  private volatile Map<String, BackupSet> listed = Map.of();
  /** Null: none was read yet. */
  private volatile OpenSet last;

  SetVerifier(Report report) { this.report = report; }

  /** Reads a piece of {@link SetFileRanges}. Returns its damage; empty: it is intact. */
  Optional<String> damageIn(KeyRange piece, BackupStorage storage, CopyPace pace) throws IOException {
    SetFileRanges.FileSpan span = SetFileRanges.filesOf(piece);
    try {
      MomentFiles files = open(span.set(), storage);
      files.check(span.from(), Math.min(span.to(), files.count()), pace);
      return Optional.empty();
    } catch (DamagedBackup damage) {
      return Optional.of(JobProgress.shortened(damage.getMessage()));
    }
  }

  private MomentFiles open(String id, BackupStorage storage) throws IOException {
    OpenSet known = last;
    if (known != null && known.id.equals(id)) return known.files;
    BackupSet set = listed.get(id);
    if (set == null) {
      Map<String, BackupSet> now = BackupSet.allIn(storage).stream().filter(BackupSet::isComplete)
          .collect(Collectors.toMap(BackupSet::id, each -> each));
      listed = now;
      set = now.get(id);
    }
    if (set == null) throw new IOException("this node does not see " + id + " in " + storage);
    MomentFiles files = MomentFiles.ofSet(set, storage, report);
    last = new OpenSet(id, files);
    return files;
  }
}
