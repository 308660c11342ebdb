package io.vertikv.transfer.job;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.MomentFiles;
import io.vertikv.transfer.backup.SnapshotPoint;

/**
 * What a worker does with the ranges of a unit.
 *
 * <pre>
 * kind u8 | body
 * 1 rest
 * 2 probe    file sized | content sized
 * 3 keys     set sized | {@link SnapshotPoint}
 * 4 commits  set sized | timeline sized
 * 5 files    use sized | full backup sized | ts u64 | digest sized
 * 6 try      file sized | content sized
 * 7 verify
 * </pre>
 */
sealed interface UnitTask {
  /** Nothing. Like every task, it begins when the node's stopped attempts have ended. */
  record Rest() implements UnitTask {}

  /** Shows that the node sees a file that the coordinator has just written. */
  record FindProbe(String file, String content) implements UnitTask {}

  /** Stores ranges of a snapshot's keys. */
  record StoreKeys(String set, SnapshotPoint snapshot) implements UnitTask {}

  /** Stores the commits after the start of a range of timestamps, up to and with its end. */
  record StoreCommits(String set, String timeline) implements UnitTask {}

  /** Reads a range of {@link MomentFiles}. Without a range, it shows that the node sees the moment's manifests. */
  record ReadFiles(FileUse use, BackupMoment.Pin moment) implements UnitTask {}

  /** Shows that the node finds the probe, and may write and delete a file beside it. */
  record TryTarget(FindProbe probe) implements UnitTask {}

  /** Reads a piece of {@link SetFileRanges}. The result has {@code found} if it is damaged, and the damage as its {@code needs}. */
  record VerifyFiles() implements UnitTask {}

  enum FileUse { CHECK, FIND_VERSIONS, LOAD }

  default void writeTo(ByteWriter out) {
    switch (this) {
      case Rest _ -> out.u8(1);
      case TryTarget(FindProbe probe) -> out.u8(6).text(probe.file).text(probe.content);
      case VerifyFiles _ -> out.u8(7);
      case FindProbe(String file, String content) -> out.u8(2).text(file).text(content);
      case StoreKeys(String set, SnapshotPoint snapshot) -> snapshot.writeTo(out.u8(3).text(set));
      case StoreCommits(String set, String timeline) -> out.u8(4).text(set).text(timeline);
      case ReadFiles(FileUse use, BackupMoment.Pin moment) -> moment.writeTo(out.u8(5).text(use.name()));
    }
  }

  static UnitTask readFrom(ByteReader in) {
    int kind = in.u8();
    return switch (kind) {
      case 1 -> new Rest();
      case 2 -> new FindProbe(in.text(), in.text());
      case 3 -> new StoreKeys(in.text(), SnapshotPoint.readFrom(in));
      case 4 -> new StoreCommits(in.text(), in.text());
      case 5 -> new ReadFiles(FileUse.valueOf(in.text()), BackupMoment.Pin.readFrom(in));
      case 6 -> new TryTarget(new FindProbe(in.text(), in.text()));
      case 7 -> new VerifyFiles();
      default -> throw new MalformedBytes("a task of a job of unknown kind " + kind);
    };
  }
}
