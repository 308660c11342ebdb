package io.vertikv.txn.fanout;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.ExpiryTime;
import io.vertikv.txn.region.CountedReplica;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A store's side of a {@link CounterSurvey}. Each loop sums up its own replicas, in slices that let other work run between them. */
public final class CounterServer implements RequestDispatcher.RequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(CounterServer.class);
  /** The work of one task, in replicas that have not changed: about a millisecond. */
  static final int SLICE_WORK = 4096;
  /** The work for a replica that is looked into, which may read the engine's memory. */
  static final int REFRESH_WORK = 32;
  /** Of the ranges that one loop lists as skipped. Further ones are left out of the digest, so their section is asked for again. */
  static final int SKIPPED_BYTES_MAX = 32 << 10;
  private static final int RANGE_OVERHEAD_BYTES = 32;

  /** The replicas of one loop. The lists are asked for on that loop, and do not change afterwards. */
  public interface LoopReplicas {
    Loop loop();

    /** The leaders that serve. */
    List<CountedReplica> leaders();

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
    for (LoopReplicas each : loops) each.loop().execute(() -> new Pass(query, each, join).run());
  }

  /** One loop's pass over its replicas. */
  private final class Pass implements Runnable {
    private final CounterQuery query;
    private final Loop loop;
    private final List<CountedReplica> replicas;
    private final Consumer<CounterReport> then;
    private final CounterReport report;
    private int next;
    private int skippedBytes;

    Pass(CounterQuery query, LoopReplicas ofLoop, Consumer<CounterReport> then) {
      this.query = query;
      this.then = then;
      loop = ofLoop.loop();
      replicas = query.isExact() ? ofLoop.leaders() : ofLoop.all();
      report = new CounterReport(query.sections().size());
    }

    /** No region changes within a task, so one reading of the clocks holds for the whole slice. */
    @Override
    public void run() {
      ExpiryTime time = ExpiryTime.of(loop);
      long nowNanos = loop.nanoTime();
      for (int work = 0; work < SLICE_WORK && next < replicas.size(); next++) {
        CountedReplica replica = replicas.get(next);
        if (query.isExact()) {
          work += replica.refresh() ? REFRESH_WORK : 1;
          count(replica, time, nowNanos);
        } else {
          work += REFRESH_WORK;
          long[] counters = replica.lastKnownCounters(store, query.liveStores());
          if (counters != null) report.sections().getFirst().count(counters);
        }
      }
      if (next < replicas.size()) loop.executeAfterIo(this);
      else then.accept(report);
    }

    private void count(CountedReplica replica, ExpiryTime time, long nowNanos) {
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
