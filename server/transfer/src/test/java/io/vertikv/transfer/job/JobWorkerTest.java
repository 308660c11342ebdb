package io.vertikv.transfer.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.Loop.Cancellable;
import io.vertikv.transfer.backup.FolderStorage;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.CopyRuntime;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a worker answers to repeated, late and superseded requests. The test is its loop, and fires no timer. */
@Timeout(30)
class JobWorkerTest implements Loop {
  private static final long TOKEN = 7;
  private static final UnitTask REST = new UnitTask.Rest();
  private static final UnitTask PROBE = new UnitTask.FindProbe("set/probe", "");

  @TempDir
  private Path folder;
  private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
  private final List<WorkAnswer> answers = new ArrayList<>();
  private final List<String> openedFor = new CopyOnWriteArrayList<>();
  private final MemoryRecords stored = new MemoryRecords();
  private final JobRecords records = new JobRecords(new JobHost(this, stored, null, List::of, null, null),
      CopyRuntime.SYSTEM, () -> {});
  private final JobWorker worker = new JobWorker(node(false), this, records);

  private JobNode node(boolean gateway) {
    return new JobNode(1, new CannedServer(), (target, _, _) -> {
      openedFor.add(target.location());
      return new FolderStorage(folder);
    }, null, gateway, 2, 4L << 30, null, new BackgroundShare(BackgroundShare.SLOWDOWN_MAX));
  }

  @BeforeEach
  void claimFirstJob() throws IOException {
    new FolderStorage(folder).put("set/probe", new byte[0]);
    worker.start();
    claim("first", TOKEN);
  }

  private void claim(String id, long token) {
    JobOrder order = new JobOptions(Map.of()).order(ClusterJobs.JobKind.BACKUP, "/" + id, "");
    records.adopt(new JobBoard(token, List.of(
        new Job(id, order, 1, Job.JobState.RUNNING, "", 0, new Job.Claim(2, token, 0), JobProgress.NONE))));
    worker.boardChanged();
  }

  private void ask(long token, long attempt, UnitTask task) {
    worker.asked(new WorkRequest(token, 1, attempt, task, List.of()), answers::add);
  }

  private WorkAnswer nextAnswer() throws InterruptedException {
    while (answers.isEmpty()) tasks.take().run();
    return answers.removeFirst();
  }

  @Test
  void anAttemptRunsOnceAndKeepsItsOutcomeUntilALaterOneBegins() throws InterruptedException {
    ask(TOKEN, 2, REST);
    WorkAnswer outcome = nextAnswer();
    assertInstanceOf(WorkAnswer.Finished.class, outcome);
    ask(TOKEN, 2, null);
    ask(TOKEN, 2, REST);
    ask(TOKEN, 1, REST);
    ask(TOKEN, 3, null);
    assertEquals(List.of(outcome, outcome, new WorkAnswer.Declined(), new WorkAnswer.Declined()), answers);
  }

  @Test
  void aQuestionAboutAnAttemptThatHasNotBegunHereIsDeclined() {
    ask(TOKEN, 1, null);
    assertEquals(List.of(new WorkAnswer.Declined()), answers);
  }

  @Test
  void theOutcomeOfASupersededAttemptIsNotSent() throws InterruptedException {
    List<WorkAnswer> superseded = new ArrayList<>();
    worker.asked(new WorkRequest(TOKEN, 1, 1, REST, List.of()), superseded::add);
    Runnable firstEnds = tasks.take();
    ask(TOKEN, 2, REST);
    firstEnds.run();
    assertInstanceOf(WorkAnswer.Finished.class, nextAnswer());
    assertEquals(List.of(), superseded);
  }

  @Test
  void aNodeThatMissesTheEndOfAJobOpensTheStorageOfTheNext() throws InterruptedException {
    ask(TOKEN, 1, PROBE);
    nextAnswer();
    claim("second", TOKEN + 1);
    ask(TOKEN + 1, 1, PROBE);
    assertInstanceOf(WorkAnswer.Finished.class, nextAnswer());
    assertEquals(List.of("/first", "/second"), openedFor);
  }

  @Test
  void aClaimThatTheNodeHasNotHeardOfIsServedOnlyIfItIsTheStoredOne() throws InterruptedException {
    stored.change(_ -> records.current().withActive(_ -> true, job -> job.claimedBy(2, TOKEN + 1)));
    ask(TOKEN + 1, 1, REST);
    assertInstanceOf(WorkAnswer.Finished.class, nextAnswer());
    ask(TOKEN, 2, REST);
    assertEquals(new WorkAnswer.Declined(), nextAnswer());
  }

  @Test
  void aGatewayAndANodeThatStopsBeginNothing() {
    new JobWorker(node(true), this, records).asked(new WorkRequest(TOKEN, 1, 1, REST, List.of()), answers::add);
    worker.stop();
    ask(TOKEN, 1, REST);
    assertEquals(List.of(new WorkAnswer.Exempt(), new WorkAnswer.Declined()), answers);
  }

  @Test
  void aStoppedCoordinatorWritesNoEntry() {
    Thread.currentThread().interrupt();
    try {
      assertThrows(InterruptedIOException.class, () -> records.writeEntry(TOKEN, 0, new byte[1]));
    } finally {
      assertTrue(Thread.interrupted());
    }
    assertEquals(0, tasks.size());
  }

  @Override
  public void execute(Runnable task) { tasks.add(task); }

  @Override
  public Cancellable schedule(long delayMillis, Runnable task) { return () -> {}; }

  @Override
  public long nanoTime() { return 0; }

  @Override
  public long wallMillis() { return 0; }

  @Override
  public boolean inLoop() { return true; }
}
