package io.vertikv.transfer.job;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.transfer.backup.BackupManifest;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.BackupWork;
import io.vertikv.transfer.backup.SnapshotPoint;
import io.vertikv.transfer.copy.TimelinePosition;
import java.util.List;
import java.util.Optional;

/**
 * A decision of a coordinator, or finished work.
 *
 * <pre>
 * version u8 = 1 | job's id sized | kind u8 | body
 * 1 lease       name sized
 * 2 full set    id sized | {@link SnapshotPoint}
 * 3 full end    id sized | ts u64 | timeline sized | parts
 * 4 change set  id sized | from u64 | until u64 | timeline sized
 * 5 pinned      full backup sized | ts u64 | digest sized
 * 6 milestone   name sized | count varint
 * 7 results     phase sized | count varint | {@link UnitResult}*
 * 8 erasing     entries varint
 * </pre>
 */
sealed interface JournalEntry {
  int VERSION = 1;

  /** Precedes the creation of the lease. */
  record LeaseNamed(String name) implements JournalEntry {}

  /** Precedes the first file of the set. */
  record FullSet(String id, SnapshotPoint snapshot) implements JournalEntry {}

  /** Precedes the manifest, so that two coordinators cannot write manifests with different files. */
  record FullSetEnd(String id, BackupWork.FullEnd end) implements JournalEntry {}

  /** Precedes the first file of the set. */
  record ChangeSet(String id, long fromTs, TimelinePosition end) implements JournalEntry {}

  record Pinned(BackupMoment.Pin moment) implements JournalEntry {}

  /** The job has reached a step. */
  record Milestone(String name, long count) implements JournalEntry {}

  record Results(String phase, List<UnitResult> units) implements JournalEntry {}

  /** Takes the place of the first entry while the journal is deleted. */
  record Erasing(long entries) implements JournalEntry {}

  default byte[] encode(String job) {
    ByteWriter out = new ByteWriter().u8(VERSION).text(job);
    switch (this) {
      case LeaseNamed(String name) -> out.u8(1).text(name);
      case FullSet(String id, SnapshotPoint snapshot) -> snapshot.writeTo(out.u8(2).text(id));
      case FullSetEnd(String id, BackupWork.FullEnd end) -> BackupManifest.Part.writeList(end.catchUp(),
          out.u8(3).text(id).u64(end.position().ts()).text(end.position().timeline()));
      case ChangeSet(String id, long fromTs, TimelinePosition end) ->
        out.u8(4).text(id).u64(fromTs).u64(end.ts()).text(end.timeline());
      case Pinned(BackupMoment.Pin moment) -> moment.writeTo(out.u8(5));
      case Milestone(String name, long count) -> out.u8(6).text(name).varint(count);
      case Results(String phase, List<UnitResult> units) -> {
        out.u8(7).text(phase).varint(units.size());
        for (UnitResult unit : units) unit.writeTo(out);
      }
      case Erasing(long entries) -> out.u8(8).varint(entries);
    }
    return out.toByteArray();
  }

  /** Empty: another job has left the record, in a cluster that has lost commits. */
  static Optional<JournalEntry> decode(byte[] record, String job) {
    ByteReader in = new ByteReader(record);
    in.expectVersion(VERSION, "an entry of a job's journal");
    if (!in.text().equals(job)) return Optional.empty();
    int kind = in.u8();
    JournalEntry entry = switch (kind) {
      case 1 -> new LeaseNamed(in.text());
      case 2 -> new FullSet(in.text(), SnapshotPoint.readFrom(in));
      case 3 -> new FullSetEnd(in.text(),
          new BackupWork.FullEnd(new TimelinePosition(in.u64(), in.text()), BackupManifest.Part.readList(in)));
      case 4 -> new ChangeSet(in.text(), in.u64(), new TimelinePosition(in.u64(), in.text()));
      case 5 -> new Pinned(BackupMoment.Pin.readFrom(in));
      case 6 -> new Milestone(in.text(), in.varint());
      case 7 -> new Results(in.text(), in.list(in.count(), UnitResult::readFrom));
      case 8 -> new Erasing(in.varint());
      default -> throw new MalformedBytes("an entry of a job's journal of unknown kind " + kind);
    };
    in.expectEnd();
    return Optional.of(entry);
  }
}
