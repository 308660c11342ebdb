package io.vertikv.transfer.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.transfer.backup.BackupManifest;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.BackupWork;
import io.vertikv.transfer.backup.SnapshotPoint;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.TimelinePosition;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Pins the bytes of the records and messages of jobs. */
class JobFormatsTest {
  private static final SnapshotPoint SNAPSHOT = new SnapshotPoint("l",
      new CopyState.WholeMoment(5, new CopyState("r", "f")),
      "t", List.of(1L, 0L));
  private static final BackupMoment.Pin PIN = new BackupMoment.Pin("f", 6, "d");
  private static final List<BackupManifest.Part> PARTS = List.of(new BackupManifest.Part("p", 7, 8, "abcd"));
  private static final UnitResult RESULT = new UnitResult(2, List.of(JobRanges.of(1, 2)), 3, 4, PARTS, true,
      Bytes.utf8("n"), 5, List.of("x"));

  private static Job job(String id, JobOrder.Goal goal) {
    JobOrder order = new JobOrder(goal, new JobTarget("/b", "e", "r", 30, 120, "s"), new JobOrder.NodeShare(4, 9, 5),
        "u");
    return new Job(id, order, 1, Job.JobState.RUNNING, "", 0, new Job.Claim(2, 3, 4),
        new JobProgress("a", 50, 6, 7, 8, List.of(new JobProgress.Line(true, "w"))));
  }

  private static <T> String pinned(List<T> values, Function<T, byte[]> encode, Function<byte[], T> decode) {
    for (T value : values) {
      byte[] bytes = encode.apply(value);
      assertEquals(value, decode.apply(bytes));
      assertThrows(MalformedBytes.class, () -> decode.apply(Arrays.copyOf(bytes, bytes.length + 1)));
    }
    return values.stream().map(encode).map(HexFormat.of()::formatHex).collect(Collectors.joining("\n", "", "\n"));
  }

  @Test
  void theBoardKeepsItsBytes() {
    assertEquals("""
        01070000000000000003010162022f62016501721e7801730175040905010130010752554e4e494e470000020000000000000003040161\
        3306080801010177
        01080000000000000000010172022f62016501721e7800017504090502000000000000000901690100010752554e4e494e470002020000\
        00000000000000000000000801010177
        """, pinned(List.of(new JobBoard(7, List.of(job("b", new JobOrder.BackUp(true, 48)))),
        new JobBoard(8, List.of(job("r", new JobOrder.RestoreTo(9, "i", true, false)).endedAt(2)))), JobBoard::encode,
        JobBoard::decode));
  }

  @Test
  void theJournalKeepsItsBytes() {
    TimelinePosition end = new TimelinePosition(9, "t");
    List<JournalEntry> entries = List.of(new JournalEntry.LeaseNamed("l"), new JournalEntry.FullSet("s", SNAPSHOT),
        new JournalEntry.FullSetEnd("s", new BackupWork.FullEnd(end, PARTS)), new JournalEntry.ChangeSet("s", 8, end),
        new JournalEntry.Pinned(PIN), new JournalEntry.Milestone("m", 3),
        new JournalEntry.Results("p", List.of(RESULT)),
        new JournalEntry.Erasing(9));
    assertEquals("""
        01016a01016c
        01016a020173016c0000000000000005017201660174030100
        01016a03017300000000000000090174010170070802abcd
        01016a040173000000000000000800000000000000090174
        01016a05016600000000000000060164
        01016a06016d03
        01016a0701700102010800000000000000010800000000000000020304010170070802abcd01016e05010178
        01016a0809
        """, pinned(entries, entry -> entry.encode("j"), bytes -> JournalEntry.decode(bytes, "j").orElseThrow()));
    assertEquals(Optional.empty(), JournalEntry.decode(entries.getFirst().encode("j"), "another"));
  }

