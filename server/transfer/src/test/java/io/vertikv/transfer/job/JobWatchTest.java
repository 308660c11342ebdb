package io.vertikv.transfer.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.resp.job.ClusterJobs;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** When a node claims a job, and how its term ends. */
class JobWatchTest {
  private static final long OTHER_STORE = 2;
  private static final JobOrder ORDER = PlayedNode.order(ClusterJobs.JobKind.BACKUP);

  private final PlayedNode played = new PlayedNode();
  private final JobWatch watch = new JobWatch(played.node(), played.host, played.records, played.workLink);

  private void submitAndWatch() throws IOException {
    played.records.change(board -> board.withSubmitted(PlayedNode.job("j", ORDER)));
    watch.start();
  }

  private static JobBoard claimedByOther(JobBoard board) {
    return board.withActive(_ -> true, job -> job.claimedBy(OTHER_STORE, 9));
  }

  private Job storedJob() { return played.stored.board().jobs().getFirst(); }

  @Test
  void aNodeTakesAJobBackOnlyWhenItsOwnEarlierTermHasEnded() throws IOException {
    submitAndWatch();
    List<Long> coordinators = new ArrayList<>();
    played.afterEachWait(look -> {
      if (look == 1 || look >= 100) coordinators.add(storedJob().claim().store());
      if (look == 1) played.stored.change(JobWatchTest::claimedByOther);
      if (look == 100) played.runThread("job j");
      if (look == 101) watch.stop();
    });
    played.runThread("job watch");
    assertEquals(List.of(PlayedNode.STORE, OTHER_STORE, PlayedNode.STORE), coordinators.subList(0, 3));
  }

  private void assertClaimsNothingAfter(UnaryOperator<JobBoard> unheard) throws IOException {
    submitAndWatch();
    played.stored.change(unheard);
    Job before = storedJob();
    played.afterEachWait(_ -> watch.stop());
    played.runThread("job watch");
    assertEquals(before, storedJob());
    assertFalse(played.hasThread("job " + before.id()));
  }

  @Test
  void aNodeDoesNotClaimAJobThatAnotherHasJustClaimed() throws IOException {
    assertClaimsNothingAfter(JobWatchTest::claimedByOther);
  }

  @Test
  void aNodeDoesNotClaimTheNextJobInThePlaceOfOneThatHasEnded() throws IOException {
    assertClaimsNothingAfter(
        board -> board.withActive(_ -> true, job -> job.endedAt(2)).withSubmitted(PlayedNode.job("next", ORDER)));
  }

  @Test
  void aWorkerThatNeverStopsDelaysTheEndOfACancelledJobByAMinute() throws IOException {
    played.workers = (_, reply) -> reply.answered(new WorkAnswer.Working(0).encode());
    JobCoordinator coordinator = new JobCoordinator(played.node(), played.host, played.records, played.workLink,
        played.claimed(ORDER, Job.JobState.CANCELLED), () -> {});
    played.runThread("job j");
    assertTrue(coordinator.hasEnded());
    assertFalse(storedJob().isActive());
    assertEquals(Duration.ofMinutes(1), Duration.ofNanos(played.nanoTime()));
  }
}
