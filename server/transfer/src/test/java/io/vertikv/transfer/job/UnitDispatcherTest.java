package io.vertikv.transfer.job;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.rpc.Transport;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.copy.Refusal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A phase whose only store declines, does not answer, or has large results. */
class UnitDispatcherTest {
  private static final UnitTask GREETING = new UnitTask.Rest();
  private static final UnitTask STORE_COMMITS = new UnitTask.StoreCommits("set", PlayedNode.TIMELINE);
  private static final UnitTask LOAD = new UnitTask.ReadFiles(UnitTask.FileUse.LOAD,
      new BackupMoment.Pin("set", 1, ""));
  private static final WorkDivision ONE_PIECE = new WorkDivision.ByTime(0, 10);

  private final PlayedNode played = new PlayedNode();
  /** Without the greetings. */
  private final List<WorkRequest> requests = new ArrayList<>();
  private JobTerm term;

  @BeforeEach
  void claim() throws IOException {
    term = played.term(PlayedNode.order(ClusterJobs.JobKind.BACKUP), Job.JobState.RUNNING);
  }

  private List<UnitResult> run(UnitTask task, WorkDivision division) throws IOException {
    return new UnitDispatcher(term, new JobPhase("phase", "working", GREETING, task, division)).run();
  }

  private void assertDoesThePiece(UnitTask task) throws IOException {
    assertEquals(List.of(List.of(ONE_PIECE.whole())), run(task, ONE_PIECE).stream().map(UnitResult::ranges).toList());
  }

  /** The first requests about the piece get no answer. */
  private void failRequests(int count, Transport.RequestFailure failure) {
    played.workers = (request, reply) -> {
      if (!GREETING.equals(request.task())) requests.add(request);
      if (!GREETING.equals(request.task()) && requests.size() <= count) reply.failed(failure);
      else PlayedNode.finish(List.of(ONE_PIECE.whole()), reply);
    };
  }

  @Test
  void aPhaseBeginsOnlyWhenAStoreWorks() throws IOException {
    played.workers = (request, reply) -> {
      if (request.attempt() <= 2) reply.answered(new WorkAnswer.Declined().encode());
      else PlayedNode.finish(request.ranges(), reply);
    };
    assertDoesThePiece(STORE_COMMITS);
    assertEquals(List.of(), PlayedNode.warnings(term));
  }

  @ParameterizedTest
  @CsvSource({"NOT_SENT, 1, true, unit unit", "LOST, 1, true, unit question", "DEADLINE, 2, true, unit question unit",
      "LOST, 1, false, unit unit"})
  void aStoreIsAskedOnceMoreOnlyIfItMayHaveBegunAndCanBeReached(Transport.RequestFailure failure, int count,
      boolean isReachable, String sent) throws IOException {
    failRequests(count, failure);
    played.reachesWorkers = isReachable;
    assertDoesThePiece(STORE_COMMITS);
    assertEquals(sent,
        String.join(" ", requests.stream().map(request -> request.task() == null ? "question" : "unit").toList()));
  }

  @Test
  void aLoadThatHasNotReachedItsStoreIsRepeatedUnderTheSameClaim() throws IOException {
    failRequests(1, Transport.RequestFailure.NOT_SENT);
    assertDoesThePiece(LOAD);
  }

  @Test
  void aLoadThatMayHaveReachedItsStoreWaitsForANewClaim() {
    failRequests(2, Transport.RequestFailure.LOST);
    assertTrue(assertThrows(Refusal.class, () -> run(LOAD, ONE_PIECE)).isPassing());
    assertEquals(2, requests.size());
  }

  @Test
  void largeResultsThatArriveTogetherAreRecordedInSeveralEntries() throws IOException {
    played.workers = (request, reply) -> reply.answered(new WorkAnswer.Finished(3, new UnitResult(PlayedNode.STORE,
        request.ranges(), 0, 0, List.of(), false, Bytes.of(new byte[200 << 10]), 0, List.of())).encode());
    assertEquals(3, run(STORE_COMMITS, new WorkDivision.ByTime(0, Timestamps.of(30_000, 0))).size());
    JobJournal ofNextTerm = new JobJournal(played.records, term.job().id(), term.token());
    assertEquals(List.of(2, 1),
        ofNextTerm.all(JournalEntry.Results.class).stream().map(entry -> entry.units().size()).toList());
  }

  @Test
  void aPhaseWhosePiecesLeaveAGapFails() {
    assertFails("the job has skipped the range " + JobRanges.of(6, 10), () -> run(STORE_COMMITS, new WorkDivision() {
      @Override
      public KeyRange whole() { return JobRanges.of(0, 10); }

      @Override
      public List<Piece> cut(KeyRange range, int stores) { return List.of(new Piece(JobRanges.of(0, 6), 1)); }
    }));
  }
}
