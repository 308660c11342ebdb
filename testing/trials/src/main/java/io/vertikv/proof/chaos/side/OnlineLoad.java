package io.vertikv.proof.chaos.side;

import io.vertikv.proof.chaos.load.Endpoints;
import io.vertikv.proof.chaos.load.LoadPlan;
import io.vertikv.proof.chaos.load.RespSession;
import io.vertikv.proof.chaos.load.SuccessCounts;
import io.vertikv.proof.check.online.OnlineWorkload;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.proof.workload.RequestOutcome;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** Carries the questions of an {@link OnlineWorkload} to real nodes, with a thread for each client. */
final class OnlineLoad implements SideLoad {
  private static final int ANSWER_MILLIS = 60_000;
  private static final int REST_MILLIS_MAX = 60;
  private static final int TRANSACTION_REST_MILLIS_MAX = 10;
  private static final int QUESTIONS_PER_NODE = 20;
  private static final long END_NANOS = TimeUnit.SECONDS.toNanos(120);
  private static final int PROBLEMS_MAX = 20;

  private final Endpoints endpoints;
  private final Queue<String> problems = new ConcurrentLinkedQueue<>();
  /** Its own lock. */
  private final OnlineWorkload workload;
  private final List<Thread> threads = new ArrayList<>();
  private final SuccessCounts answered;
  /** Longer than usual while the plan asks for a light load. */
  private volatile int restMillisMax = REST_MILLIS_MAX;
  private int asking;
  private volatile boolean over;

  private OnlineLoad(Endpoints endpoints, Function<Consumer<String>, OnlineWorkload> begin) {
    this.endpoints = endpoints;
    answered = SuccessCounts.atNodes("answers", endpoints.nodes());
    workload = begin.apply(this::problem);
  }

  static SideLoad start(Endpoints endpoints, LoadPlan plan, Function<Consumer<String>, OnlineWorkload> begin) {
    OnlineLoad load = new OnlineLoad(endpoints, begin);
    load.restMillisMax = Math.max(REST_MILLIS_MAX, (int) TimeUnit.MICROSECONDS.toMillis(2 * plan.restMicros()));
    SplittableRandom seeds = new SplittableRandom(plan.seed());
    for (int i = 0; i < load.workload.clients(); i++) {
      int client = i;
      RandomGenerator random = seeds.split();
      load.threads.add(Thread.ofPlatform().daemon().name("online client " + client)
          .uncaughtExceptionHandler((thread, defect) -> load.problem(thread.getName() + ": " + defect))
          .start(() -> load.run(client, random)));
    }
    return load;
  }

  private void run(int client, RandomGenerator random) {
    while (!over) {
      try (RoamingSession session = new RoamingSession(endpoints, RespSession.within(ANSWER_MILLIS, Credentials.APP),
          random.nextInt(endpoints.nodes()))) {
        for (int i = 0; (i < QUESTIONS_PER_NODE || isInTransaction(client)) && !over; i++) {
          if (session.connected()) ask(client, session, random);
          Thread.sleep(random.nextInt(isInTransaction(client) ? TRANSACTION_REST_MILLIS_MAX : restMillisMax));
        }
      } catch (InterruptedException abandoned) {
        return;
      }
    }
  }

  private boolean isInTransaction(int client) {
    synchronized (workload) {
      return workload.isInTransaction(client);
    }
  }

  private void ask(int client, RoamingSession session, RandomGenerator random) {
    OnlineWorkload.Question question;
    synchronized (workload) {
      over |= asking == 0 && workload.isOver();
      question = over ? null : workload.next(client, session.node(), random);
      if (question == null) return;
      asking++;
    }
    List<OnlineWorkload.Question> pipeline = question.pipeline();
    Runnable end;
    try {
      List<WireReply> replies = session.askAll(pipeline.stream().map(OnlineWorkload.Question::command).toList());
      if (replies.stream().noneMatch(WireReply.Failure.class::isInstance)) answered.count(session.node());
      end = () -> {
        for (int i = 0; i < replies.size(); i++) RequestOutcome.tell(pipeline.get(i), replies.get(i));
      };
    } catch (IOException broken) {
      end = () -> pipeline.forEach(each -> each.failed().accept(true));
    }
    synchronized (workload) {
      asking--;
      end.run();
    }
  }

  private void problem(String what) { if (problems.size() < PROBLEMS_MAX) problems.add(what); }

  @Override
  public Map<String, Long> successes() { return answered.byName(); }

  @Override
  public List<String> problems() { return new ArrayList<>(problems); }

  @Override
  public String finish() throws InterruptedException {
    restMillisMax = REST_MILLIS_MAX;
    synchronized (workload) {
      workload.stop();
    }
    long untilNanos = System.nanoTime() + END_NANOS;
    for (Thread each : threads) each.join(Duration.ofNanos(untilNanos - System.nanoTime()));
    synchronized (workload) {
      if (!over) problem("no end, though the nodes are well: " + workload.summary());
      return workload.summary();
    }
  }

  @Override
  public void abandon() {
    over = true;
    threads.forEach(Thread::interrupt);
  }
}
