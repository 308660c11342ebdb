package io.vertikv.transfer.job;

import io.vertikv.store.loop.Loop;
import io.vertikv.transfer.copy.CopyJob;
import io.vertikv.transfer.copy.CopyRuntime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the attempts that the coordinator gives this node, each on a thread of its own. An answer waits until its attempt ends, or for a
 * moment. All attempts are stopped when the job's claim changes. Only for the home loop.
 */
final class JobWorker {
  static final long ANSWER_WAIT_MILLIS = 500;
  private static final Logger LOG = LoggerFactory.getLogger(JobWorker.class);

  private final class Running {
    private final WorkRequest request;
    private final UnitAttempt attempt;
    private final CopyRuntime.Task thread;
    /** Null: the attempt has not ended. */
    private WorkAnswer outcome;
    /** Null: no request waits. */
    private Consumer<WorkAnswer> waiting;
    private boolean outcomeWasSent;

    Running(WorkRequest request) {
      this.request = request;
      attempt = new UnitAttempt(job, request);
      int laneCount = node.lanes(job.order().share());
      List<CopyRuntime.Task> earlier = List.copyOf(ending);
      thread = node.runtime().start("job worker", () -> {
        WorkAnswer answer = run(earlier, laneCount);
        if (!Thread.currentThread().isInterrupted()) loop.execute(() -> ended(answer));
      });
    }

    private WorkAnswer run(List<CopyRuntime.Task> earlier, int laneCount) {
      try {
        for (CopyRuntime.Task stopped : earlier) stopped.join();
        return new WorkAnswer.Finished(laneCount, attempt.run());
      } catch (IOException | RuntimeException | OutOfMemoryError failure) {
        if (!Thread.currentThread().isInterrupted()) LOG.warn("a unit of a job has failed", failure);
        return new WorkAnswer.GaveUp(JobFailure.of(failure));
      }
    }

    private void ended(WorkAnswer answer) {
      if (lanes.get(request.lane()) != this) return;
      outcome = answer;
      answerNow();
    }

    void answerSoon(Consumer<WorkAnswer> answer) {
      answerNow();
      waiting = answer;
      if (outcome != null) answerNow();
      else loop.schedule(ANSWER_WAIT_MILLIS, () -> { if (answer.equals(waiting)) answerNow(); });
    }

    private void answerNow() {
      if (waiting == null) return;
      Consumer<WorkAnswer> answer = waiting;
      waiting = null;
      outcomeWasSent |= outcome != null;
      answer.accept(outcome != null ? outcome : new WorkAnswer.Working(attempt.bytes()));
    }

    /** The coordinator cleans up after an outcome that it has heard of. It cannot do so after a node that it takes for lost. */
    void stop() {
      if (outcomeWasSent) return;
      thread.interrupt();
      endLater(List.of(thread), attempt::deleteFiles);
    }
  }

  private final JobNode node;
  private final Loop loop;
  private final JobRecords records;
  private final Map<Integer, Running> lanes = new TreeMap<>();
  /** The threads that clean up after stopped attempts. */
  private final List<CopyRuntime.Task> ending = new ArrayList<>();
  /** Null: this node has not worked on the active job. */
  private WorkerJob job;
  /** Of the attempts in {@link #lanes}. */
  private long token;
  private boolean serves;

  JobWorker(JobNode node, Loop loop, JobRecords records) {
    this.node = node;
    this.loop = loop;
    this.records = records;
  }

  void start() { serves = true; }

  void stop() {
    serves = false;
    follow(Optional.empty());
  }

  void boardChanged() { follow(records.current().active()); }

  private void follow(Optional<Job> active) {
    if (active.isEmpty() || active.get().claim().token() != token) {
      lanes.values().forEach(Running::stop);
      lanes.clear();
    }
    if (job != null && (active.isEmpty() || !active.get().id().equals(job.id()))) {
      endLater(List.copyOf(ending), job::close);
      job = null;
    }
  }

  private void endLater(List<CopyRuntime.Task> threads, CopyJob.Body cleanUp) {
    ending.removeIf(thread -> !thread.isAlive());
    ending.add(node.runtime().start("job worker", () -> {
      try {
        for (CopyRuntime.Task thread : threads) thread.join();
        cleanUp.run();
      } catch (IOException failure) {
        LOG.warn("this node could not clean up after its work on a job: {}", failure.toString());
      }
    }));
  }

  /** @param answer is called once, and maybe within this call */
  void asked(WorkRequest request, Consumer<WorkAnswer> answer) {
    if (node.gateway()) answer.accept(new WorkAnswer.Exempt());
    else if (!serves || records.current().claimedWith(request.token()).isPresent()) serve(request, answer);
    else records.shared().refresh(loop, _ -> serve(request, answer));
  }

  private void serve(WorkRequest request, Consumer<WorkAnswer> answer) {
    Job claimed = records.current().claimedWith(request.token()).orElse(null);
    if (!serves || claimed == null) {
      answer.accept(new WorkAnswer.Declined());
      return;
    }
    Running running = lanes.get(request.lane());
    if (request.task() != null && (running == null || running.request.attempt() < request.attempt())) {
      if (running != null) running.stop();
      running = begin(claimed, request);
    }
    if (running != null && running.request.attempt() == request.attempt()) running.answerSoon(answer);
    else answer.accept(new WorkAnswer.Declined());
  }

  private Running begin(Job claimed, WorkRequest request) {
    token = request.token();
    if (job == null) job = new WorkerJob(node, claimed, new JobPace(node, claimed.order(), records::isPaused));
    Running running = new Running(request);
    lanes.put(request.lane(), running);
    return running;
  }
}
