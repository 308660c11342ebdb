package io.vertikv.server;

import io.vertikv.sql.session.SqlAdmission;
import io.vertikv.store.admission.AdmissionGate;
import io.vertikv.store.admission.AdmissionLimits;
import io.vertikv.store.admission.AdmissionPolicy;
import io.vertikv.store.admission.AdmissionTicket;
import io.vertikv.store.admission.LongWork;
import io.vertikv.store.admission.TransactionPass;
import io.vertikv.store.admission.TransactionPass.Entry;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.VertxLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Predicate;

/**
 * The admission of one process's SQL statements. The queue belongs to the loop of the SQL port. While it is open, a session's thread only leaves
 * tasks there, and neither waits for that loop nor wakes it.
 */
public final class SqlGate implements SqlAdmission {
  private static final int WEIGHT = AdmissionLimits.COSTLY_WORK_BYTES;
  /** A transaction has several statements, and keeps its locks while each of them waits inside. */
  private static final int STATEMENTS_PER_QUEUE_TIME = Integer.getInteger("x.div", 4);
  /** The limits are those of one loop, and a process has only one gate. */
  private static final int PROCESSORS_PER_LOOP = 2;

  private final Loop loop;
  private final AdmissionGate gate;
  private final LongWork longWork;
  private final Predicate<Thread> computes;

  private SqlGate(Loop loop, Predicate<Thread> computes, AdmissionPolicy policy) {
    this.computes = computes;
    this.loop = loop;
    gate = new AdmissionGate(loop, policy);
    longWork = new LongWork(loop);
  }

  /** For the loop of a SQL server in this process. */
  public static SqlAdmission on(Context context, AdmissionPolicy policy) {
    return of(VertxLoop.of(context), policy, Runtime.getRuntime().availableProcessors(),
        thread -> thread.getState() == Thread.State.RUNNABLE);
  }

  /** @param computes false for a session's thread that waits for a lock, a leader or its client. Its statement leaves the window by its age */
  public static SqlAdmission of(Loop loop, AdmissionPolicy policy, int processors, Predicate<Thread> computes) {
    if (!policy.isEnabled()) return NONE;
    int loops = Math.ceilDiv(processors, PROCESSORS_PER_LOOP);
    return new SqlGate(loop, computes,
        policy.with(limits -> new AdmissionLimits(Math.ceilDiv(limits.queueMillis(), STATEMENTS_PER_QUEUE_TIME),
            loops * limits.bytesMin(), loops * limits.bytesAtRest()).forCostlyWork()));
  }

  @Override
  public Entrance connect() { return new SessionLine(); }

  private final class SessionLine implements Entrance {
    private final TransactionPass pass = new TransactionPass();
    /** For the loop. */
    private final AdmissionGate.Line line = gate.new Line();
    /** Null: the present statement does not count. */
    private Statement current;

    @Override
    public Future<Void> enter(Step step) {
      if (step == Step.FIRST) pass.reset();
      Entry entry = pass.next(step == Step.URGENT);
      pass.count();
      if (entry == Entry.UNCOUNTED) return Future.succeededFuture();
      Statement statement = new Statement();
      current = statement;
      if (entry == Entry.WAITS && !gate.wasOpen()) {
        loop.execute(() -> line.add(statement));
        return statement.turn.future();
      }
      loop.executeWhenAwake(() -> statement.admitted(gate.pass(WEIGHT)));
      return Future.succeededFuture();
    }

    @Override
    public void leave() {
      Statement statement = current;
      current = null;
      if (statement == null) return;
      Runnable end = () -> {
        if (!line.remove(statement)) longWork.finish(statement.ticket);
        gate.publish();
      };
      if (gate.wasOpen()) loop.executeWhenAwake(end);
      else loop.execute(end);
    }
  }

  /** Made on its session's thread, and then used on the loop. */
  private final class Statement implements AdmissionGate.Work {
    private final Thread thread = Thread.currentThread();
    private final Promise<Void> turn = Promise.promise();
    private AdmissionTicket ticket;

    @Override
    public int weight() { return WEIGHT; }

    @Override
    public void admitted(AdmissionTicket granted) {
      ticket = granted;
      longWork.add(granted, () -> computes.test(thread));
      turn.complete();
    }
  }
}
