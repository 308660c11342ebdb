package io.vertikv.transfer.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.change.CommitCursor;
import io.vertikv.resp.change.SnapshotCursor;
import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.transfer.backup.BackupManifest;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.ClusterSettings;
import io.vertikv.transfer.backup.FolderStorage;
import io.vertikv.transfer.backup.PartFile;
import io.vertikv.transfer.backup.SnapshotPoint;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where a unit of a backup ends once it has read its 64 MiB. */
class UnitAttemptTest {
  private static final String SET = BackupSet.newId(1, true, "0000000a", CopyRuntime.SYSTEM);
  private static final RespReply PAGE = RespReply.array(RespReply.array(RespReply.integer(0), RespReply.bulk("SET"),
      RespReply.bulk("k"), RespReply.bulk(new byte[8 << 20])));
  private static final int PAGES_PER_UNIT = 8;

  @TempDir
  private Path folder;
  private int pages;

  private UnitAttempt attempt(CannedServer.Script script, UnitTask task, KeyRange... ranges) {
    JobNode node = new JobNode(1, new CannedServer(script), (_, _, _) -> new FolderStorage(folder), null, false, 2,
        4L << 30, null, new BackgroundShare(BackgroundShare.SLOWDOWN_MAX));
    return new UnitAttempt(workerJob(node), new WorkRequest(1, 0, 1, task, List.of(ranges)));
  }

  private static WorkerJob workerJob(JobNode node) {
    JobOrder order = new JobOptions(Map.of()).order(ClusterJobs.JobKind.BACKUP, "/backups", "");
    Job job = new Job("j", order, 1, Job.JobState.RUNNING, "", 0, Job.Claim.reservedFor(1), JobProgress.NONE);
    return new WorkerJob(node, job, new JobPace(node, order, () -> false));
  }

  @Test
  void aUnitOfKeysEndsOnlyBetweenTwoValuesAndAfterSomeProgress() throws IOException {
    SnapshotPoint snapshot = new SnapshotPoint("lease", new CopyState.WholeMoment(1, new CopyState("", "")), "a", null);
    List<SnapshotCursor> cursors = List.of(SnapshotCursor.at(JobRanges.of(0, 9)),
        new SnapshotCursor(JobRanges.of(3, 9), 100, new byte[0]), SnapshotCursor.at(JobRanges.of(4, 9)));
    UnitAttempt attempt = attempt(
        _ -> RespReply.array(cursors.get(Math.max(0, ++pages - PAGES_PER_UNIT)).toReply(),
            pages <= PAGES_PER_UNIT ? PAGE : RespReply.EMPTY_ARRAY),
        new UnitTask.StoreKeys(SET, snapshot), JobRanges.of(0, 9), JobRanges.of(20, 30));
    assertEquals(List.of(JobRanges.of(0, 4)), attempt.run().ranges());
    assertFalse(new FolderStorage(folder).list().isEmpty());
    attempt.deleteFiles();
    assertEquals(Map.of(), new FolderStorage(folder).list());
  }

  /** The second commit fills the unit, and has one more page. */
  @Test
  void aUnitOfChangesEndsOnlyAfterAWholeCommit() throws IOException {
    UnitResult result = attempt(_ -> {
      boolean isLast = ++pages > PAGES_PER_UNIT;
      RespReply commit = RespReply.array(RespReply.integer(pages == 1 ? 11 : 12), PAGE);
      return RespReply.array(RespReply.integer(isLast ? 12 : 11), RespReply.array(commit),
          RespReply.bulk(isLast || pages == 1 ? CommitCursor.NONE : "more"), RespReply.bulk("a"));
    }, new UnitTask.StoreCommits(SET, "a"), JobRanges.of(10, 20)).run();
    assertEquals(List.of(JobRanges.of(10, 12)), result.ranges());
    assertEquals(PAGES_PER_UNIT + 1, result.parts().stream().mapToLong(BackupManifest.Part::count).sum());
  }

  @Test
  void aUnitOfARestoreCountsAllRefusedKeysAndNamesTheFirst() throws IOException {
    FolderStorage storage = new FolderStorage(folder);
    PartFile file = new PartFile(storage, SET, 0, true);
    for (int i = 0; i < 12; i++) file.add(new PastReader.Commit(1, List.of(WriteCommand.of(9, "RAW.SET", i, "v"))));
    new BackupManifest(SET, 1, BackupManifest.Source.UNKNOWN, file.finish(), List.of(), List.of(), ClusterSettings.NONE)
        .writeTo(storage);
    Report report = new Report(new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()));
    BackupMoment.Pin pin = new BackupMoment(storage, null, Long.MAX_VALUE, report).pin();
    UnitResult result = attempt(request -> switch (request.name()) {
      case "SELECT" -> RespReply.error("ERR DB index is out of range");
      case "CONFIG" -> RespReply.array(RespReply.bulk(""), RespReply.bulk("100000"));
      default -> RespReply.OK;
    }, new UnitTask.ReadFiles(UnitTask.FileUse.LOAD, pin), JobRanges.of(0, 1)).run();
    assertEquals(12, result.losses());
    assertEquals(10, result.firstLost().size());
  }

  @Test
  void twoAttemptsThatOpenTheStorageAtOnceShareTheFirst() throws IOException {
    List<WorkerJob> rival = new ArrayList<>();
    List<BackupStorage> ofRival = new ArrayList<>();
    JobNode node = new JobNode(1, new CannedServer(), (_, _, _) -> {
      if (!rival.isEmpty()) ofRival.add(rival.removeFirst().storage());
      return new FolderStorage(folder);
    }, null, false, 2, 4L << 30, null, new BackgroundShare(BackgroundShare.SLOWDOWN_MAX));
    WorkerJob shared = workerJob(node);
    rival.add(shared);
    BackupStorage storage = shared.storage();
    assertSame(ofRival.getFirst(), storage);
  }
}
