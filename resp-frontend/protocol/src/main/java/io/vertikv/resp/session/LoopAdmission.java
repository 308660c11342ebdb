package io.vertikv.resp.session;

import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.table.BoundCommand.Kind;
import io.vertikv.store.admission.AdmissionLimits;
import io.vertikv.store.admission.AdmissionPolicy;
import io.vertikv.store.admission.AdmissionQueue;
import io.vertikv.store.admission.LongWork;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.RegionOperation.Mode;

/** The admission of one loop's commands. Reads, writes and queries of indexes have a queue each, so that a crowd of one kind keeps no other waiting. */
final class LoopAdmission {
  final AdmissionQueue reads;
  final AdmissionQueue writes;
  final AdmissionQueue queries;
  final LongWork longQueries;
  private final boolean enabled;

  LoopAdmission(AdmissionPolicy policy, Loop loop, AdmissionQueue.Turns turns) {
    reads = policy.newQueue(loop, turns);
    writes = policy.newQueue(loop, turns);
    queries = policy.with(AdmissionLimits::forCostlyWork).newQueue(loop, turns);
    longQueries = new LongWork(loop);
    enabled = policy.isEnabled();
  }

  boolean isEnabled() { return enabled; }

  /** True if any command may enter. */
  boolean isOpen() {
    return writes.isOpen() && reads.isOpen() && queries.isOpen();
  }

  /** Of a command outside of a transaction. */
  AdmissionQueue queueOf(BoundCommand route) {
    if (route.queriesIndex) return queries;
    return route.mode == Mode.READ && route.kind != Kind.EXEC ? reads : writes;
  }

  /** At the end of a turn, before its operations leave. */
  void admitWaiting() {
    reads.admitWaiting();
    writes.admitWaiting();
    queries.admitWaiting();
  }
}
