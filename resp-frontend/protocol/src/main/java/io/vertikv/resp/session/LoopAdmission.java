package io.vertikv.resp.session;

import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.table.BoundCommand.Kind;
import io.vertikv.store.admission.AdmissionLimits;
import io.vertikv.store.admission.AdmissionQueue;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.function.Supplier;

/** The admission of one loop's commands on data. Reads and writes have a queue each, so that a crowd of writers keeps no reader waiting. */
final class LoopAdmission {
  private final AdmissionQueue reads;
  private final AdmissionQueue writes;
  private final boolean enabled;

  LoopAdmission(FrontEnd frontEnd, Loop loop, AdmissionQueue.Turns turns) {
    Supplier<AdmissionLimits> limits = () -> frontEnd.config().limits().load().admission();
    reads = new AdmissionQueue(loop, turns, limits, frontEnd::replicationMillis);
    writes = new AdmissionQueue(loop, turns, limits, frontEnd::replicationMillis);
    enabled = limits.get().queueMillis() > 0;
  }

  boolean isEnabled() { return enabled; }

  /** True if any command may enter. */
  boolean isOpen() { return writes.isOpen() && reads.isOpen(); }

  static boolean isRead(BoundCommand route) {
    return route.mode == Mode.READ && route.kind != Kind.EXEC;
  }

  AdmissionQueue queueOf(BoundCommand route) { return isRead(route) ? reads : writes; }

  /** At the end of a turn, before its operations leave. */
  void admitWaiting() {
    reads.admitWaiting();
    writes.admitWaiting();
  }
}
