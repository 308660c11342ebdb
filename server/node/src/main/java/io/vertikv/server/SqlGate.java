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
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The admission of one process's SQL statements. The queues belong to the loop of the SQL port. While they are open, a session's thread only
 * leaves tasks there, and neither waits for that loop nor wakes it.
 *
 * <p>A statement that waits for a lock renews its leases and reports its wait, so a crowd in the queue of one row takes the processors from that
 * row's holder. Such statements therefore stay in their window while locks are handed on. So that they keep no other work out, the sessions whose
 * last transaction has waited long for a lock have a window of their own.
 */
public final class SqlGate implements SqlAdmission {
  private static final int WEIGHT = AdmissionLimits.COSTLY_WORK_BYTES;
  /** The limits are those of one loop, and a process has only one gate. */
  private static final int PROCESSORS_PER_LOOP = 2;
  private static final long LONG_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  /** If no long wait for a lock has ended for so long, the holders are idle. */
  private static final long STUCK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  /** Other locks may be handed on while one holder is idle, so a statement's own wait has a limit too. In the ordinary window that is {@link #STUCK_NANOS}. */
  private static final long CONTENDED_WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

  private final Loop loop;
  private final Predicate<Thread> computes;
  private final AdmissionGate ordinary;
  private final AdmissionGate contended;
  private final LongWork ordinaryWork;
  private final LongWork contendedWork;
  /** When a statement has last ended after a long wait for a lock. For the loop. */
  private long handedOnNanos;

  private SqlGate(Loop loop, Predicate<Thread> computes, AdmissionPolicy policy) {
    this.loop = loop;
    this.computes = computes;
    ordinary = new AdmissionGate(loop, policy);
    contended = new AdmissionGate(loop, policy);
    ordinaryWork = new LongWork(loop);
    contendedWork = new LongWork(loop);
    handedOnNanos = loop.nanoTime() - STUCK_NANOS;
  }

  /** For the loop of a SQL server in this process. */
  public static SqlAdmission on(Context context, AdmissionPolicy policy) {
    return of(VertxLoop.of(context), policy, Runtime.getRuntime().availableProcessors(),
        thread -> thread.getState() == Thread.State.RUNNABLE);
  }

  /** @param computes false for a session's thread that waits */
  public static SqlAdmission of(Loop loop, AdmissionPolicy policy, int processors, Predicate<Thread> computes) {
    if (!policy.isEnabled()) return NONE;
    int loops = Math.ceilDiv(processors, PROCESSORS_PER_LOOP);
    return new SqlGate(loop, computes, policy.with(limits -> new AdmissionLimits(limits.queueMillis(),
        loops * limits.bytesMin(), loops * limits.bytesAtRest()).forCostlyWork()));
  }

  @Override
  public Entrance connect(String user, BooleanSupplier awaitsLock) { return new SessionLines(user, awaitsLock); }

  private final class SessionLines implements Entrance {
    private final BooleanSupplier awaitsLock;
    private final TransactionPass pass = new TransactionPass();
    private final AdmissionGate.Line ordinaryLine;
    private final AdmissionGate.Line contendedLine;
    /** Of the present transaction. */
    private AdmissionGate gate = ordinary;
    /** The loop has seen the present transaction in a long wait for a lock. */
    private volatile boolean hasWaitedLong;
    /** Null: the present statement does not count. */
    private Statement current;

    SessionLines(String user, BooleanSupplier awaitsLock) {
      this.awaitsLock = awaitsLock;
      ordinaryLine = ordinary.new Line(user);
      contendedLine = contended.new Line(user);
    }

    private AdmissionGate.Line line() { return gate.equals(ordinary) ? ordinaryLine : contendedLine; }

    @Override
    public Future<Void> enter(Step step) {
      if (step == Step.FIRST) {
        pass.reset();
        gate = hasWaitedLong ? contended : ordinary;
        hasWaitedLong = false;
      }
      Entry entry = pass.next(step == Step.URGENT);
      pass.count();
      if (entry == Entry.UNCOUNTED) return Future.succeededFuture();
      Statement statement = new Statement(this);
      current = statement;
      if (entry == Entry.WAITS && !gate.wasOpen()) {
        loop.execute(() -> statement.line.add(statement));
        return statement.turn.future();
      }
      loop.executeWhenAwake(() -> statement.admitted(statement.line.pass(WEIGHT)));
      return Future.succeededFuture();
    }

    @Override
    public void leave() {
      if (current == null) return;
      if (gate.wasOpen()) loop.executeWhenAwake(current::end);
      else loop.execute(current::end);
      current = null;
    }
  }

  /** Made on its session's thread, and then used on the loop. */
  private final class Statement implements AdmissionGate.Work {
    private final Thread thread = Thread.currentThread();
    private final Promise<Void> turn = Promise.promise();
    private final SessionLines session;
    private final AdmissionGate gate;
    private final AdmissionGate.Line line;
    private final LongWork longWork;
    private AdmissionTicket ticket;
    private long admittedNanos;
    private boolean hasWaitedLong;
    /** The statement has waited so long for a lock that the holder may be idle. */
    private boolean isStuck;

    Statement(SessionLines session) {
      this.session = session;
      gate = session.gate;
      line = session.line();
      longWork = gate.equals(ordinary) ? ordinaryWork : contendedWork;
    }

    @Override
    public int weight() { return WEIGHT; }

    @Override
    public void admitted(AdmissionTicket granted) {
      ticket = granted;
      admittedNanos = loop.nanoTime();
      longWork.add(granted, this::staysInWindow);
      turn.complete();
    }

    private boolean staysInWindow() {
      if (!session.awaitsLock.getAsBoolean()) return computes.test(thread);
      long nowNanos = loop.nanoTime();
      if (nowNanos - admittedNanos < LONG_WAIT_NANOS) return true;
      hasWaitedLong = true;
      session.hasWaitedLong = true;
      isStuck |= nowNanos - handedOnNanos >= STUCK_NANOS
          || nowNanos - admittedNanos >= (gate.equals(ordinary) ? STUCK_NANOS : CONTENDED_WAIT_NANOS_MAX);
      return !isStuck;
    }

    private void end() {
      if (hasWaitedLong) handedOnNanos = loop.nanoTime();
      if (!line.remove(this)) longWork.finish(ticket);
      gate.publish();
    }
  }
}
