package io.vertikv.tikv.pushdown;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tidb.Coprocessor;
import io.vertikv.tidb.codec.PairCursor;
import io.vertikv.tidb.plan.PlanPage;
import io.vertikv.tidb.type.PlanBudget;
import io.vertikv.tidb.type.PlanRefused;
import io.vertikv.tikv.call.CallEnded;
import io.vertikv.tikv.call.CallLimits;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.RegionCall;
import io.vertikv.tikv.call.RegionMessages;
import io.vertikv.tikv.percolator.ReadView;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A plan, or one page of it, at its region's leader. The loop only orders the read; a worker decodes the plan and runs it. */
final class PlanCall implements RegionCall {
  /** TiKV's default, and TiDB's timeout. */
  private static final long MILLIS_MAX = 60_000;
  /**
   * For a request without pages. TiDB would repeat a request that misses its timeout again and again, so it gets an error
   * before. Two runs fit into the timeout, because the first one may find that the response needs more room.
   */
  private static final long UNPAGED_SECONDS_MAX = 25;
  /** The work of two pages. */
  private static final long TURN_STEPS = 1 << 25;
  /** About 2,000 rows, or 2 ms: no longer than the short scans whose workers it uses. */
  private static final long SHORT_STEPS = 1 << 19;
  /** Steps do not count the waits for the disk. */
  private static final long SHORT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final int SHORT_REQUEST_BYTES = 32 << 10;
  /** TiDB doubles the rows that it asks for with each page of a scan. */
  private static final int SHORT_PAGE_ROWS = 512;
  private static final int PAGE_ROWS = 10;
  private static final int CONTEXT = 1;
  private static final int EPOCH = 2;
  private static final int MAX_EXECUTION_MILLIS = 14;
  private static final int COVERED = 5;
  private static final int DETAILS = 11;
  private static final int BUCKETS_VERSION = 12;
  private static final int SCAN_DETAILS = 2;
  private static final int TIME_DETAILS = 4;

  /** Loaded by the worker of the first plan. */
  private static final class Loaded {
    static final Coprocessor COPROCESSOR = new Coprocessor();
  }

  private final ProtoMessage request;
  private final ReadView view;
  private final LongSupplier nanoTime;
  private final LongPlanGate gate;
  private final long arrivedNanos;
  private final long nanosMax;
  private final boolean onlyIfShort;
  private final boolean isPaged;

  PlanCall(ProtoMessage request, LongSupplier nanoTime, LongPlanGate gate) {
    this.request = request;
    this.nanoTime = nanoTime;
    this.gate = gate;
    view = new ReadView(request, CoprocessorMethod.START_TS, false);
    arrivedNanos = nanoTime.getAsLong();
    long millis = request.message(CONTEXT).number(MAX_EXECUTION_MILLIS);
    nanosMax = TimeUnit.MILLISECONDS.toNanos(millis > 0 ? Math.min(millis, MILLIS_MAX) : MILLIS_MAX);
    onlyIfShort = request.flag(CoprocessorMethod.ONLY_IF_SHORT) && mayBeShort(request);
    isPaged = PlanPage.isPaged(request);
  }

  static boolean mayBeShort(ProtoMessage request) {
    return request.length() <= SHORT_REQUEST_BYTES && request.number(PAGE_ROWS) <= SHORT_PAGE_ROWS;
  }

  @Override
  public Mode mode() { return Mode.READ; }

  @Override
  public boolean mayRunLong() { return !onlyIfShort; }

  @Override
  public String sizeAdvice() { return "raise memory.work, " + PlanRefused.SMALLER_REQUESTS; }

  @Override
  public ProtoWriter run(Tx tx, KeyRange bounds) {
    view.begin(tx);
    tx.execution().takeTime();
    if (onlyIfShort) return runPage(tx, bounds, () -> {});
    try (LongPlanGate.Turn turn = gate.enter()) {
      return runPage(tx, bounds, turn::renew);
    }
  }

  private ProtoWriter runPage(Tx tx, KeyRange bounds, Runnable nextTurn) {
    requireTime();
    long begunNanos = nanoTime.getAsLong();
    PairCursor.Snapshot snapshot = VisiblePairs.snapshot(tx, view, bounds);
    PlanBudget budget = budget(tx, begunNanos, nextTurn);
    try {
      if (IngestScan.needsImport(request, snapshot, budget)) return IngestScan.refusal();
      return response(tx, Loaded.COPROCESSOR.answer(request, snapshot, budget, tx.random()), begunNanos);
    } catch (PlanRefused refused) {
      return new ProtoWriter().text(CoprocessorMethod.OTHER_ERROR, refused.getMessage())
          .flag(CoprocessorMethod.NEEDS_SETUP, refused.needsSetup());
    } catch (MalformedBytes damaged) {
      throw CallEnded.refused("a damaged plan or row: " + damaged.getMessage());
    }
  }

  /** A request's tasks for other regions get no response, so TiDB sends each of them alone. */
  private ProtoWriter response(Tx tx, Coprocessor.AnsweredPage page, long begunNanos) {
    ProtoWriter rest = new ProtoWriter();
    if (page.covered() != null) rest.message(COVERED, page.covered());
    // TiDB then asks PD for the region's buckets, unless it has those of this epoch.
    if (page.isLong()) rest.number(BUCKETS_VERSION, request.message(CONTEXT).message(EPOCH).number(2));
    ProtoWriter times = new ProtoWriter().number(1, begunNanos - arrivedNanos).number(2,
        nanoTime.getAsLong() - begunNanos);
    rest.message(DETAILS, new ProtoWriter().message(SCAN_DETAILS, page.details()).message(TIME_DETAILS, times));
    // Of all that the plan has reserved, only its result is left.
    tx.execution().dropKept();
    tx.execution().keep(page.data().length());
    ProtoWriter response = new ProtoWriter();
    int bytes = ProtoWriter.sizeOf(CoprocessorMethod.DATA, page.data().length()) + rest.length();
    // The few bytes of the times are left out, so that a second run fits into the room that the first has asked for.
    CallLimits.reserve(tx, response, bytes - times.length());
    return response.expect(bytes).message(CoprocessorMethod.DATA, page.data()).fieldsOf(rest.toMessage());
  }

  @SuppressWarnings("ThreadPriorityCheck") // only latency depends on the yield
  private PlanBudget budget(Tx tx, long begunNanos, Runnable nextTurn) {
    return new PlanBudget() {
      private long spent;

      @Override
      public void spend(long steps) {
        if (!isPaged && nanoTime.getAsLong() - begunNanos > TimeUnit.SECONDS.toNanos(UNPAGED_SECONDS_MAX))
          throw PlanRefused.tooLarge("takes more than " + UNPAGED_SECONDS_MAX + " seconds");
        requireTime();
        if ((spent + steps) / TURN_STEPS > spent / TURN_STEPS) nextTurn.run();
        spent += steps;
        if (onlyIfShort && (spent > SHORT_STEPS || nanoTime.getAsLong() - begunNanos > SHORT_NANOS))
          throw new CallEnded(CallResult.of(new ProtoWriter().flag(CoprocessorMethod.NEEDS_TIME, true)));
        // If scans take all processors, a woken event loop otherwise waits for the end of a time slice.
        Thread.yield();
      }

      @Override
      public void keep(long bytes) { tx.execution().keep(bytes); }
    };
  }

  /** The Go client knows these words. */
  private void requireTime() {
    if (nanoTime.getAsLong() - arrivedNanos > nanosMax)
      throw new CallEnded(RegionMessages.busy("deadline is exceeded"));
  }
}
