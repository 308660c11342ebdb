package io.vertikv.proof.chaos.side;

import io.vertikv.proof.chaos.load.Endpoints;
import io.vertikv.proof.chaos.load.LoadPlan;
import io.vertikv.proof.chaos.load.LoadSession;
import io.vertikv.proof.chaos.load.RespSession;
import io.vertikv.proof.chaos.load.RetryingReader;
import io.vertikv.proof.run.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Clients that wait for elements of queues (BLPOP, BRPOP, BLMPOP, BLMOVE), and others that push them, at any nodes: {@linkplain QueueRound round} after round.
 * They have clients of their own, since who waits would hold up an {@code LoadRound}.
 */
public final class QueueLoad implements SideLoad {
  private static final int ROUND_MILLIS = 8_000;
  /** Who is not served after so long, and many pushes, was forgotten; whatever was wrong is over by then. */
  private static final int FORGOTTEN_MILLIS = 60_000;
  /** Longer than a round waits for anybody. */
  private static final int ANSWER_MILLIS = 300_000;
  private static final int PROBLEMS_MAX = 20;

  private final Endpoints endpoints;
  private final LoadSession.Opener opener;
  private final int roundMillis;
  private final int forgottenMillis;
  private final Path folder;
  private final SplittableRandom seeds;
  private final Queue<String> problems = new ConcurrentLinkedQueue<>();
  private final CountDownLatch leave = new CountDownLatch(1);
  private final Thread thread;
  private volatile QueueRound present;
  private int rounds;
  private long given;

  private QueueLoad(Endpoints endpoints, LoadSession.Opener opener, LoadPlan plan, int roundMillis,
      int forgottenMillis) {
    this.endpoints = endpoints;
    this.opener = opener;
    this.roundMillis = roundMillis;
    this.forgottenMillis = forgottenMillis;
    this.folder = plan.folder();
    this.seeds = new SplittableRandom(plan.seed());
    thread = Thread.ofPlatform().daemon().name("queues").unstarted(this::run);
  }

  static SideLoad start(Endpoints endpoints, LoadPlan plan) {
    return start(endpoints, RespSession.within(ANSWER_MILLIS, Credentials.APP), plan, ROUND_MILLIS, FORGOTTEN_MILLIS);
  }

  static SideLoad start(Endpoints endpoints, LoadSession.Opener opener, LoadPlan plan, int roundMillis,
      int forgottenMillis) {
    QueueLoad load = new QueueLoad(endpoints, opener, plan, roundMillis, forgottenMillis);
    load.thread.start();
    return load;
  }

  private void run() {
    try {
      do {
        QueueRound round = new QueueRound(rounds, this::problem);
        present = round;
        round.start(endpoints, opener, seeds);
        leave.await(roundMillis, TimeUnit.MILLISECONDS);
        round.end(forgottenMillis);
        round.judge(new RetryingReader(endpoints, opener));
        if (round.hasProblems()) problem("history of queues: " + round.write(folder));
        count(round);
      } while (leave.getCount() > 0);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException defect) {
      problem("queues, round " + rounds + ": " + defect);
    }
  }

  private synchronized void count(QueueRound ended) {
    rounds++;
    given += ended.ledger().given();
    present = null;
  }

  private void problem(String what) {
    if (problems.size() < PROBLEMS_MAX) problems.add(what);
  }

  @Override
  public synchronized Map<String, Long> successes() {
    return Map.of("elements", given + (present == null ? 0 : present.ledger().given()));
  }

  @Override
  public List<String> problems() { return new ArrayList<>(problems); }

  @Override
  public String finish() throws InterruptedException {
    leave.countDown();
    thread.join();
    return "queues: %,d elements found in %d rounds".formatted(given, rounds);
  }

  @Override
  public void abandon() {
    leave.countDown();
    thread.interrupt();
    if (present instanceof QueueRound round) round.abandon();
  }
}
