package io.vertikv.store.admission;

import io.vertikv.store.loop.Loop;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * What all queues of admission in one process share. Any thread.
 *
 * @param replicationMillis how long a command may take by distance and disks alone
 */
public record AdmissionPolicy(Supplier<AdmissionLimits> limits, LongSupplier replicationMillis, AdmissionWaits waits) {
  /** For a process without a store, which has no measure of the distance between replicas. */
  public static AdmissionPolicy of(AdmissionLimits limits) {
    return new AdmissionPolicy(() -> limits, () -> 0, new AdmissionWaits());
  }

  public boolean isEnabled() { return limits.get().queueMillis() > 0; }

  /** This policy with other limits, for another kind of work. */
  public AdmissionPolicy with(UnaryOperator<AdmissionLimits> change) {
    return new AdmissionPolicy(() -> change.apply(limits.get()), replicationMillis, waits);
  }

  public AdmissionQueue newQueue(Loop loop, AdmissionQueue.Turns turns) {
    return new AdmissionQueue(loop, turns, limits, replicationMillis);
  }
}