  @Test
  void requestsKeepTheirBytes() {
    List<WorkRequest> requests = Stream
        .of(null, new UnitTask.Rest(), new UnitTask.FindProbe("f", "c"), new UnitTask.StoreKeys("s", SNAPSHOT),
            new UnitTask.StoreCommits("s", "t"), new UnitTask.ReadFiles(UnitTask.FileUse.LOAD, PIN))
        .map(task -> new WorkRequest(1, 2, 3, task, task == null ? List.of() : List.of(KeyRange.ALL))).toList();
    assertEquals("""
        3e0100000000000000010203
        3e010000000000000001020301010000
        3e01000000000000000102030201660163010000
        3e0100000000000000010203030173016c0000000000000005017201660174030100010000
        3e01000000000000000102030401730174010000
        3e010000000000000001020305044c4f4144016600000000000000060164010000
        """, pinned(requests, WorkRequest::encode, WorkRequest::decode));
  }

  @Test
  void answersKeepTheirBytes() {
    List<WorkAnswer> answers = List.of(new WorkAnswer.Working(1), new WorkAnswer.Finished(2, RESULT),
        new WorkAnswer.GaveUp(new JobFailure(JobFailure.CauseKind.FINAL, "c")), new WorkAnswer.Declined(),
        new WorkAnswer.Exempt());
    assertEquals("""
        010101
        01020202010800000000000000010800000000000000020304010170070802abcd01016e05010178
        01030546494e414c0163
        0104
        0105
        """, pinned(answers, WorkAnswer::encode, WorkAnswer::decode));
  }

  @Test
  void theBoardStaysSmallHoweverMuchJobsSay() {
    JobProgress talkative = JobProgress.NONE;
    for (int i = 0; i < 1_000; i++) talkative = talkative.withLine(i % 2 == 0, i + "x".repeat(5_000));
    JobBoard board = JobBoard.EMPTY;
    for (int i = 0; i < 100; i++)
      board = board.withSubmitted(job("j" + i, new JobOrder.BackUp(false, 1)).afterPulse(talkative).endedAt(1));
    assertEquals(10, board.jobs().size());
    assertTrue(board.encode().length < 40_000, board.encode().length + " bytes");
  }

  @Test
  void aSnapshotWithoutChangesAndARestoreThatKeepsTheSettingsAreReadBack() {
    SnapshotPoint plain = new SnapshotPoint("l", new CopyState.WholeMoment(1, new CopyState("", "")), "a", null);
    WorkRequest request = new WorkRequest(1, 2, 3, new UnitTask.StoreKeys("s", plain), List.of());
    assertEquals(request, WorkRequest.decode(request.encode()));
    JobOrder order = new JobOptions(Map.of("keep-settings", "yes")).order(ClusterJobs.JobKind.RESTORE, "/b", "u");
    ByteWriter out = new ByteWriter();
    order.writeTo(out);
    assertEquals(order, JobOrder.readFrom(new ByteReader(out.toByteArray())));
    assertThrows(MalformedBytes.class, () -> SchedulePlan.readFrom(new ByteReader(out.toByteArray())));
  }

  @Test
  void anAnswerOfAnUnknownKindIsRefused() {
    byte[] answer = new WorkAnswer.Declined().encode();
    answer[answer.length - 1] = 99;
    assertThrows(MalformedBytes.class, () -> WorkAnswer.decode(answer));
  }

  @Test
  void anEntryOrAnOrderOfAnUnknownKindIsRefused() {
    assertThrows(MalformedBytes.class, () -> JournalEntry.decode(HexFormat.of().parseHex("01016a63"), "j"));
    ByteWriter out = new ByteWriter();
    job("b", new JobOrder.BackUp(true, 48)).order().writeTo(out);
    byte[] order = out.toByteArray();
    order[order.length - 3] = 99;
    assertEquals("a job of unknown kind 99",
        assertThrows(MalformedBytes.class, () -> JobOrder.readFrom(new ByteReader(order))).getMessage());
  }

  @Test
  void aRepeatedLineIsNoFurtherLineAlsoWhenThereIsNoRoom() {
    JobProgress full = JobProgress.NONE;
    for (int i = 0; i < 6; i++) full = full.withLine(false, i + "x".repeat(1_000));
    assertEquals(full, full.withLine(false, full.lines().getFirst().text()));
    assertTrue(full.withLine(false, "new").lines().getLast().text().startsWith("further lines"));
  }
}
