package io.vertikv.txn.fanout;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.ExpiryTime;
import io.vertikv.txn.region.CountedReplica;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A store's side of a {@link CounterSurvey}. Each loop adds the replicas that its {@link LeaderTotals} lack, in slices that let other
 * work run between them.
 */
public final class CounterServer implements RequestDispatcher.RequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(CounterServer.class);
  /** The work of one task, in replicas that have not changed: about a millisecond. */
  static final int SLICE_WORK = 4096;
  /** The work for a replica that is looked into, which may read the engine's memory, or that enters a total. */
  static final int REFRESH_WORK = 32;
  /** Of the ranges that one loop lists as skipped. Further ones are left out of the digest, so their section is asked for again. */
  static final int SKIPPED_BYTES_MAX = 32 << 10;
  private static final int RANGE_OVERHEAD_BYTES = 32;

  /** The replicas of one loop. They are asked for on that loop, and the list does not change afterwards. */
  public interface LoopReplicas {
    Loop loop();

    /** The leaders that serve. */
    LeaderTotals leaders();

    List<CountedReplica> all();
  }

  private final long store;
  private final Loop home;
  private final Transport transport;
  private final List<? extends LoopReplicas> loops;

  /** @param transport of the home loop, on which other stores' requests arrive */
  public CounterServer(long store, Loop home, Transport transport, List<? extends LoopReplicas> loops) {
    this.store = store;
    this.home = home;
    this.transport = transport;
    this.loops = loops;
  }

  long store() { return store; }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    CounterQuery query;
    try {
      query = CounterQuery.decode(payload);
    } catch (MalformedBytes malformed) {
      LOG.warn("store {} sent a query for counters that cannot be decoded: {}", fromStore, malformed.getMessage());
      return;
    }
    report(query, home, report -> {
      answer.accept(report.encode());
      transport.flush();
    });
  }

  /** Any thread. @param then runs later, on the caller's loop */
  void report(CounterQuery query, Loop caller, Consumer<CounterReport> then) {
    CounterReport sum = new CounterReport(query.sections().size());
    int[] missing = {loops.size()};
    Consumer<CounterReport> join = ofLoop -> caller.execute(() -> {
      sum.add(ofLoop);
      if (--missing[0] == 0) then.accept(sum);
    });
    for (LoopReplicas each : loops) each.loop().execute(() -> begin(query, each, join));
  }

  private void begin(CounterQuery query, LoopReplicas ofLoop, Consumer<CounterReport> then) {
    Loop loop = ofLoop.loop();
    Pass pass = new Pass(query, loop, then);
    if (query.isExact())
      pass.visit(ofLoop.leaders().report(query, ExpiryTime.of(loop), loop.nanoTime(), pass.report).iterator(),
          pass::countExactly);
    else pass.visit(ofLoop.all().iterator(), pass::estimate);
  }

  /** One loop's pass over its replicas. */
  private final class Pass {
    private final CounterQuery query;
    private final Loop loop;
    private final Consumer<CounterReport> then;
    private final CounterReport report;
    /** No region changes within a task, so one reading of the clocks holds for the whole slice. */
    private ExpiryTime time;
    private long nowNanos;
    private int skippedBytes;

    Pass(CounterQuery query, Loop loop, Consumer<CounterReport> then) {
      this.query = query;
      this.loop = loop;
      this.then = then;
      report = new CounterReport(query.sections().size());
    }

    /** @param visitor returns the work that it has done */
    <T> void visit(Iterator<T> replicas, ToIntFunction<T> visitor) {
      time = ExpiryTime.of(loop);
      nowNanos = loop.nanoTime();
      int work = 0;
      while (work < SLICE_WORK && replicas.hasNext()) work += visitor.applyAsInt(replicas.next());
      if (replicas.hasNext()) loop.executeAfterIo(() -> visit(replicas, visitor));
      else then.accept(report);
    }

    int estimate(CountedReplica replica) {
      long[] counters = replica.lastKnownCounters(store, query.liveStores());
      if (counters != null) report.sections().getFirst().count(counters);
      return REFRESH_WORK;
    }

    int countExactly(LeaderTotals.Leader leader) {
      boolean hadChanged = leader.replica().refresh();
      count(leader.replica());
      return leader.sumIfSettled(time, nowNanos) || hadChanged ? REFRESH_WORK : 1;
    }

    private void count(CountedReplica replica) {
      KeyRange range = replica.range();
      int index = query.sectionOf(range.start());
      if (index < 0) return;
      CounterReport.Section section = report.sections().get(index);
      long[] counters = replica.exactCounters(time, nowNanos);
      if (counters != null && replica.settings().number() == query.settingsNumber()) {
        report.settings = replica.settings();
        section.count(counters);
      } else {
        int bytes = range.start().length + range.end().length + RANGE_OVERHEAD_BYTES;
        if (bytes > SKIPPED_BYTES_MAX - skippedBytes) return;
        skippedBytes += bytes;
        section.skipped.add(range);
      }
      section.digest += replica.digest();
    }
  }
}
